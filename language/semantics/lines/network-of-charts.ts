/** Finds what runs must record for charts that draw the network, and reports what the operation cannot give. */
import { isOperation } from '../../../runtime/api/operations.ts';
import type { Experiment } from '../../../runtime/api/plan.ts';
import { networkDetail } from '../../../runtime/charts/network/network-detail.ts';
import type * as ast from '../../generated/ast.ts';
import type { Context } from '../context.ts';
import { simpleError } from '../issues.ts';
import type { ElaboratedChart } from './elaborate-chart.ts';

export function networkOfCharts(
  charts: readonly { readonly node: ast.Chart; readonly chart: ElaboratedChart | undefined }[],
  run: Experiment['run'],
  context: Context,
): Pick<Experiment, 'network'> {
  let network: Experiment['network'];
  for (const { node, chart } of charts) {
    const detail = chart && networkDetail(context.catalog.find('chart', chart.kind), chart.args);
    if (!detail) continue;
    const report = (message: string, hint: string): void =>
      context.report({ ...simpleError('chart/no-network', message, hint), spot: { node, property: 'kind' } });
    if (!run.topology) report('this chart needs a network, found none', 'add `on` and a topology');
    else if (detail === 'traffic' && !isOperation('allreduce', run) && !isOperation('train', run)) {
      report(
        'the load of cables is only drawn for a single collective or a training',
        'remove `color`, or write a collective with a message size',
      );
    } else if (network !== 'traffic') network = detail;
  }
  return network ? { network } : {};
}
