/** How a network is read, in the words of its results. */
import type { BoundKind, Catalog, TopologyDescriptor } from '../../../runtime/api/descriptor.ts';
import type { KindExpr } from '../../../runtime/api/expr.ts';
import { boundValues } from '../../../runtime/bodies/bind-kinds.ts';
import { descriptorIn } from '../../../runtime/bodies/kind-of-value.ts';
import { readTopology } from '../../../runtime/networks/reading/read-network.ts';
import { noteOnReading } from '../../../runtime/networks/reading/word-reading.ts';
import { constantArgs } from '../../semantics/values/elaborate-call.ts';
import { shapeOf } from './describe-shape.ts';

const MAX_NAMES = 3;

/** Empty if nothing was inferred, and for other kinds than topologies. */
export function describeReading(expr: KindExpr, catalog: Catalog): string {
  const descriptor = descriptorIn('topology', expr, catalog);
  const args = constantArgs(expr.args);
  if (!descriptor || !args || !shapeOf(expr, catalog)) return '';
  const topology = { descriptor, values: boundValues(args, catalog), label: descriptor.name };
  const reading = readTopology(topology as BoundKind<TopologyDescriptor>);
  if (!reading) return '';
  const line = noteOnReading(reading)?.text;
  const idle = reading.deadEnds.filter(({ basis }) => basis === 'stated').map(({ name }) => `\`${name}\``);
  return [
    line && `With \`nccl\`, ${line}.`,
    reading.ranks.basis === 'inferred' && 'Its ranks are told from its switches by their names; `ranks` states them.',
    idle.length > 0 &&
      `No traffic passes ${idle.slice(0, MAX_NAMES).join(', ')}${idle.length > MAX_NAMES ? ', …' : '.'}`,
  ]
    .filter(Boolean)
    .join(' ');
}
