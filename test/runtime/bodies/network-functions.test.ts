/** Bodies that read networks, choose paths, draw random numbers and build lists. */
import assert from 'node:assert/strict';
import { createExperimentRun } from '../../../runtime/operations/experiment-run.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { analyze } from '../../language/marks.ts';
import { timeOfLine } from '../operations/collective/timed-text.ts';
import { declared, MULTI_TREE } from './topology-aware.ts';

const assertClose = (found: number, expected: number): void =>
  assert.ok(Math.abs(found / expected - 1) < 1e-6, `${found} against ${expected}`);

/** Two ranks with a slow link, and a fast detour through switch 2. */
const DETOUR = `topology detour(speed: bandwidth = 1 GB/s, label: text = "slow") {
  node v[2]
  switch hub
  link v[0] <-> v[1] (bandwidth: speed, class: label)
  for r in 0 .. 1 { link v[r] <-> hub (bandwidth: 4 GB/s, latency: 1 ms) }
}\n`;
const exchange = (path: string): string =>
  `${DETOUR}algorithm own { step { for r in 0 .. 1 { reduce 0 from r to 1 - r via ${path} } } }`;

/** Runs lines with `require` statements in an algorithm, up to a last one that fails. */
const holds = (lines: string, network = 'detour', declarations = ''): Promise<void> =>
  assert.rejects(
    timeOfLine(
      `allreduce 1 GB on ${network} using own`,
      `${DETOUR}${declarations}\nalgorithm own {\n${lines}\nrequire false "the end"\n}`,
    ),
    /the end/,
  );

describe('a body', () => {
  it('reads links, switches and paths', () =>
    holds(`require ranks() + switches() == [0, 1, 2] and successors(0) == [1, 2] and predecessors(2) == [0, 1]
      require length(edges()) == 6 and links()[2][2] == 4 GB/s and ports(0) == 2 and not hasEdge(0, 0)
      require bandwidth(0, 1) == 1 GB/s and latency(2, 0) == 1 ms and linkClass(1, 0) == "slow" and messageSize == 1 GB
      require shortestPath(0, 1) == [0, 1] and shortestPath(0, 1, weight: [1 / l[2] for l in links()]) == [0, 2, 1]
      require length(shortestPath(0, 1, weight: [1 / 0 for e in edges()])) == 0`));

  it('finds the distances and path counts of a mesh, also in a function', () =>
    holds(
      `for r in ranks() { require far(r) == r div 4 + r mod 4 }
      require length(allShortestPaths(0, 11)) == 10 and latency(0, 11) == 5 s and bandwidth(0, 11) == 1 GB/s`,
      'product(line(3, bandwidth: 1 GB/s, latency: 1 s), line(4, bandwidth: 2 GB/s, latency: 1 s))',
      `${declared('product')}fn far(r: count) = shortestPathLength(0, r)`,
    ));

  it('builds a Kautz graph as the line graph of a complete graph', () =>
    holds(
      'require n == 12 and length(edges()) == 24 and max([shortestPathLength(a, b) for a in ranks(), b in ranks()]) == 3',
      'lineGraph(lineGraph(ring(3, bandwidth: 1 GB/s)))',
      declared('lineGraph'),
    ));

  it('orders and joins lists, which stay values', () =>
    holds(`require sort([10, 9, 1]) == [1, 9, 10] and argmin([3, 1, 1]) == 1 and argmax([3, 5]) == 1
      require min([(2, 0), (1, 7), (1, 5)])[1] == 5 and max([1 s, 2 s]) == 2 s and reversed([1, 2]) == [2, 1]
      let a = [1]
      let b = a
      a = a + a
      for item in a { a = a + [item + 1] }
      require a == [1, 1, 2, 2] and b == [1]`));

  it('filters long lists like short ones', async () => {
    const list = (range: string): string =>
      `[i for i in ${range} if not t[i mod 2][0] == -1 and (i / 2 >= 7 or i != 3)]`;
    await holds(
      `let t = [[-1], [1]]\nrequire length(${list('0 ..< 60')}) == 29 and length(${list('0 ..< 60_000')}) == 29_999`,
    );
    const wrong = 'algorithm own { chunks length([i for i in 0 ..< 60_000 if dims[i] > 0]) }';
    await assert.rejects(timeOfLine('allreduce 1 GB on detour using own', DETOUR + wrong), /index in 0 .. 0, found 1/);
  });

  it('ends only the innermost loop statement at `break`', async () => {
    const lines = `let k = 0
      while true {
        for i in 0 .. 9, j in [0, 1] { if i == 2 { break } k = k + 1 }
        if k > 10 { break }
      }`;
    await holds(
      `${lines}\nrequire k == 12 and n == 12`,
      'grown',
      `topology grown { ${lines} use ring(k, bandwidth: 1 GB/s) as part }`,
    );
  });

  it('draws uniformly, and the same numbers for the same seed', () =>
    holds(
      `let draws = [permutation(3) for i in 0 ..< 1200]
      for p in [[0, 1, 2], [2, 0, 1], [1, 0, 2]] { require abs(length([d for d in draws if d == p]) - 200) < 50 }
      require abs(sum([choice([0, 1]) for i in 0 ..< 1000]) - 500) < 60
      require latency(0, 1) == random(seed: 7) * 1 s and latency(0, 1) != random(seed: 8) * 1 s
      while random() < 0.9 { }`,
      'drawn',
      'topology drawn { node v[2] link v[0] <-> v[1] (bandwidth: 1 GB/s, latency: random(seed: 7) * 1 s) }',
    ));

  it('sends along the path that it names', async () => {
    for (const [path, time] of [
      ['[]', 1],
      ['2', 0.252],
      ['[r, 2, 1 - r]', 0.252],
    ] as const)
      assertClose(await timeOfLine('allreduce 1 GB on detour using own', exchange(path)), time);
  });

  it('gets a new schedule for each size, speed and class that it reads', async () => {
    for (const [condition, line, time] of [
      ['messageSize > 0.5 GB', '1 MB on detour', 0.001],
      ['bandwidth(0, 1) < 4 GB/s', '1 GB on detour(8 GB/s)', 0.125],
      ['linkClass(0, 1) == "slow"', '1 GB on detour(label: "other")', 1],
    ] as const) {
      const text = `${exchange(`if ${condition} then [2] else []`)}\nalgorithm outer(inner: algorithm) { run allreduce 0 on [0, 1] using inner }`;
      for (const algorithm of ['own', 'outer(own)']) {
        assertClose(await timeOfLine(`allreduce 1 GB on detour using ${algorithm}`, text), 0.252);
        assertClose(await timeOfLine(`allreduce ${line} using ${algorithm}`, text), time);
      }
    }
  });

  it('sees the size of the gradients in training', async () => {
    const { planned } = await analyze(`${exchange('if messageSize > 0.5 GB then [2] else []')}
      experiment e {
        train quadratic with sgd(lr: 0.01) across workers(2, computeTime: 1 s, gradient: size) on detour using own for 1 steps
        vary size = [1 GB, 0.1 GB]
      }`);
    const run = createExperimentRun(planned!.plan.experiments[0], builtinCatalog);
    [1.252, 1.1].forEach((time, point) => {
      const record = run.recordAt(point);
      assertClose(record.type === 'failure' ? 0 : Number(record.metrics.wallClock), time);
    });
  });
});

describe('the written MultiTree', () => {
  it('has at most 70 lines', () => assert.ok(MULTI_TREE.split('\n').length <= 70));

  // `trees` in examples/topology-aware.syncline compares them on a torus, a mesh, a fat tree and a BiGraph.
  it('is within 5 % of the built-in with one interface per rank', async () => {
    const line = 'allreduce 1 MiB on mesh(4, 4, interfaces: 1, bandwidth: 16 GB/s, latency: 150 ns) using';
    const ratio = (await timeOfLine(`${line} multiTree`, MULTI_TREE)) / (await timeOfLine(`${line} multitree`));
    assert.ok(Math.abs(ratio - 1) < 0.05, String(ratio));
  });
});
