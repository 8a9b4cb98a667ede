/** Typesets an expression of a body as LaTeX mathematics. */
import { latexText } from '../../runtime/base/text/latex-text.ts';
import * as ast from '../generated/ast.ts';
import { referredName } from '../semantics/names/referred-name.ts';
import { escapeName, type SymbolOf } from './symbols.ts';

export interface Notation {
  readonly symbol: SymbolOf;
  /** The index of the worker whose values are meant. It differs inside a sum over the workers. */
  readonly worker: string;
  /** Whether each worker has its own value. */
  isLocal(name: ast.NameReference): boolean;
  isVector(node: ast.Expression): boolean;
  /** Whether the box multiplies matrices, so that a plain exponent would be read as a matrix power. */
  readonly hasMatmul: boolean;
  isBuiltIn(name: ast.NameReference): boolean;
}

const OPERATORS: Readonly<Record<string, string>> = {
  '==': '=',
  '!=': '\\ne',
  '<=': '\\le',
  '>=': '\\ge',
  '@': '\\,',
  and: '\\land',
  or: '\\lor',
  mod: '\\bmod',
  xor: '\\oplus',
};

const parenthesized = (text: string): string =>
  /\\(frac|sum|begin)/.test(text) ? `\\left(${text}\\right)` : `(${text})`;

const ungrouped = (node: ast.Expression): ast.Expression =>
  ast.isGroup(node) && node.items.length === 1 ? ungrouped(node.items[0]) : node;

/** Parentheses of the source are kept, so the operators of the language keep their precedence. */
export function formula(node: ast.Expression, notation: Notation): string {
  const of = (part: ast.Expression): string => formula(part, notation);
  if (ast.isNameReference(node)) {
    const name = referredName(node);
    if (ast.isArgument(node.$container) && node.$container.name === 'over') return `\\mathrm{${escapeName(name)}}`;
    if (name === 'worker' && notation.isBuiltIn(node)) return notation.worker;
    return notation.symbol(name, notation.isLocal(node) ? notation.worker : undefined);
  }
  if (ast.isNumberLiteral(node)) return numberFormula(node);
  if (ast.isGroup(node)) return parenthesized(node.items.map(of).join(', '));
  if (ast.isUnary(node))
    return node.operator === '-' ? `-${of(node.value)}` : `\\lnot ${operand(node.value, notation)}`;
  if (ast.isPower(node)) {
    const isElementwise = notation.hasMatmul && notation.isVector(node.left);
    const exponent = isElementwise ? `\\odot ${operand(node.right, notation)}` : of(ungrouped(node.right));
    return `{${operand(node.left, notation)}}^{${exponent}}`;
  }
  if (ast.isArithmetic(node) || ast.isComparison(node) || ast.isLogical(node)) return binaryFormula(node, notation);
  if (ast.isCall(node)) return callFormula(node, notation);
  if (ast.isIndex(node)) return `${of(node.target)}[${node.axes.map(({ value }) => of(value)).join(', ')}]`;
  if (ast.isConditional(node)) {
    const first = `${of(node.whenTrue)} & \\text{if } ${of(node.condition)}`;
    return `\\begin{cases} ${first} \\\\ {${of(node.whenFalse)}} & \\text{otherwise} \\end{cases}`;
  }
  if (ast.isList(node)) {
    const clauses = node.iterations.map((one) => iterationFormula(one, notation));
    if (node.filter) clauses.push(of(node.filter));
    return `[${node.items.map(of).join(', ')}${clauses.length > 0 ? ` \\mid ${clauses.join(',\\ ')}` : ''}]`;
  }
  return `\\text{${latexText(node.$cstNode?.text ?? '')}}`;
}

function numberFormula(node: ast.NumberLiteral): string {
  const [mantissa, exponent] = node.value.replaceAll('_', '').split(/e/i);
  if (exponent === undefined) return mantissa;
  return `${mantissa === '1' ? '' : `${mantissa} \\cdot `}10^{${Number(exponent)}}`;
}

/** In parentheses, unless an exponent or a negation clearly applies to all of it. */
function operand(node: ast.Expression, notation: Notation): string {
  const text = formula(node, notation);
  const isAtom = ast.isNameReference(node) || ast.isGroup(node) || ast.isIndex(node) || /^[\d.]+$/.test(text);
  return isAtom || (ast.isCall(node) && !/^\\(frac|sum)|\\top}$/.test(text)) ? text : parenthesized(text);
}

function binaryFormula(node: ast.Arithmetic | ast.Comparison | ast.Logical, notation: Notation): string {
  const { operator } = node;
  if (operator === '/' || operator === 'div') {
    const fraction = `\\frac{${formula(ungrouped(node.left), notation)}}{${formula(ungrouped(node.right), notation)}}`;
    return operator === '/' ? fraction : `\\left\\lfloor ${fraction} \\right\\rfloor`;
  }
  const isElementwise = (part: ast.Expression): boolean =>
    ast.isArithmetic(part) && part.operator === '*' && notation.isVector(part.left) && notation.isVector(part.right);
  // Readers let juxtaposition bind tighter than these two, while the language goes from left to right.
  const isLoose = (part: ast.Expression): boolean =>
    ast.isArithmetic(part) &&
    (part.operator === 'mod' ||
      (operator === '@' && isElementwise(part)) ||
      (part.operator === '*' && isLoose(part.left)));
  const left =
    '*@'.includes(operator) && isLoose(node.left) ? operand(node.left, notation) : formula(node.left, notation);
  const right =
    ast.isUnary(node.right) && ast.isArithmetic(node) ? operand(node.right, notation) : formula(node.right, notation);
  if (operator !== '*') return `${left} ${OPERATORS[operator] ?? operator} ${right}`;
  if (isElementwise(node)) return `${left} \\odot ${right}`;
  const needsDot = /^\{?(\d|\\(mathit|text|frac))/.test(right) || /\\mathit\{[^}]*\}(_\{[^}]*\})?$/.test(left);
  return `${left} ${needsDot ? '\\cdot' : '\\,'} ${right}`;
}

function callFormula(node: ast.Call, notation: Notation): string {
  const { callee } = node;
  const isPlain = ast.isNameReference(callee) && notation.isBuiltIn(callee) && node.args.every(({ name }) => !name);
  const usual = isPlain && usualNotation(referredName(callee), node, notation);
  if (usual) return usual;
  const args = node.args.map(({ name, value }) =>
    name ? `\\mathrm{${escapeName(name)}}{:}\\ ${formula(value, notation)}` : formula(value, notation),
  );
  const name = ast.isNameReference(callee)
    ? `\\operatorname{${escapeName(referredName(callee))}}`
    : formula(callee, notation);
  return name + parenthesized(args.join(', '));
}

/** The notation of papers for a built-in function. Calls with further options are printed by name. */
function usualNotation(name: string, node: ast.Call, notation: Notation): string | undefined {
  const { symbol, worker } = notation;
  const [first, second] = node.args.map(({ value }) => value);
  const of = (part: ast.Expression): string => formula(part, notation);
  if (name === 'dot' && second) return `\\langle ${of(first)}, ${of(second)} \\rangle`;
  if (!first || second) return undefined;
  const other = worker === symbol('worker') ? symbol('other worker') : `${worker}'`;
  const loss = (): string =>
    symbol('objective function', worker) + parenthesized(`${of(first)}; ${symbol('random batch', worker)}`);
  const summed = (prefix: string): string => {
    const text = `${prefix} ${operand(first, { ...notation, worker: other })}`;
    return isFollowedByFactor(node) ? parenthesized(text) : text;
  };
  switch (name) {
    case 'sqrt':
      return `\\sqrt{${of(first)}}`;
    case 'abs':
      return `\\lvert ${of(first)} \\rvert`;
    case 'norm':
      return `\\lVert ${of(first)} \\rVert`;
    case 'floor':
      return `\\lfloor ${of(first)} \\rfloor`;
    case 'ceil':
      return `\\lceil ${of(first)} \\rceil`;
    case 'transpose':
      return `{${operand(first, notation)}}^{\\top}`;
    case 'lossAt':
      return loss();
    case 'gradientAt':
      return `\\nabla ${loss()}`;
    case 'average':
      return summed(`\\frac{1}{${symbol('workers')}} \\sum_{${other}}`);
    case 'mix':
      return summed(`\\sum_{${other}} ${symbol('mixing matrix', `${worker} ${other}`)}`);
    default:
      return undefined;
  }
}

/** Such a factor would be read as a part of a sum's term. */
function isFollowedByFactor(node: ast.Expression): boolean {
  const parent = node.$container;
  if (ast.isIndex(parent)) return true;
  if (ast.isUnary(parent)) return isFollowedByFactor(parent);
  if (!ast.isArithmetic(parent) || !['*', '@', 'mod'].includes(parent.operator)) return false;
  return parent.left === node || isFollowedByFactor(parent);
}

export function spanFormula({ start, operator, end, by }: ast.Span, notation: Notation): string {
  if (!end) return formula(start, notation);
  const last = operator === '..<' ? `${operand(end, notation)} - 1` : formula(end, notation);
  if (!by) return `${formula(start, notation)}, \\dots, ${last}`;
  const limit = `\\text{ ${operator === '..<' ? 'until before' : 'to'} } ${formula(end, notation)}`;
  return `${formula(start, notation)} ${limit} \\text{ in steps of } ${formula(by, notation)}`;
}

export function iterationFormula({ names, values }: ast.Iteration, notation: Notation): string {
  const symbols = names.map(({ name }) => notation.symbol(name)).join(', ');
  return `${names.length > 1 ? `(${symbols})` : symbols} ${values.end ? '=' : '\\in'} ${spanFormula(values, notation)}`;
}
