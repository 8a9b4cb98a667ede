/** Quoted texts and comments, found without the parser. */

/** Quoted texts and block comments are matched first, because they can contain `//`. */
export const LEXEME = /"[^"\\\n\r]*(?:\\.[^"\\\n\r]*)*"|\/\*[\s\S]*?(?:\*\/|$)|\/\/[^\n\r]*/g;

/** The text from an offset on, without its leading white space and comments, also those of Python. */
export const nextCode = (text: string, offset: number): string =>
  text.slice(offset).replace(/^(?:\s+|\/\/.*|#.*|\/\*[\s\S]*?\*\/)*/, '');
