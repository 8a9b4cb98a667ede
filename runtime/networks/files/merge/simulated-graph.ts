/** Selects the form in which the graph of a file is simulated: merged, with its real switches, or cable by cable. */
import { KEPT_APART, type KeptApart, SERVERS_APART } from '../../../api/network.ts';
import type { Graph } from '../graph.ts';
import { type MergedGraph, mergeCables, mergeGraph, mergeServers } from './merge-graph.ts';

export interface MergeValues {
  /** B/s of the links without their own; 0 if it is not given. */
  readonly bandwidth: number;
  /** s of the links without their own. */
  readonly latency: number;
  readonly mergeSwitches?: boolean;
  readonly [KEPT_APART]?: KeptApart;
  readonly [SERVERS_APART]?: boolean;
}

/** `mergedVertices` has the meaning of `Network.mergedVertices`. */
export interface SimulatedGraph extends MergedGraph {
  readonly canMerge: boolean;
}

export function simulatedGraph(read: Graph, values: MergeValues): SimulatedGraph {
  if (!read.unmerged) return { graph: read, canMerge: false };
  const links = read.unmerged.links.map((link) => {
    const { bandwidth = values.bandwidth, latency = values.latency } = link;
    return bandwidth === link.bandwidth && latency === (link.latency ?? 0) ? link : { ...link, bandwidth, latency };
  });
  const listed = { ...read.unmerged, links };
  const { mergedVertices, ...merged } = mergeGraph(listed);
  const striped = mergeServers(merged);
  const canMerge = striped.merging !== undefined || striped.graph.nSwitches < listed.nSwitches;
  if (values.mergeSwitches === false) return { graph: listed, canMerge };
  if (values[KEPT_APART] === 'cables') return { graph: listed, mergedVertices, canMerge };
  if (values[KEPT_APART] === 'switches') return { ...mergeCables(listed), mergedVertices, canMerge };
  if (striped.stripedVertices && !values[SERVERS_APART]) return { ...striped, canMerge };
  return { ...merged, ...(merged.graph.nSwitches === listed.nSwitches && { mergedVertices }), canMerge };
}
