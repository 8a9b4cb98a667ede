/** Parses a user's formula and writes it again, so that only allowed commands with complete arguments reach LaTeX. */
import { GREEK_NAMES, latexText } from './latex-text.ts';
import { TEX_COMMANDS } from './tex-commands.ts';

const TOKEN = /\\[a-zA-Z]+|\\.|.\p{M}*/gsu;
const PLAIN = /^(?:[a-zA-Z\d +\-*/=<>()[\]|.,:;!?@~']|\\[,:;! |{}%#&_])$/;
const DELIMITER = /^(?:[()[\]|./<>]|\\(?:[{}|]|[lr](?:angle|ceil|floor|brace|brack)|[lr]?[vV]ert|backslash))$/;
/** With `mathtools`, these commands fail in a caption unless they are protected. */
const FRAGILE = /^\\(?:over|under)brace$/;
/** TeX sets some arguments four times, so its time grows exponentially with their depth. */
const MAX_DEPTH = 8;

class InvalidFormula extends Error {}

/** The tokens that have not been read yet. */
type Tokens = string[];

/** Both are without dollar signs. `undefined` for a command that is not allowed, and for a syntax error. */
export function latexFormula(formula: string): string | undefined {
  const tokens: Tokens = formula.replace(/[\s\p{Cc}]+/gu, ' ').match(TOKEN) ?? [];
  try {
    return readList(tokens, undefined, 0);
  } catch (error) {
    if (error instanceof InvalidFormula) return undefined;
    throw error;
  }
}

function check(condition: unknown): asserts condition {
  if (!condition) throw new InvalidFormula();
}

const readIf = (tokens: Tokens, token: string): string => (tokens[0] === token && tokens.shift()) || '';

/** Reads up to and including the token `end`. */
function readList(tokens: Tokens, end: string | undefined, depth: number): string {
  let latex = '';
  let base = '';
  let scripts = '';
  while (tokens[0] !== end) {
    const [token] = tokens;
    if (token === '^' || token === '_' || token === "'") {
      // A prime is a superscript that further ones can follow directly.
      const script = token === '_' ? '_' : '^';
      check(!scripts.includes(script) || (script === '^' && latex.endsWith("'")));
      scripts += script;
      latex += tokens.shift() + (token === "'" ? '' : readArgument(tokens, depth));
    } else if (token === '\\limits' || token === '\\nolimits') {
      check(TEX_COMMANDS.get(base.slice(1))?.form === 'operator' || base === '\\mathop' || base === '\\operatorname');
      latex += tokens.shift();
    } else if (token === '\\middle' && end === '\\right') {
      latex += tokens.shift() + readDelimiter(tokens);
      [base, scripts] = ['', ''];
    } else {
      if (token !== ' ') [base, scripts] = [token, ''];
      latex += readItem(tokens, depth);
    }
  }
  return latex + (tokens.shift() ?? '');
}

function readItem(tokens: Tokens, depth: number): string {
  const token = tokens.shift();
  check(token !== undefined && !/^[}^_]/.test(token) && depth <= MAX_DEPTH);
  if (token === '{') return `{${readList(tokens, '}', depth + 1)}`;
  if (PLAIN.test(token)) return token;
  if (token.startsWith('\\'))
    return token.replace(FRAGILE, '\\protect$&') + readArgumentsOf(token.slice(1), tokens, depth);
  const escaped = latexText(token);
  return /^\\(?:[%#&]|ensuremath\{[^{}]*\})$/.test(escaped) ? escaped : `\\text{${escaped}}`;
}

function readArgumentsOf(name: string, tokens: Tokens, depth: number): string {
  const command = TEX_COMMANDS.get(name);
  check(command && !['middle', 'right', 'limits', 'nolimits'].includes(name));
  switch (command.form) {
    case 'symbol':
    case 'operator':
      return '';
    case 'text':
      return readText(tokens);
    case 'size':
      return (
        readDelimiter(tokens) + (name === 'left' ? readList(tokens, '\\right', depth + 1) + readDelimiter(tokens) : '')
      );
    case 'pair':
      return readArgument(tokens, depth) + readArgument(tokens, depth);
    default: {
      const star = name === 'operatorname' ? readIf(tokens, '*') : '';
      const degree = name === 'sqrt' && readIf(tokens, '[') ? `[${readList(tokens, ']', depth + 1)}` : '';
      return star + degree + readArgument(tokens, depth);
    }
  }
}

/** Adds braces unless the argument is a group, a letter or a simple sign. */
function readArgument(tokens: Tokens, depth: number): string {
  const blank = readIf(tokens, ' ');
  if (tokens[0] === '{') return blank + readItem(tokens, depth);
  const item = readItem(tokens, depth + 1);
  const isSimple =
    /^(?:[a-zA-Z\d*+-]|\\(?:star|ast|top|infty|prime|dagger|ell))$/.test(item) || GREEK_NAMES.includes(item.slice(1));
  return blank + (isSimple ? item : `{${item}}`);
}

function readDelimiter(tokens: Tokens): string {
  const blank = readIf(tokens, ' ');
  check(DELIMITER.test(tokens[0] ?? ''));
  return blank + tokens.shift();
}

function readText(tokens: Tokens): string {
  readIf(tokens, ' ');
  check(tokens.shift() === '{' && tokens.includes('}'));
  const parts = tokens.splice(0, tokens.indexOf('}')).map((token) => {
    if (PLAIN.test(token) && !/[<>|]/.test(token)) return token;
    check(!/^[\\{]/.test(token));
    return latexText(token);
  });
  return `{${parts.join('')}${tokens.shift()}`;
}
