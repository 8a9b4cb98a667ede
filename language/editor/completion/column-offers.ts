/** Completion of the column names of a data file, as in `fromCsv("./a.csv", omit: ["Id"])`. */
import { AstUtils, type LangiumDocument } from 'langium';
import type { Catalog } from '../../../runtime/api/descriptor.ts';
import { fileTextsOf } from '../../file-texts.ts';
import * as ast from '../../generated/ast.ts';
import { sourceText } from '../../semantics/context.ts';
import { paramAt } from '../../semantics/expectation.ts';
import { uriBeside } from '../../semantics/names/imported-uri.ts';
import { choiceOffers, type Offer } from './offer.ts';
import { type CursorPlace, lineBefore, type Probe } from './probe.ts';

/** The offsets of the text around the cursor, with its quotes; the closing quote may be missing. */
export function quotedTextAt(text: string, offset: number): Pick<Probe, 'start' | 'end'> | undefined {
  const typed = /^[^"]*(?:"[^"]*"[^"]*)*("[^"]*)$/.exec(lineBefore(text, offset))?.[1];
  if (typed === undefined) return undefined;
  const rest = /^[^",\r\n]*"/.exec(text.slice(offset))?.[0] ?? '';
  return { start: offset - typed.length, end: offset + rest.length };
}

/** Empty unless the place is in an argument that names columns, and the file has been read. */
export function columnOffers(place: CursorPlace, document: LangiumDocument, catalog: Catalog): Offer[] {
  if (place.is !== 'expression') return [];
  const argument = AstUtils.getContainerOfType(place.node, ast.isArgument);
  const param = argument && paramAt(argument, catalog)?.param;
  if (!argument || !param?.columnNames) return [];
  const { args } = argument.$container;
  const path = args.find((one) => paramAt(one, catalog)?.param.kind === 'file')?.value;
  const file = ast.isText(path) && fileTextsOf(document).get(uriBeside(document.uri, path.value).toString());
  if (typeof file !== 'string') return [];
  const written = Object.fromEntries(
    args.map((one) => [paramAt(one, catalog)?.name, one.value && sourceText(one.value)]),
  );
  const list = place.node.$container;
  const listed = ast.isList(list) ? list.items.filter(ast.isText).map(({ value }) => value) : [];
  const names = param.columnNames(file, written).filter((name) => !listed.includes(name));
  const offers = choiceOffers(Object.fromEntries(names.map((name) => [JSON.stringify(name), 'column'])));
  return param.list && !ast.isList(list)
    ? offers.map((offer) => ({ ...offer, snippet: `[${offer.label.replaceAll('$', '\\$')}]` }))
    : offers;
}
