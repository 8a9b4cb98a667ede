/** What a `chart` line needs of the network. */
import type { ChartDescriptor } from '../../api/chart.ts';
import type { NetworkDetail } from '../../api/network-picture.ts';
import type { Chart } from '../../api/plan.ts';

/** `undefined` if the chart draws no network. */
export function networkDetail(kind: ChartDescriptor | undefined, args: Chart['args']): NetworkDetail | undefined {
  const constants = Object.entries(args).flatMap(([name, arg]) => (arg.is === 'value' ? [[name, arg.value]] : []));
  return kind?.drawsNetwork?.(Object.fromEntries(constants));
}
