/** Compares an experiment with its rewrites, and reduces a pair that differs. */
import type { RandomStream } from '../../runtime/api/random.ts';
import { type Edit, edited } from './edits.ts';
import { differences, type Observation, observe } from './observe.ts';
import { Places, rangeOf } from './places.ts';
import { REWRITES, type Rewritten } from './rewrites.ts';

export interface Comparison {
  readonly rewrite: string;
  /** The differences, and two small files that show them. */
  readonly failure?: string;
}

const MAX_SHOWN = 4;

/** One comparison for each rewrite that applies. */
export async function compareRewrites(text: string, random: RandomStream, rewrites = REWRITES): Promise<Comparison[]> {
  const original = await observe({ main: text });
  if (!original.report) throw new Error(`expected a valid subject, found ${original.errors[0]}\n${text}`);
  const places = new Places(text, original.report);
  const comparisons: Comparison[] = [];
  for (const [rewrite, apply] of Object.entries(rewrites)) {
    const pair = apply(places, random);
    if (pair.edits.length === 0) continue;
    const found = await differencesOf(text, pair, original);
    if (!found) continue;
    comparisons.push(found.length === 0 ? { rewrite } : { rewrite, failure: await reduced(text, pair, places, found) });
  }
  return comparisons;
}

/** `undefined` if the first program is invalid. */
async function differencesOf(text: string, pair: Rewritten, original?: Observation): Promise<string[] | undefined> {
  const first = (!pair.baseline && original) || (await observe(edited(text, pair.baseline ?? [])));
  return first.report && differences(first, await observe(edited(text, pair.edits)), pair);
}

/** Undoes the edits, and deletes the lines, without which the programs still differ. */
async function reduced(text: string, whole: Rewritten, places: Places, all: readonly string[]): Promise<string> {
  let pair = whole;
  let found = all;
  async function attempt(smaller: Rewritten): Promise<void> {
    const left = await differencesOf(text, smaller);
    if (left?.length) [pair, found] = [smaller, left];
  }
  for (const edit of whole.edits) {
    if (pair.edits.length > 1) await attempt({ ...pair, edits: pair.edits.filter((other) => other !== edit) });
  }
  for (const line of places.experiment.statements.toReversed()) {
    const deletion: Edit = { ...rangeOf(line), text: '' };
    // A deletion inside an edit would undo that edit.
    if (pair.edits.some(({ start, end }) => start < deletion.start && deletion.end < end)) continue;
    await attempt({ ...pair, baseline: [deletion, ...(pair.baseline ?? [])], edits: [deletion, ...pair.edits] });
  }
  const { main, imported } = edited(text, pair.edits);
  return [
    ...found.slice(0, MAX_SHOWN),
    `// before\n${edited(text, pair.baseline ?? []).main}// after\n${main}`,
    ...(imported ? [`// other.syncline\n${imported}`] : []),
  ].join('\n');
}
