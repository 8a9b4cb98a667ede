/** Equality of values in all evaluators. Separate from the evaluator, because the built-in functions use it too. */
import type { Body } from '../../api/body.ts';
import type { BoundKind } from '../../api/descriptor.ts';
import type { KindValue } from '../../api/expr.ts';

type Kind = KindValue | BoundKind;

const isKind = (value: unknown): value is Kind => typeof value === 'object' && value !== null && 'label' in value;

type Labels = Pick<Kind, 'label' | 'writtenLabel' | 'omitted'>;

/** What a kind keeps of the way in which it was written. */
export function labelsOf({ label, writtenLabel, omitted }: Labels): Labels {
  const labels = writtenLabel === undefined ? { label } : { label, writtenLabel };
  return omitted ? { ...labels, omitted } : labels;
}

/**
 * Kinds are equal if they have the same content. A name equals only itself, so that two names for one kind stay two points.
 * A text, as in stored results, equals the kind with this label. Lists are compared item by item.
 */
export function sameValue(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, i) => sameValue(item, b[i]));
  }
  if (isKind(a) && isKind(b)) return haveMatchingLabels(a, b) && sameContent(a, b);
  return (isKind(a) ? a.label : a) === (isKind(b) ? b.label : b);
}

export const isWrittenAlike = (a: Kind, b: Kind): boolean => a.label === b.label && sameContent(a, b);

/** Ignores labels. */
export function sameContent(a: unknown, b: unknown): boolean {
  if (a === b || Object.is(a, b)) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => sameContent(item, b[i]));
  if (!isKind(a) || !isKind(b)) return false;
  if ('args' in a && 'args' in b) {
    const names = Object.keys({ ...a.args, ...b.args });
    return (
      a.kind === b.kind && names.every((name) => sameContent(a.args[name], b.args[name])) && sameBody(a.body, b.body)
    );
  }
  if ('args' in a || 'args' in b || a.descriptor.name !== b.descriptor.name) return false;
  // A run can add a default to a kind that it has bound.
  return Object.entries(a.values).every(([name, value]) => !(name in b.values) || sameContent(value, b.values[name]));
}

const haveMatchingLabels = (a: Kind, b: Kind): boolean =>
  (a.writtenLabel ?? a.label) === (b.writtenLabel ?? b.label) || (isAnonymous(a) && isAnonymous(b));

/** Whether only its content identifies a kind. */
const isAnonymous = ({ label, writtenLabel }: Kind): boolean => writtenLabel === undefined && label.includes('(');

const sameBody = (a: Body | undefined, b: Body | undefined): boolean =>
  a === b || (a !== undefined && b !== undefined && textOf(a) === textOf(b));

/** A plan that was read from JSON has a copy of a body for each use. */
const texts = new WeakMap<Body, string>();

function textOf(body: Body): string {
  const text = texts.get(body) ?? JSON.stringify(body);
  texts.set(body, text);
  return text;
}
