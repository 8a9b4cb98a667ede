/** Lines which show that the ranks or hosts of a run differ where they must agree. */
import type { Fact } from '../../api/cause.ts';
import { allInfo, type Clue, type LogLine } from './log-line.ts';

export interface Differences {
  /** In their version of NCCL, in their network or its plugin, or in a variable. */
  readonly versions?: Clue;
  readonly networks?: Clue;
  readonly variables?: Clue;
  /** Hosts have addresses in different private networks. */
  readonly subnets?: Clue;
  /** NICs of InfiniBand and of RoCE are used together. */
  readonly linkLayers?: Clue;
  /** Ranks wait in different collectives at the same place of their sequence. */
  readonly calls?: Clue;
}

export const VERSION = /\b[NR]CCL version (\d+\.\d+\.\d+)\+(?:cuda(\d+)\.(\d+)|hip)/;
const SUBNET = /^Bootstrap ?: Using \S*?:(192\.168\.\d+|172\.\d+|\d+)\.[\d.]+</;
const BOTH_LAYERS = /^NET\/IB\w* ?: Using (?=.*\d\/IB\b)(?=.*\d\/RoCE)/;
/** These must be the same for all ranks. */
const COMMON = /^(NCCL_(?:ALGO|PROTO|BUFFSIZE|NTHREADS|CROSS_NIC|M(?:IN|AX)_\w+|IB_QPS_\w+|\w+_(?:EN|DIS)ABLE)) set /;
const WORK = /SeqNum=(\d+), (OpType=\w+(?:, NumelIn=\d+)?)/;
/** Ranks of these have different parts. */
const UNEVEN = /SEND|RECV|COALESCED|ALLTOALL|=(?:GATHER|SCATTER)/;

export function differencesIn(lines: readonly LogLine[]): Differences {
  const [mixed] = allInfo(lines, BOTH_LAYERS, () => true);
  const layers = allInfo(lines, /^NET\/IB\w* ?: Using .*?\d\/(IB|RoCE)/, ([, layer]) => layer);
  return {
    versions: differing(matches(lines, VERSION).map(([said, value]) => ({ value, said }))),
    networks: networksIn(lines),
    variables: variablesIn(lines),
    subnets: differing(allInfo(lines, SUBNET, ([, subnet]) => subnet)),
    linkLayers: mixed ? [mixed.said] : differing(layers),
    calls: callsIn(lines),
  };
}

const matches = (lines: readonly LogLine[], form: RegExp): readonly RegExpExecArray[] =>
  lines.map(({ text }) => form.exec(text)).filter((found) => found !== null);

function differing(facts: readonly Fact<string>[]): Clue | undefined {
  const other = facts.find(({ value }) => value !== facts[0].value);
  return other && [facts[0].said, other.said];
}

/** Old versions and excerpts lack the line `Using network`. A host without NICs lists its interfaces. */
function networksIn(lines: readonly LogLine[]): Clue | undefined {
  const named = differing(allInfo(lines, /^Using network (\w+)/, ([, name]) => name));
  const withNics = allInfo(lines, /^NET\/IB\w* ?: Using \[\d/, (_, host) => host);
  const hosts = new Set(withNics.map(({ value }) => value));
  const without = allInfo(lines, /^NET\/Socket ?: Using/, (_, host) => host).find(({ value }) => !hosts.has(value));
  return named ?? (withNics.length > 0 && without?.value ? [withNics[0].said, without.said] : undefined);
}

function variablesIn(lines: readonly LogLine[]): Clue | undefined {
  const first = new Map<string, { readonly host: string; readonly value: string; readonly said: string }>();
  for (const { value: set, said } of allInfo(lines, COMMON, ([, name], host) => ({ name, host }))) {
    const value = said.replace(/.* to |\.$/g, '').toLowerCase();
    const known = first.get(set.name) ?? { host: set.host, value, said };
    if (known.value !== value && known.host !== set.host) return [known.said, said];
    first.set(set.name, known);
  }
  return undefined;
}

function callsIn(lines: readonly LogLine[]): Clue | undefined {
  const works = matches(lines, WORK).filter(([, , call]) => !UNEVEN.test(call));
  return differing(works.filter(([, count]) => count === works[0][1]).map(([said, , value]) => ({ value, said })));
}
