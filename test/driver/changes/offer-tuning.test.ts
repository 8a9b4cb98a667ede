/** Where **Tune each method** applies, and what it writes. */
import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { writeTo } from '../../language/editor/write/write-to.ts';
import { lastReport, tune } from './tuning-harness.ts';

const PAIR = 'vary m = [sgd(0.1), adam(0.01)]';
const PLAIN = 'quadratic with m for 10 steps';
const TIMED =
  'softmaxRegression(iris) with m across workers(2, computeTime: 50 ms) on ring(2, bandwidth: 1 Mbps) using ring';
const study = (train: string, ...lines: string[]): string =>
  `experiment e {\n  train ${[train, ...lines].join('\n  ')}\n}\n`;

/** A text, and a part of the added experiment. */
const EDITS: Readonly<Record<string, readonly [string, string]>> = {
  'calls with a claim': [
    study(PLAIN, PAIR, 'let gain = loss / loss[m: sgd(0.1)]', 'expect gain > 0'),
    '[sgd(lr), adam(lr)] search',
  ],
  'named and wrapped methods': [
    `optimizer base = adam(0.1)\n${study(PLAIN, 'vary m = [base, clipped(base, 1)]')}`,
    '("base", adam(lr)), ("clipped", clipped(adam(lr), 1))',
  ],
  'a written method with a bounded default': [
    `optimizer own(a: fraction = 0.1) { x = x - a * gradient }\n${study(PLAIN, 'vary m = [own, adam(0.1)]')}`,
    'own(a: min(lr, 1))',
  ],
  'labelled rows': [study(PLAIN, 'vary (title, m) = [("A", sgd(0.1)), ("B", adam(0.1))]'), '("B", adam(lr))'],
  'a column of rates': [
    study('quadratic with m(r) for 10 steps', 'vary (m, r) = [(sgd, 0.1), (adam, 0.01)]'),
    'vary m = [sgd(lr), adam(lr)]',
  ],
  'a function of a second axis': [
    `fn heavy(b: fraction) = momentum(0.1, b)\n${study(PLAIN, 'vary m = [heavy(beta), adam(0.1)]', 'vary beta = [0.5, 0.8]')}`,
    'momentum(lr: lr, momentum: beta)',
  ],
  'a taken name': [`let lr = 0.1\n${study(PLAIN, 'vary m = [sgd(lr), adam(lr)]')}`, 'search lr2'],
  'several seeds': [study('softmaxRegression(iris, batch: 4) with m for 5 steps', PAIR, 'repeat 3'), 'within 39 runs'],
  'validation rows': [
    study(
      'softmaxRegression(prepared(iris, validation: 20%)) with m for 5 steps',
      PAIR,
      'chart bar(x: m, y: validationAccuracy)',
    ),
    'maximize validationAccuracy',
  ],
  'a target': [study(`${TIMED} until loss < 0.5 within 10 steps`, PAIR), 'minimize wallClock'],
  'a time budget': [study(`${TIMED} for 1 s`, PAIR), 'minimize loss'],
  'timed fixed steps': [study(`${TIMED} for 10 steps`, PAIR), 'vary lr = 0.0001 .. 100 in 13 log }'],
  'a race in bytes': [
    study(`${TIMED} for 10 steps`, PAIR, 'chart line(x: bytesSent, y: accuracy, series: m)'),
    'chart line(x: bytesSent, y: accuracy',
  ],
};

describe('Tune each method', () => {
  for (const [name, [text, part]] of Object.entries(EDITS)) {
    it(`adds one experiment for ${name}`, async () => {
      const { edited, issues, note } = await tune(text);
      assert.ok(edited.startsWith(text));
      assert.ok(edited.slice(text.length).replace(/\s+/g, ' ').includes(part), note + edited);
      assert.deepEqual(
        issues.map(({ message }) => message),
        [],
      );
      const again = await tune(edited);
      assert.deepEqual([again.experiment, again.edits], ['eTuned', []]);
    });
  }

  it('finds the rate of a plugin', async () => {
    const { params, ...adam } = builtinCatalog.find('optimizer', 'adam')!;
    const plugin = { ...adam, name: 'external', params: { stepSize: params.lr }, check: undefined, unused: undefined };
    const find = ((category, name) =>
      category === 'optimizer' && name === plugin.name
        ? plugin
        : builtinCatalog.find(category, name)) as Catalog['find'];
    const catalog = { ...builtinCatalog, kinds: [...builtinCatalog.kinds, plugin], find };
    const { edited } = await tune(study(PLAIN, 'vary m = [sgd(0.1), external(0.1)]'), {
      catalog,
      analyze: createAnalyzer(catalog),
    });
    assert.match(edited, /external\(lr\)/);
  });

  it('keeps line endings, and does not reuse the copy of an earlier version', async () => {
    const { edited } = await tune(study(PLAIN, PAIR).replaceAll('\n', '\r\n'));
    assert.doesNotMatch(edited, /[^\r]\n/);
    assert.equal((await tune(edited.replace('10 steps', '20 steps'))).experiment, 'eTuned2');
  });

  it('still tries every rate after "Tune on 5 seeds"', async () => {
    const withFiveSeeds = async (...lines: string[]): Promise<string> =>
      writeTo((await tune(study(PLAIN, ...lines))).edited, 'eTuned', { repeat: 5 });
    assert.match(await withFiveSeeds(PAIR), /within 65 runs/);
    assert.match(await withFiveSeeds('vary m = [sgd(0.09), adam(0.01)]', 'repeat 2'), /within 70 runs/);
  });

  it('qualifies the answer until the methods are tuned, and then leads with the chart over the rate', async () => {
    for (const text of [study(PLAIN, PAIR), EDITS['timed fixed steps'][0], EDITS['a race in bytes'][0]]) {
      assert.match((await lastReport(text)).answer!.sentences![0].text, /at these learning rates/);
      const { answer, fixedRates, charts } = await lastReport((await tune(text)).edited);
      assert.match(answer!.text, /^After tuning/);
      assert.equal(fixedRates, undefined);
      assert.equal(charts.find((chart) => chart.kind === 'line' && chart.placement === 'first')?.x.label, 'lr');
    }
  });

  it('gives the reason and the remedy where it cannot work', async () => {
    for (const [text, reason] of [
      [study(`${TIMED} until testAccuracy > 0.9 within 5 steps`, PAIR), /test rows.*validation/],
      [study(`${TIMED} for 5 steps`, PAIR, 'chart bar(x: m, y: testLoss)'), /test rows.*validation/],
    ] as const) {
      const { note, experiment } = await tune(text);
      assert.match(note, reason);
      assert.equal(experiment, undefined);
      assert.deepEqual((await lastReport(text)).fixedRates, { canTune: false, advice: note });
    }
  });

  it('is absent if rates vary, if methods are claimed to be equal, or if only costs are compared', async () => {
    for (const text of [
      study(PLAIN, 'vary m = [sgd(0.1), sgd(0.5), adam(0.1)]'),
      study(PLAIN, 'vary m = [sgd(r), adam(r)]', 'vary r = [0.1, 0.5]'),
      study(PLAIN, PAIR, 'expect loss == loss[m: sgd(0.1)] within 1%'),
      study(PLAIN, PAIR, 'let gap = abs(loss - loss[m: sgd(0.1)])', 'expect 1e-9 > gap'),
      study(`${TIMED} for 5 steps`, PAIR, 'chart bar(x: m, y: bytesSent)'),
    ])
      assert.equal((await lastReport(text)).fixedRates, undefined, text);
  });
});
