/** A plugin keeps working when a later version reserves the name of one of its own fields. */
import assert from 'node:assert/strict';
import type { AnyDescriptor, Catalog } from '../../../../runtime/api/descriptor.ts';
import { catalogWith } from '../../../../runtime/host/plugins/catalog-with.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { checkPlugin } from '../../../../runtime/sdk/validation/check-plugin.ts';
import { guarded } from '../../../../runtime/sdk/validation/guard.ts';
import { withoutForeignFields } from '../../../../runtime/sdk/validation/later-fields.ts';
import { reportsOfText } from '../../../language/semantics/functions/reports-of-text.ts';
import { sample } from '../../../size.ts';

type Fields = Readonly<Record<string, unknown>>;

const TERSE = { summary: 'Mine.', doc: 'Mine.', cites: [], examples: [], params: {} };
const FACTS = { dimension: 1, role: 'minimum', smoothness: 1, strongConvexity: 1, stiffness: 1, optimum: 0 };

/** The problem `x^2`, with half its gradient. */
const bowl = ({ kind, metric, param, facts }: Readonly<Record<string, Fields | undefined>>): Fields => ({
  ...TERSE,
  category: 'problem',
  name: 'bowl',
  params: { from: { kind: 'real', doc: 'The start.', default: 1, ...param } },
  metrics: [{ name: 'loss', unit: '', fold: 'last', doc: 'The loss.', ...metric }],
  facts: () => ({ ...FACTS, ...facts }),
  build: ({ from }: { from: number }) => ({
    dimension: 1,
    start: (x: Float64Array) => void x.fill(from),
    gradient: (x: Float64Array, out: Float64Array) => out.set(x),
    measure: ([x]: Float64Array) => ({ loss: x * x }),
  }),
  ...kind,
});

function catalogOf(kind: object, plugin: Fields = {}): Catalog {
  const { kinds } = checkPlugin({ default: { apiVersion: 1, kinds: [kind], ...plugin } });
  return catalogWith(builtinCatalog, [{ key: 0, kinds: kinds.map((one) => guarded(one, 'mine')) }]).catalog;
}

async function assertLoss(catalog: Catalog): Promise<void> {
  const [{ rows }] = await reportsOfText('experiment e { train bowl with sgd(0.1) for 5 steps }', { catalog });
  assert.ok(Math.abs(Number(rows[0].loss) - 0.9 ** 10) < 1e-12, `${rows[0].loss}`);
}

const throwing = (): never => {
  throw new Error('a helper with other arguments');
};

describe('a field of a plugin whose name was reserved later', () => {
  const OWN_FIELDS: Readonly<Record<string, Fields>> = {
    kind: {
      unused: false,
      checkLength: 3,
      innerUsage: 'none',
      written: new Date(0),
      variants: ['wide', 'narrow'],
      knownAs: 'basin',
      since: 2019,
      source: 'a textbook',
      isRegression: 'no',
    },
    metric: { display: 'Training loss', range: [0, 1], better: 'min', needs: ['patience'], combine: 'mean' },
    param: { defaultsToRunLength: 'never', aliases: 'x0', or: 0 },
    facts: { initialLoss: 'unknown' },
  };
  for (const [owner, fields] of sample(Object.entries(OWN_FIELDS), 4)) {
    it(`is ignored in the ${owner} if it has another form`, async () => {
      for (const [name, value] of Object.entries(fields))
        await assertLoss(catalogOf(bowl({ [owner]: { [name]: value } })));
      const found = catalogOf(bowl({ [owner]: fields })).find('problem', 'bowl');
      assert.ok(found);
      const owners = { kind: found, metric: found.metrics[0], param: found.params.from, facts: found.facts({}) };
      assert.deepEqual(
        Object.keys(fields).filter((name) => name in owners[owner as keyof typeof owners]),
        [],
      );
    });
  }

  it('is ignored if it is a function with another result', async () => {
    for (const helper of [() => 'text', () => [1], throwing])
      await assertLoss(catalogOf(bowl({ kind: { unused: helper, checkLength: helper, innerUsage: helper } })));
  });

  it('is ignored in the plugin itself', async () => {
    for (const functions of [{ helper: throwing }, [throwing], ['names'], null])
      await assertLoss(catalogOf(bowl({}), { functions }));
  });

  it('is ignored in an aggregator, and in the model of a chart', async () => {
    const mean = {
      combine: (rows: Float64Array, out: Float64Array) => out.set(rows.subarray(0, out.length)),
      state: {},
    };
    const first = {
      ...builtinCatalog.find('aggregator', 'median'),
      name: 'first',
      build: () => ({ ...mean, flops: 7 }),
    };
    const text = `experiment e {
      train quadratic([1]) with sgd(0.1) across workers(2, aggregator: first, aggregationSpeed: 1 GFLOP/s) for 5 steps
    }`;
    const [{ rows }] = await reportsOfText(text, { catalog: catalogOf(first) });
    assert.ok(Math.abs(Number(rows[0].loss) - 0.9 ** 10 / 2) < 1e-12);

    const axis = { label: '', unit: '', scale: 'linear' };
    const model = { kind: 'line', title: '', x: axis, y: axis, series: [{ name: 'a', points: [] }] };
    const build = () => ({ ...model, caption: true, series: [{ ...model.series[0], last: 0.5 }] });
    const chart = catalogOf({ ...TERSE, category: 'chart', name: 'mine', build }).find('chart', 'mine');
    assert.deepEqual(chart?.build({}, undefined as never), model);
  });

  it('stays visible to the functions of its kind', () => {
    const kind = bowl({
      kind: {
        unused: 7,
        facts(this: Fields) {
          return { ...FACTS, dimension: this.unused };
        },
      },
    });
    assert.equal(catalogOf(kind).find('problem', 'bowl')?.facts({}).dimension, 7);
  });

  it('is named for the tests of the plugin', () => {
    const ignored: string[] = [];
    const kind = bowl({ kind: { unused: false }, metric: { display: 'Loss', better: 'lower' } });
    withoutForeignFields(kind as unknown as AnyDescriptor, (path) => ignored.push(path));
    assert.deepEqual(ignored, ['unused', 'metrics.0.display']);
  });

  it('is kept in the forms of all built-in kinds', () => {
    for (const kind of builtinCatalog.kinds) withoutForeignFields(kind, (path) => assert.fail(`${kind.name}: ${path}`));
  });
});
