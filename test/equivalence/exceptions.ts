/** Where a rewrite does change something. `documented` is the start of the reason in docs/reference/equivalence.md. */
import type { AstNode } from 'langium';
import * as ast from '../../language/generated/ast.ts';
import { isInside, isPerStep, type Places, textOf } from './places.ts';

export const EXCEPTIONS = {
  columnsDuringRuns: {
    documented: 'Columns are computed after the run',
    excludes: (node: AstNode, places: Places): boolean =>
      isPerStep(node) && places.inputsOf(node).some((input) => !places.axes.includes(textOf(input))),
  },
  positionsInLoops: {
    documented: 'A run records only the positions that it knows',
    excludes: (node: AstNode): boolean =>
      isInside(node, (one) => ast.isAxisArgument(one) && ['step', 'wallClock'].includes(one.axis?.$refText ?? '')),
  },
  movedComparisons: {
    documented: 'A function or a column can serve several purposes',
    warnings: ['metric/range', 'metric/target'],
  },
  importedText: {
    documented: 'A warning about a text stands in the file that contains it',
    warnings: ['unit/bits-or-bytes'],
  },
  hiddenNames: {
    documented: 'The built-in name can no longer be used there',
    warnings: [],
  },
} as const;
