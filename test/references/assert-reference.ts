/** Compares a whole output with its reviewed copy in this folder. `npm run references` updates the copies. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** The digits of smaller numbers can be rounding errors, which differ between versions of Node. */
const ROUNDING_LEVEL = 1e-12;

/** `name` is a path within `test/references`, without the extension. */
export function assertReference(name: string, text: string): void {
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

const withoutRoundingErrors = (text: string): string =>
  text.replace(/-?\d+(\.\d+)?e-\d+/g, (number) => (Math.abs(Number(number)) < ROUNDING_LEVEL ? '0' : number));
