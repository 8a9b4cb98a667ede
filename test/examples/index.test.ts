import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { EXAMPLES, filesNamedIn, filesOfExample } from '../../client/start/about-example.ts';
import { EXAMPLES_PAGE, examplesPage } from '../../scripts/docs/examples-page.ts';

describe('the index of the examples', () => {
  const listed = EXAMPLES.map(({ name }) => `${name}.syncline`);

  it('lists every example once', () => {
    const files = readdirSync('examples').filter((name) => name.endsWith('.syncline'));
    const missing = files.filter((file) => !listed.includes(file));
    assert.deepEqual(missing, [], `add ${missing.join(', ')} to examples/index.json, and run \`npm run docs\``);
    assert.deepEqual(listed.toSorted(), files.toSorted());
  });

  it('lists the files that each example reads', () => {
    for (const { name } of EXAMPLES) {
      const files = filesNamedIn(readFileSync(`examples/${name}.syncline`, 'utf8'))
        .filter((named) => existsSync(`examples/${named}`))
        .flatMap((named) =>
          named.endsWith('/') ? readdirSync(`examples/${named}`).map((file) => named + file) : named,
        );
      assert.deepEqual(
        filesOfExample(name).toSorted(),
        files.sort(),
        `update \`files.${name}\` in examples/index.json`,
      );
    }
  });

  it('has a current page', () => {
    assert.equal(readFileSync(EXAMPLES_PAGE, 'utf8'), examplesPage(), 'run `npm run docs`');
  });
});
