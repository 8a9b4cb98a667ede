/** Compares a whole output with its reviewed copy in this folder. `npm run references` updates the copies. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** The digits of smaller numbers can be rounding errors, which differ between versions of Node. */
const ROUNDING_LEVEL = 1e-10;

/**
 * In these experiments, rounding errors grow into the printed digits, or decide the order of equal methods. Their
 * references keep only the lines without results.
 */
const SENSITIVE: Readonly<Record<string, readonly string[]>> = {
  'examples/manifold-network': ['depth', 'epochs', 'twoEpochs', 'withoutHiddenLayers', 'work'],
  'examples/written-papers': ['energy', 'layered'],
};

/** `name` is a path within `test/references`, without the extension. */
export function assertReference(name: string, output: string): void {
  const text = withoutResults(output, SENSITIVE[name] ?? []);
  const file = `test/references/${name}.txt`;
  const actual = withoutRoundingErrors(text);
  const expected = existsSync(file) ? withoutRoundingErrors(readFileSync(file, 'utf8')) : '';
  if (actual !== expected && process.argv.includes('--update-references')) {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
    return;
  }
  assert.equal(actual, expected, `the output differs from ${file}; if that is intended, run \`npm run references\``);
}

function withoutResults(text: string, experiments: readonly string[]): string {
  const sections = text.split(/^(?=experiment )/m).map((section) => {
    const isSensitive = experiments.some((name) => section.startsWith(`experiment ${name}\n`));
    return isSensitive ? section.replace(/^ +(answer|warning|sentence|table|holds)\b.*\n/gm, '') : section;
  });
  return sections.join('');
}

const withoutRoundingErrors = (text: string): string =>
  text.replace(/-?\d+(\.\d+)?e-\d+/g, (number) => (Math.abs(Number(number)) < ROUNDING_LEVEL ? '0' : number));
