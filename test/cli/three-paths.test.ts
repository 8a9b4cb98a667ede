/** One experiment leaves the same records in a window, in a detached process and in `--out`, however it ends. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createReportReader } from '../../client/runs/report-reader.ts';
import { startRunSession } from '../../client/runs/run-session.ts';
import { withLiveCurves } from '../../driver/results/out-sink.ts';
import manifest from '../../package.json' with { type: 'json' };
import type { PlannedFile } from '../../runtime/api/plan.ts';
import { decodeRecords } from '../../runtime/base/records/decode.ts';
import { streamRun } from '../../runtime/host/process/stream-run.ts';
import { followRun } from '../../runtime/host/runs/follow-run.ts';
import { curvesIn } from '../../runtime/host/runs/heartbeat.ts';
import { startDetached } from '../../runtime/host/runs/start-detached.ts';
import { bundle } from '../bundles.ts';
import { analyze } from '../language/marks.ts';
import { until } from '../vscode/harness/until.ts';
import { inProject, type Project, runOf } from './in-project.ts';

type End = 'finished' | 'cancelled' | 'killed';

/** Returns the records that the path has left. */
type Path = (project: Project, text: string, planned: PlannedFile, end: End) => Promise<string | undefined>;

const textFor = (end: End): string => `experiment study {
  train quadratic(dimension: 2000, condition: 10) with sgd(0.001) for n steps
  vary n = [3, ${end === 'finished' ? 5 : '9_000_000'}]
  expect loss > 0
}`;

const isTraining = ({ store }: Project, id: string) =>
  until(
    'one point has finished, and the other has a curve',
    () => store.find(id)?.runs.done === 1 && curvesIn(store.heartbeatOf(id)).some(({ point }) => point === 1),
  );

const inWindow: Path = async (project, text, { plan, places }, end) => {
  const { store } = project;
  const run = runOf(store.root, text);
  store.begin(run, process.pid);
  const reader = createReportReader(bundle('report-thread.cjs'), {
    experiment: plan.experiments[0],
    claimPlaces: places.experiments[0].claims,
    origin: { syncline: manifest.version, file: run.file },
    project: { root: store.root, id: run.id },
  });
  const session = startRunSession({
    ...run,
    reader,
    onChange() {},
    start: (onText, signal, onUnderway) =>
      streamRun(
        { plan, experiment: run.experiment, asFinished: true },
        { runnerPath: bundle('runner.cjs'), execArgv: [], onText, signal, onUnderway },
      ),
  });
  if (end !== 'finished') await isTraining(project, run.id);
  // The thread that records the run dies with its window.
  if (end === 'killed') {
    reader.close();
    await reader.read('', false);
    await until('the thread has ended', async () => 'problem' in (await reader.read('', false)));
    writeFileSync(
      store.fileOf(run.id, 'live'),
      JSON.stringify({ ...store.heartbeatOf(run.id), at: 0, owner: undefined, writer: undefined }),
    );
  }
  if (end !== 'finished') session.cancel();
  const { state } = await session.ended;
  if (end !== 'killed') store.end({ ...run, state });
  return store.readRecords(run.id);
};

const detached: Path = async (project, text, planned, end) => {
  const { store } = project;
  const run = runOf(store.root, text);
  const job = { root: store.root, run, task: { planned }, cache: undefined, python: undefined, trusted: [] };
  startDetached(bundle('detached-run.cjs'), store, job);
  if (end !== 'finished') await isTraining(project, run.id);
  if (end === 'cancelled') store.cancel(run.id);
  if (end === 'killed') process.kill(store.heartbeatOf(run.id)!.owner!.pid, 'SIGKILL');
  await followRun(store, run.id);
  return store.readRecords(run.id);
};

const withOut: Path = async ({ path: cwd, write }, text, _, end) => {
  write('study.syncline', text);
  const child = spawn(process.execPath, [bundle('cli.cjs'), 'run', 'study.syncline', '--out', 'out'], { cwd });
  const closed = once(child, 'exit');
  const fileOf = (extension: string): string => path.join(cwd, `out/study.${extension}`);
  if (end !== 'finished') {
    await until('the second point has a curve', () => existsSync(fileOf('curves')) && existsSync(fileOf('unfinished')));
    child.kill(end === 'killed' ? 'SIGKILL' : 'SIGINT');
  }
  await closed;
  const file = fileOf(end === 'killed' ? 'unfinished' : 'jsonl');
  return withLiveCurves(file, readFileSync(file, 'utf8'));
};

const ENDS = { finished: 'end', cancelled: 'cancelled', killed: 'interrupted' } as const;

describe('a run in a window, in a detached process and with --out', () => {
  for (const end of ['finished', 'cancelled', 'killed'] as const)
    it(`leaves equal records when it is ${end}`, async function (this: Mocha.Context) {
      if (end !== 'finished' && process.platform !== 'linux') this.skip();
      await inProject(async (project) => {
        const text = textFor(end);
        const planned = (await analyze(text)).planned!;
        const texts = await Promise.all([inWindow, detached, withOut].map((run) => run(project, text, planned, end)));
        // How far a training has come depends on the machine.
        const [first, ...others] = texts.map((records = '') =>
          decodeRecords(records).map((record) =>
            record.type === 'unfinished' ? { ...record, step: 0, course: 0 } : record,
          ),
        );
        for (const records of others) assert.deepEqual(records, first);
        const kinds = first.map((record) => ('state' in record ? record.state : record.type));
        assert.deepEqual(kinds, ['header', 'summary', ...(end === 'finished' ? ['summary'] : []), ENDS[end]]);
        if (end === 'finished') assert.equal(new Set(texts).size, 1);
      });
    });
});
