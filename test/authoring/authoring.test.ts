/** A small seeded sample of `npm run bench -- authoring`. */
import assert from 'node:assert/strict';
import { bySize } from '../size.ts';
import { blocksIn, corpus, FOLDERS, seeded } from './corpus.ts';
import { startEditor } from './editor.ts';
import { type Case, GOALS, tally } from './goals.ts';
import { mistakes } from './mistakes.ts';
import { placesIn, precision, samplePlaces, typing } from './typing.ts';

describe('a sample of typed words and planted mistakes', () => {
  const cases: Case[] = [];
  before(async () => {
    const random = seeded(1);
    const count = bySize({ reduced: 32, complete: 32, exhaustive: 96 });
    const editor = await startEditor();
    try {
      const sources = await corpus(editor, random, random.sample(blocksIn(FOLDERS), count / 4));
      cases.push(...(await typing(editor, samplePlaces(placesIn(sources), random, count))));
      cases.push(...(await precision(editor, sources, random, count / 2)));
      cases.push(...(await mistakes(editor, sources, random, count)));
      assert.deepEqual(editor.errors, []);
    } finally {
      editor.close();
    }
  });

  for (const [measure, { title }] of GOALS) {
    it(`${title}: within three standard errors of the goal`, () => {
      const { all, bad, allowed } = tally(cases, measure);
      const expected = allowed * all.length;
      assert.ok(all.length >= 5);
      assert.ok(
        bad.length <= Math.ceil(expected + 3 * Math.sqrt(expected * (1 - allowed))),
        bad.map(({ description }) => description).join('\n'),
      );
    });
  }
});
