/**
 * The features of a training experiment. A parameter of `workers` or a kind that the list does not mention is added
 * from the catalog, so that a new feature is combined with all others. List it to state its effect too.
 */
import type { Category } from '../../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

export interface Feature {
  readonly name: string;
  /** The part of the experiment that gets the text. */
  readonly place: 'workers' | 'line' | 'split' | 'bandwidth' | 'latency' | 'network' | 'algorithm' | 'fault' | 'end';
  readonly text: string;
  /** What adding it does to loss, time and bytes. `slower` and `changesTime` keep the loss. */
  readonly effect: 'changes' | 'slower' | 'changesTime' | 'keepsLoss' | 'neutral' | 'unknown';
}

const feature = (name: string, place: Feature['place'], text: string, effect: Feature['effect']): Feature => ({
  name,
  place,
  text,
  effect,
});

const LISTED: readonly Feature[] = [
  feature('backup', 'workers', 'barrier: backupWorkers(2)', 'changes'),
  feature('async', 'workers', 'barrier: asynchronous', 'changes'),
  feature('ssp', 'workers', 'barrier: boundedStaleness(1)', 'changes'),
  feature('backup0', 'workers', 'barrier: backupWorkers(0)', 'neutral'),
  feature('delay', 'workers', 'delay: fixed(2)', 'changes'),
  feature('delay0', 'workers', 'delay: fixed(0)', 'neutral'),
  feature('straggler', 'workers', 'stragglers: 3, slowdown: 9', 'slower'),
  feature('jitter', 'workers', 'jitter: 1', 'slower'),
  feature('fails', 'workers', 'timeToFailure: 100 ms, restart: 40 ms', 'slower'),
  feature(
    'checkpoints',
    'workers',
    'timeToFailure: 2 s, restart: 40 ms, checkpointEvery: 10 ms, checkpointTime: 30 ms',
    'slower',
  ),
  feature('neverFails', 'workers', 'timeToFailure: 1e12 s, restart: 40 ms', 'neutral'),
  feature('topK', 'workers', 'compressor: topK(40%), errorFeedback: true, compressionTime: 0 s', 'changes'),
  feature('topKTimed', 'workers', 'compressor: topK(40%), errorFeedback: true, compressionTime: 50 ms', 'changes'),
  feature('half', 'workers', 'compressor: halfPrecision', 'changes'),
  feature('topAll', 'workers', 'compressor: topK(100%)', 'keepsLoss'),
  feature('same', 'workers', 'compressor: same', 'neutral'),
  feature('signFlip', 'workers', 'corrupted: 25%, attack: signFlip', 'changes'),
  feature('flipped', 'workers', 'corrupted: 25%, attack: flipped', 'changes'),
  feature('labelFlip', 'workers', 'corrupted: 25%, attack: labelFlip', 'changes'),
  feature('attack0', 'workers', 'corrupted: 0%, attack: signFlip', 'neutral'),
  feature('median', 'workers', 'aggregator: median', 'changes'),
  feature('middle', 'workers', 'aggregator: middle', 'changes'),
  feature('serverTime', 'workers', 'serverTime: 30 ms', 'slower'),
  feature('reached', 'workers', 'reachedBandwidth: 50%', 'slower'),
  feature('overlap', 'line', 'overlap layer', 'changesTime'),
  feature('split', 'split', 'split: byClass', 'changes'),
  feature('slowNet', 'bandwidth', '0.5 GB/s', 'slower'),
  feature('latency', 'latency', '1 ms', 'slower'),
  feature('ringNet', 'network', 'ring', 'unknown'),
  feature('server', 'algorithm', 'parameterServer', 'changesTime'),
  feature('halving', 'algorithm', 'halvingDoubling', 'unknown'),
  feature('nccl', 'algorithm', 'nccl', 'changesTime'),
  feature('flow', 'line', 'fidelity flow', 'keepsLoss'),
  feature('analytic', 'line', 'fidelity analytic', 'keepsLoss'),
  feature('ecmp', 'line', 'routes ecmp', 'keepsLoss'),
  feature('spray', 'line', 'routes spray', 'keepsLoss'),
  feature('fault', 'fault', 'linkFault(NET, speed: 0.05)', 'slower'),
  feature('faultLater', 'fault', 'linkFault(NET, speed: 0.05, after: 12 ms)', 'slower'),
  feature('outage', 'fault', 'linkFault(NET, speed: 0, after: 1 ms, until: 3 s, reroute: 5 s)', 'slower'),
  feature('faultNever', 'fault', 'linkFault(NET, speed: 0.05, after: 1000 s)', 'neutral'),
  feature('weak', 'fault', 'weakLink(NET, speed: 0.05, noticed: false)', 'slower'),
  feature('weakLater', 'fault', 'weakLink(NET, speed: 0.05, after: 12 ms)', 'slower'),
  feature('until', 'end', 'until loss < 1e-9 within 12 steps', 'neutral'),
  feature('repeat', 'line', 'repeat 2', 'neutral'),
  feature('trace', 'line', 'measure trace(every: 1)', 'neutral'),
  feature('search', 'line', 'search rate = [0.1, 0.05]\n minimize loss within 2 runs', 'unknown'),
];

/** Features that must give equal runs. */
export const EQUIVALENT: Readonly<Record<string, string>> = {
  signFlip: 'flipped',
  median: 'middle',
  slowNet: 'reached',
  fault: 'weak',
};

/** How a kind of each category enters an experiment. */
const USES: Partial<Record<Category, readonly [Feature['place'], string, Feature['effect']]>> = {
  aggregator: ['workers', 'aggregator:', 'unknown'],
  attack: ['workers', 'corrupted: 25%, attack:', 'unknown'],
  barrier: ['workers', 'barrier:', 'unknown'],
  compressor: ['workers', 'errorFeedback: true, compressor:', 'unknown'],
  delay: ['workers', 'delay:', 'unknown'],
  law: ['workers', 'computeTime:', 'keepsLoss'],
  overlap: ['line', 'overlap', 'keepsLoss'],
  routing: ['line', 'routes', 'keepsLoss'],
};

/** Every experiment sets the first two. */
const mentioned = new Set(['count', 'gradient', ...LISTED.flatMap(({ text }) => text.split(/\W+/))]);

const OF_KINDS = builtinCatalog.kinds.flatMap(({ category, name, examples }) => {
  const use = USES[category];
  if (!use || mentioned.has(name)) return [];
  const [place, prefix, effect] = use;
  return [feature(`${category}.${name}`, place, `${prefix} ${examples[0]}`, effect)];
});

const OF_PARAMETERS = Object.entries(builtinCatalog.find('workers', 'workers')!.params)
  .filter(([name]) => !mentioned.has(name))
  .map(([name, param]) => {
    const choices = param.kind === 'boolean' ? ['true', 'false'] : Object.keys(param.choices ?? {});
    const value = [...(param.suggestions ?? []), ...choices].find((text) => text !== String(param.default));
    if (!value) throw new Error(`\`${name}\` of \`workers\` needs \`suggestions\`, or an entry in this list`);
    return feature(`workers.${name}`, 'workers', `${name}: ${value}`, 'unknown');
  });

export const FEATURES: readonly Feature[] = [...LISTED, ...OF_KINDS, ...OF_PARAMETERS];

function settingsOf({ place, text }: Feature): readonly string[] {
  if (place === 'workers') return text.replace(/\(.*\)/, '').match(/\w+(?=:)/g) ?? [];
  return [place === 'line' ? text.split(' ')[0] : place];
}

/** All pairs of features that do not set the same thing. */
export const PAIRS: readonly (readonly Feature[])[] = FEATURES.flatMap((first, index) =>
  FEATURES.slice(index + 1)
    .filter((second) => !settingsOf(second).some((name) => settingsOf(first).includes(name)))
    .map((second) => [first, second]),
);
