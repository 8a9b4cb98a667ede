/** Completion of link classes, as in `cableCount("global")` and `class: "global"`. */
import { type AstNode, AstUtils } from 'langium';
import { LINK_CLASSES, LINK_METRICS } from '../../../runtime/api/link-metrics.ts';
import { LINK_CLASS_PARAM } from '../../../runtime/base/expr/folds.ts';
import * as ast from '../../generated/ast.ts';
import { visibleDeclarations } from '../../semantics/names/visible-declarations.ts';
import { nodesIn } from '../../syntax/walk-tree.ts';
import { choiceOffers, type Offer } from './offer.ts';
import { lineBefore, type Probe } from './probe.ts';

const METRIC_NAMES = LINK_METRICS.map(({ name }) => name).join('|');
const OPEN_CLASS = new RegExp(`\\b(?:(?:${METRIC_NAMES})\\(|${LINK_CLASS_PARAM.name}:)\\s*("[^"]*)$`);

/** The offsets of the link class around the cursor, with its quotes; the closing quote may be missing. */
export function quotedClassAt(text: string, offset: number): Pick<Probe, 'start' | 'end'> | undefined {
  const line = lineBefore(text, offset);
  const typed = OPEN_CLASS.exec(line)?.[1];
  if (typed === undefined || line.includes('//')) return undefined;
  const rest = /^[^"(),\r\n]*"/.exec(text.slice(offset))?.[0] ?? '';
  return { start: offset - typed.length, end: offset + rest.length };
}

/** The classes that written topologies name, then the built-in ones. The text at offset `typedAt` is incomplete. */
export function linkClassOffers(node: AstNode, typedAt?: number): Offer[] {
  const written = visibleDeclarations(node)
    .filter(ast.isKindDeclaration)
    .flatMap((declaration) =>
      nodesIn(declaration)
        .filter(ast.isText)
        .filter((text) => AstUtils.getContainerOfType(text, ast.isArgument)?.name === LINK_CLASS_PARAM.name)
        .filter((text) => text.$cstNode?.offset !== typedAt)
        .map(({ value }) => [value, `links of ${declaration.name}`]),
    );
  const classes = [...written, ...Object.entries(LINK_CLASSES)];
  return classes.map(([name, doc], order) => ({ ...choiceOffers({ [`"${name}"`]: doc })[0], order }));
}
