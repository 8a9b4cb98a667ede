/** Compares the imports, data files and plugins of a run with later ones. A file that was only moved has not changed. */
import type { RunInput } from '../../runtime/api/run-input.ts';
import { changedLines } from '../../runtime/host/runs/changed-lines.ts';
import type { PastRun } from '../../runtime/host/runs/past-run.ts';
import type { ResultsView } from '../messages.ts';

type Edits = NonNullable<ResultsView['edits']>;

const isSame = (one: RunInput, other: RunInput): boolean =>
  one.role === other.role && one.text === other.text && one.hash === other.hash;

/** The inputs of `before` that have other contents in `now`, or are missing there. */
export function changedInputs(before: readonly RunInput[], now: readonly RunInput[]): readonly RunInput[] {
  return before.flatMap((input) => {
    const atPath = now.find(({ path }) => path === input.path);
    if (atPath ? isSame(input, atPath) : now.some((other) => isSame(input, other))) return [];
    // The hash of a model also changes with the modules that it imports.
    const modules = Object.entries(input.modules ?? {}).filter(
      ([path, hash]) => (atPath?.modules?.[path] ?? hash) !== hash,
    );
    return modules.length > 0 ? modules.map(([path, hash]) => ({ path, role: input.role, hash })) : [input];
  });
}

/**
 * The lines that differ between two runs: in their file, then in its inputs. Runs of versions up to 0.4.0 have no
 * inputs, so only their files are compared. `undefined` if the files are too long and different.
 */
export function editsBetween(
  before: Pick<PastRun, 'text' | 'inputs'>,
  after: Pick<PastRun, 'text' | 'inputs'>,
): Edits | undefined {
  const own = changedLines(before.text, after.text);
  if (!own || !before.inputs || !after.inputs) return own;
  const [removed, added] = [changedInputs(before.inputs, after.inputs), changedInputs(after.inputs, before.inputs)];
  const paths = new Set([...added, ...removed].map(({ path }) => path));
  const ofInputs = [...paths].flatMap((file) => {
    const [then, now] = [removed, added].map((inputs) => inputs.find(({ path }) => path === file));
    return linesOf(then, now).map((line) => ({ ...line, file }));
  });
  return [...own, ...ofInputs];
}

function linesOf(then: RunInput | undefined, now: RunInput | undefined): Edits {
  const isText = then?.hash === undefined && now?.hash === undefined;
  const lines = isText ? changedLines(then?.text ?? '', now?.text ?? '') : undefined;
  return lines ?? [{ isNew: now !== undefined, text: then && now ? '(other contents)' : '(the whole file)' }];
}

/** What a run has and another has not, in one line, to tell past runs apart. */
export function ownLines(run: Pick<PastRun, 'text' | 'inputs'>, other: Pick<PastRun, 'text' | 'inputs'>): string {
  const changed = editsBetween(other, run);
  if (!changed) return 'another text';
  if (changed.length === 0) return 'the same text';
  const named = ({ file, text }: Edits[number]): string => (file === undefined ? text : `${file}: ${text}`);
  const own = changed.filter(({ isNew }) => isNew).map(named);
  return own.join('  ·  ') || `without ${named(changed[0])}`;
}
