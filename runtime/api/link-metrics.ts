/** Metrics of a class of links. A call such as `linkBytes("global")` is recorded as a metric with that text as its name. */
import type { MetricInfo } from './run.ts';

/** The classes of the built-in topologies. */
export const LINK_CLASSES: Readonly<Record<string, string>> = {
  host: 'between a rank and a network switch',
  node: 'inside a multi-GPU node, such as NVLink',
  local: 'between the routers of a dragonfly group',
  global: 'between dragonfly groups',
  fabric: 'between the switches of other networks',
  grid: 'between the ranks of a grid',
  wrap: 'the wrap-around links of a torus',
};

export const LINK_METRICS = [
  {
    name: 'cableCount',
    unit: '',
    isOfNetwork: true,
    doc: 'Number of `cables` of a class: `let price = 600 * cableCount("global") + 270 * cableCount("local")`.',
  },
  {
    name: 'linkBytes',
    unit: 'B',
    better: 'lower',
    doc: 'Payload that a collective, a workload or a training sends over the links of a class, in both directions: `linkBytes("global") / size`. A message counts once for each such link on its path. Jobs in `beside` lines are not counted. In a training, the cables of a server beside a rank count too, and work that is repeated after a failure does not.',
  },
] as const satisfies readonly MetricInfo[];

export interface LinkMetric {
  readonly name: string;
  readonly fn: (typeof LINK_METRICS)[number]['name'];
  /** Absent for all links. */
  readonly linkClass?: string;
}

export const linkMetricName = (fn: string, linkClass: string | undefined): string =>
  `${fn}(${linkClass === undefined ? '' : `"${linkClass}"`})`;

/** In the `optionalMetrics` of a training run, it asks for the bytes on each link. */
export const LINK_BYTES = 'linkBytes';

export const countsLinkBytes = ({ optionalMetrics }: { readonly optionalMetrics?: readonly string[] }): boolean =>
  optionalMetrics?.includes(LINK_BYTES) === true;

export function linkMetricsIn(metrics: readonly { readonly name: string }[]): readonly LinkMetric[] {
  return metrics.flatMap(({ name }) => {
    const [, called, linkClass] = /^(\w+)\((?:"(.*)")?\)$/s.exec(name) ?? [];
    const fn = LINK_METRICS.find((metric) => metric.name === called)?.name;
    return fn ? [{ name, fn, linkClass }] : [];
  });
}
