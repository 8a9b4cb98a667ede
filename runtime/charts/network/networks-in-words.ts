/** Summarizes the networks of a chart, for terminals and screen readers. */
import type { NetworksModel } from '../../api/report.ts';
import { formatQuantity } from '../../base/units/format.ts';

/** One line per network. A connection is a pair of vertices with at least one cable. */
export function networksInWords({ plots, value }: NetworksModel): readonly string[] {
  return plots.map(({ title, nRanks, points, classes, values }) => {
    const nSwitches = points.length - nRanks;
    const perClass = [...new Set(classes)].map((name) => {
      const cables = [...classes.keys()].filter((cable) => classes[cable] === name);
      const count = `${cables.length} ${name && `${name} `}connection${cables.length === 1 ? '' : 's'}`;
      if (!value || !values) return count;
      const peak = cables.reduce((most, cable) => Math.max(most, values[cable]), 0);
      return `${count} (${value.label} up to ${formatQuantity(peak, value.unit)})`;
    });
    const parts = [
      `${nRanks} rank${nRanks === 1 ? '' : 's'}`,
      `${nSwitches} switch${nSwitches === 1 ? '' : 'es'}`,
      ...perClass,
    ];
    return `${title && `${title}: `}${parts.join(', ')}`;
  });
}
