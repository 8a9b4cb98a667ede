/** Explains arguments of network functions that are written as in NetworkX. */

import { OF, WEIGHT } from '../../../runtime/bodies/functions/graph-functions.ts';
import { freeName } from '../../editor/actions/free-name.ts';
import * as ast from '../../generated/ast.ts';
import { type Context, type SpottedIssue, sourceText } from '../context.ts';
import { paramIn, type Signature } from '../functions/signatures.ts';
import { code, replaceLikelyBy, simpleError } from '../issues.ts';
import { topLevelOf } from '../unaffected-experiments.ts';
import { elaborate } from '../values/elaborate-expression.ts';
import { kindNamed } from './declared-kinds.ts';

/** `shortestPath(g, 0, 1)` */
export function topologyFirst(node: ast.Call, fn: Signature, context: Context): SpottedIssue | undefined {
  const [first, ...others] = node.args;
  const nRequired = fn.params.filter(({ optional }) => !optional).length;
  if (fn.params.indexOf(OF) < 1 || others.length < nRequired) return undefined;
  if (first.name || others.some(({ name }) => name === OF.name) || !isTopology(first.value, context)) return undefined;
  const text = [...others.map(sourceText), `${OF.name}: ${sourceText(first)}`].join(', ');
  const message = `${code(fn.name)} takes the topology as its last argument`;
  const issue = simpleError('type/mismatch', message, `write ${code(text)}`, [replaceLikelyBy(text)]);
  return { ...issue, spot: { node: first, to: others.at(-1) } };
}

/** `shortestPath(0, 1, weight: "latency")` */
export function weightByName(node: ast.Call, fn: Signature): SpottedIssue | undefined {
  const [weight, topology] = [WEIGHT, OF].map((param) => node.args.find((one) => paramIn(fn, one) === param)?.value);
  if (!ast.isText(weight)) return undefined;
  const edge = freeName('edge', sourceText(topLevelOf(node)));
  const loop = `for ${edge} in links(${topology ? sourceText(topology) : ''})`;
  const latencies = `[${edge}[3] ${loop}]`;
  const message = `${code(WEIGHT.name)} takes a list with the cost of each link, found ${code(sourceText(weight))}`;
  const hint = `write ${code(latencies)} for the latency, or ${code(`[1 / ${edge}[2] ${loop}]`)} for the inverse bandwidth`;
  const fixes = weight.value === 'latency' ? [replaceLikelyBy(latencies)] : [];
  return { ...simpleError('type/mismatch', message, hint, fixes), spot: { node: weight } };
}

/** `shortestPath(0, 1, costs)` */
export function unnamedWeight(node: ast.Call, fn: Signature, context: Context): SpottedIssue | undefined {
  const argument = node.args.find((one) => !one.name && paramIn(fn, one) === OF);
  if (!argument || !fn.params.includes(WEIGHT)) return undefined;
  if (elaborate(argument.value, { ...context, report: () => {} }).type.is !== 'list') return undefined;
  const text = `${WEIGHT.name}: ${sourceText(argument)}`;
  const message = `the costs of ${code(fn.name)} need the name ${code(WEIGHT.name)}`;
  const issue = simpleError('argument/unnamed', message, `write ${code(text)}`, [replaceLikelyBy(text, true)]);
  return { ...issue, spot: { node: argument } };
}

function isTopology(node: ast.Expression, context: Context): boolean {
  const { type } = elaborate(node, { ...context, report: () => {} });
  if (type.is !== 'unknown') return type.is === 'kind' && type.category === 'topology';
  // Kinds may not resolve where a number is expected.
  return kindNamed(node, sourceText(ast.isCall(node) ? node.callee : node), 'topology', context.catalog) !== undefined;
}
