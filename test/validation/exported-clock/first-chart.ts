/** Prints the first chart of the report on standard input as SVG. */
import { readFileSync } from 'node:fs';
import type { ExperimentReport } from '../../../runtime/api/report.ts';
import { chartSvg } from '../../../runtime/charts/files/chart-svg.ts';

const { charts } = JSON.parse(readFileSync(0, 'utf8')) as ExperimentReport;
process.stdout.write(chartSvg({ ...charts[0], width: 15 }, { isAlone: true }));
