/**
 * Suggests a unit for a number without one: the units that the same list or calculation uses for the dimension, otherwise
 * those that the parameter has elsewhere in the file, otherwise those of the same line.
 */

import { type AstNode, AstUtils } from 'langium';
import { type Dimension, sameDimension } from '../../../../runtime/base/units/dimension.ts';
import { parseQuantity } from '../../../../runtime/base/units/quantity.ts';
import * as ast from '../../../generated/ast.ts';
import { sourceText } from '../../context.ts';
import { findAxis } from '../../expectation.ts';

/** `usual` are values of the parameter. The unit of the nearest one counts more than the units of other parameters. */
export function unitsNearby(node: AstNode, dimension: Dimension, usual: readonly string[] = []): string[] {
  for (let around = node.$container; around && !isBlock(around); around = around.$container) {
    const axis = ast.isComparison(around) ? findAxis(around, sourceText(around.left)) : undefined;
    const units = unitsOf(AstUtils.streamAllContents(axis?.$container ?? around), dimension);
    if (units.length === 0 && ast.isArgument(around))
      units.push(...unitsOfNamesakes(node, dimension), ...unitsByAmount(node, usual));
    if (units.length > 0) return units;
  }
  return [];
}

/** The units of the values, first of those whose number is nearest to the written one. */
function unitsByAmount(node: AstNode, values: readonly string[]): string[] {
  const distance = (text: string): number =>
    Math.abs(Math.log(Number.parseFloat(text) / Number.parseFloat(sourceText(node))));
  return values.toSorted((a, b) => distance(a) - distance(b)).flatMap((text) => parseQuantity(text)?.unit.symbol ?? []);
}

function unitsOfNamesakes(node: AstNode, dimension: Dimension): string[] {
  const argument = AstUtils.getContainerOfType(node, ast.isArgument);
  const model = AstUtils.getContainerOfType(node, ast.isModel);
  if (argument?.name === undefined || !model) return [];
  const namesakes = AstUtils.streamAllContents(model).filter(
    ({ $container: parent }) => ast.isArgument(parent) && parent.name === argument.name,
  );
  return unitsOf(namesakes, dimension);
}

/** Nodes that contain whole lines, such as a file or an experiment. */
const isBlock = (node: AstNode): boolean => ast.isModel(node) || 'statements' in node;

/** The units of the dimension, most frequent first. */
function unitsOf(nodes: Iterable<AstNode>, dimension: Dimension): string[] {
  const uses = new Map<string, number>();
  for (const node of nodes) {
    const unit = ast.isQuantity(node) ? parseQuantity(node.text ?? '')?.unit : undefined;
    if (unit && sameDimension(unit.dimension, dimension)) uses.set(unit.symbol, (uses.get(unit.symbol) ?? 0) + 1);
  }
  return [...uses].sort(([, a], [, b]) => b - a).map(([symbol]) => symbol);
}
