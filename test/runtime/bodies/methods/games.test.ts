/** Problems with a body in which some states maximize the loss. */
import assert from 'node:assert/strict';
import { runExperiment } from '../../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { createReport } from '../../../../runtime/report/create-report.ts';
import { inFolder } from '../../../cli/call-cli.ts';
import { exportAll } from '../../../driver/pytorch/export-all.ts';
import { hover, labels } from '../../../language/editor/editor-harness.ts';
import { anyExperimentOf } from '../../../language/experiment-of.ts';
import { expectIssues } from '../../../language/marks.ts';
import { assertSameWeights, trainEach } from './run-file.ts';

const GAME = `problem game {
  state u = [1, 1]
  state v = [1, 1] maximizes
  loss = 0.3 * dot(u, u) / 2 + sum(vector([2, 0.5]) * u * v) - 0.1 * dot(v, v) / 2
}`;
const BUILT_IN = 'minMax(2, 0.5, convexity: 0.3, concavity: 0.1)';

describe('a game with a body', () => {
  const OWN = 'optimizer own { x = mix(x - 0.05 * gradientAt(x)) }\noptimizer plain { x = x - 0.05 * gradient }';
  for (const [network, rules] of [
    ['', ['descentAscent(lr: 0.05)', 'ogda(lr: 0.1)', 'adam(lr: 0.01)', 'plain']],
    ['on ring(4, bandwidth: 1 GB/s)', ['dadam3(lr: 0.02)', 'own']],
  ] as const) {
    it(`has the iterates of the built-in game with ${rules.join(', ')}`, async () => {
      const train = (problem: string) =>
        trainEach(`${GAME}\n${OWN}`, `train ${problem} with rule ${network} for 50 steps`, rules);
      const [written, builtIn] = [await train('game'), await train(BUILT_IN)];
      for (const [k, rule] of rules.entries()) assertSameWeights(written[k], builtIn[k], rule);
    });
  }

  it('ascends in every marked state, wherever it is, and reports the loss as written', async () => {
    const text = `problem p {
      state a = zeros(2, 2) maximizes
      state b = [0]
      state c = [0] maximizes
      loss = sum(a) + 2 * b[0] + 3 * c[0]
    }`;
    const [{ rows, metrics }] = await trainEach(text, 'train p with rule for 1 steps', ['sgd(lr: 1)']);
    assert.deepEqual(rows, [[1, 1, 1, 1, -2, 3]]);
    assert.equal(metrics.loss, 4 - 4 + 9);
  });

  it('is still a game in the process that runs it', () =>
    inFolder(
      {
        'game.syncline': `${GAME}\nexperiment e { train game with ogda(lr: 0.2) for 300 steps  expect gradientNorm < 1e-3 }`,
      },
      async ({ call }) => {
        const { code, stdout } = await call(['test', 'game.syncline', '--jobs', '1']);
        assert.equal(code, 0, stdout);
      },
    ));

  it('is summarized by its gradient norm, because a low loss is no progress', async () => {
    const experiment = await anyExperimentOf(`${GAME}
      experiment e { train game with ogda(lr: rate) for 100 steps  vary rate = [0.01, 0.2] }`);
    const { answer, charts } = createReport(experiment, [...runExperiment(experiment, builtinCatalog)]);
    assert.match(answer?.text ?? '', /^`rate = 0.2` ends with the lowest gradientNorm/);
    assert.equal(charts[0].title, 'gradientNorm over steps');
  });

  it('is the only body with `maximizes`', () =>
    expectIssues(`
      optimizer m {
        state v = 0 maximizes
                    ^^^^^^^^^ body/wrong-statement \`maximizes\` is only valid in a problem
        x = x - gradient - v
      }
    `));

  it('leaves `maximizes` usable as a name, also directly after a state', async () => {
    const text = `problem p {
      let maximizes = [1]
      state u = [0]
      maximizes[0] = 2
      state v = [0]
      maximizes = [maximizes[0] + 1]
      loss = maximizes[0] * (u[0] + v[0])
    }`;
    const [{ rows }] = await trainEach(text, 'train p with rule for 1 steps', ['sgd(lr: 1)']);
    assert.deepEqual(rows, [[-3, -3]]);
  });

  it('has completion and hover', async () => {
    assert.deepEqual(await labels('problem p {\n  state v = zeros(2) |\n}'), ['maximizes', 'div', 'mod', 'xor']);
    assert.ok(!(await labels('optimizer m {\n  state v = zeros(2) |\n}')).includes('maximizes'));
    assert.match(await hover(GAME.replace('maximizes', 'maxi|mizes')), /min-max game/);
    assert.match(await hover(GAME.replace('dot(v, v)', 'dot(|v, v)')), /Maximizes `loss`/);
    assert.doesNotMatch(await hover(GAME.replace('dot(u, u)', 'dot(|u, u)')), /Maximizes/);
  });

  it('exports its method with a note on the sign of the gradients', async () => {
    const [{ exported }] = await exportAll(`${GAME}\nexperiment e { train game with sgd(lr: 0.1) for 1 steps }`);
    assert.ok('notes' in exported && exported.notes.some((note) => note.includes('negate the gradients')));
  });
});
