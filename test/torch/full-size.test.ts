/** Two steps of each experiment in `examples/full-size`, with the real networks on generated images. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { trustedFolder } from './run-model.ts';

const FOLDER = 'examples/full-size';
const read = (name: string): string => readFileSync(`${FOLDER}/${name}`, 'utf8');

/** Replaces `data()`, which needs torchvision and a download, and prints the size of the network. */
const withGeneratedData = (name: string, shape: string): string => `${read(name)}
def data():
    import torch
    with torch.device("meta"):
        print("${name} has", sum(p.numel() for p in model().parameters()), "weights")
    return tuple(torch.utils.data.TensorDataset(torch.randn(n, ${shape}), torch.arange(n)) for n in (2, 1))
`;

const CONSTANTS = {
  device: '"cpu"',
  nWorkers: 5,
  batch: 1,
  stepsPerEpoch: 2,
  steps: 2,
  randomLabelSteps: 1,
  trueLabelSteps: 1,
};

/** All files in one, with small constants, because starting Python takes longer than the steps. */
function combinedFile(): string {
  const constants = Object.entries(CONSTANTS).map(([name, value]) => `let ${name} = ${value}`);
  const replaced = new RegExp(`^let (${Object.keys(CONSTANTS).join('|')}) .*$`, 'gm');
  const files = readdirSync(FOLDER).filter((name) => name.endsWith('.syncline'));
  return [...constants, ...files.map((name) => read(name).replace(replaced, ''))].join('\n');
}

describe('the full-size experiments', () => {
  const { run } = trustedFolder({
    'all.syncline': combinedFile(),
    'download.py': read('download.py'),
    'fashion_cnn.py': withGeneratedData('fashion_cnn.py', '1, 28, 28'),
    // These networks accept any image size.
    'wide_resnet.py': withGeneratedData('wide_resnet.py', '3, 8, 8'),
    'resnet18.py': withGeneratedData('resnet18.py', '3, 16, 16'),
    'resnet18_random_labels.py': read('resnet18_random_labels.py'),
  });
  let result: Awaited<ReturnType<typeof run>>;
  before(async () => {
    result = await run('all.syncline', '--set', 'delay=1', '--set', 'mu=0.5', '--set', 'flip=20%');
    assert.equal(result.code, 0, result.stderr);
  });

  for (const [experiment, file, nWeights] of [
    ['noise', 'fashion_cnn.py', 1_163_978],
    ['bitFlips', 'fashion_cnn.py', 1_163_978],
    ['delays', 'wide_resnet.py', 36_536_884],
    ['escape', 'resnet18.py', 11_173_962],
  ] as const) {
    it(`${experiment} trains the ${nWeights} weights of ${file}`, () => {
      assert(result.stderr.includes(`${file} has ${nWeights} weights`), result.stderr);
      const [{ metrics, trace }] = result.summaries(experiment);
      assert.deepEqual([metrics.steps, metrics.diverged], [2, 0]);
      const start = trace?.values.loss[0];
      assert([start, metrics.loss, metrics.testLoss].every(Number.isFinite));
      assert.notEqual(metrics.loss, start);
    });
  }
});

describe('a full-size experiment without its data', () => {
  const { run } = trustedFolder({
    ...Object.fromEntries(['bgmd.syncline', 'fashion_cnn.py', 'download.py'].map((name) => [name, read(name)])),
    'torchvision.py': `class datasets:
    def FashionMNIST(root, train=True, transform=None, download=False):
        assert not download, "started a download"
        raise RuntimeError("Dataset not found")
`,
  });

  it('names the command that downloads them', async () => {
    const { code, stderr } = await run('bgmd.syncline', 'noise');
    assert.notEqual(code, 0);
    assert.match(stderr, /run `python download.py FashionMNIST`/);
  });
});
