/** Force-directed layout for networks without a known form. Deterministic. */
import { forceLink, forceManyBody, forceSimulation, forceX, forceY, type SimulationNodeDatum } from 'd3-force';
import type { Graph } from './graph.ts';
import type { Point } from './points.ts';

export interface Settling {
  /** Computes some iterations; returns `false` when the layout is stable. */
  advance(rounds: number): boolean;
  points(): readonly Point[];
}

export function settle({ n, ends }: Graph): Settling {
  const nodes: SimulationNodeDatum[] = Array.from({ length: n }, () => ({}));
  const links = Array.from({ length: ends.length / 2 }, (_, i) => ({ source: ends[2 * i], target: ends[2 * i + 1] }));
  const simulation = forceSimulation(nodes)
    .force('link', forceLink(links).distance(30))
    .force('charge', forceManyBody().strength(-60).theta(1))
    .force('x', forceX(0).strength(0.02))
    .force('y', forceY(0).strength(0.02))
    .stop();
  return {
    advance(rounds) {
      simulation.tick(rounds);
      return simulation.alpha() > simulation.alphaMin();
    },
    points: () => nodes.map(({ x = 0, y = 0 }) => [x / 30, y / 30]),
  };
}
