/** Exported methods in ordinary training loops, against `torch.optim` under DDP and DiLoCo written by hand. */
import { readdirSync } from 'node:fs';
import { pythonTests } from './export/python-tests.ts';

const FOLDER = 'test/torch/export/loops';

describe('an exported optimizer on two ranks', () => {
  const sources = readdirSync(FOLDER).filter((name) => name.endsWith('.py'));
  pythonTests(
    FOLDER,
    sources.map((name) => `${FOLDER}/${name}`),
  );
});
