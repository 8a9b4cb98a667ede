/** The names of kinds, parameters and choices of the catalog can be written everywhere in a file. */
import assert from 'node:assert/strict';
import { AstUtils, EmptyFileSystem, GrammarAST } from 'langium';
import * as ast from '../../language/generated/ast.ts';
import { createSynclineServices } from '../../language/module.ts';
import { reservedWords } from '../../language/syntax/lexer.ts';
import { LINE_WORDS, VALUE_WORDS } from '../../runtime/api/reserved-words.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { documentationRules } from '../../runtime/sdk/testing/documentation-rules.ts';
import { analyze, expectIssues } from '../language/marks.ts';

const { Grammar, parser } = createSynclineServices(EmptyFileSystem, builtinCatalog).syncline;

/** The names that a text can contain without an error. */
function namesIn(text: string): readonly string[] {
  const { value, lexerErrors, parserErrors } = parser.LangiumParser.parse<ast.Model>(text);
  assert.deepEqual(
    [...lexerErrors, ...parserErrors].map(({ message }) => message),
    [],
    text,
  );
  const references = AstUtils.streamAllContents(value).filter(ast.isNameReference);
  return references.map(({ target }) => target.$refText).toArray();
}

const CHOICES = builtinCatalog.kinds.flatMap(({ category, name, params }) =>
  Object.entries(params).flatMap(([param, { choices }]) =>
    Object.keys(choices ?? {}).map((word) => ({ category, name, param, word })),
  ),
);

describe('names of the catalog', () => {
  it('every choice can be written in a call, in a list, in a comparison and in brackets', () => {
    for (const { name, param, word } of CHOICES) {
      assert.deepEqual(namesIn(`let a = ${name}(${param}: ${word})`), [name, word]);
      assert.deepEqual(namesIn(`let a = [${word}, ${word}]`), [word, word]);
      assert.deepEqual(
        namesIn(
          `experiment e {\n  expect loss[a: ${word}] < 1 where a == ${word} and b != ${word}\n  expect a == ${word}\n}`,
        ),
        ['loss', word, 'a', word, 'b', word, 'a', word],
      );
    }
  });

  it('every parameter and every kind can be written as a name', () => {
    for (const { name, params } of builtinCatalog.kinds) {
      for (const param of Object.keys(params)) namesIn(`let a = ${name}(${param}: 1)`);
    }
  });

  it('`adamw(decayScale: schedule)` works as its page describes', async () => {
    const { planned } = await analyze(`experiment e {
  train quadratic(4) with adamw(lr: 0.1, decayScale: how) for 2 steps
  vary how = [lr, schedule]
  expect loss[how: schedule] >= 0 where how == schedule
}`);
    assert.ok(planned);
    await expectIssues('optimizer a = adamw(lr: 0.1, decayScale: schedule)');
  });

  it('an incomplete line does not include the next one', () =>
    expectIssues(`
      experiment e {
        train quadratic(4) with sgd(lr: 0.1) for 9 steps
        chart line(x: step, y:
                             ^ syntax
        expect loss < 1
      }
      experiment f {
        train quadratic(4) with sgd(lr: 0.1) for 9 steps
        expect loss ==
                     ^ syntax
        seed 3
      }
    `));
});

describe('reserved words', () => {
  it('are those of the grammar', () => {
    assert.deepEqual([...reservedWords(Grammar)].sort(), [...LINE_WORDS].sort());
    const keywords = AstUtils.streamAllContents(Grammar).filter(GrammarAST.isKeyword);
    const words = new Set(keywords.map(({ value }) => value).filter((value) => /^[a-z]+$/.test(value)));
    const names = new Set(LINE_WORDS.concat(VALUE_WORDS));
    for (const word of words) {
      const { parserErrors } = parser.LangiumParser.parse(`let ${word} = 1`);
      assert.equal(parserErrors.length > 0, names.has(word), word);
    }
  });

  it('are refused for a kind or a choice of a plugin', () => {
    const ring = builtinCatalog.find('topology', 'ring');
    assert.ok(ring);
    const [first] = documentationRules({ ...ring, name: 'state' });
    assert.throws(() => first.check(), /`state` is a word of the language/);
    const choices = { true: 'One of the two.', rank: 'The other one.' };
    const param = { kind: 'choice', doc: 'Which of the two it is.', choices } as const;
    const [second] = documentationRules({ ...ring, params: { which: param } } as never);
    assert.throws(() => second.check(), /`true` is a word of the language/);
  });
});
