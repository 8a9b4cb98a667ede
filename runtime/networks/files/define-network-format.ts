/** A format of network files from a plugin. It is a topology, such as `fromEdges("./net.txt")`, with the parameters and checks of `fromFile`. */
import { type Descriptor, defineTopology, type TopologyDescriptor } from '../../api/descriptor.ts';
import type { Graph } from './graph.ts';
import { GRAPH_PARAMS, topologyOfGraph } from './topology-of-graph.ts';

export interface NetworkFormat
  extends Pick<Descriptor, 'name' | 'summary' | 'doc' | 'examples' | 'calledElsewhere'>,
    Partial<Pick<Descriptor, 'cites'>> {
  /** Texts of small files, on which the conformance tests run. */
  readonly samples: readonly string[];
  /** Lines of the text end with `\n`. Throws a `FileError` for a wrong file. */
  read(text: string): Graph;
}

export function defineNetworkFormat({ samples, read, ...described }: NetworkFormat): TopologyDescriptor {
  const doc = 'Path of the file in quotes, relative to this file. The file is read when the experiment is checked.';
  return defineTopology({
    ...described,
    params: { file: { kind: 'file', doc, suggestions: ['"./network.txt"'], samples }, ...GRAPH_PARAMS },
    ...topologyOfGraph((text) => ({
      format: `\`${described.name}\``,
      takes: ['latency'],
      graph: checked(read(text.replace(/\r\n?/g, '\n'))),
    })),
  });
}

/** The checks of the file need existing ends. Bandwidths and latencies are checked with the network. */
function checked(graph: Graph): Graph {
  const { nRanks, nSwitches, links } = graph ?? {};
  if (!isWhole(nRanks) || !isWhole(nSwitches) || !Array.isArray(links))
    throw new TypeError('expected `nRanks`, `nSwitches` and `links` in what `read` returns');
  const wrong = links.find(({ from, to }) => ![from, to].every((end) => isWhole(end) && end < nRanks + nSwitches));
  if (wrong)
    throw new TypeError(
      `expected ends of links from 0 to ${nRanks + nSwitches - 1}, found ${wrong.from} and ${wrong.to}`,
    );
  return graph;
}

const isWhole = (value: number): boolean => Number.isInteger(value) && value >= 0;
