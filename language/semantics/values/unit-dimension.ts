/** The dimension of a metric's unit in descriptors: `s`, `B`, `B/s`, `FLOP`, or empty for a plain number. */
import { BANDWIDTH, BYTES, type Dimension, FLOPS, NUMBER, TIME } from '../../../runtime/base/units/dimension.ts';

const BY_UNIT: Readonly<Record<string, Dimension>> = { '': NUMBER, s: TIME, B: BYTES, 'B/s': BANDWIDTH, FLOP: FLOPS };

export function dimensionOfUnit(unit: string): Dimension {
  const dimension = BY_UNIT[unit];
  if (!dimension) throw new Error(`a metric has the unit ${unit}, whose dimension is unknown`);
  return dimension;
}
