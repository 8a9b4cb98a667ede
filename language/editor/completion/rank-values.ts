/** Orders the values at a place: by their type, by what the text around has used, and by what is usual in the field. */
import { AstUtils } from 'langium';
import { CompletionItemKind } from 'vscode-languageserver';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import * as ast from '../../generated/ast.ts';
import { bodyAround } from '../../semantics/bodies/body-locals.ts';
import { referredName } from '../../semantics/names/referred-name.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { type Offer, RANK } from './offer.ts';
import { likelyAt } from './wanted-type.ts';

/** The primitives of data-parallel and decentralized methods, then the elementary functions of update rules. */
export const USUAL_FUNCTIONS = [
  ...['gradientAt', 'average', 'mean', 'mix', 'workers', 'worker'],
  ...['sqrt', 'norm', 'sum', 'max', 'min', 'abs', 'exp', 'dot', 'zeros', 'normal', 'log2', 'length'],
];

/** The loss of a problem begins with its data. */
const USUAL_IN_PROBLEMS = ['features', 'labels', ...USUAL_FUNCTIONS];

/** What papers report of a training. Other metrics follow in the order of the results. */
const USUAL_METRICS = ['loss', 'testAccuracy', 'accuracy', 'wallClock', 'steps', 'consensusError', 'bytesSent'];

export function rankValues(offers: readonly Offer[], node: ast.NameReference, catalog: Catalog): Offer[] {
  const isLikely = likelyAt(node, catalog);
  const distances = distancesOfNames(node);
  const listed = listedBeside(node);
  const isTraining = AstUtils.getContainerOfType(node, ast.isExperiment)?.statements.some(ast.isTrain);
  const body = bodyAround(node);
  const usualFunctions = body?.category === 'problem' ? USUAL_IN_PROBLEMS : USUAL_FUNCTIONS;
  return offers.map((offer) => {
    const { label, type, kind } = offer;
    const distance = distances.get(label);
    const usual = usualFunctions.indexOf(label);
    const isUnlikely = (type !== undefined && !isLikely(type)) || listed.includes(label);
    if (isUnlikely) return { ...offer, rank: RANK.unlikely, order: offer.rank };
    if (kind === CompletionItemKind.Field && distance !== undefined)
      return { ...offer, rank: RANK.declared, order: distance };
    if (kind === CompletionItemKind.Field && isTraining) {
      const place = USUAL_METRICS.indexOf(label);
      return { ...offer, order: place >= 0 ? place : USUAL_METRICS.length + (offer.order ?? 0) };
    }
    // Few bodies read a predefined list such as `dims`.
    if (body && kind === CompletionItemKind.Constant && type?.is === 'list' && distance === undefined)
      return { ...offer, rank: RANK.function };
    if (offer.rank !== RANK.function) return offer;
    if (usual >= 0) return { ...offer, rank: RANK.usualFunction, order: usual };
    return distance === undefined ? offer : { ...offer, rank: RANK.usualFunction };
  });
}

/** For the names that the declaration reads: the number of names between the cursor and the nearest use. */
function distancesOfNames(node: ast.NameReference): ReadonlyMap<string, number> {
  const uses = [...nodesIn(AstUtils.findRootNode(node))].filter(ast.isNameReference);
  const own = uses.indexOf(node);
  const distances = uses.map((use, index) => [referredName(use), Math.abs(index - own)] as const);
  return new Map(distances.sort((a, b) => b[1] - a[1]));
}

/** The other values of an axis, which has no value twice. */
function listedBeside({ $container: list }: ast.NameReference): string[] {
  return ast.isList(list) && ast.isRange(list.$container)
    ? list.items.filter(ast.isNameReference).map(referredName)
    : [];
}
