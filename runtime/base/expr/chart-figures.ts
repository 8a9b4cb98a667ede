/** Reads a chart argument that has one plotted expression or several. */
import type { ChartArg, Figure } from '../../api/plan.ts';

export const figuresIn = (arg: ChartArg | undefined): readonly Figure[] =>
  arg?.is === 'figure' ? [arg.figure] : arg?.is === 'figures' ? arg.figures : [];
