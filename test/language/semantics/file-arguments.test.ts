import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createAnalyzer } from '../../../language/analyze.ts';
import { decodeText } from '../../../runtime/base/text/decode-text.mjs';
import { runExperiment } from '../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { expectIssues } from '../marks.ts';

const PAIR = '{ "ranks": 2, "links": [{ "from": 0, "to": 1, "bandwidth": "1 GB/s" }] }';
const SENTENCE = 'experiment e { allreduce 1 MB on net using ring }';

const planOf = async (files: Readonly<Record<string, string>>, text: string) => {
  const analyze = createAnalyzer(builtinCatalog, async (uri) => files[uri]);
  const { issues, planned } = await analyze(text, 'memory:/folder/main.syncline');
  assert.deepEqual(issues, []);
  assert.ok(planned);
  return planned.plan;
};

describe('files as arguments', () => {
  it('are found relative to the file that names them', () =>
    expectIssues(`
      topology a = fromFile("pair.json", bandwidth: 4 GB/s)
      topology b = fromFile("./star.anynet", bandwidth: 4 GB/s)
      topology c = fromFile(file: "../pair.json", bandwidth: 4 GB/s)
    `));

  it('must be paths in quotes, not names, numbers or lists', () =>
    expectIssues(`
      let where = "pair.json"
      topology a = fromFile(where, bandwidth: 4 GB/s)
                            ^^^^^ type/mismatch \`file\` of \`fromFile\` takes the path of a file in quotes, found a text in quotes
      topology b = fromFile(4, bandwidth: 4 GB/s)
                            ^ type/mismatch takes the path of a file in quotes, found a plain number
      topology c = fromFile(["pair.json"], bandwidth: 4 GB/s)
                            ^^^^^^^^^^^^^ type/mismatch takes the path of a file in quotes, found a list
      topology d = fromFile("", bandwidth: 4 GB/s)
                            ^^ file/not-found there is no file
      topology e = fromFile(bandwidth: 4 GB/s)
                   ^^^^^^^^ argument/missing \`fromFile\` needs \`file\`
    `));

  it('warn of what they leave out, and of sizes that a log has not measured', () =>
    expectIssues(`
      experiment late {
        train quadratic(2) with sgd(lr: 0.1) across workers(2, computeTime: fromTrace("partly.csv")) for 10 steps
                                                                                      ^^^^^^^^^^^^ warning law/left-out
      }
      experiment far {
        allreduce 1 KiB on fromNcclTests("a100-8.txt") using ring
                  ^^^^^ warning topology/measured-sizes the time for 1 KiB is a guess
      }
    `));

  it('may have the folder separators of Windows by mistake', async () => {
    const text = String.raw`import ".\nets\x.syncline"
topology a = fromFile("daten\groß.json")`;
    const { issues } = await createAnalyzer(builtinCatalog, async () => undefined)(text, 'memory:/main.syncline');
    assert.deepEqual(
      issues.map(({ message, fixes }) => [message, fixes?.[0]?.replacement]),
      [
        ['there is no file `.\\nets\\x.syncline`', '"./nets/x.syncline"'],
        ['there is no file `daten\\groß.json` for `file` of `fromFile`', '"daten/groß.json"'],
      ],
    );
  });

  it('are in the plan with their text, so that a run needs no file', async () => {
    const plan = await planOf(
      { 'memory:/folder/pair.json': PAIR },
      `topology net = fromFile("pair.json")\n${SENTENCE}`,
    );
    const { run } = JSON.parse(JSON.stringify(plan)).experiments[0];
    assert.deepEqual(run.topology.args.file, { op: 'literal', value: PAIR });
    assert.equal(run.topology.label, 'net');
    const [, record] = [...runExperiment(plan.experiments[0], builtinCatalog)];
    assert.ok(record.type === 'summary');
    assert.equal(record.metrics.time, 1e-3);
  });

  it('identify a run by their text, not by their path', async () => {
    const idOf = async (files: Readonly<Record<string, string>>, path: string) => {
      const plan = await planOf(files, `topology net = fromFile("${path}")\n${SENTENCE}`);
      const [, record] = [...runExperiment(plan.experiments[0], builtinCatalog)];
      return record.type === 'summary' ? record.id : '';
    };
    const here = await idOf({ 'memory:/folder/pair.json': PAIR }, 'pair.json');
    assert.equal(await idOf({ 'memory:/other.json': PAIR }, '../other.json'), here);
    assert.notEqual(await idOf({ 'memory:/folder/pair.json': `${PAIR} ` }, 'pair.json'), here);
  });

  it('of an imported file are relative to that file', async () => {
    const files = {
      'memory:/nets/nets.syncline': 'topology net = fromFile("pair.json")',
      'memory:/nets/pair.json': PAIR,
    };
    const plan = await planOf(files, `import "../nets/nets.syncline"\n${SENTENCE}`);
    assert.equal(plan.experiments.length, 1);
  });

  it('can be values of an axis', async () => {
    const plan = await planOf(
      { 'memory:/folder/pair.json': PAIR, 'memory:/folder/slow.json': PAIR.replace('1 GB', '2 GB') },
      'experiment e { allreduce 1 MB on net using ring\nvary net = [fromFile("pair.json"), fromFile("slow.json")] }',
    );
    const records = [...runExperiment(plan.experiments[0], builtinCatalog)].filter(({ type }) => type === 'summary');
    assert.deepEqual(
      records.map((record) => record.type === 'summary' && record.axes.net),
      ['fromFile("pair.json")', 'fromFile("slow.json")'],
    );
  });

  it('of logs can contain invalid characters', async () => {
    const bytes = Buffer.from(`caf\xe9\n${readFileSync('examples/measurements/a100-8.txt', 'latin1')}`, 'latin1');
    const analyze = createAnalyzer(builtinCatalog, async () => decodeText(bytes));
    const { issues } = await analyze('topology a = fromNcclTests("a.txt")', 'memory:/main.syncline');
    assert.deepEqual(issues, []);
  });
});
