/** Finds the busiest link of a finished training, and checks that its bytes fit into the time of the run. */
import type { LinkUsage } from '../../api/traffic.ts';
import type { BusiestLink } from '../../api/training.ts';
import { vertexNames } from '../../networks/routing/fabric-of.ts';
import type { NetworkHistory } from './network-history.ts';

/** Engines round the times of links. */
const TOLERANCE = 1e-6;

/** Of equally busy links it is the first one; `undefined` if no link was used. */
export function busiestLinkOf(history: NetworkHistory, { busy, time, elapsed }: LinkUsage): BusiestLink | undefined {
  let busiest = 0;
  for (let id = 1; id < busy.length; id++) if (busy[id] > busy[busiest] * (1 + TOLERANCE)) busiest = id;
  if (!(busy[busiest] > 0 && elapsed > 0)) return undefined;
  return {
    name: nameOf(history, busiest),
    utilization: Number((busy[busiest] / elapsed).toPrecision(6)),
    ...(busy[busiest] > time * (1 + TOLERANCE) && { isOverloaded: true }),
  };
}

export const noteOnOverload = ({ name }: BusiestLink): string =>
  `the times of this run are impossible: ${name} has carried more than its bandwidth allows`;

function nameOf({ ids, first: { fabric } }: NetworkHistory, id: number): string {
  const names = vertexNames(fabric.cables);
  const machine = (vertex: number, isBeside: boolean): string =>
    `${isBeside ? 'the server beside ' : ''}${names(fabric.vertices?.[vertex] ?? vertex)}`;
  const resource = ids.resourceOf(id);
  if (resource.kind === 'interfaces') {
    const { rank, direction, isBeside } = resource;
    return `the ${direction === 'out' ? 'sending' : 'receiving'} interface of ${machine(rank, isBeside)}`;
  }
  const { from, to, besideRank } = resource;
  return `${machine(from, from === besideRank)} → ${machine(to, to === besideRank)}`;
}
