/** Finds the places in the syntax tree of an experiment that a rewrite can change. */
import { type AstNode, AstUtils, EmptyFileSystem } from 'langium';
import * as ast from '../../language/generated/ast.ts';
import { createPlainServices } from '../../language/plain-services.ts';
import { spanOf } from '../../language/semantics/span.ts';
import type { ExperimentReport } from '../../runtime/api/report.ts';
import { baseUnitOf } from '../../runtime/base/units/dimension.ts';
import { parseQuantity } from '../../runtime/base/units/quantity.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';

const parser = createPlainServices(EmptyFileSystem, builtinCatalog).syncline.parser.LangiumParser;

const TYPES: Readonly<Record<string, string>> = { '': 'real', s: 'time', B: 'bytes', 'B/s': 'bandwidth' };
const FUNCTIONS_OF_RUNS = ['stepsTo', 'mean', 'median', 'std'];
const NUMERIC_FUNCTIONS = [...FUNCTIONS_OF_RUNS, 'min', 'max', 'argmin', 'argmax', 'log', 'round', 'sum', 'length'];

export interface Range {
  readonly start: number;
  readonly end: number;
}

export const rangeOf = (node: AstNode): Range => spanOf(node) as Range;

export const textOf = (node: AstNode): string =>
  AstUtils.findRootNode(node).$cstNode?.root.fullText.slice(rangeOf(node).start, rangeOf(node).end) ?? '';

export const isInside = (node: AstNode, matches: (outer: AstNode) => boolean): boolean =>
  AstUtils.hasContainerOfType(node.$container, matches);

const argumentOf = (call: ast.Call, name: string): ast.Expression | undefined =>
  call.args.find((argument) => argument.name === name)?.value;

/** A selection or an aggregate, which only an experiment can contain. */
const readsRuns = (node: AstNode): boolean =>
  (ast.isIndex(node) && node.axes.some(({ axis }) => axis)) ||
  (ast.isCall(node) && (argumentOf(node, 'over') !== undefined || FUNCTIONS_OF_RUNS.includes(textOf(node.callee))));

/** Whether the node is evaluated during a run. */
export const isPerStep = (node: AstNode): boolean =>
  AstUtils.hasContainerOfType(node, (one) => one.$containerProperty === 'until') ||
  isInside(node, (one) => ast.isCall(one) && (textOf(one.callee) === 'stepsTo' || textOf(one).endsWith('over: step)')));

export class Places {
  readonly model: ast.Model;
  readonly experiment: ast.Experiment;
  readonly axes: readonly string[];
  readonly directions: NonNullable<ExperimentReport['directions']>;
  /** The units of the numeric axes, columns and metrics. */
  readonly #units: ReadonlyMap<string, string>;

  constructor(text: string, { axes, metrics, rows, directions = {} }: ExperimentReport) {
    this.directions = directions;
    this.model = parser.parse<ast.Model>(text).value;
    [this.experiment] = AstUtils.streamAst(this.model).filter(ast.isExperiment);
    this.axes = this.all(ast.isAxis).map(({ name }) => name);
    const numeric = [...axes, ...metrics].filter(({ name }) => rows.every((row) => typeof row[name] !== 'string'));
    this.#units = new Map(numeric.map(({ name, unit }) => [name, unit]));
  }

  all<T extends AstNode>(is: (node: unknown) => node is T, root: AstNode = this.experiment): T[] {
    return AstUtils.streamAst(root).filter(is).toArray();
  }

  /** The numbers in columns, claims, charts and `until` that read a name of the experiment. */
  terms(): ast.Expression[] {
    return this.all(ast.isExpression).filter(
      (node) =>
        this.#readsResults(node) && this.#isNumber(node) && this.inputsOf(node).length > 0 && !this.#isName(node),
    );
  }

  /** The comparisons of numbers, except for equations with a tolerance. */
  conditions(): ast.Expression[] {
    return this.all(ast.isComparison).filter(
      (node) => this.#isNumber(node.left) && !(ast.isExpect(node.$container) && node.$container.tolerance),
    );
  }

  literals(): ast.Expression[] {
    return this.all(ast.isExpression, this.model).filter(
      (node) =>
        (ast.isNumberLiteral(node) || ast.isQuantity(node)) && !this.#isName(node) && !isInside(node, ast.isVary),
    );
  }

  /** The calls of kinds in the operation. `ring` alone would be an algorithm or a topology, depending on its place. */
  components(): ast.Call[] {
    return this.all(ast.isCall, this.experiment.statements[0]).filter((node) => !this.#readsResults(node));
  }

  /** The parts of an expression that a function must get as arguments. */
  inputsOf(node: AstNode): AstNode[] {
    const inputs: AstNode[] = [];
    const visit = (part: AstNode): void => {
      const isVariable =
        ast.isNameReference(part) && part.$containerProperty !== 'callee' && this.#isDeclaredAround(textOf(part), node);
      if (isVariable || readsRuns(part)) inputs.push(part);
      else AstUtils.streamContents(part).forEach(visit);
    };
    visit(node);
    return inputs;
  }

  readsLoopVariable(node: AstNode): boolean {
    return this.all(ast.isNameReference, node).some((name) => isLoopVariable(textOf(name), node));
  }

  /** The type of a parameter that takes an input or a literal, if there is one. */
  typeOf(node: AstNode): string | undefined {
    if (ast.isNumberLiteral(node) || isLoopVariable(textOf(node), node)) return 'real';
    if (ast.isQuantity(node)) {
      const quantity = parseQuantity(node.text);
      return quantity && TYPES[baseUnitOf(quantity.unit.dimension)];
    }
    if (ast.isIndex(node)) return this.typeOf(node.target);
    if (ast.isCall(node) && readsRuns(node))
      return /^(arg|stepsTo)/.test(textOf(node)) ? 'real' : this.typeOf(node.args[0].value);
    return TYPES[this.#units.get(textOf(node)) ?? 'none'];
  }

  #isDeclaredAround(name: string, node: AstNode): boolean {
    return this.#units.has(name) || this.axes.includes(name) || isLoopVariable(name, node);
  }

  #readsResults(node: AstNode): boolean {
    return (
      isPerStep(node) || isInside(node, (one) => ast.isLetDeclaration(one) || ast.isExpect(one) || ast.isChart(one))
    );
  }

  #isNumber(node: ast.Expression): boolean {
    if (ast.isNameReference(node)) return node.$containerProperty !== 'callee' && this.#units.has(textOf(node));
    if (ast.isCall(node)) return NUMERIC_FUNCTIONS.includes(textOf(node.callee));
    return [ast.isArithmetic, ast.isPower, ast.isIndex, ast.isConditional].some((is) => is(node));
  }

  /** Whether the node names an axis, as in `over: lr`, or is part of the name of its value, as in `[method: sgd(lr)]`. */
  #isName(node: AstNode): boolean {
    const { $container: parent } = node;
    if (ast.isArgument(parent) && this.axes.includes(textOf(node)) && parent.name) return true;
    return isInside(
      node,
      (call) =>
        ast.isCall(call) &&
        !this.#isNumber(call) &&
        (ast.isAxisArgument(call.$container) || ast.isComparison(call.$container)),
    );
  }
}

const isLoopVariable = (name: string, node: AstNode): boolean =>
  isInside(node, (list) => ast.isList(list) && list.iterations.some(({ names }) => names[0].name === name));
