/**
 * Splits a label into spans on the base line, subscripts and superscripts. They are written as Unicode characters, or
 * as TeX between dollar signs: `$\|\nabla f(x^t)\|^2$`. Anything else stays text, including unknown commands.
 */
import { TEX_COMMANDS } from '../../base/text/tex-commands.ts';
import { BLACKBOARD } from '../../base/text/tex-symbols.ts';

export interface TextSpan {
  readonly text: string;
  /** The scripts that it is nested in, outermost first: `^`, `_^`. Empty on the base line. */
  readonly scripts: string;
}

/** As in Pandoc, `$5 or $10` is no formula. Nor are `5$/h or 6$/h` and `cost [$] or price [$]`. */
export const FORMULA = /(?!(?<=\d)\$[^$\\^_]*\d\$|(?<=[[(])\$[\])])\$(?!\s)[^$]{1,300}(?<!\s)\$(?!\d)/;
const SUPERSCRIPTS = /[²³¹ʰ-ʸˡ-ˣᴬ-ᵡᶜᶠᶻ⁰ⁱ⁴-ⁿ]+/;
const SUBSCRIPTS = /[ᵢ-ᵪ₀-ₜⱼ]+/;
const SPECIAL = new RegExp(`(${FORMULA.source}|${SUPERSCRIPTS.source}|${SUBSCRIPTS.source})`);

export function spansOf(label: string): readonly TextSpan[] {
  const parts = label
    .replace(/\p{Cc}/gu, ' ')
    .split(SPECIAL)
    .flatMap((text, i): readonly TextSpan[] => {
      if (i % 2 === 0) return [{ text, scripts: '' }];
      if (text.startsWith('$')) return formulaSpans(text.slice(1, -1)) ?? [{ text, scripts: '' }];
      return [{ text: text.normalize('NFKC'), scripts: SUPERSCRIPTS.test(text) ? '^' : '_' }];
    });
  const spans: TextSpan[] = [];
  for (const { text, scripts } of parts.filter((part) => part.text !== '')) {
    const before = spans.at(-1)?.scripts === scripts ? spans.pop()?.text : '';
    spans.push({ text: before + text, scripts });
  }
  return spans;
}

/** The font size of a span, and its height above the base line, as fractions of the label's font size. */
export function placeOfSpan({ scripts }: TextSpan): { readonly size: number; readonly rise: number } {
  let size = 1;
  let rise = 0;
  for (const script of scripts) {
    rise += size * (script === '^' ? 0.36 : -0.2);
    size *= 0.75;
  }
  return { size, rise };
}

const RAISED = { from: '0123456789+−-()ijkntT', to: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁽⁾ⁱʲᵏⁿᵗᵀ' };
const LOWERED = { from: '0123456789+−-()ijknt', to: '₀₁₂₃₄₅₆₇₈₉₊₋₋₍₎ᵢⱼₖₙₜ' };

/** A label for places with one font size, such as a terminal: `‖∇f(xᵗ)‖²`, `L_(max)`. */
export function unicodeText(label: string): string {
  if (!FORMULA.test(label)) return label;
  const texts = spansOf(label).map(({ text, scripts }) => {
    if (scripts === '') return text;
    const { from, to } = scripts === '^' ? RAISED : LOWERED;
    const small = [...text].map((character) => to[from.indexOf(character)]);
    if (scripts.length === 1 && small.every(Boolean)) return small.join('');
    return scripts.slice(-1) + (small.length > 1 ? `(${text})` : text);
  });
  return texts.join('');
}

/** `10⁻⁵`. */
export const powerOfTen = (exponent: number): string => unicodeText(`$10^{${exponent}}$`);

const SIGNS: ReadonlyMap<string, string> = new Map([
  ['-', '−'],
  ['\\|', '‖'],
  ['\\,', ' '],
  ['\\;', ' '],
  ['\\:', ' '],
  ['\\!', ''],
]);

/** `undefined` for an unknown command or unbalanced braces. */
function formulaSpans(formula: string): readonly TextSpan[] | undefined {
  // The blank that ends a command before a letter is not drawn.
  const tokens: string[] = formula.match(/\\[a-zA-Z]+(?: (?=\p{L}))?|\\.|./gsu) ?? [];
  let isValid = true;

  const sequence = (scripts: string): TextSpan[] => {
    const spans: TextSpan[] = [];
    while (tokens.length > 0 && tokens[0] !== '}') spans.push(...item(scripts));
    return spans;
  };
  const item = (scripts: string): TextSpan[] => {
    const token = tokens.shift() ?? '}';
    if (token === '}') isValid = false;
    if (token === '^' || token === '_') return item(scripts + token);
    if (/^\\[a-zA-Z]/.test(token)) return command(token.slice(1), scripts);
    if (token !== '{') return [{ text: SIGNS.get(token) ?? token.replace(/^\\/, ''), scripts }];
    const group = sequence(scripts);
    if (tokens.shift() !== '}') isValid = false;
    return group;
  };
  const operand = (scripts: string): TextSpan[] => {
    const spans = item(scripts);
    const isCompound =
      spans.some((span) => span.scripts === scripts && /[^\d.]/.test(span.text)) &&
      spans.filter((span) => span.scripts === scripts).length > 1;
    return isCompound ? [{ text: '(', scripts }, ...spans, { text: ')', scripts }] : spans;
  };
  const command = (written: string, scripts: string): TextSpan[] => {
    const name = written.trimEnd();
    const found = TEX_COMMANDS.get(name);
    if (name === 'mathbb')
      return item(scripts).map((span) => ({ ...span, text: BLACKBOARD.get(span.text) ?? span.text }));
    if (name === 'sqrt') return [...degree(scripts), { text: '√', scripts }, ...operand(scripts)];
    if (name === 'pmod') return [{ text: '(mod ', scripts }, ...item(scripts), { text: ')', scripts }];
    if (name === 'operatorname' && tokens[0] === '*') tokens.shift();
    switch (found?.form) {
      case undefined:
        isValid = false;
        return [];
      case 'accent':
        return item(scripts).map((span, i) => (i === 0 ? { ...span, text: span.text + found.text } : span));
      case 'pair':
        return [...operand(scripts), { text: found.text, scripts }, ...operand(scripts)];
      case 'symbol':
      case 'operator':
        return [{ text: found.text === name ? written : found.text, scripts }];
      // Labels have one font and one size of brackets.
      case 'size':
        return item(scripts).filter(({ text }) => text !== '.');
      default:
        return item(scripts);
    }
  };
  const degree = (scripts: string): TextSpan[] => {
    const end = tokens[0] === '[' ? tokens.indexOf(']') : -1;
    if (end < 0) return [];
    tokens[0] = '{';
    tokens[end] = '}';
    return item(`${scripts}^`);
  };

  const spans = sequence('');
  return isValid && tokens.length === 0 ? spans : undefined;
}
