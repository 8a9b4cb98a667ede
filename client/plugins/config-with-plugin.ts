/** Adds a plugin to the text of a `syncline.config.json`, and keeps its comments and other settings. */
import { applyEdits, findNodeAtLocation, type Node, type ParseError, parseTree, stripComments } from 'jsonc-parser';

/** `text` is empty for a new file. Returns `undefined` if it is not a valid configuration. */
export function configWithPlugin(text: string, module: string): string | undefined {
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { allowTrailingComma: true, allowEmptyContent: true });
  const item = JSON.stringify(module);
  if (errors.length > 0) return undefined;
  if (!root) return `${text.trimEnd()}\n{\n  "plugins": [${item}]\n}\n`.trimStart();
  if (root.type !== 'object') return undefined;
  const plugins = findNodeAtLocation(root, ['plugins']);
  if (!plugins) return append(text, root, `"plugins": [${item}]`);
  if (plugins.type !== 'array') return undefined;
  return plugins.children?.some(({ value }) => value === module) ? text : append(text, plugins, item);
}

/** Appends to an array or object. `modify` of jsonc-parser would move the comment of the last item to the new one. */
function append(text: string, parent: Node, item: string): string {
  const closing = parent.offset + parent.length - 1;
  const end = text.slice(0, closing).trimEnd().length;
  const last = parent.children?.at(-1);
  const lineBreak = /\r?\n[ \t]*$/.exec(text.slice(end, closing))?.[0];
  const lastBreak = last && /\r?\n[ \t]*$/.exec(text.slice(0, last.offset))?.[0];
  const space = lastBreak ?? (lineBreak && `${lineBreak}  `) ?? (last ? ' ' : '');
  const appended = applyEdits(text, [{ offset: end, length: 0, content: space + item }]);
  if (!last) return appended;
  const lastEnd = last.offset + last.length;
  const hasComma = stripComments(text.slice(lastEnd, closing)).includes(',');
  return hasComma ? appended : applyEdits(appended, [{ offset: lastEnd, length: 0, content: ',' }]);
}
