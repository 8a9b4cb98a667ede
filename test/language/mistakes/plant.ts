/** Mistakes that are legal, and the places at which each can be planted. A place fits by its syntax alone. */
import { type AstNode, AstUtils } from 'langium';
import * as ast from '../../../language/generated/ast.ts';
import { sourceText } from '../../../language/semantics/context.ts';
import { nodesIn } from '../../../language/syntax/walk-tree.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

export interface Planting {
  readonly edits: readonly (readonly [node: AstNode, text: string])[];
  readonly appended?: string;
}

export interface Mistake {
  readonly name: string;
  readonly code: string;
  /** Whether it is a mistake only in a run, so that an experiment must use the place. */
  readonly needsExperiment?: true;
  plant(node: AstNode): Planting | undefined;
}

const replace = (node: AstNode, text: string): Planting => ({ edits: [[node, text]] });
const bodyOf = (node: AstNode) => AstUtils.getContainerOfType(node, ast.isKindDeclaration);
const isInMethod = (node: AstNode): boolean =>
  ['optimizer', 'compressor', 'aggregator', 'attack', 'schedule'].includes(bodyOf(node)?.category ?? '');
const variableIn = (node: AstNode): string | undefined => /^(\w+)(\[.*\])?$/.exec(sourceText(node))?.[1];

function isMachine(node: AstNode | undefined): node is ast.Call {
  if (!ast.isCall(node) || builtinCatalog.find('topology', sourceText(node.callee))?.accelerator === undefined)
    return false;
  // Accelerators have the same names, and their arguments are named.
  return node.args.some(({ name = 'nodes' }) => name === 'nodes');
}

/** The sides of a call such as `torus(4, 8, bandwidth: b)`. */
function sidesOf(node: AstNode): readonly number[] {
  const sides = ast.isCall(node) && /^(?:torus|mesh)\(((?:\d+, )+)\w+:/.exec(sourceText(node))?.[1];
  return sides ? sides.split(', ').slice(0, -1).map(Number) : [];
}

/** Few bodies declare a grid, so the built-in grids are written as bodies too. */
const asBody = (node: AstNode, kind: string, declared: readonly number[]): Planting => ({
  ...replace(node, 'planted'),
  appended: `topology planted {\n use ${kind}(${sidesOf(node).join(', ')}, bandwidth: 1 GB/s) as part\n grid ${declared.join(', ')} wraps\n}`,
});

function wrongSides(node: AstNode): Planting | undefined {
  if (ast.isGrid(node) && node.dims.length === 2) {
    const [a, b] = node.dims.map(sourceText);
    return replace(node, `grid ${a === b ? `${a} / 2, ${b} * 2` : `${b}, ${a}`}${node.wraps ? ' wraps' : ''}`);
  }
  const sides = sidesOf(node);
  return sides[0] === sides.at(-1) ? undefined : asBody(node, 'torus', sides.toReversed());
}

function groupAcrossNodes(node: AstNode): Planting | undefined {
  if (!(ast.isAllReduce(node) || ast.isTrain(node)) || !node.algorithm || !isMachine(node.topology)) return undefined;
  if (ast.isAllReduce(node) && node.collective === 'sendrecv') return undefined;
  return {
    edits: [
      [node.topology, `${sourceText(node.topology.callee)}(5)`],
      [node.algorithm, 'hierarchical(group: 5)'],
    ],
  };
}

function repeatCopies(node: AstNode): Planting | undefined {
  // In free traffic, a repeated message is no mistake.
  if (AstUtils.getContainerOfType(node, ast.isKindDeclaration)?.collective === 'messages') return undefined;
  if (ast.isRunCollective(node) && ['allgather', 'broadcast'].includes(node.collective))
    return replace(node, `${sourceText(node)}\n${sourceText(node)}`);
  const transfers = ast.isStep(node) ? nodesIn(node).filter(ast.isTransfer) : [];
  if (transfers.length === 0 || transfers.some(({ operation }) => operation === 'reduce')) return undefined;
  return replace(node, `${node.$cstNode?.text}\n${node.$cstNode?.text}`);
}

function falsifyCondition(node: AstNode): Planting | undefined {
  if (!ast.isComparison(node) || !isInMethod(node) || !/\bstep\b/.test(sourceText(node))) return undefined;
  const period = /\bmod (.*) == 0$/.exec(sourceText(node))?.[1];
  return replace(node, period ? `step + 1 mod ${period} == 0` : 'step == -1');
}

/** `b = a` before a statement with `a - b` or `b - a`, for a state `b`. */
function assignEarly(node: AstNode): Planting | undefined {
  if (!ast.isArithmetic(node) || node.operator !== '-' || !isInMethod(node)) return undefined;
  const sides = [node.right, ast.isArithmetic(node.left) && node.left.operator === '+' ? node.left.right : node.left];
  const states = nodesIn(bodyOf(node)!).filter(ast.isState);
  const state = sides.find((side) => states.some(({ name }) => name === variableIn(side)));
  const statement = AstUtils.getContainerOfType(node, ast.isBodyStatement);
  if (!state || !statement || sides.some((side) => !/^[a-z]/i.test(variableIn(side) ?? ''))) return undefined;
  const other = sides.find((side) => side !== state);
  return replace(statement, `${sourceText(state)} = ${sourceText(other)}\n${statement.$cstNode?.text}`);
}

/** Each assignment of a state that starts at a number or at zeros becomes a `let`. */
function forgetAssignments(node: AstNode): Planting | undefined {
  if (
    !ast.isState(node) ||
    !isInMethod(node) ||
    !/^\[?(-?\d|zeros\(|identity\(|true|false)/.test(sourceText(node.value))
  )
    return undefined;
  const assignments = nodesIn(node.$container)
    .filter(ast.isAssignment)
    .filter(({ target }) => variableIn(target) === node.name);
  return assignments.length > 0
    ? { edits: assignments.map(({ target }, i) => [target, `let planted${i}`]) }
    : undefined;
}

function passZero(node: AstNode): Planting | undefined {
  if (!ast.isAssignment(node)) return undefined;
  const text = sourceText(node);
  if (bodyOf(node)?.category === 'schedule' && text.startsWith('result'))
    return replace(node.value, `(${sourceText(node.value)}) * (1 - step / 3)`);
  return /^x = .*- lr \*/.test(text) ? replace(node, text.replace('- lr *', '- lr * (1 - step / 3) *')) : undefined;
}

function slowNode(node: AstNode): Planting | undefined {
  if (!isMachine(node)) return undefined;
  const others = node.args.filter(({ name }) => name !== 'latency').map(sourceText);
  return replace(node, `${sourceText(node.callee)}(${others.join(', ')}, latency: 500 ms)`);
}

export const MISTAKES: readonly Mistake[] = [
  { name: 'a grid with wrong sides', code: 'topology/grid-links', needsExperiment: true, plant: wrongSides },
  {
    name: '`wraps` without cables',
    code: 'topology/grid-links',
    needsExperiment: true,
    plant: (node) => (sidesOf(node).some((side) => side > 2) ? asBody(node, 'mesh', sidesOf(node)) : undefined),
  },
  { name: 'a group across nodes', code: 'topology/group-across-nodes', plant: groupAcrossNodes },
  { name: 'a repeated copy', code: 'algorithm/redundant-copy', needsExperiment: true, plant: repeatCopies },
  { name: 'a false condition', code: 'method/never-true', plant: falsifyCondition },
  { name: 'an early assignment', code: 'method/zero-difference', plant: assignEarly },
  { name: 'a forgotten assignment', code: 'method/constant-state', plant: forgetAssignments },
  { name: 'a rate that passes zero', code: 'train/negative-rate', needsExperiment: true, plant: passZero },
  { name: 'a latency in milliseconds', code: 'topology/node-latency', plant: slowNode },
];
