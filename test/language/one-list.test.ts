/** Checker, `describe`, completion and the guide for language models know the same names. */

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { AstUtils, GrammarAST } from 'langium';
import { entriesNamed } from '../../language/docs/entries-named.ts';
import { guidePage } from '../../language/docs/guide.ts';
import { entriesOf } from '../../language/docs/reference-entries.ts';
import * as ast from '../../language/generated/ast.ts';
import { SynclineGrammar } from '../../language/generated/grammar.ts';
import { givenNamesAt } from '../../language/semantics/bodies/given-names.ts';
import { functionsAt } from '../../language/semantics/functions/lookup.ts';
import { metricsOf } from '../../language/semantics/operations/metrics-of.ts';
import { partsOfKnownName } from '../../runtime/api/other-names.ts';
import { FOLDS } from '../../runtime/base/expr/folds.ts';
import { FUNCTIONS } from '../../runtime/base/expr/functions.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { inFolder } from '../cli/call-cli.ts';
import { complete, documentOf } from './editor/editor-harness.ts';

const entries = entriesOf(builtinCatalog);
const { kinds } = builtinCatalog;
const namesOf = (records: readonly { readonly name: string; readonly aliases?: readonly string[] }[]): string[] =>
  records.flatMap(({ name, aliases = [] }) => [name, ...aliases]);

/** Every form of a line that runs, and every kind of body. */
const PLACES = `
topology a { let inside = 1 }
algorithm b { let inside = 1 }
optimizer c { let inside = 1 }
compressor d { let inside = 1 }
aggregator e { let inside = 1 }
schedule f { let inside = 1 }
problem g { let inside = 1 }
experiment h { allreduce resnet50 on a using b chart line(x: 1) }
experiment i { pretrain llama3_8b with parallel on a until loss <= 2 calibrate loss to runs }
experiment j { train g with c across workers(2) on a }`;

/** The metrics, functions and variables that the checker accepts in these places. */
async function acceptedNames(): Promise<string[]> {
  const nodes = AstUtils.streamAst((await documentOf(PLACES)).parseResult.value).toArray();
  const given = nodes
    .filter(ast.isNumberLiteral)
    .flatMap((node) => [...givenNamesAt(node), ...functionsAt(node, builtinCatalog)]);
  return [
    ...namesOf([...FUNCTIONS, ...FOLDS, ...given]),
    ...nodes.filter(ast.isExperiment).flatMap((one) => metricsOf(one, builtinCatalog).map(({ name }) => name)),
  ];
}

describe('names that the checker accepts', () => {
  it('are all known to `describe`', async () => {
    const params = kinds.flatMap((kind) => Object.entries(kind.params).map(([name, param]) => ({ ...param, name })));
    const names = new Set([
      ...(await acceptedNames()),
      ...namesOf([...kinds, ...params, ...kinds.flatMap(({ metrics = [] }) => metrics)]),
      ...params.flatMap(({ choices = {} }) => Object.keys(choices)),
      ...AstUtils.streamAllContents(SynclineGrammar())
        .filter(GrammarAST.isKeyword)
        .map(({ value }) => value)
        .filter((word) => /^\w+$/.test(word)),
    ]);
    assert.ok(['days', 'lossHigh', 'gradientSize', 'average', 'rankAt', 'particle'].every((name) => names.has(name)));
    assert.deepEqual(
      [...names].filter((name) => entriesNamed(name, entries).length === 0),
      [],
    );
  });

  it('are in the guide for language models, unless they belong to a kind', async () => {
    const words = new Set(guidePage(builtinCatalog).match(/\w+/g));
    const ofWorkers = namesOf(builtinCatalog.find('workers', 'workers')?.metrics ?? []);
    assert.deepEqual(
      (await acceptedNames()).filter((name) => !words.has(name) && !ofWorkers.includes(name)),
      [],
    );
  });
});

describe('the usual names of an entry', () => {
  for (const [asked, ...expected] of [
    ['MFU', 'metric/utilization'],
    ['busbw', 'metric/busBandwidth'],
    ['tp', 'parameter/tensor'],
    ['tensor parallel size', 'parameter/tensor'],
    ['tensor_parallel_degree', 'parameter/tensor'],
    ['activation checkpointing', 'parameter/recompute'],
    ['NIC bandwidth', 'parameter/networkBandwidth'],
    ['parallel.context', 'parameter/context'],
    ['zeroBubble', 'parameter/order'],
    ['FedAvg', 'optimizer/localSgd'],
    ['allGather', 'keyword/allgather'],
  ]) {
    it(`${asked} finds ${expected}`, () =>
      assert.deepEqual(
        [...new Set(entriesNamed(asked, entries).map(({ category, name }) => `${category}/${name}`))],
        expected,
      ));
  }

  it('are printed by `describe`, which takes a flag as a name', () =>
    inFolder({}, async ({ call }) => {
      const { stdout } = await call(['describe', '--tensor-model-parallel-size', '--format', 'markdown']);
      assert.match(stdout, /^# tensor\n[\s\S]*Also known as TP, .*`--tensor-model-parallel-size` \(Megatron-LM\)/);
    }));

  it('let completion find `tensor` by `tp`', async () => {
    const found = (await complete('experiment e { pretrain llama3_8b with parallel(tp|) on h100(1) }')).filter(
      ({ filterText }) => filterText?.split(' ').includes('tp'),
    );
    assert.deepEqual(
      found.map(({ label }) => label),
      ['tensor'],
    );
  });

  it('name flags of Megatron-LM that its importer or exporter has', () => {
    const folder = 'runtime/plugins/programs/megatron';
    const source = readdirSync(folder)
      .map((file) => readFileSync(`${folder}/${file}`, 'utf8'))
      .join()
      .replaceAll('_', '-');
    const params = ['division/parallel', 'workload/transformer'].flatMap((key) =>
      Object.values(kinds.find(({ category, name }) => `${category}/${name}` === key)?.params ?? {}),
    );
    const flags = params
      .flatMap(({ knownAs = [] }) => knownAs.map(partsOfKnownName))
      .filter(({ program }) => program === 'Megatron-LM');
    assert.ok(flags.length > 30);
    assert.deepEqual(
      flags.filter(({ name }) => !source.includes(name.slice(2))),
      [],
    );
  });
});

describe('two spellings of one concept', () => {
  const text = (restart: string, exposed: string, money: string, other: readonly string[]): string => `
    experiment trained {
      train quadratic([1]) with sgd(lr: 0.1) across workers(4, computeTime: 20 ms, price: 2, timeToFailure: 1 h, ${restart}: 10 s)
        on switched(4, bandwidth: 25 GB/s) using ring for 5 steps
      let waited = ${exposed}
      let paid = ${money}
    }
    experiment planned {
      pretrain llama3_8b with parallel(zero: 3, failures: llama3, ${other[0]}: 10 s) on h100(1) for 1e9 tokens
      let paid = ${other[2]}
    }
    experiment stepped {
      allreduce resnet50 on ring(4, bandwidth: 1 GB/s) using ring
      let waited = ${other[1]}
    }`;
  const [OF_TRAININGS, OF_PLANS] = [
    ['restart', 'exposedCommunication', 'cost'],
    ['restartTime', 'exposedTime', 'dollars'],
  ] as const;

  it('give the same table, with the stored names as columns', () =>
    inFolder(
      { 'own.syncline': text(...OF_TRAININGS, OF_PLANS), 'other.syncline': text(...OF_PLANS, OF_TRAININGS) },
      async ({ call }) => {
        const rowsOf = async (file: string) => {
          const { stdout, stderr, code } = await call(['run', file, '--format', 'json']);
          assert.equal(code, 0, stderr);
          return stdout
            .trim()
            .split('\n')
            .map((line) => JSON.parse(line).rows[0]);
        };
        const rows = await rowsOf('other.syncline');
        assert.deepEqual(rows, await rowsOf('own.syncline'));
        assert.ok(rows[0].paid > 0 && rows[0].paid === rows[0].cost && rows[1].paid === rows[1].dollars);
      },
    ));

  it('are accepted for collectives by every command', () =>
    inFolder({}, async ({ call }) => {
      const schedule = ['schedule', 'ring', '--on', 'ring(3, bandwidth: 1 GB/s)', '--collective'];
      const diagnose = ['diagnose', path.resolve('examples/measurements/h100-2x8.txt'), '--of'];
      for (const [command, one, other] of [
        [schedule, 'allgather', 'allGather'],
        [diagnose, 'allreduce', 'allReduce'],
      ] as const) {
        const first = await call([...command, one]);
        assert.notEqual(first.stdout, '', first.stderr);
        assert.equal((await call([...command, other])).stdout, first.stdout);
        assert.equal((await call([...command, 'allsum'])).code, 2);
      }
    }));
});
