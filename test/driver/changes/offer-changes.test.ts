/** Each way in which a value reaches an argument gets the right place, and an edit that plans the changed training. */
import assert from 'node:assert/strict';
import { locateChanges } from '../../../driver/changes/locate-changes.ts';
import { offerChanges } from '../../../driver/changes/offer-changes.ts';
import { createAnalyzer } from '../../../language/analyze.ts';
import { applyEdits } from '../../../language/syntax/source-tokens.ts';
import type { ChangeQuestion } from '../../../runtime/api/change-request.ts';
import { linesOfTopologies } from '../../../runtime/api/point-details.ts';
import type { TrainSpec } from '../../../runtime/api/run.ts';
import type { SettingEdit } from '../../../runtime/api/training-explanation.ts';
import { expand } from '../../../runtime/operations/expand.ts';
import { planReruns } from '../../../runtime/operations/explain/training/plan-reruns.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

const LIBRARY = `optimizer careful = sgd(lr: 0.02)
topology far {
  node pc[2]
  link pc[0] <-> pc[1] (bandwidth: 1 Gbps)
}`;
const IMPORT = 'import "./lib.syncline"';
const TWO = 'across workers(2, computeTime: 1 ms, gradient: 1 MB)';
const uri = 'memory:/e.syncline';
const services = { catalog: builtinCatalog, analyze: createAnalyzer(builtinCatalog, async () => LIBRARY) };

const fileOf = (training: string, lines = '', declarations = ''): string =>
  `${declarations}\nexperiment e {\ntrain quadratic([1, 0.5]) with ${training} for 9 steps\n${lines}\n}`;
const hub = (first: string, second: string, head = 'topology hub'): string => `${head} {
  node pc[2]
  switch top
  link pc[0] <-> top (${first})
  link pc[1] <-> top (${second})
}`;

/** About the last point. Several labels make one change. */
async function questionOf(text: string, labels: readonly string[]): Promise<ChangeQuestion> {
  const { planned, issues } = await services.analyze(text, uri);
  assert.ok(planned, JSON.stringify(issues));
  const experiment = planned.plan.experiments.at(-1)!;
  const { spec, axes } = expand(experiment).at(-1)!;
  const { trainingId, changes } = planReruns(
    builtinCatalog,
    experiment,
    spec as TrainSpec,
    linesOfTopologies(planned.places.bodies),
  );
  const edits = labels.flatMap((label): readonly SettingEdit[] => {
    const change = changes.find((one) => one.label.replaceAll('`', '') === label);
    assert.ok(change, String(changes.map((one) => one.label)));
    return change.links ? [change.links] : change.edits;
  });
  return { uri, text, experiment: 'e', axes, trainingId, ownSeeds: { seed: 0, repeat: 1 }, changes: [{ edits }] };
}

/** In a marked text, `@` precedes the place of the change, and `«old|new»` is the expected edit. */
const unedited = (marked: string): string => marked.replace(/«([^|]*)\|[^»]*»/g, '$1');
const plain = (marked: string): string => unedited(marked).replace('@', '');

async function assertOffer(question: ChangeQuestion, marked: string, note: RegExp): Promise<void> {
  const text = plain(marked);
  const [offer] = await offerChanges({ ...question, text }, services);
  assert.match(offer.note, note);
  assert.equal(
    applyEdits(text, offer.action === 'apply' ? offer.edits : []),
    plain(marked.replace(/«[^|]*\|([^»]*)»/g, '$1')),
  );
  if (!marked.includes('@')) return;
  const [found] = await locateChanges({ ...question, text }, services);
  const above = unedited(marked).split('@')[0].split('\n');
  assert.deepEqual(
    [found?.file, found?.place.startLine, found?.place.startCharacter],
    [undefined, above.length - 1, above.at(-1)?.length],
  );
}

const ADDS = /^Adds 1 point\.$/;
const NO_EDIT = /^No simple edit/;
const OTHER = 'experiment other { train quadratic([1]) with';
const CASES: readonly (readonly [name: string, label: string, marked: string, note?: RegExp])[] = [
  ['a literal', 'lr: 0.25', fileOf('sgd(@«0.1|0.25»)')],
  ['a default', 'momentum: 0.6', fileOf('@momentum(0.1«|, momentum: 0.6»)')],
  [
    'a name without arguments',
    'lr: 0.25',
    fileOf('@own«|(lr: 0.25)»', '', 'optimizer own(lr: positive = 0.1) { x = x - lr * gradient }'),
  ],
  ['a constant', 'lr: 0.25', fileOf('sgd(rate)', '', 'let rate = @«0.1|0.25»')],
  [
    'a constant of two experiments',
    'lr: 0.25',
    fileOf('sgd(«rate|0.25»)', '', `let rate = @0.1\n${OTHER} sgd(rate) for 1 steps }`),
  ],
  [
    'a constant of a column',
    'lr: 0.25',
    fileOf('sgd(«rate|0.25»)', 'let flow = rate * steps', `let rate = @0.1\n${OTHER} sgd(rate) for 1 steps }`),
    /^Other lines keep the old value of `rate`\.$/,
  ],
  ['a constant of a claim', 'lr: 0.25', fileOf('sgd(«rate|0.25»)', 'expect loss < rate', 'let rate = @0.1')],
  [
    'a constant of two arguments',
    'lr: 0.25 in outer',
    fileOf(`diloco(sgd(rate), sgd(«rate|0.25»), period: 1) ${TWO}`, '', 'let rate = @0.1'),
  ],
  ['a formula of constants', 'lr: 0.5', fileOf('sgd(@«2 * rate|0.5»)', '', 'let rate = 0.1')],
  ['the argument of a function', 'lr: 0.25', fileOf('made(@«0.1|0.25»)', '', 'fn made(r: positive) = sgd(r)')],
  ['a formula in a function', 'lr: 0.25', fileOf('halved(0.2)', '', 'fn halved(r: positive) = sgd(@r / 2)'), NO_EDIT],
  [
    'a shared declaration',
    'lr: 0.25',
    fileOf('slow', '', `optimizer slow = sgd(@«0.1|0.25»)\n${OTHER} slow for 1 steps }`),
    /^Also changes the experiment `other`\.$/,
  ],
  [
    'a method that wraps its baseline',
    'lr: 0.25',
    fileOf(`m ${TWO}`, 'vary m = [a, b]', 'optimizer a = sgd(0.1)\noptimizer b = ef21(sgd(@«0.1|0.25»), topK(50%))'),
  ],
  [
    'a value of all points',
    'lr: 0.25',
    fileOf('sgd(@«0.1|0.25») across workers(n)', 'vary n = [1, 2, 4]'),
    /^Also changes 2 other points\.$/,
  ],
  ['an item', 'lr: 0.25', fileOf('sgd(r)', 'vary r = [0.01, @0.1«|, 0.25»]'), ADDS],
  [
    'an item beside another axis',
    'lr: 0.25',
    fileOf('m across workers(n)', 'vary m = [adam(0.1), sgd(@0.1)«|, sgd(0.25)»]\nvary n = [1, 2, 4]'),
    /^Adds 3 points\.$/,
  ],
  [
    'an item that is a constant',
    'lr: 0.25',
    fileOf('sgd(r)', 'vary r = [0.01, rate«|, 0.25»]', 'let rate = @0.1'),
    ADDS,
  ],
  [
    'an item of a named list',
    'lr: 0.25',
    fileOf('m', 'vary m = methods', 'let methods = [adam(0.1), sgd(@0.1)«|, sgd(0.25)»]'),
    ADDS,
  ],
  [
    'an item on its own line',
    'lr: 0.25',
    fileOf('m', 'vary m = [\r\n  adam(0.1),\r\n  sgd(@0.1)«|,» // slow«|\r\n  sgd(0.25)»\r\n]'),
    ADDS,
  ],
  [
    'a row with a label',
    'lr: 0.25',
    fileOf('m', 'vary (name, m) = [("A", adam(0.1)), ("B", sgd(@0.1))«|, ("B, lr: 0.25", sgd(0.25))»]'),
    ADDS,
  ],
  ['an existing point', 'lr: 0.25', fileOf('sgd(r)', 'vary r = [0.25, @0.1]'), /already has this point/],
  ['a range', 'lr: 0.25', fileOf('sgd(r)', 'vary r = @0.001 .. 0.1 by *10'), NO_EDIT],
  ['a formula of an axis', 'lr: 0.25', fileOf('sgd(@0.05 * n) across workers(n)', 'vary n = [1, 2]'), NO_EDIT],
  ['a called axis', 'lr: 0.25', fileOf('m(lr: @«0.1|0.25»)', 'vary m = [momentum, sgd]'), /1 other point/],
  [
    'a branch',
    'lr: 0.25',
    fileOf('(if n == 1 then sgd(0.1) else sgd(@«0.1|0.25»)) across workers(n)', 'vary n = [1, 2]'),
  ],
  ['a comprehension', 'lr: 0.25', fileOf('m', 'vary m = [sgd(r) for r in [0.01, @«0.1|0.25»]]')],
  ['an imported call', 'lr: 0.05', fileOf('«careful|sgd(lr: 0.05)»', '', IMPORT), /^Copies the declared call/],
  [
    'an imported item',
    'lr: 0.05',
    fileOf('m', 'vary m = [adam(0.1), careful«|, sgd(lr: 0.05)»]', IMPORT),
    /^Copies .* Adds 1 point/,
  ],
  ['an imported link', '10 × bandwidth in line 4', fileOf(`sgd(0.1) ${TWO} on far using ring`, '', IMPORT), NO_EDIT],
  ['a unit', '10 × bandwidth', fileOf(`sgd(0.1) ${TWO} on switched(2, bandwidth: @«2.5|25» Gbps) using ring`)],
  ['a kind', 'delay: noDelay', fileOf('sgd(0.1) across workers(2, delay: @«fixed(3)|noDelay»)')],
  [
    'a list',
    'computeTime of at most 1 s',
    fileOf('sgd(0.1) across workers(3, computeTime: times)', '', 'let times = @[500 ms, 1 s, «7|1» s]'),
  ],
  [
    'two settings',
    'lr: 0.25 & delay: noDelay',
    fileOf('sgd(@«0.1|0.25») across workers(2, delay: «fixed(3)|noDelay»)'),
  ],
  [
    'a network',
    'a fullyConnected network',
    fileOf('gossipSgd(0.1) across workers(4) on @«ring(4, |fullyConnected(nodes: 4, »bandwidth: 1 GB/s)'),
  ],
  [
    'a link with a constant',
    '10 × bandwidth in line 6',
    fileOf(
      `sgd(0.1) ${TWO} on hub using ring`,
      '',
      `let slow = «3|30» Mbps\n${hub('bandwidth: 1 Gbps', 'bandwidth: slow')}`,
    ),
  ],
  [
    'a link with a shared constant',
    '10 × bandwidth in line 6',
    fileOf(`sgd(0.1) ${TWO} on hub using ring`, '', `let b = 3 Mbps\n${hub('bandwidth: b', 'bandwidth: «|10 * »b')}`),
  ],
  [
    'all links',
    '10 × bandwidth of all links',
    fileOf(
      `sgd(0.1) ${TWO} on hub using ring`,
      '',
      hub('bandwidth: «b / 2|10 * (b / 2)»', 'bandwidth: «3|30» Gbps', '@topology hub(b: bandwidth = 1 Gbps)'),
    ),
  ],
  [
    'the latency of a link',
    'no latency in line 5',
    fileOf(`sgd(0.1) ${TWO} on hub using ring`, '', hub('bandwidth: 1 Gbps', 'bandwidth: 1 Gbps, latency: «5|0» ms')),
  ],
];

describe('the offer for a change of', () => {
  for (const [name, label, marked, note = /^$/] of CASES)
    it(name, async () => assertOffer(await questionOf(plain(marked), label.split(' & ')), marked, note));

  for (const [training, label] of [
    [`localSgd(0.1, period: 3) ${TWO}`, '`period: 1`'],
    ['feedbackAlignment(0.1)', '`feedback: own`'],
  ]) {
    it(`${label} switches off the method, and is no advice`, async () => {
      const { planned } = await services.analyze(
        fileOf(training).replace(/quadratic\(.*?\)/, 'twoLayerNetwork(iris)'),
        uri,
      );
      const [experiment] = planned!.plan.experiments;
      const { changes } = planReruns(builtinCatalog, experiment, expand(experiment)[0].spec as TrainSpec, {});
      assert.equal(changes.find((change) => change.label === label)?.removesTask, true);
      assert.equal(changes.find((change) => change.label === '`lr: 0.25`')?.removesTask, undefined);
    });
  }

  it('the number of workers is no advice if one worker has no attackers or no uneven split', async () => {
    const removesTask = async (split: string, attack: string): Promise<boolean> => {
      const { planned } = await services.analyze(
        `experiment e { train softmaxRegression(iris, batch: 4, split: ${split}) with sgd(0.1) across workers(5${attack}) for 1 epochs }`,
        uri,
      );
      const [experiment] = planned!.plan.experiments;
      const { changes } = planReruns(builtinCatalog, experiment, expand(experiment)[0].spec as TrainSpec, {});
      return (changes.find(({ label }) => label === 'one worker') ?? assert.fail()).removesTask === true;
    };
    assert.equal(await removesTask('dealt', ''), false);
    assert.equal(await removesTask('sorted', ''), true);
    assert.equal(await removesTask('shared', ', corrupted: 40%, attack: signFlip'), true);
  });

  it('an imported value leads into its file', async () => {
    const [found] = await locateChanges(await questionOf(fileOf('careful', '', IMPORT), ['lr: 0.05']), services);
    assert.deepEqual([found?.file, found?.place.startCharacter], ['lib.syncline', LIBRARY.indexOf('0.02')]);
  });

  it('a trial of a search only leads to its place', async () => {
    const question = { ...(await questionOf(fileOf('sgd(0.1)'), ['lr: 0.25'])), axes: { r: 0.1 } };
    await assertOffer(
      question,
      fileOf('sgd(r)', 'search r = @0.01 .. 1 log\nminimize loss within 8 runs'),
      /^A search/,
    );
  });

  it('a declaration names the files that import it', async () => {
    const noteOf = async (text: string): Promise<string> =>
      (await offerChanges(await questionOf(text, ['lr: 0.25']), { ...services, importers: ['b.syncline'] }))[0].note;
    assert.equal(await noteOf(fileOf('sgd(rate)', '', 'let rate = 0.1')), 'Can affect b.syncline.');
    assert.equal(await noteOf(fileOf('sgd(0.1)')), '');
  });
});

const LATER_EDITS: readonly (readonly [name: string, marked: string, note?: RegExp])[] = [
  [
    'new lines, names and charts',
    fileOf('slow', 'measure trace(every: 1)\nchart line(x: step, y: loss)', '\n\noptimizer slow = sgd(@«0.1|0.25»)'),
  ],
  ['another value of the same setting', fileOf('sgd(@«0.15|0.25»)')],
  ['a new axis', fileOf('m', 'vary m = [adam(0.1), sgd(@0.1)«|, sgd(0.25)»]'), ADDS],
  ['the change itself', fileOf('sgd(@0.25)'), /already has this point/],
  ['other seeds', fileOf('sgd(@«0.1|0.25»)', 'repeat 3'), /other seeds/],
  ['another setting', fileOf('sgd(@0.1) across workers(2)'), /no longer has this training/],
  ['an error in another experiment', fileOf('sgd(@«0.1|0.25»)', '', `${OTHER} unknown for 1 steps }`)],
  ['an error in this experiment', fileOf('sgd(0.1'), /has an error/],
];

describe('the offer for a file that has gained', () => {
  for (const [name, marked, note = /^$/] of LATER_EDITS)
    it(name, async () => assertOffer(await questionOf(fileOf('sgd(0.1)'), ['lr: 0.25']), marked, note));
});
