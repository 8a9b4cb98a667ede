/** Checks whether the workers start where the text says, if a written problem draws its start at random. */

import { type AstNode, AstUtils } from 'langium';
import type { Body } from '../../../runtime/api/body.ts';
import type { Finding, Fix } from '../../../runtime/api/issue.ts';
import { checkedBody } from '../../../runtime/bodies/methods/checks/check-body.ts';
import { isSwarm } from '../../../runtime/bodies/methods/checks/is-swarm.ts';
import { openStartDraws } from '../../../runtime/bodies/methods/problems/start-draws.ts';
import type { TrainedParts } from '../../../runtime/training/methods/check-fit.ts';
import { surroundingsOf } from '../../../runtime/training/methods/surroundings.ts';
import * as ast from '../../generated/ast.ts';
import { spotInBody } from '../bodies/spot-in-body.ts';
import type { Context } from '../context.ts';
import { variableOf } from '../steps/trace-step.ts';
import type { CheckedKind, Placed } from './findings-at-points.ts';

const CODE = 'problem/common-start';

export function checkStarts(
  problem: CheckedKind,
  optimizer: CheckedKind,
  parts: TrainedParts,
  context: Context,
): Placed[] {
  const [{ body }, method] = [problem.value, optimizer.value.body && checkedBody(optimizer.value.body)];
  if (!body) return [];
  const { hasOwnStarts, sharedGradient = false } = parts.problem.descriptor.facts(parts.problem.values);
  const { talks = 'server' } = parts.optimizer.descriptor.facts(parts.optimizer.values);
  const { nWorkers } = surroundingsOf(parts);
  const { name } = parts.optimizer.descriptor;
  // With a server, there is only one start to draw.
  if (nWorkers === 1 || talks === 'server') return [];
  if (!method) return hasOwnStarts ? [{ finding: hasOneStart(name), node: optimizer.node }] : [];
  if (!hasOwnStarts && !isSwarm(method, sharedGradient)) return [];
  return askForSharing(body, problem.node, context, {
    code: CODE,
    message: `the ${nWorkers} workers of \`${name}\` could each draw their own start, or all start at one random point`,
    hint: 'give the random numbers of the start `shared: false` for a start for each worker, or `shared: true` for one point',
  });
}

const hasOneStart = (name: string): Finding => ({
  code: CODE,
  message: `\`${name}\` starts all workers at one point, found a problem that draws its start with \`shared: false\``,
  hint: 'write `shared: true` in the problem, or an optimizer with a body',
});

/** Marks each statement that draws without `shared`. */
function askForSharing(body: Body, node: ast.Expression, context: Context, finding: Finding): Placed[] {
  const draws = Map.groupBy(openStartDraws(checkedBody(body).program), ({ at }) => at);
  return [...draws].map(([statement, calls]) => {
    const inBody = spotInBody({ body }, { statement }, context);
    if (!inBody) return { finding, node, fixes: [] };
    const names = calls.map(({ word }) => word.name);
    const fixes = ['shared: false', 'shared: true'].flatMap((argument) => addToCalls(inBody.node, names, argument));
    return { finding: { ...finding, statement }, node, inBody, isOfExperiment: true, fixes };
  });
}

function addToCalls(statement: AstNode, names: readonly string[], argument: string): Fix[] {
  const { text = '', offset = 0 } = statement.$cstNode ?? {};
  const places = AstUtils.streamAst(statement)
    .filter(ast.isCall)
    .filter(({ callee, args }) => names.includes(variableOf(callee)) && args.every(({ name }) => name !== 'shared'))
    .map(({ args, $cstNode }) => ({
      at: (args.at(-1)?.$cstNode?.end ?? ($cstNode?.end ?? 0) - 1) - offset,
      added: args.length > 0 ? `, ${argument}` : argument,
    }))
    .toArray();
  let replacement = text;
  for (const { at, added } of places.toSorted((a, b) => b.at - a.at))
    replacement = replacement.slice(0, at) + added + replacement.slice(at);
  return places.length > 0 ? [{ title: `Add \`${argument}\``, replacement, isLikely: true }] : [];
}
