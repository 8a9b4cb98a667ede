/** Uses the cache only once a run has lasted a while, because opening it can take longer than a short experiment. */
import type { RunSpec } from '../../api/run.ts';
import type { PointResult } from '../../operations/point-result.ts';
import type { PointRunner } from '../../operations/run-point.ts';
import type { OpenStore } from './open-store.ts';
import { createPointStore, type PointStore } from './point-store.ts';

export type LateStore = PointStore & Pick<OpenStore, 'hasNewPoints'>;

/** Calls `open` as soon as `isDue` holds, and then also stores the points that have finished before. */
export function createLateStore(open: () => OpenStore, runPoint: PointRunner, isDue: () => boolean): LateStore {
  const finished = new Map<RunSpec, PointResult>();
  let store: OpenStore | undefined;
  let points: PointStore | undefined;

  function openIfDue(): void {
    if (store || !isDue()) return;
    store = open();
    points = createPointStore(store.ofRun, (spec) => finished.get(spec) ?? runPoint(spec), '', store.keep);
    for (const spec of finished.keys()) points.runPoint(spec);
    finished.clear();
  }

  return {
    runPoint(spec) {
      openIfDue();
      if (points) return points.runPoint(spec);
      const result = runPoint(spec);
      finished.set(spec, result);
      return result;
    },
    hasNewPoints: () => store?.hasNewPoints() ?? false,
    close() {
      openIfDue();
      points?.close();
      store?.close();
    },
  };
}
