/** The hover of a kind. It begins with what concerns this call, and leaves to the reference what does not fit. */
import type { AstNode } from 'langium';
import type { AnyDescriptor, Catalog } from '../../../runtime/api/descriptor.ts';
import * as docs from '../../docs/describe.ts';
import * as ast from '../../generated/ast.ts';
import { paramAt } from '../../semantics/expectation.ts';
import { describeDataAt } from './describe-data.ts';
import { lengthOf, MAX_WORDS } from './shortened.ts';

/** `node` is the name of the kind, or a `chart` line. */
export function describeCall(node: AstNode, kind: AnyDescriptor, catalog: Catalog): string {
  const call = ast.isCall(node.$container) && node.$container.callee === node ? node.$container : node;
  const args = ast.isCall(call) || ast.isChart(call) ? call.args : [];
  const written = new Set(args.flatMap((argument) => paramAt(argument, catalog) ?? []).map(({ name }) => name));
  const rowsOf = (isWritten: boolean): string[] =>
    Object.entries(kind.params)
      .filter(([name]) => written.has(name) === isWritten)
      .map(([name, param]) => `- ${docs.describeParam(name, param)}`);
  const parts = [describeDataAt(node, catalog), `**${kind.category}** — ${kind.summary}`];
  const signature = docs.fence(docs.signatureOf(kind));
  const optional = [
    ...rowsOf(true),
    signature,
    docs.describeKnownNames(kind),
    rowsOf(false).join('\n'),
    // Later paragraphs would not make sense without the earlier ones.
    lengthOf(kind.doc) <= MAX_WORDS / 3 ? kind.doc : kind.doc.split('\n\n')[0],
    docs.describeExamples(kind),
    ...kind.cites.map(docs.describeCitation),
  ];
  // Takes the place of a signature that does not fit.
  const names = `Parameters: ${Object.keys(kind.params)
    .map((name) => `\`${name}\``)
    .join(', ')}`;
  for (const [index, part] of optional.entries()) {
    const reserved = index < optional.indexOf(signature) ? names : '';
    if (lengthOf([...parts, part, reserved].join(' ')) <= MAX_WORDS) parts.push(part);
    else if (part === signature && lengthOf([...parts, names].join(' ')) <= MAX_WORDS) parts.push(names);
  }
  return parts.filter(Boolean).join('\n\n');
}
