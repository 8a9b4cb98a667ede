/** A label with its subscripts and superscripts, as DOM nodes. */
import { spansOf } from '../../../runtime/charts/drawing/text-spans.ts';
import { element } from '../element.ts';

/** One node, so that a flex container does not separate its parts. */
export function labelNode(label: string): Node | string {
  const parts = spansOf(label).map(({ text, scripts }) =>
    [...scripts].reduceRight<Node | string>(
      (inner, script) => element(script === '^' ? 'sup' : 'sub', {}, inner),
      text,
    ),
  );
  return parts.length > 1 ? element('span', {}, ...parts) : (parts[0] ?? '');
}
