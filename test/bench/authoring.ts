/**
 * The quality of completion, signature help and diagnostics on the texts of the examples and the manual:
 * `node --import tsx test/bench/authoring.ts [--seed N] [--texts FOLDER]... [--cases]`. `--cases` lists the bad cases.
 */
import { parseArgs } from 'node:util';
import { blocksIn, corpus, FOLDERS, seeded } from '../authoring/corpus.ts';
import { startEditor } from '../authoring/editor.ts';
import { GOALS, tally } from '../authoring/goals.ts';
import { mistakes } from '../authoring/mistakes.ts';
import { placesIn, precision, samplePlaces, typing } from '../authoring/typing.ts';
import { judge } from './goals.ts';

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '2027' },
    texts: { type: 'string', multiple: true, default: FOLDERS },
    cases: { type: 'boolean' },
  },
});
const seed = Number(values.seed);
const editor = await startEditor();
const sources = await corpus(editor, seeded(seed), blocksIn(values.texts));
const cases = [
  ...(await typing(editor, samplePlaces(placesIn(sources), seeded(seed), 1500))),
  ...(await precision(editor, sources, seeded(seed), 400)),
  ...(await mistakes(editor, sources, seeded(seed), 800)),
];
editor.close();

const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;
const print = (name: string, cells: readonly string[]): void =>
  console.log(name.padEnd(48) + cells.map((cell) => cell.padStart(10)).join(''));

print(`${sources.length} texts, seed ${seed}`, ['cases', 'share', 'goal']);
for (const [measure, { title, atLeast, atMost = 0 }] of GOALS) {
  const { all, bad, allowed } = tally(cases, measure);
  const share = all.filter((one) => one[measure]).length / all.length;
  print(title, [
    String(all.length),
    percent(share),
    percent(atLeast ?? atMost),
    judge(title, bad.length / all.length / allowed),
  ]);
  if (values.cases) for (const { group, description } of bad) console.log(`  ${group}: ${description.trim()}`);
}
if (editor.errors.length > 0) throw new Error(editor.errors.join('\n'));
