/** The argument `ranks` of `fromFile`, the warning that suggests it, and the errors for tables that cannot be read. */
import assert from 'node:assert/strict';
import { readEdgeTable } from '../../../../runtime/networks/files/read-edge-table.ts';
import { analyzeBeside } from './plan-beside.ts';

const table = (...rows: readonly string[]): string => ['from,to', ...rows].join('\n');
const SERVERS = table(
  ...[0, 1, 2, 3].flatMap((i) => [`gpu${i},nvswitch${i >> 1}`, `gpu${i},nic${i}`, `nic${i},leaf0`]),
);
const FILE = 'fromFile("./t.csv", 1 GB/s)';

const issuesOf = async (text: string, file = SERVERS) =>
  (await analyzeBeside({ 't.csv': file }, text)).issues.filter(({ code }) => code === 'topology/file');

describe('the ranks of a table', () => {
  it('are the names that `ranks` matches', () => {
    assert.deepEqual(readEdgeTable(SERVERS, ['gpu*']).names?.slice(0, 5), ['gpu0', 'gpu1', 'gpu2', 'gpu3', 'leaf0']);
    const counts = [['gpu*'], ['gpu0', 'leaf*'], ['n*c*'], ['*0']].map((ranks) => readEdgeTable(SERVERS, ranks).nRanks);
    assert.deepEqual(counts, [4, 2, 6, 4]);
  });

  it('get a warning with a suggestion for all families, and then for each', async () => {
    const [{ severity, message, fixes = [] }, ...others] = await issuesOf(`topology t = ${FILE}`);
    assert.deepEqual([severity, others], ['warning', []]);
    assert.match(message, /10 ranks: 4 `gpu\*`, 4 `nic\*`, 2 `nvswitch\*`/);
    const lists = ['"gpu*", "nic*", "nvswitch*"', '"gpu*"', '"nic*"', '"nvswitch*"'];
    assert.deepEqual(
      fixes.map(({ replacement }) => replacement),
      lists.map((list) => `fromFile("./t.csv", 1 GB/s, ranks: [${list}])`),
    );
    assert.ok(fixes.every(({ isCertain }) => !isCertain));
    assert.deepEqual(await issuesOf(`topology t = ${fixes[0].replacement}`), []);
  });

  it('stay the same with the first suggestion, also if a family begins like a switch', () => {
    for (const text of [SERVERS, table('h1,s1', 'h2,s1', 's1,spine1', 'hub,sw1', '7,spine1', 'sw1,spine1')]) {
      const { names, nRanks, findingOnRanks } = readEdgeTable(text);
      const named = readEdgeTable(text, JSON.parse(findingOnRanks?.addArgument?.text ?? ''));
      assert.deepEqual([named.names, named.nRanks], [names, nRanks]);
    }
  });

  it('get no warning for one family or for cities', () => {
    for (const text of [table('host0,leaf0', 'host1,leaf0'), table('oslo,rome', 'rome,bern')])
      assert.equal(readEdgeTable(text).findingOnRanks, undefined);
  });

  it('get no warning if only `placed` uses the table', async () => {
    const declared = `topology t = ${FILE}\ntopology job = placed(t, [0, 1])`;
    for (const [text, count] of [
      [`topology job = placed(${FILE}, [0, 1])`, 0],
      [`topology job = placed(weakLink(${FILE}, 0, 4), [0, 1])`, 0],
      [declared, 0],
      [`${declared}\nexperiment e { allreduce 1 MB on t using ring }`, 1],
    ] as const)
      assert.equal((await issuesOf(text)).length, count, text);
  });

  it('cannot be empty, unmatched, or given for another format', async () => {
    for (const [ranks, file, message] of [
      ['[]', SERVERS, /at least one name/],
      ['["gpu*", "cpu*"]', SERVERS, /a name like `cpu\*`/],
      ['["0"]', '{ "ranks": 2, "links": [{ "from": 0, "to": 1 }] }', /`ranks` has no effect/],
    ] as const) {
      const [issue] = await issuesOf(`topology t = fromFile("./t.csv", 1 GB/s, ranks: ${ranks})`, file);
      assert.equal(issue.severity, 'error');
      assert.match(issue.message, message);
    }
  });
});

describe('a table with unknown columns', () => {
  const errorOf = async (file: string) => (await issuesOf('topology t = fromFile("./t.csv")', file))[0];

  it('is told the names that it needs, whatever its width', async () => {
    for (const width of [2, 4, 300]) {
      const line = (cell: string): string => Array.from({ length: width }, (_, i) => `${cell} ${i}`).join(';');
      assert.match(String((await errorOf(`${line('column')}\n${line('cell')}`)).hint), /`from.*to/);
    }
  });

  it('is told which column lacks a unit', async () =>
    assert.match((await errorOf('source,target,capacity\na,b,9920')).message, /`capacity` has no unit/));
});
