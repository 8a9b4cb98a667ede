// @ts-check
/**
 * Removes the types of a plugin's module. After an error inside an arrow function, Sucrase backtracks and reports the
 * arrow instead. Its parser state is therefore observed, to report the error that was furthest in the text.
 */
// @ts-expect-error The CommonJS files have no types. Both imports must be from the same build.
import commonJs from 'sucrase/dist/index.js';
// @ts-expect-error As above.
import parserState from 'sucrase/dist/parser/tokenizer/state.js';

/** @typedef {Error & { pos?: number }} ParseError */

/** @type {typeof import('sucrase')} */
const { transform } = commonJs;

/** @type {ParseError | undefined} */
let furthest;

/** @param {ParseError | null} error */
function noteError(error) {
  if (error && (error.pos ?? 0) >= (furthest?.pos ?? 0)) furthest = error;
}

const { prototype } = parserState.default;
const { restoreFromSnapshot } = prototype;
/** @param {unknown} snapshot */
prototype.restoreFromSnapshot = function (snapshot) {
  noteError(this.error);
  restoreFromSnapshot.call(this, snapshot);
};

/**
 * Line numbers stay the same. Throws a SyntaxError whose message ends with the file, line and column.
 * @param {string} source
 * @param {string} url
 * @param {boolean} needsSourceMap
 */
export function stripTypes(source, url, needsSourceMap) {
  furthest = undefined;
  try {
    const mapped = needsSourceMap && { filePath: url, sourceMapOptions: { compiledFilename: url } };
    const { code, sourceMap } = transform(source, { transforms: ['typescript'], disableESTransforms: true, ...mapped });
    if (!sourceMap) return code;
    const map = Buffer.from(JSON.stringify(sourceMap)).toString('base64');
    return `${code}\n//# sourceMappingURL=data:application/json;base64,${map}`;
  } catch (error) {
    throw placedError(/** @type {ParseError} */ (error), source, url);
  }
}

/**
 * @param {ParseError} thrown
 * @param {string} source
 * @param {string} url
 */
function placedError(thrown, source, url) {
  noteError(thrown);
  const { message, pos = 0 } = thrown.pos !== undefined && furthest ? furthest : thrown;
  const text = message.replace(/^Error transforming \S*: /, '').replace(/ \(\d+:\d+\)$/, '');
  const lines = source.slice(0, pos).split('\n');
  return new SyntaxError(`${text} (${url}:${lines.length}:${lines[lines.length - 1].length + 1})`);
}
