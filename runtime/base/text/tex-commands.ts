/** The commands that a formula may use. They only typeset: none reads or writes a file, or defines a command. */
import { TEX_ACCENTS, TEX_SYMBOLS } from './tex-symbols.ts';

export type TexCommand =
  /** `text` is what a chart draws. An `operator` can have limits. */
  | { readonly form: 'symbol' | 'operator' | 'accent'; readonly text: string }
  /** Two arguments, which a chart draws on one line with `text` between them. */
  | { readonly form: 'pair'; readonly text: string }
  /** The argument is mathematics in another `style`, plain `text`, or a delimiter of another `size`. */
  | { readonly form: 'style' | 'text' | 'size' };

const words = (list: string): readonly string[] => list.trim().split(/\s+/);

const SYMBOLS = {
  varrho: 'ϱ',
  varpi: 'ϖ',
  varkappa: 'κ',
  hbar: 'ħ',
  imath: 'ı',
  Re: 'Re',
  Im: 'Im',
  emptyset: '∅',
  varnothing: '∅',
  forall: '∀',
  exists: '∃',
  neg: '¬',
  lnot: '¬',
  ne: '≠',
  equiv: '≡',
  simeq: '≃',
  cong: '≅',
  asymp: '≍',
  doteq: '≐',
  triangleq: '≜',
  coloneqq: '≔',
  lesssim: '≲',
  gtrsim: '≳',
  leqslant: '⩽',
  geqslant: '⩾',
  prec: '≺',
  succ: '≻',
  preceq: '≼',
  succeq: '≽',
  notin: '∉',
  ni: '∋',
  subset: '⊂',
  supset: '⊃',
  subseteq: '⊆',
  supseteq: '⊇',
  cup: '∪',
  cap: '∩',
  setminus: '∖',
  backslash: '∖',
  land: '∧',
  wedge: '∧',
  lor: '∨',
  vee: '∨',
  mp: '∓',
  div: '÷',
  oplus: '⊕',
  ominus: '⊖',
  oslash: '⊘',
  bullet: '•',
  diamond: '⋄',
  triangle: '△',
  square: '□',
  checkmark: '✓',
  angle: '∠',
  bot: '⊥',
  intercal: '⊤',
  ddagger: '‡',
  mid: '|',
  vert: '|',
  lvert: '|',
  rvert: '|',
  parallel: '∥',
  lbrace: '{',
  rbrace: '}',
  lbrack: '[',
  rbrack: ']',
  colon: ':',
  cdots: '⋯',
  vdots: '…',
  ddots: '…',
  dotsc: '…',
  dotsb: '⋯',
  gets: '←',
  mapsto: '↦',
  leftrightarrow: '↔',
  longrightarrow: '→',
  longleftarrow: '←',
  nearrow: '↗',
  searrow: '↘',
  Rightarrow: '⇒',
  Leftarrow: '⇐',
  Leftrightarrow: '⇔',
  Longrightarrow: '⇒',
  implies: '⇒',
  iff: '⇔',
  not: '¬',
  bmod: ' mod ',
  quad: ' ',
  qquad: ' ',
};
const LARGE_OPERATORS = {
  sum: '∑',
  prod: '∏',
  int: '∫',
  iint: '∬',
  oint: '∮',
  bigcup: '⋃',
  bigcap: '⋂',
  bigoplus: '⊕',
  bigotimes: '⊗',
};
const NAMED_OPERATORS = words(`min max log ln lg exp inf sup arg lim liminf limsup det dim ker deg gcd Pr
  sin cos tan cot sec csc sinh cosh tanh coth arcsin arccos arctan`);
const ACCENTS = {
  widehat: '\u0302',
  widetilde: '\u0303',
  overline: '\u0304',
  ddot: '\u0308',
  check: '\u030c',
  breve: '\u0306',
  acute: '\u0301',
  grave: '\u0300',
  mathring: '\u030a',
};
const PAIRS = {
  frac: '/',
  tfrac: '/',
  dfrac: '/',
  nicefrac: '/',
  binom: ' choose ',
  tbinom: ' choose ',
  overset: ' ',
  underset: ' ',
  stackrel: ' ',
};
const SWITCHES = words('displaystyle textstyle scriptstyle limits nolimits');
const STYLES = words(`mathrm mathit mathbf mathsf mathtt mathcal mathbb mathfrak mathscr mathds mathbbm mathnormal
  boldsymbol bm pmb operatorname mathop mathbin mathrel mathord sqrt pmod vec underline underbrace overbrace boxed`);
const TEXTS = words('text textrm textit textbf textsf texttt textsc textup textnormal emph mbox');
const SIZES = words('left middle right big bigl bigm bigr Big Bigl Bigm Bigr bigg biggl biggr Bigg Biggl Biggr');

type Entry = readonly [name: string, command: TexCommand];

const drawn = (form: 'symbol' | 'operator' | 'accent' | 'pair', texts: readonly (readonly string[])[]): Entry[] =>
  texts.map(([name, text]) => [name, { form, text }]);
const named = (form: 'style' | 'text' | 'size', names: readonly string[]): Entry[] =>
  names.map((name) => [name, { form }]);

/** By their names, without the backslash. */
export const TEX_COMMANDS: ReadonlyMap<string, TexCommand> = new Map([
  ...drawn('symbol', [...TEX_SYMBOLS, ...Object.entries(SYMBOLS), ...SWITCHES.map((name) => [name, ''])]),
  ...drawn('operator', [...Object.entries(LARGE_OPERATORS), ...NAMED_OPERATORS.map((name) => [name, name])]),
  ...drawn('accent', [...TEX_ACCENTS, ...Object.entries(ACCENTS)]),
  ...drawn('pair', Object.entries(PAIRS)),
  ...named('style', STYLES),
  ...named('text', TEXTS),
  ...named('size', SIZES),
]);

/** The commands that LaTeX itself lacks, by package. */
const PACKAGES = {
  amsmath: words(
    'text operatorname boldsymbol pmb boxed tfrac dfrac binom tbinom overset underset lvert rvert lVert rVert dotsc dotsb implies iint',
  ),
  amssymb: words(
    'mathbb mathfrak varkappa varnothing triangleq lesssim gtrsim leqslant geqslant square checkmark intercal',
  ),
  mathtools: ['coloneqq'],
  mathrsfs: ['mathscr'],
  dsfont: ['mathds'],
  bbm: ['mathbbm'],
  nicefrac: ['nicefrac'],
  bm: ['bm'],
};

/** The names of the commands in a text. */
export const commandsIn = (tex: string): readonly string[] =>
  [...tex.matchAll(/\\(?:([a-zA-Z]+)|.)/g)].flatMap(([, name]) => name ?? []);

/** The line that loads the packages `always`, and the packages that the formulas in `latex` need. */
export function usePackages(always: readonly string[], latex: string): string {
  const used = new Set(commandsIn(latex));
  const needed = Object.entries(PACKAGES).filter(([, commands]) => commands.some((name) => used.has(name)));
  return `\\usepackage{${[...new Set([...always, ...needed.map(([name]) => name)])].join(', ')}}`;
}
