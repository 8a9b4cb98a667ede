/**
 * The built-in kinds of charts, separate from the catalog, so that the code that draws charts does not load all other
 * kinds.
 */

import type { ChartDescriptor } from '../api/chart.ts';
import { barChart } from './charts/bar.ts';
import { contour } from './charts/contour.ts';
import { heatmap } from './charts/heatmap.ts';
import { lineChart } from './charts/line.ts';
import { networkChart } from './charts/network.ts';
import { scatter } from './charts/scatter.ts';
import { table } from './charts/table.ts';

export const CHART_KINDS: readonly ChartDescriptor[] = [
  lineChart,
  barChart,
  scatter,
  heatmap,
  contour,
  table,
  networkChart,
];
