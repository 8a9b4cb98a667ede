/** MultiTree all-reduce: the paper's claims and our results. */
import { readFileSync } from 'node:fs';
import Papa from 'papaparse';
import { exact, inPercent, link } from '../format.ts';
import { compareGains, confirmedBy, notReproduced, type Paper, type ValuesAt } from '../paper.ts';

const ALPHA_GO_ZERO_BYTES = 6_294_480;

/** Over the ring, and over the 2D ring. */
type Speedups = readonly number[];

const allReduceSpeedups = (at: ValuesAt, alg: string): Speedups =>
  ['overRing', 'overRing2d'].map((column) => at('papers/multitree:gradients', column, { alg })[0]);

/** Amdahl's law, for the model with the largest share of communication. */
function trainingSpeedups(at: ValuesAt, allReduce: Speedups): Speedups {
  const withRing = (column: string): readonly number[] =>
    at('multitree-paper:training', column, { alg: 'ring', how: 'none' });
  const compute = Math.min(...withRing('time').map((time, model) => withRing('computeTime')[model] / time));
  const trees = 1 / allReduce[0];
  return allReduce.map((speedup) => (compute + speedup * trees) / (compute + trees));
}

const reductionsOf = (speedups: Speedups): readonly number[] => speedups.map((speedup) => 100 * (1 - 1 / speedup));

const both = (values: readonly number[], decimals: number): string =>
  values.map((value) => value.toFixed(decimals)).join(' and ');

function cyclesInSimulator(topology: string, kibibytes: number, algorithm: string): number {
  const text = readFileSync('test/fixtures/multitree-simulator.csv', 'utf8');
  const { data } = Papa.parse<Record<string, string>>(text, { header: true, comments: '#' });
  const rows = data.filter((row) => row.topology === topology && Number(row.data_KiB) === kibibytes);
  return Number(rows.find((row) => row.algorithm === algorithm)?.total_cycles);
}

/** In %: how much faster messages are than packets in the authors' own simulator. */
function gainInSimulator(topology: string, kibibytes: number): number {
  const cyclesOf = (algorithm: string): number => cyclesInSimulator(topology, kibibytes, algorithm);
  return Math.round(100 * (cyclesOf('multitree_beta') / cyclesOf('multitree_delta') - 1));
}

const gainsOnSmallTorus = (): readonly number[] => [32, 256, 2048].map((size) => gainInSimulator('torus4x4', size));

/**
 * Cycles of the authors' simulator on 4 x 4 ranks at 32 KiB, with packets and without scheduling. The fixture has only
 * the runs with scheduling.
 */
const UNSCHEDULED_CYCLES = { mesh: 6136, torus: 3207 };

/** Without scheduling, divided by with it: in the authors' simulator, and in ours. */
function schedulingSpeedups(at: ValuesAt, shape: keyof typeof UNSCHEDULED_CYCLES) {
  const ours = (size: number): number =>
    at('papers/multitree:scheduling', 'speedup', { shape, size, order: 'lockstep' })[0];
  const theirs = UNSCHEDULED_CYCLES[shape] / cyclesInSimulator(`${shape}4x4`, 32, 'multitree_beta');
  return { theirs, ours: ours(32 * 1024), oursAt256KiB: ours(256 * 1024) };
}

const gainOf = (speedup: number): string => `${(100 * (speedup - 1)).toFixed(0)} %`;

export const multitree: Paper = {
  method: 'MultiTree all-reduce',
  example: 'multitree',
  venue: 'ISCA 2021',
  purpose: 'using idle links',
  templates: ['multitree'],
  rule: { source: "authors' program", detail: 'with `rule: paper`' },
  quoted: {
    torus: ['overRing', 'meanLinkUtilization'],
    'papers/multitree:gradients': ['overRing', 'overRing2d'],
    'papers/multitree:codesign': ['speedup', 'totalTime', 'flits'],
    'papers/multitree:scheduling': ['speedup', 'totalTime'],
    'multitree-paper:training': ['computeTime', 'time', 'reduction'],
  },
  figure: { experiment: 'papers/multitree:codesign' },
  setting: `${link("The authors' setting", 'papers/multitree')} has 64 ranks on a torus, flit by flit. The simulation is deterministic, so there are no intervals.`,
  claims(at) {
    const first = (column: string, alg: string): readonly number[] => at('torus', column, { alg, size: 2 ** 26 });
    const busy = (alg: string): string => exact(inPercent(first('meanLinkUtilization', alg)), 1);
    const speedupOf = (design: string): number =>
      at('papers/multitree:codesign', 'speedup', { design, size: ALPHA_GO_ZERO_BYTES })[0];
    const part = (design: string): string => speedupOf(design).toFixed(2);
    const flowControl = speedupOf('+ flow control') / speedupOf('+ scheduling');
    const onMesh = schedulingSpeedups(at, 'mesh');
    const onTorus = schedulingSpeedups(at, 'torus');
    const gains = [...gainsOnSmallTorus(), gainInSimulator('torus8x8', 32)];
    const packets = allReduceSpeedups(at, 'trees');
    const messages = allReduceSpeedups(at, 'treesInMessages');
    const training = trainingSpeedups(at, messages);
    const trainingInPackets = trainingSpeedups(at, packets);
    const inStep = inPercent(
      ['ring', 'ring2d'].map((alg) => Math.max(...at('multitree-paper:training', 'reduction', { alg, how: 'none' }))),
    );
    return [
      {
        claim: 'Trees use the links that a ring leaves idle, on several networks and at many sizes.',
        source: 'abstract',
        paper: 'a ring uses 25 % of a torus',
        ours: `${busy('multitree')} against ${busy('ring')} %, but the 2D ring uses ${busy('ring2d')} %; ${exact(first('overRing', 'multitree'), 1)} times as fast as the ring, with an interface per link`,
        experiments: ['torus', 'meshes', 'multitree-paper:switches'],
        verdict: confirmedBy(
          'overRing[alg: multitree] >= 3',
          'overRing[alg: multitree] > 1',
          'slower[alg: switchRing(8)] >= 8 where size <= 32 KiB',
        ),
      },
      {
        claim: 'Scheduling in the interface saves time by avoiding contention, on a torus.',
        source: 'abstract',
        paper: `a gain; the authors' simulator has a speedup of ${onTorus.theirs.toFixed(2)} on 4 x 4 ranks at 32 KiB`,
        ours: `speedup at 6 MiB: ${part('+ scheduling')} with it, ${part('trees')} without; on 4 x 4 ranks at 32 KiB, scheduling gives ${onTorus.ours.toFixed(2)}`,
        experiments: ['papers/multitree:codesign', 'papers/multitree:scheduling'],
        verdict: notReproduced(
          'speedup[design: "+ scheduling"] < 1.02 * speedup[design: "trees"] where size > 1 MiB',
          'speedup[order: lockstep] < 1 where shape == "torus"',
        ),
      },
      {
        claim: 'Scheduling saves time on a mesh, which we chose after seeing the result on the torus.',
        source: 'program',
        paper: `the authors' simulator is ${gainOf(onMesh.theirs)} faster with it, on 4 x 4 ranks at 32 KiB`,
        ours: `${gainOf(onMesh.ours)} faster at 32 KiB, and ${gainOf(onMesh.oursAt256KiB)} at 256 KiB`,
        experiments: ['papers/multitree:scheduling'],
        verdict: confirmedBy('speedup[order: lockstep] > 1.02 where shape == "mesh"'),
      },
      {
        claim: 'Message-based flow control suits large gradients.',
        source: 'abstract',
        paper: `6 % faster; in the authors' simulator, ${Math.min(...gains)} to ${Math.max(...gains)} % at smaller sizes`,
        ours: `${(100 * (flowControl - 1)).toFixed(0)} % faster; speedup at 6 MiB: ${part('+ flow control')} with it, ${part('+ scheduling')} without`,
        experiments: ['papers/multitree:codesign'],
        verdict: compareGains([flowControl], [1.06]),
      },
      {
        claim: 'All-reduce speedup over a ring and a 2D ring, with packets.',
        source: 'program',
        paper: '2.2 and 1.51',
        ours: both(packets, 2),
        experiments: ['papers/multitree:gradients'],
        verdict: compareGains(packets, [2.2, 1.51]),
      },
      {
        claim: 'All-reduce speedup over a ring and a 2D ring, with messages.',
        isMain: true,
        source: 'abstract',
        paper: '2.3 and 1.56',
        ours: `${both(messages, 2)}; the excess is [mostly unexplained](multitree.md#the-multitree-paper)`,
        experiments: ['papers/multitree:gradients'],
        verdict: compareGains(messages, [2.3, 1.56]),
      },
      {
        claim: 'Training gains up to "81 and 30 %" over the two rings, read as reductions of the time.',
        source: 'abstract',
        paper: '81 and 30 %',
        ours: `messages: ${both(reductionsOf(training), 1)} %; packets: ${both(reductionsOf(trainingInPackets), 1)} %; if ranks stay in step: ${both(inStep, 0)} %`,
        experiments: ['multitree-paper:training', 'papers/multitree:gradients'],
        verdict: compareGains(reductionsOf(training), [81, 30]),
      },
      {
        claim: 'The gains of "81 and 30 %" are speedups of 1.81 and 1.30.',
        source: 'control',
        ours: `messages: ${both(training, 2)}; packets: ${both(trainingInPackets, 2)}`,
        experiments: ['multitree-paper:training', 'papers/multitree:gradients'],
        verdict: compareGains(training, [1.81, 1.3]),
      },
    ];
  },
  notes() {
    const [small, medium, large] = gainsOnSmallTorus();
    return [
      `**Flow control.** The authors' simulator has no run at our size. On a 4 x 4 torus, its gains are ${small}, ${medium} and ${large} % at 32 KiB, 256 KiB and 2 MiB. On 8 x 8, it gains ${gainInSimulator('torus8x8', 32)} % at 32 KiB.`,
    ];
  },
  limits: [
    '**Sources.** The figures of 25 %, 6 %, 2.2 and 1.51 come from a published summary of the paper.',
    "**Scheduling** is the estimated lockstep of the authors' simulator, not a barrier. It is tested only with packets. It loses on the torus in both simulators, and we added the mesh after seeing that loss.",
    '**Sizes.** Five of the seven gradients are reduced to 5 to 7 MB. On a fat-tree, trees gain only for small messages.',
    "**Training times** are derived: we divide the ring's communication time in `training` by the mean simulated speedup. The table has the best of seven models, without overlap. Its verdicts are for messages, which are the paper's full design.",
    '**An unexplained difference.** Communication is 2 to 77 % of a step here, and 30 to 88 % in the paper.',
    'The experiment `percentages` inserts the published speedups, so it is no evidence for them.',
  ],
  checks:
    "The ring's times and the flits of rings and trees are within 0.3 % of closed forms. At 32 KiB, four of the five bars are within 0.7 % of the authors' simulator. On 4 x 4 ranks, the times with and without scheduling are within 4 % at 32 KiB. On 8 x 8, the times of trees without scheduling, and of larger sizes, are only checked against a lower bound.",
};
