/** The collectives of lines such as `allgather 1 MiB on pod using ring`. */
import { COLLECTIVE_NAMES, type Collective, infoOf } from '../../../runtime/api/collective.ts';
import * as ast from '../../generated/ast.ts';

export const wordOfOperation = ({ collective, operation }: ast.AllReduce): string =>
  operation ? 'run' : (collective ?? infoOf('allReduce').word);

/** For `run`, the plan has the collective. */
export function collectiveOf(operation: ast.AllReduce): Collective {
  const word = wordOfOperation(operation);
  return COLLECTIVE_NAMES.find((name) => infoOf(name).word === word) ?? 'allReduce';
}

export const isCollectiveWord = (word: string): boolean => COLLECTIVE_NAMES.some((name) => infoOf(name).word === word);

/** The collective that an experiment measures, as opposed to those `beside` it. */
export const isMeasuredCollective = (line: unknown): line is ast.AllReduce & { readonly beside: false } =>
  ast.isAllReduce(line) && !line.beside;

export const besideLines = ({ statements }: ast.Experiment): ast.AllReduce[] =>
  statements.filter(ast.isAllReduce).filter(({ beside }) => beside);
