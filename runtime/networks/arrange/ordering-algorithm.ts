/**
 * Algorithms that choose the order of the ranks by the links between them. They see the network in the order of `arranged`, and their
 * schedules get the numbers of the file again, so that it makes no difference how a file numbers its ranks.
 */
import type { Collective } from '../../api/collective.ts';
import type { Definition, NoParams } from '../../api/definition.ts';
import { type AlgorithmDescriptor, defineAlgorithm, type Params, type ValuesOf } from '../../api/descriptor.ts';
import type { Network } from '../../api/network.ts';
import { type Arranged, arranged, inverse } from './arrange.ts';
import { asRated } from './nominal-speeds.ts';
import { inNumbersOfFile } from './renumber-schedule.ts';

type Described<P extends Params> = Definition<Omit<AlgorithmDescriptor<P>, 'ordersRanks'>> & {
  /** Whether these values, or this collective, name ranks by their numbers in the file. The algorithm then keeps these. */
  readonly keepsNumbers?: (values: ValuesOf<P>, collective?: Collective) => boolean;
};

export function defineOrderingAlgorithm<const P extends Params = NoParams>({
  keepsNumbers = () => false,
  ...descriptor
}: Described<P>): AlgorithmDescriptor {
  const { build, buildInHalves, buildInSlices, exchange, successors, rooted, forMessage } = descriptor;
  const on = (network: Network, values: ValuesOf<P>, collective?: Collective): Arranged => {
    const order = keepsNumbers(values, collective) ? { network } : arranged(network);
    return { ...order, network: asRated(order.network) };
  };
  return defineAlgorithm<P>({
    ...descriptor,
    ordersRanks: (values, collective) => !keepsNumbers(values, collective),
    build: (network, values) => {
      const order = on(network, values);
      return inNumbersOfFile(build(order.network, values), order);
    },
    ...(buildInHalves && {
      buildInHalves: (network, values) => {
        const order = on(network, values);
        return inNumbersOfFile(buildInHalves(order.network, values), order);
      },
    }),
    ...(buildInSlices && {
      *buildInSlices(network: Network, values: ValuesOf<P>) {
        const order = on(network, values);
        return inNumbersOfFile(yield* buildInSlices(order.network, values), order);
      },
    }),
    ...(exchange && {
      exchange: (network, values, loads) => {
        const order = on(network, values, 'allToAll');
        const { vertices } = order;
        if (!vertices) return exchange(order.network, values, loads);
        const units = Int32Array.from({ length: loads.nRanks }, (_, place) => loads.units[vertices[place]]);
        const found = exchange(order.network, values, { ...loads, units });
        const numberOf = inverse(vertices);
        return {
          schedule: inNumbersOfFile(found.schedule, order),
          destination: (rank, slot) => vertices[found.destination(numberOf[rank], slot)],
        };
      },
    }),
    ...(successors && {
      successors: (network, values) => {
        const { network: placed, vertices } = on(network, values, 'sendReceive');
        const next = successors(placed, values);
        if (!vertices) return next;
        const numberOf = inverse(vertices);
        return next.map((_, rank) => vertices[next[numberOf[rank]]]);
      },
    }),
    ...(rooted && {
      rooted: (network, values, collective) => {
        const order = on(network, values, collective);
        const found = rooted(order.network, values, collective);
        return (
          found && {
            schedule: inNumbersOfFile(found.schedule, order),
            root: order.vertices?.[found.root] ?? found.root,
          }
        );
      },
    }),
    ...(forMessage && {
      forMessage: (values, size, network, collective) =>
        forMessage(values, size, on(network, values, collective).network, collective),
    }),
  });
}
