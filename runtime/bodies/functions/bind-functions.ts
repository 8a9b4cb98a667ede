/** Binds the network functions and the random functions to one run of a topology or an algorithm. */
import type { BoundKind, TopologyDescriptor } from '../../api/descriptor.ts';
import type { Network } from '../../api/network.ts';
import type { RandomStream } from '../../api/random.ts';
import { EvaluationError } from '../../base/expr/evaluate.ts';
import { NOT_GIVEN } from '../../base/expr/not-given.ts';
import { createStream } from '../../base/random/random-stream.ts';
import type { BodyRuntime } from '../compile-expr.ts';
import { type Interpreter, spend } from '../interpreter.ts';
import { kindKey } from '../kind-key.ts';
import { partOf } from '../part-of-topology.ts';
import { Graph } from './graph.ts';
import { NETWORK_FUNCTIONS } from './network-names.ts';
import { RANDOM_FUNCTIONS } from './random-functions.ts';

type Functions = BodyRuntime['functions'];
type Topology = BoundKind<TopologyDescriptor>;

/** `ownNetwork` gives the network for calls without `of`. */
export function bindNetworkFunctions(interpreter: Interpreter, ownNetwork: () => Network = noNetwork): Functions {
  const keys = new WeakMap<Topology, string>();
  const graphs = new Map<string | undefined, Graph>();
  const graphOf = (topology: Topology | undefined): Graph => {
    if (topology && !keys.has(topology)) keys.set(topology, kindKey(topology));
    const key = topology && keys.get(topology);
    const known = graphs.get(key);
    if (known) return known;
    // A topology that copies the links of another needs their actual speeds.
    const network = topology ? { ...partOf(topology, interpreter.at).network, rated: undefined } : ownNetwork();
    if (topology) spend(interpreter, network.shape.nLinks);
    const graph = new Graph(network, interpreter);
    graphs.set(key, graph);
    return graph;
  };
  return Object.fromEntries(
    NETWORK_FUNCTIONS.map(({ name, params, on }) => {
      const bound = new Map<Graph, ReturnType<typeof on>>();
      const call = (...args: unknown[]): unknown => {
        const graph = graphOf(args[params.length - 1] as Topology | undefined);
        if (!bound.has(graph)) bound.set(graph, on(graph));
        return bound.get(graph)?.(...(args.map((arg) => (arg === NOT_GIVEN ? undefined : arg)) as never[]));
      };
      return [name, call];
    }),
  );
}

function noNetwork(): never {
  throw new EvaluationError('expected a topology to read, as in `edges(of: other)`, found none');
}

/** In statements. It also limits the memory of the streams. */
const STREAM_COST = 1000;

export function bindRandomFunctions(interpreter: Interpreter): Functions {
  const streams = new Map<number, RandomStream>();
  const streamOf = (seed = 0): RandomStream => {
    const known = streams.get(seed);
    if (known) return known;
    if (!Number.isSafeInteger(seed) || seed < 0)
      throw new EvaluationError(`\`seed\` must be a non-negative integer, found ${seed}`);
    spend(interpreter, STREAM_COST);
    const stream = createStream(seed, 0, 'body');
    streams.set(seed, stream);
    return stream;
  };
  return Object.fromEntries(
    RANDOM_FUNCTIONS.map(({ name, params, draw }) => {
      const call = (...args: never[]): unknown => {
        const drawn = draw(streamOf(args[params.length - 1]), ...args);
        if (Array.isArray(drawn)) spend(interpreter, drawn.length);
        return drawn;
      };
      return [name, call];
    }),
  );
}
