/** A project with a store of runs, for the tests of stored runs. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { newRun, type PastRun } from '../../runtime/host/runs/past-run.ts';
import { openProjectStore, type ProjectStore } from '../../runtime/host/runs/project-store.ts';
import type { RunRow } from '../../runtime/host/runs/run-rows.ts';
import { type Folder, inFolder } from './call-cli.ts';

export const study = (lines = '') => `import "./rate.syncline"
experiment study {
  train quadratic(dimension: 4, condition: 10) with sgd(lr) across workers(2) for 20 steps
  ${lines}
}
`;
export const FILES = { 'study.syncline': study(), 'rate.syncline': 'let lr = 0.003\n' };
export const ENDLESS = `experiment study {
  train quadratic(dimension: 2000, condition: 10) with sgd(lr) for 9_000_000 steps
  vary lr = [0.001, 0.002]
}`;

export const runOf = (root: string, text: string) =>
  newRun(
    {
      source: pathToFileURL(path.join(root, 'study.syncline')).href,
      file: 'study.syncline',
      experiment: 'study',
      text,
    },
    new Date(),
  );

export type ListedRun = Omit<RunRow, 'settings'> & {
  readonly settings: Record<string, unknown>;
  readonly point?: Record<'axes' | 'settings' | 'metrics', Record<string, unknown>>;
};

export interface Project extends Folder {
  readonly store: ProjectStore;
  write(name: string, text: string): void;
  report(...args: string[]): Promise<ExperimentReport>;
  /** Writes `study.syncline`, and runs it. */
  run(text: string, ...args: string[]): Promise<PastRun>;
  list(...args: string[]): Promise<ListedRun[]>;
}

export const inProject = (use: (project: Project) => Promise<void>) =>
  inFolder(FILES, async (folder) => {
    await folder.call(['runs', 'init']);
    await use({
      ...folder,
      store: openProjectStore(folder.path),
      write: (name, text) => writeFileSync(path.join(folder.path, name), text),
      async run(text, ...args) {
        writeFileSync(path.join(folder.path, 'study.syncline'), text);
        const { stderr } = await folder.call(['run', 'study.syncline', ...args]);
        assert.doesNotMatch(stderr, /error\[/);
        return openProjectStore(folder.path).list()[0];
      },
      list: async (...args) => JSON.parse((await folder.call(['runs', '--format', 'json', ...args])).stdout),
      async report(...args) {
        const { code, stdout, stderr } = await folder.call([...args, '--format', 'json']);
        assert.equal(code, 0, stderr);
        return JSON.parse(stdout);
      },
    });
  });
