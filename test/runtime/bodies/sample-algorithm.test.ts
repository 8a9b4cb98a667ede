/** Sampled transfer counts are compared with full schedules, and used for time estimates and limits. */
import assert from 'node:assert/strict';
import { estimateSeconds } from '../../../language/semantics/estimates/estimate-time.ts';
import type { KindValue } from '../../../runtime/api/expr.ts';
import { sampleAlgorithm } from '../../../runtime/bodies/sample-algorithm.ts';
import { bodiesIn } from '../../../runtime/bodies/watch/measures-in.ts';
import { countTransfers } from '../../../runtime/collectives/schedule/write-out.ts';
import { buildSchedule } from '../../../runtime/operations/prepare.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { analyze, expectIssues } from '../../language/marks.ts';
import { topology } from '../plugins/topologies/topology.ts';

const file = (body: string, nRanks: number): string =>
  `algorithm own {\n${body}\n}\nexperiment e { allreduce 1 MiB on switched(${nRanks}, bandwidth: 1 GB/s) using own }`;

/** The file has one rank, on which an algorithm without transfers is correct. */
async function onRing(text: string, nodes: number) {
  const { planned } = await analyze(file(text, 1));
  const [body] = bodiesIn(planned!.plan).keys();
  const kind: KindValue = { category: 'algorithm', kind: 'own', label: 'own', args: {}, body };
  const network = topology('ring', { nodes });
  return {
    sample: sampleAlgorithm({ statements: body.statements, values: {}, shape: network.shape, network: () => network }),
    build: () => buildSchedule(builtinCatalog, kind, network),
  };
}

const EXCHANGE = 'step { for r in 0 ..< n { reduce 0 from r to r xor d } }';
const DOUBLING = `let d = 1\nwhile d < n {\n${EXCHANGE}\nd = 2 * d\n}`;
const pairs = (condition: string): string =>
  `step { for r in 0 ..< n, q in 0 ..< n { if ${condition} { reduce 0 from r to q } } }`;

describe('the sampled transfer count of an algorithm', () => {
  for (const [name, text] of Object.entries({
    'a `while` loop': DOUBLING,
    'all pairs': pairs('r != q'),
    'a periodic condition': pairs('r mod 2 == 1 and q mod 4 == 0'),
    'a rare condition': pairs('q == r + 1'),
    'neighbors and chunk lists':
      'chunks 4\nstep { for r in 1 ..< n, q in neighbors(r) { copy [0, 1, 3] from r to q } }',
    'a carried variable': 'let m = 0\nfor r in 1 ..< n { m = m + 1 }\nstep { for r in 0 ..< m { copy 0 from m to r } }',
  })) {
    it(`is within a factor of two with ${name}`, async () => {
      const { sample, build } = await onRing(text, 128);
      const built = build();
      assert(built.ok);
      const ratio = sample.transfers!.count / countTransfers(built.value.schedule);
      assert.ok(ratio > 0.5 && ratio < 2, `found a ratio of ${ratio}`);
    });
  }

  it('is unknown, without an error, if the body needs too many statements', async () => {
    assert.deepEqual((await onRing('let i = 1\nwhile i < n * n { i = i + 1 }', 128)).sample, {});
  });

  it('determines the time estimate', async () => {
    for (const nRanks of [4096, 8192]) {
      const { planned } = await analyze(file(DOUBLING, nRanks));
      const seconds = estimateSeconds(planned!.plan.experiments[0], builtinCatalog)!;
      assert.ok(seconds > 0.02 && seconds < 0.2, `found ${seconds} s`);
    }
  });
});

describe('the limits of a written algorithm', () => {
  const marked = (statement: string, issue: string): string => `${statement}\n${'^'.repeat(statement.length)} ${issue}`;
  const ENDLESS = `while d < n { ${EXCHANGE} }`;

  it('report a `while` with a constant condition only if it is entered', async () => {
    for (const n of [64, 4096]) await expectIssues(file(`let d = 1\n${marked(ENDLESS, 'body/endless never ends')}`, n));
    await expectIssues(file(`${DOUBLING}\n${ENDLESS}`, 4));
  });

  it('warn of too many chunks or transfers', async () => {
    const warning = 'warning algorithm/beyond-limit';
    await expectIssues(file(`${marked('chunks n', `${warning} will fail`)}\n${pairs('r != q')}`, 8192));
    const transfer = marked('reduce 0 from r to 0', `${warning} about 67,100,000`);
    await expectIssues(file(`step { for r in 1 ..< n, k in 0 ..< n {\n${transfer}\n} }`, 8192));
  });

  it('name the statement in a run', async () => {
    for (const [text, code] of [
      [ENDLESS, 'body/endless'],
      [`chunks d * n\n${pairs('r != q')}`, 'algorithm/too-large'],
    ]) {
      const built = (await onRing(`let d = 1\n${text}`, 8192)).build();
      assert(!built.ok);
      assert.deepEqual([built.failure.code, built.failure.kept?.fault?.statement], [code, 1]);
    }
  });
});
