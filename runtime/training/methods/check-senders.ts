/** Checks the workers' aggregator against the vectors that it really gets: in a round, a group or a neighborhood. */
import type { Graph } from '../../api/graph.ts';
import type { Finding } from '../../api/issue.ts';
import type { OptimizerFacts } from '../../api/method.ts';
import type { ProblemFacts } from '../../api/problem.ts';
import type { TeamFacts } from '../../api/team.ts';
import { nTakingPart } from '../clock/sent-by.ts';

export const IGNORED_WEIGHTS_CODE = 'robust/weights';

export function checkSenders(
  team: TeamFacts,
  optimizer: OptimizerFacts,
  problem: ProblemFacts,
  graph?: Graph,
): readonly Finding[] {
  const { talks = 'server', applies = [], sendsItself, mixes } = optimizer;
  if (talks !== 'server' && !applies.includes('aggregator')) return [];
  const gossips = sendsItself ? mixes : talks === 'neighbours';
  return [
    ...checkRound(team, optimizer),
    ...(gossips && graph ? checkNeighborhoods(team, graph) : []),
    ...(optimizer.checkSenders?.(problem, team) ?? []),
  ];
}

/** The findings of the aggregator for `nSenders` vectors. `reason` says why there are no more. */
export function checkSenderCount(
  { checkAggregator, nWorkers }: TeamFacts,
  nSenders: number,
  reason: string,
): readonly Finding[] {
  // The workers check their full number themselves.
  if (nSenders >= nWorkers || !checkAggregator) return [];
  return checkAggregator(nSenders).map((finding) => ({
    ...finding,
    hint: finding.hint ? `${reason}; ${finding.hint}` : reason,
  }));
}

function checkRound(team: TeamFacts, { participation }: OptimizerFacts): readonly Finding[] {
  const { nWorkers, nFirst = nWorkers } = team;
  const nSampled = nTakingPart(nWorkers, participation);
  const nSenders = Math.max(1, nSampled - (nWorkers - nFirst));
  const causes = [...(nSampled < nWorkers ? ['`participation`'] : []), ...(nFirst < nWorkers ? ['`barrier`'] : [])];
  const reason = `with this ${causes.join(' and ')}, a round combines only ${nSenders} of the ${nWorkers} workers`;
  return checkSenderCount(team, nSenders, reason);
}

function checkNeighborhoods({ checkAggregator }: TeamFacts, { start, nNodes }: Graph): readonly Finding[] {
  const fewest = Array.from({ length: nNodes }, (_, v) => start[v + 1] - start[v]).reduce((a, b) => Math.min(a, b));
  return (checkAggregator?.(fewest + 1) ?? []).map((finding) => ({
    ...finding,
    hint: `each worker combines its own iterate with its neighbours' iterates, and some workers have only ${fewest}`,
  }));
}
