/** Names each place that lacks an elementwise function. It needs no Python; `test/torch` compares the values. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { number } from '../../driver/pytorch/code.ts';
import { FUNCTION_TRANSLATIONS } from '../../driver/pytorch/operators.ts';
import { FUNCTIONS } from '../../runtime/base/expr/functions.ts';
import { OPERATORS } from '../../runtime/base/expr/operators.ts';
import { FOLD_NAMES } from '../../runtime/bodies/methods/words/folds.ts';

const ELEMENTWISE = FUNCTIONS.filter(({ ofList }) => !ofList);
const OPERATIONS = [...ELEMENTWISE.map(({ name }) => name), ...Object.keys(OPERATORS)];
const DICTIONARY_KEYS = /^ {4}"([^"]+)": /gm;
const PYTHON_BUILT_INS = ['abs', 'max', 'min'];

/** The functions that an export calls if the arguments are numbers. */
const CALLED = ELEMENTWISE.flatMap(({ name, params }) => {
  const code = FUNCTION_TRANSLATIONS[name]?.(params.map(() => number('a')));
  return code?.text.match(/(?<![.\w])\w+(?=\()/g) ?? [];
}).filter((name) => !PYTHON_BUILT_INS.includes(name));

const PLACES: readonly (readonly [file: string, definitions: RegExp, needed: readonly string[]])[] = [
  ['templates/pytorch/syncline_torch/scalars.py', /^(?:def )?(\w+)(?:\(| =)/gm, CALLED],
  ['templates/pytorch/syncline_torch/__init__.py', /^ {4}(\w+),/gm, CALLED],
  ['runtime/host/torch/syncline_device/formulas.py', DICTIONARY_KEYS, OPERATIONS],
  [
    'test/torch/differential/reference.py',
    DICTIONARY_KEYS,
    [...OPERATIONS, ...FOLD_NAMES.map((name) => `fold ${name}`)],
  ],
];

describe('every elementwise function', () => {
  it('is in FUNCTION_TRANSLATIONS of driver/pytorch/operators.ts', () => {
    assert.deepEqual(
      ELEMENTWISE.map(({ name }) => name).filter((name) => !(name in FUNCTION_TRANSLATIONS)),
      [],
    );
  });

  for (const [file, definitions, needed] of PLACES) {
    it(`is in ${file}`, () => {
      const defined = [...readFileSync(file, 'utf8').matchAll(definitions)].map(([, name]) => name);
      assert.ok(needed.includes('tanh'));
      assert.deepEqual(
        needed.filter((name) => !defined.includes(name)),
        [],
      );
    });
  }
});
