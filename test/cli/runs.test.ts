import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { joinReports } from '../../client/history/join-reports.ts';
import type { ExperimentReport, SeriesChartModel } from '../../runtime/api/report.ts';
import { pointKey } from '../../runtime/api/unfinished.ts';
import { describeChanges } from '../../runtime/host/runs/describe-changes.ts';
import { followRun } from '../../runtime/host/runs/follow-run.ts';
import { curvesIn } from '../../runtime/host/runs/heartbeat.ts';
import { newRun } from '../../runtime/host/runs/past-run.ts';
import { openProjectStore, type ProjectStore, STORE_NAME } from '../../runtime/host/runs/project-store.ts';
import { isRestorable } from '../../runtime/host/runs/run-sources.ts';
import { startDetached } from '../../runtime/host/runs/start-detached.ts';
import { bundle } from '../bundles.ts';
import { analyze } from '../language/marks.ts';
import { itLong } from '../size.ts';
import { until } from '../vscode/harness/until.ts';
import { type Folder, inFolder } from './call-cli.ts';

const study = (lines = '') => `import "./rate.syncline"
experiment study {
  train quadratic(dimension: 4, condition: 10) with sgd(lr) across workers(2) for 20 steps
  ${lines}
}
`;
const FILES = { 'study.syncline': study(), 'rate.syncline': 'let lr = 0.003\n' };
const ENDLESS = `experiment study {
  train quadratic(dimension: 2000, condition: 10) with sgd(lr) for 9_000_000 steps
  vary lr = [0.001, 0.002]
}`;

const runOf = (root: string, text: string) =>
  newRun(
    {
      source: pathToFileURL(path.join(root, 'study.syncline')).href,
      file: 'study.syncline',
      experiment: 'study',
      text,
    },
    new Date(),
  );

interface Project extends Folder {
  readonly store: ProjectStore;
  write(name: string, text: string): void;
  report(...args: string[]): Promise<ExperimentReport>;
}

const inProject = (use: (project: Project) => Promise<void>) =>
  inFolder(FILES, async (folder) => {
    await folder.call(['runs', 'init']);
    await use({
      ...folder,
      store: openProjectStore(folder.path),
      write: (name, text) => writeFileSync(path.join(folder.path, name), text),
      async report(...args) {
        const { code, stdout, stderr } = await folder.call([...args, '--format', 'json']);
        assert.equal(code, 0, stderr);
        return JSON.parse(stdout);
      },
    });
  });

describe('the store of runs', () => {
  it('is not created by a run, whose --out keeps its texts', () =>
    inFolder(FILES, async ({ call, path: root }) => {
      await call(['run', 'study.syncline', '--out', 'out']);
      assert.ok(!existsSync(path.join(root, STORE_NAME)));
      assert.deepEqual(JSON.parse(readFileSync(path.join(root, 'out/study.sources'), 'utf8')).texts, FILES);
    }));

  it('lists changes and the main metric, and repeats the stored texts in a moved project', () =>
    inProject(async ({ call, report, write, store, path: root }) => {
      const slow = await report('run', 'study.syncline');
      write('rate.syncline', 'let lr = 0.03\n');
      const fast = await report('run', 'study.syncline');
      const [best, first] = JSON.parse((await call(['runs', '--sort', 'best', '--format', 'json'])).stdout);
      assert.deepEqual([best.changes, best.metric.best], ['lr 0.003 → 0.03', fast.rows[0][best.metric.name]]);
      assert.deepEqual((await report('runs', 'show', first.id)).rows, slow.rows);
      assert.ok(!readFileSync(store.fileOf(first.id, 'json'), 'utf8').includes(path.basename(root)));
      const cwd = path.join(root, 'moved #1');
      mkdirSync(cwd);
      renameSync(path.join(root, STORE_NAME), path.join(cwd, STORE_NAME));
      assert.match((await call(['runs', 'repeat', first.id], { cwd })).stdout, /the numbers are the same/);
      const moved = openProjectStore(cwd);
      cpSync(moved.fileOf(best.id, 'jsonl'), moved.fileOf(first.id, 'jsonl'));
      const { code, stdout } = await call(['runs', 'repeat', first.id], { cwd });
      assert.equal(code, 1);
      assert.match(stdout, /the numbers differ in 1 of 1/);
    }));

  it('keeps results from other data in --out, and names the data when it repeats them', () =>
    inProject(async ({ call, report, write, store, path: root }) => {
      write('study.syncline', 'experiment study { train leastSquares(fromCsv("./d.csv")) with sgd(0.1) for 2 steps }');
      write('d.csv', 'x,y\n1,0.5\n2,1.5\n');
      const first = await report('run', 'study.syncline', '--out', 'out');
      const [{ id }] = store.list();
      write('d.csv', 'x,y\n1,0.5\n2,3.5\n');
      assert.match((await call(['run', 'study.syncline', '--out', 'out'])).stderr, /d\.csv has changed/);
      assert.deepEqual((await report('report', 'out/earlier')).rows, first.rows);
      assert.notDeepEqual((await report('report', 'out')).rows, first.rows);
      assert.match((await call(['runs', 'repeat', id])).stdout, /the numbers differ.*d\.csv has changed/);
      renameSync(path.join(root, 'd.csv'), path.join(root, 'e.csv'));
      assert.match((await call(['runs', 'repeat', id])).stderr, /`d\.csv` is missing/);
    }));

  it('draws a new chart from stored curves as a trace does, and never from a final value', () =>
    inProject(async ({ call, report, write }) => {
      const curves = ({ charts }: ExperimentReport) =>
        (charts as SeriesChartModel[]).map(({ series }) =>
          series.flatMap(({ points }) => points.map(({ x, y }) => [x, y.toPrecision(6)])),
        );
      const lines = 'chart line(x: step, y: loss)\nchart line(x: step, y: bytesSent)\nexpect loss < -1';
      await report('run', 'study.syncline');
      write('study.syncline', study(lines));
      const applied = await report('runs', 'show', '--apply', 'study.syncline');
      assert.equal(applied.expectations[0].passed, false);
      assert.deepEqual(curves(await report('run', 'study.syncline')), curves(applied));
      write('study.syncline', study(`measure trace(every: 1)\n${lines}`));
      assert.deepEqual(curves(applied), [curves(await report('run', 'study.syncline'))[0], []]);
      write('rate.syncline', 'let lr = 0.03\n');
      assert.match((await call(['runs', 'show', '--apply', 'study.syncline'])).stderr, /runs other points/);
    }));

  it('joins compared runs with their own values, and draws a common baseline once', () =>
    inProject(async ({ report, write }) => {
      write('study.syncline', study('vary rate = [lr, 0.05]').replace('sgd(lr)', 'sgd(rate)'));
      const a = await report('run', 'study.syncline');
      const b = await report('run', 'study.syncline', '--set', 'rate=[0.01, 0.05]');
      const { rows, charts } = joinReports([
        { id: '1', name: 'a', report: a },
        { id: '2', name: 'b', report: b },
      ]);
      assert.deepEqual(rows, [
        ...a.rows.map((row) => ({ ...row, run: 'a' })),
        ...b.rows.map((row) => ({ ...row, run: 'b' })),
      ]);
      const { series } = charts[0] as SeriesChartModel;
      assert.deepEqual(
        series.map(({ name }) => name),
        ['a: rate = 0.003', 'each run: rate = 0.05', 'b: rate = 0.01'],
      );
      assert.deepEqual(series[2].points, (b.charts[0] as SeriesChartModel).series[0].points);
    }));

  it('removes the oldest runs, but no named or running one', () =>
    inProject(async ({ store }) => {
      for (const day of [1, 2, 3, 4]) {
        const run = { ...runOf(store.root, ''), id: `d${day}`, started: `2026-01-0${day}T00:00:00.000Z` };
        if (day === 1) store.begin(run, process.pid);
        else store.put({ ...run, state: 'done' });
      }
      store.label('d2', { name: 'baseline' });
      store.prune({ nRuns: 2, bytes: 1e6 });
      assert.deepEqual(
        store.list().map(({ id }) => id),
        ['d4', 'd2', 'd1'],
      );
    }));

  it('of a stranger runs no code without trust, and leads to no write outside of the project', async function () {
    if (process.platform === 'win32') this.skip();
    await inFolder({ 'own.txt': 'mine', 'project/a.txt': '' }, async ({ call, path: top }) => {
      const cwd = path.join(top, 'project');
      const own = path.join(top, 'own.txt');
      const store = openProjectStore(cwd);
      store.create();
      const run = { ...runOf(cwd, study()), modules: { '../own.txt': 'theirs' } };
      store.put(run);
      assert.equal(store.find(run.id)?.state, 'interrupted');
      for (const extension of ['stop', 'cancel', 'labels', 'jsonl'] as const)
        symlinkSync(own, store.fileOf(run.id, extension));
      store.stopPoint(run.id, 'key');
      store.cancel(run.id);
      store.label(run.id, { name: 'a' });
      assert.equal(store.readRecords(run.id), undefined);
      assert.match((await call(['runs', 'repeat'], { cwd })).stderr, /syncline trust/);
      await call(['trust', '.'], { cwd });
      assert.match((await call(['runs', 'repeat'], { cwd })).stderr, /cannot be run/);
      assert.equal(readFileSync(own, 'utf8'), 'mine');
      symlinkSync(top, path.join(cwd, 'up'));
      symlinkSync(path.join(top, 'missing'), path.join(cwd, 'dangling'));
      const names = ['a.txt', 'new/b.py', '../own.txt', 'up/own.txt', 'up/new/c', 'dangling', '.git/config'];
      assert.deepEqual(
        names.filter((name) => isRestorable(cwd, path.join(cwd, name))),
        ['a.txt', 'new/b.py'],
      );
    });
  });

  itLong('takes two detached runs and a command at once; stopped, cancelled and killed runs keep their curves', () =>
    inProject(async ({ call, report, store, path: root }) => {
      const task = { planned: (await analyze(ENDLESS)).planned! };
      const [one, other] = [runOf(root, ENDLESS), runOf(root, ENDLESS)];
      for (const run of [one, other])
        startDetached(bundle('detached-run.cjs'), store, {
          root,
          run,
          task,
          cache: undefined,
          python: undefined,
          trusted: [],
        });
      const trains = (id: string, lr: number) =>
        until(`lr = ${lr} trains`, () =>
          curvesIn(store.heartbeatOf(id)).some(({ axes, step }) => axes.lr === lr && step > 0),
        );
      const statesOf = async (id: string) => (await report('runs', 'show', id)).unfinished?.map(({ state }) => state);
      await report('run', 'study.syncline');
      await trains(other.id, 0.001);
      const owner = store.heartbeatOf(other.id)?.owner;
      if (owner) process.kill(owner.pid, 'SIGKILL');
      else store.cancel(other.id);
      await trains(one.id, 0.001);
      store.stopPoint(one.id, pointKey({ lr: 0.001 }));
      await trains(one.id, 0.002);
      await call(['runs', 'stop', one.id]);
      assert.equal((await followRun(store, other.id))?.state, owner ? 'interrupted' : 'cancelled');
      assert.deepEqual([store.list()[0].state, store.find(one.id)?.state], ['done', 'cancelled']);
      assert.deepEqual(
        [await statesOf(one.id), await statesOf(other.id)],
        [['stopped', 'cancelled'], [owner ? 'interrupted' : 'cancelled']],
      );
    }),
  );
});

describe('the changes between two runs', () => {
  const cases = [
    [
      'vary m = [signum(0.003), adam(0.01)]',
      'vary m = [signum(0.03), adam(1e-3)]',
      'signum 0.003 → 0.03, adam 0.01 → 1e-3',
    ],
    ['train a with sgd(lr: 1) for 10 steps', 'train a with sgd(lr: 2) for 20 steps', 'lr 1 → 2, steps 10 → 20'],
    ['train a(n: 1) with sgd(1)', 'train a(n: 1) with adam(1)', 'with sgd → adam'],
    ['vary n = [1, 2]', 'vary n = [1, 2, 3]', 'n + 3'],
    ['let a = 1', 'let b = 1', '+ let b = 1, − let a = 1'],
    ['repeat 2', 'repeat 2', 'no edits'],
  ];
  for (const [before, after, expected] of cases)
    it(expected, () => assert.equal(describeChanges(runOf('/', before), runOf('/', after)), expected));
});
