/** Where a rewrite does change something. `documented` is the start of the reason in docs/reference/language.md. */
import type { AstNode } from 'langium';
import * as ast from '../../language/generated/ast.ts';
import { tableDirection } from '../../runtime/charts/drawing/metric-direction.ts';
import { isInside, isPerStep, type Places, textOf } from './places.ts';

export const EXCEPTIONS = {
  columnsDuringRuns: {
    documented: 'Columns are computed after the run',
    excludes: (node: AstNode, places: Places): boolean =>
      isPerStep(node) && places.inputsOf(node).some((input) => !places.axes.includes(textOf(input))),
  },
  conditionsOnAxes: {
    documented: 'The checker computes it, and keeps only true or false',
    excludes: (node: AstNode, places: Places): boolean =>
      isInside(node, (one) => one.$containerProperty === 'condition' && ast.isExpect(one.$container)) &&
      places.inputsOf(node).every((input) => places.axes.includes(textOf(input))),
  },
  namesWithDirections: {
    documented: 'The name is the only hint which values are better',
    excludes: (node: AstNode, name: string, { experiment, directions }: Places): boolean =>
      ast.isLetDeclaration(node) &&
      node.$container === experiment &&
      !directions[node.name] &&
      tableDirection({ label: name, unit: '' }) !== undefined,
  },
  movedComparisons: {
    documented: 'A function or a column can serve several purposes',
    warnings: ['metric/range', 'metric/target', 'result/no-effect'],
  },
  variablesNamedAsAxes: {
    documented: 'The variable does not select a value of the axis',
    warnings: ['result/no-effect'],
  },
  importedText: {
    documented: 'A warning about a text stands in the file that contains it',
    warnings: ['unit/bits-or-bytes'],
  },
} as const;
