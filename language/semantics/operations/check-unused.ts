/** Warns of the settings of a training run that have no effect at any point of the experiment. */

import { PAYLOAD_METRICS } from '../../../runtime/api/training.ts';
import type { TrainedParts } from '../../../runtime/training/methods/check-fit.ts';
import {
  describeUnused,
  NO_EFFECT_CODE,
  type UnusedInRun,
  unusedSettingsOf,
} from '../../../runtime/training/methods/unused-settings.ts';
import * as ast from '../../generated/ast.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import type { Context } from '../context.ts';
import { settingIn } from '../lines/setting-in.ts';
import { referredName } from '../names/referred-name.ts';
import { createContentCache } from '../values/content-cache.ts';
import type { Pick } from '../values/picks.ts';
import { type CheckedKind, isError, type Placed, placed } from './findings-at-points.ts';

type Kinds = ReadonlyMap<string, CheckedKind>;

const known = createContentCache<readonly UnusedInRun[]>();

/** Returns the warnings at a point. `kindsAt` gives the parts of the `train` line, if they are known. */
export function unusedSettingsCheck(
  operation: ast.Train,
  picks: readonly Pick[],
  kindsAt: (pick: Pick) => Kinds | undefined,
  context: Context,
): (pick: Pick) => readonly Placed[] {
  const lines: Readonly<Record<string, ast.Expression | undefined>> = {
    overlap: settingIn(operation.$container, 'overlap')?.value,
    fidelity: settingIn(operation.$container, 'fidelity')?.value,
    using: operation.algorithm,
  };
  const overlaps = lines.overlap !== undefined;
  const namesEngine = lines.fidelity !== undefined;
  const names = new Set(nodesIn(operation.$container).filter(ast.isNameReference).map(referredName));
  const countsPayload = PAYLOAD_METRICS.some(({ name }) => names.has(name));
  const everywhere = new Map<string, boolean>();

  function unusedAt(pick: Pick): readonly UnusedInRun[] {
    const kinds = kindsAt(pick);
    if (!kinds || [...kinds.values()].some(({ findings }) => findings.some(isError))) return [];
    const inputs = [...[...kinds.values()].map(({ value }) => value), overlaps, namesEngine, countsPayload];
    return known(context.catalog, inputs, () => {
      const bound = Object.fromEntries([...kinds].map(([part, kind]) => [part, kind.bound]));
      const parts = { ...bound, reduces: kinds.has('algorithm'), overlaps } as TrainedParts;
      return unusedSettingsOf(parts, { hasNetwork: kinds.has('topology'), namesEngine, countsPayload });
    });
  }

  /** An optimizer's own setting only concerns the points with that kind of optimizer. */
  function isNeverUsed({ of, name }: UnusedInRun, at: Pick): boolean {
    const ownerAt = (pick: Pick) => kindsAt(pick)?.get(of)?.value.kind;
    const key = `${of} ${ownerAt(at)} ${name}`;
    const isUnused = (pick: Pick): boolean =>
      ownerAt(pick) !== ownerAt(at) || unusedAt(pick).some((other) => other.of === of && other.name === name);
    if (!everywhere.has(key)) everywhere.set(key, picks.every(isUnused));
    return everywhere.get(key) as boolean;
  }

  return (pick) =>
    unusedAt(pick)
      .filter((setting) => setting.isSet && isNeverUsed(setting, pick))
      .flatMap((setting) => {
        const { of, name, hint } = setting;
        const finding = { code: NO_EFFECT_CODE, severity: 'warning', message: describeUnused(setting), hint } as const;
        const kind = kindsAt(pick)?.get(of);
        if (kind) return [placed({ ...finding, param: name }, kind, pick, context)];
        const node = lines[name];
        return node ? [{ finding, node }] : [];
      });
}
