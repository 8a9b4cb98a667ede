/** Warns about messages that are much smaller or larger than those from whose times a network was calibrated. */
import type { Finding } from '../../../runtime/api/issue.ts';
import type { AllReduce, Column } from '../../../runtime/api/plan.ts';
import { namesRead } from '../../../runtime/base/expr/walk.ts';
import { formatQuantity } from '../../../runtime/base/units/format.ts';
import type * as ast from '../../generated/ast.ts';
import type { Context } from '../context.ts';
import { boundAs, isError, kindAt, placed, reportFindings } from '../operations/findings-at-points.ts';
import { picksOf, type Varied, valueAt } from '../values/picks.ts';

/** Tolerated ratio to the nearest measured size. Within it, libraries mostly use the same protocol. */
const NEAR = 4;

export function checkMeasuredSizes(
  operation: ast.AllReduce,
  { size, topology }: AllReduce,
  varied: readonly Varied[],
  columns: readonly Column[],
  context: Context,
): void {
  const topologyAt = kindAt({ node: operation.topology, expr: topology }, columns, context);
  reportFindings(varied, context, picksOf(varied, namesRead([size, topology], columns)), (pick) => {
    const [bytes, network] = [valueAt(size, pick, columns), topologyAt(pick)];
    if (typeof bytes !== 'number' || !network || network.findings.some(isError)) return [];
    const measuredSizes = boundAs('topology', network)?.descriptor.shape(network.bound.values).measuredSizes;
    const finding = measuredSizes && farFrom(measuredSizes, bytes);
    return finding ? [placed(finding, { node: operation.size, expr: size }, pick, context)] : [];
  });
}

function farFrom(
  { least, most }: { readonly least: number; readonly most: number },
  bytes: number,
): Finding | undefined {
  const nearest = Math.min(Math.max(bytes, least), most);
  if (bytes * NEAR >= nearest && bytes <= nearest * NEAR) return undefined;
  const [asked, measured] = [bytes, nearest].map((one) => formatQuantity(one, 'B'));
  return {
    code: 'topology/measured-sizes',
    severity: 'warning',
    message: `the time for ${asked} is a guess: the nearest size in the log that calibrates this network is ${measured}`,
    hint: 'measure this size too, and make sure that `from` includes it',
  };
}
