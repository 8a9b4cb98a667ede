import assert from 'node:assert/strict';
import { listPages } from '../../../../language/editor/navigation/reference-pages.ts';
import { chosenEntry, type SearchedTexts, searchWords } from '../../../../runtime/base/text/search-words.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';

const PAGES = listPages(builtinCatalog, undefined);
const textsOf = ({ name, category, summary }: (typeof PAGES)[number]): SearchedTexts => [
  name,
  `${category} ${summary}`,
];
const found = (typed: string) => searchWords(PAGES, typed, textsOf).map(({ name }) => name);

describe('the search in the reference', () => {
  it('finds names by their parts, the closest first', () => {
    assert.equal(found('fat tree')[0], 'fatTree');
    assert.equal(found('bandwidth bus')[0], 'busBandwidth');
    assert.deepEqual(found('adam').slice(0, 2), ['adam', 'adamw']);
    assert.deepEqual(found('unit/mismatch'), ['unit/mismatch']);
  });

  it('finds pages by words of their text, also if no page has all words', () => {
    assert.ok(found('slow worker').length > 0);
    assert.ok(found('weird torus').includes('torus'));
  });

  it('prefers pages with the rarer words', () => {
    assert.equal(found('two dgx nodes')[0], 'dgx');
    assert.equal(found('two nodes with gpus at each position')[0], 'superpod');
  });

  it('finds all pages without a word, and none for an unknown word', () => {
    assert.equal(found(' ').length, PAGES.length);
    assert.deepEqual(found('qwxz'), []);
  });

  it('opens the best match if the list still shows the entries from before the last key', () => {
    const page = (wanted: string) => PAGES.find(({ name }) => name === wanted);
    const chosen = (selected: string, typed: string) => chosenEntry(page(selected), PAGES, typed, textsOf)?.name;
    assert.equal(chosen('adamw', 'adam'), 'adamw');
    assert.equal(chosen('torus', 'adam'), 'adam');
    assert.equal(chosen('none of them', 'adam'), 'adam');
    assert.equal(chosen('torus', 'qwxz'), undefined);
  });
});
