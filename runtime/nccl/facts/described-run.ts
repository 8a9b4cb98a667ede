/** What the author of a report says about a run above its log, in words or in the options of `torchrun`. */

import type { LogFacts } from '../../api/cause.ts';
import { PER_NODE } from '../logs/log-context.ts';
import { USUAL_PER_HOST } from './gpu-facts.ts';
import { firstMatch, type LogLine } from './log-line.ts';

export interface Described extends Pick<LogFacts, 'describedCards'> {
  readonly nHosts?: number;
  readonly ofHost?: number;
}

/** Lines in which a description is looked for. */
const HEAD = 10;
/** `2 nodes with 8 H100 each`, `4 nodes x 8 GPUs`. */
const HOSTS =
  /\b(\d+) (?:node|host|server)s?,? (?:with|of|x|×|\*|each with) (?:(\d+)x? )?(?:GPUs|NVIDIA|AMD|[A-Z]{1,3}\d)/i;
/** Gbps of a port of InfiniBand. */
const GENERATIONS: Readonly<Record<string, number>> = { EDR: 100, HDR: 200, NDR: 400, XDR: 800 };
/** `4 HDR cards`, `2 x ConnectX-5 100G NICs`, `8x 400 Gbps InfiniBand`. */
const NICS = new RegExp(
  String.raw`(?<![\w.-])(1?\d) ?[x×*]? ?(?:(?:Mellanox|NVIDIA|ConnectX-\d|CX-?\d|VPI) )*` +
    String.raw`(?:([EHNX]DR)\b|(?<![\d.])(\d{2,3}) ?G(?:b(?:ps|it\/s|\/s|E)?)?\b) ?(?:\S+ )?(?:NIC|HCA|card|adapter|InfiniBand|IB\b|RoCE)`,
);

export function describedIn(lines: readonly LogLine[]): Described {
  const head = lines.slice(0, HEAD).filter(({ info }) => info === undefined);
  const first = (form: RegExp) => firstMatch(head, form);
  const [, nHosts = first(/--nnodes[ =](\d+)\b(?!:)/)[1], inWords] = first(HOSTS);
  const ofHost = inWords ?? first(PER_NODE)[1] ?? USUAL_PER_HOST;
  const [said, count, generation, gbps] = first(NICS);
  const speed = ((GENERATIONS[generation ?? ''] ?? Number(gbps)) * 1e9) / 8;
  return {
    ...(nHosts && { nHosts: Number(nHosts), ofHost: Number(ofHost) }),
    ...(said && Number(count) * speed > 0 && { describedCards: { value: { count: Number(count), speed }, said } }),
  };
}
