/** `diagnose` says how sure it is, and contradicts no line that it has read. All logs are written for these tests. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { readTraceFile } from '../../runtime/nccl/traces/read-profile.ts';
import { diagnoseText } from '../runtime/operations/diagnose/diagnose-text.ts';
import { inFolder } from './call-cli.ts';

const FOLDER = 'test/fixtures/diagnosis';
const fixture = (name: string): string => readFileSync(`${FOLDER}/${name}`, 'utf8');
const filesOf = (folder: string): Record<string, string> =>
  Object.fromEntries(readdirSync(`${FOLDER}/${folder}`).map((name) => [name, fixture(`${folder}/${name}`)]));
const diagnosisOf = async (text: string) => (await diagnoseText(text))[0].diagnosis;

/** The output on one line, followed by the exit code. */
async function outputOf(files: Record<string, string>, ...options: string[]): Promise<string> {
  let output = '';
  await inFolder(files, async ({ call }) => {
    const { stdout, stderr, code } = await call(['diagnose', ...Object.keys(files), ...options]);
    output = `${stdout}${stderr} exit ${code}`.replace(/\s+/g, ' ');
  });
  return output;
}

const HUNG = fixture('pairs/node1-node2.txt');

describe('how sure diagnose is', () => {
  it('gives the rate of the manual for a hang and for an error, in every format', async () => {
    const [, nReports, nRight] = /\| (\d+) runs that failed.* first two suggestions for (\d+)/
      .exec(readFileSync('docs/evidence/diagnosis.md', 'utf8'))!
      .map(Number);
    const caveat = new RegExp(`usual causes, not findings.* about ${Math.round((10 * nRight) / nReports)} of 10`);
    for (const log of [HUNG, fixture('failed-run.txt')])
      for (const format of ['text', 'markdown', 'html', 'json'])
        assert.match(await outputOf({ log }, '--format', format), caveat);
  });

  it('needs no such rate for a healthy run, or a slow one whose log states the cause', async () => {
    for (const name of ['h100-2x8.txt', 'faults/one-card.txt'])
      assert.equal((await diagnosisOf(readFileSync(`examples/measurements/${name}`, 'utf8'))).caveat, undefined);
  });

  it('calls none of several causes that fit equally well the most likely', async () => {
    const { sentence, suspects, caveat } = await diagnosisOf(fixture('next-command.txt'));
    assert.ok(Math.abs(suspects[0].error! - suspects[1].error!) < 0.01 && caveat);
    assert.match(sentence, /fit these times equally well/);
    assert.doesNotMatch(sentence, /most likely/);
  });
});

describe('diagnose does not contradict the log', () => {
  it('by blaming MPI, which has gathered the device list, or by advising the benchmark that has hung', async () => {
    const output = await outputOf({ log: HUNG });
    assert.doesNotMatch(output, /MPI|Measure them/);
    assert.match(output, /Where does the benchmark stop\? `NCCL_DEBUG=INFO`/);
  });

  for (const setting of ['NCCL_IB_DISABLE=1', 'NCCL_NET=Socket'])
    it(`by assuming RDMA with ${setting}`, async () => {
      const { suspects, assumed } = await diagnosisOf(
        fixture('infiniband-off.txt').replace('NCCL_IB_DISABLE=1', setting),
      );
      assert.match(suspects[0].title, /over TCP/);
      assert.doesNotMatch(assumed.join(), /RDMA|EFA/);
    });

  it('by assuming an NVLink bridge between GPUs that copy through the host', async () => {
    const channel = 'gpu1:1:2 [0] NCCL INFO Channel 00 : 0[0] -> 1[1] via SHM/direct/direct\n';
    assert.doesNotMatch((await diagnosisOf(channel + fixture('infiniband-off.txt'))).assumed.join(), /NVLink/);
  });

  it('by advising a variable that is set already', async () => {
    const timeout = (count: number): string =>
      `Watchdog caught collective operation timeout: WorkNCCL(SeqNum=${count})`;
    const settings = ['NET=Socket', 'P2P_DISABLE=1', 'NET_GDR_LEVEL=LOC', 'CROSS_NIC=0', 'IB_TIMEOUT=22', 'DEBUG=INFO'];
    for (const setting of settings.map((text) => `NCCL_${text}`))
      for (const end of ['', timeout(1), timeout(900), 'NCCL error: unhandled system error']) {
        const { sentence, question, suspects } = await diagnosisOf(`export ${setting}\n${HUNG}${end}\n`);
        const advice = [sentence, question, ...suspects.map(({ test }) => test)].join('\n');
        assert.ok(!advice.includes(setting), `${setting}\n${advice}`);
      }
  });
});

describe('logs of pairs of nodes, of which one has hung', () => {
  const PAIRS = filesOf('pairs');
  const [header, firstRow] = PAIRS['node1-node3.txt'].replaceAll('node3', 'node2').split(/^(?= +\d+ +\d+ +float)/m);
  const CASES = {
    'after the device list': [HUNG, '`node1-node2.txt` did not finish: it has no results'],
    'after the table header': [header, '`node1-node2.txt` did not finish: it has no results'],
    'after the first row': [header + firstRow, '`node1-node2.txt` did not finish: its table ends at 64 MiB'],
    'before any output': ['', 'Not compared: `node1-node2.txt`'],
  };
  for (const [when, [log, expected]] of Object.entries(CASES))
    it(`name the slow node if it hangs ${when}`, async () => {
      const output = await outputOf({ ...PAIRS, 'node1-node2.txt': log });
      assert.ok(output.includes(expected), output);
      assert.match(output, /`node4` is slow.* exit 1$/);
    });
});

describe('traces whose kernels have no sizes', () => {
  const TRACES = filesOf('traces');
  const compact = JSON.stringify(JSON.parse(TRACES['rank0.json']));

  it('have the sizes of their annotations', async () => {
    const output = await outputOf(TRACES);
    assert.match(output, /all-reduce │ +2 │ +100 MB/);
    assert.doesNotMatch(output, /record_shapes/);
  });

  for (const [name, type, collective, size] of [
    ['all_to_all', 'long int', 'allToAll', 2e8],
    ['_all_gather_base', 'c10::BFloat16', 'allGather', 1e8],
    ['_reduce_scatter_base', 'c10::Half', 'reduceScatter', 5e7],
    ['broadcast', 'unsigned char', 'broadcast', 2.5e7],
    ['all_reduce', 'TensorList', 'allReduce', undefined],
  ] as const)
    it(`count ${name} of ${type} as nccl-tests does`, async () => {
      const text = compact
        .replaceAll('nccl:all_reduce', `nccl:${name}`)
        .replaceAll('"float"', `"${type}"`)
        .replaceAll('AllReduce', 'SendRecv');
      const trace = await readTraceFile({ name: 'trace', bytes: Buffer.from(text) });
      const { message } = trace!.work[0];
      assert.deepEqual([message?.collective, message?.size], [collective, size]);
    });

  it('get no advice to record the shapes that they have recorded', async () => {
    const output = await outputOf({ 'rank0.json': compact.replaceAll('Input Dims', 'Other') });
    assert.match(output, /How large are the collectives/);
    assert.doesNotMatch(output, /record_shapes/);
  });
});
