/** Needs `transformers` and `accelerate`. The weekly job sets `SYNCLINE_HUGGING_FACE=1`, which installs and requires them. */
import { spawnSync } from 'node:child_process';
import { pythonTests } from './export/python-tests.ts';

const SCRIPT = 'test/torch/export/hugging_face.py';
const PROBE = 'from importlib.util import find_spec; assert find_spec("transformers") and find_spec("accelerate")';
const isInstalled = spawnSync(process.env.SYNCLINE_PYTHON ?? 'python3', ['-c', PROBE]).status === 0;

(isInstalled || process.env.SYNCLINE_HUGGING_FACE ? describe : describe.skip)('exported DiLoCo with Hugging Face', () =>
  pythonTests(SCRIPT, [SCRIPT]),
);
