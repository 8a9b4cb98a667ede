/**
 * The built-in exporters, separate from the catalog, so that the editor can save results without loading all other
 * kinds.
 */

import type { ExporterDescriptor } from '../api/exporter.ts';
import type { ExperimentReport } from '../api/report.ts';
import { csv } from './exporters/csv.ts';
import { html } from './exporters/html.ts';
import { json } from './exporters/json.ts';
import { latex } from './exporters/latex.ts';
import { markdown } from './exporters/markdown.ts';
import { ncclTuner } from './exporters/nccl-tuner.ts';
import { ncclVariables } from './exporters/nccl-variables.ts';
import { parquet } from './exporters/parquet.ts';
import { pdf } from './exporters/pdf.ts';
import { svg } from './exporters/svg.ts';
import { vegaLite } from './exporters/vega-lite.ts';

export const EXPORTERS: readonly ExporterDescriptor[] = [
  csv,
  html,
  json,
  markdown,
  parquet,
  vegaLite,
  ncclTuner,
  ncclVariables,
  pdf,
  latex,
  svg,
];

/** The formats that *Save* lists for a report. */
export const exportersFor = (report: ExperimentReport): readonly ExporterDescriptor[] =>
  EXPORTERS.filter((exporter) => exporter.appliesTo?.(report) ?? true);
