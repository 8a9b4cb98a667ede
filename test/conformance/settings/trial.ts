/** Changes one parameter of a kind in an experiment, and finds out whether the results change or the user is told. */
import { createAnalyzer } from '../../../language/analyze.ts';
import type { AnyDescriptor } from '../../../runtime/api/descriptor.ts';
import { runExperiment } from '../../../runtime/operations/run-experiment.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { type Arguments, argumentsIn, callOf, FILES } from './arguments.ts';
import { EXPERIMENTS, OWN_TRIALS } from './experiments.ts';

/** Another order of a sum is not another result. */
const DIGITS = 11;
const ZERO = 1e-14;

const fileAt = (uri: string): string | undefined => FILES.get(uri.split('/').pop() ?? '');

const analyze = createAnalyzer(
  builtinCatalog,
  async (uri) => fileAt(uri),
  async (uri) => {
    const text = fileAt(uri);
    return text === undefined ? undefined : Buffer.from(text, 'latin1');
  },
);

export interface Outcome {
  readonly line: string;
  /** Of warnings and errors. */
  readonly messages: readonly string[];
  readonly isRefused: boolean;
  /** Runs the experiment once. `undefined` if it is refused or fails. */
  results(): string | undefined;
}

const outcomes = new Map<string, Outcome>();

export async function outcomeOf(experiment: string, kind: AnyDescriptor, args: Arguments): Promise<Outcome> {
  const line = experiment.replace('@', callOf(kind, args));
  const outcome = outcomes.get(line) ?? (await check(line));
  outcomes.set(line, outcome);
  return outcome;
}

async function check(line: string): Promise<Outcome> {
  const trace = line.startsWith('train') ? 'measure trace(every: 3)' : '';
  const { planned, issues } = await analyze(`experiment e {\n${line}\n${trace}\n}`, 'memory:/trial.syncline');
  const isRefused = !planned || issues.some(({ severity }) => severity === 'error');
  const run = (): string | undefined => {
    if (isRefused) return undefined;
    const summary = [...runExperiment(planned.plan.experiments[0], builtinCatalog)].find(
      ({ type }) => type === 'summary',
    );
    return summary?.type === 'summary' ? JSON.stringify([summary.metrics, summary.trace], rounded) : undefined;
  };
  let known: { readonly results: string | undefined } | undefined;
  return {
    line,
    isRefused,
    messages: issues.filter(({ severity }) => severity !== 'info').map(({ message }) => message),
    results() {
      known ??= { results: run() };
      return known.results;
    },
  };
}

function rounded(_key: string, value: unknown): unknown {
  if (typeof value !== 'number') return value;
  return Math.abs(value) < ZERO ? 0 : value.toPrecision(DIGITS);
}

export const saysUnused = ({ messages }: Outcome, name: string): boolean =>
  messages.some((message) => message.startsWith(`\`${name}\` has no effect`));

/** The first example of a kind, in the first experiment of its category in which it runs. */
export async function usualTrial(kind: AnyDescriptor): Promise<{ experiment?: string; args: Arguments }> {
  const own = OWN_TRIALS[`${kind.category} ${kind.name}`];
  const args = { ...argumentsIn(kind.examples[0], kind), ...own?.with };
  for (const experiment of own?.in ? [own.in] : EXPERIMENTS[kind.category]) {
    if ((await outcomeOf(experiment, kind, args)).results() !== undefined) return { experiment, args };
  }
  return { args };
}

/** `told`: by a warning or an error. `untried`: there is no other value. */
export type Verdict = 'matters' | 'told' | 'silent' | 'untried';

export async function verdictOf(
  experiment: string,
  kind: AnyDescriptor,
  args: Arguments,
  name: string,
  values: readonly string[],
): Promise<Verdict> {
  const before = await outcomeOf(experiment, kind, args);
  if (before.results() === undefined) return 'untried';
  let [isTold, isSilent, isWarned] = [false, false, false];
  for (const value of values) {
    const after = await outcomeOf(experiment, kind, { ...args, [name]: value });
    const results = after.results();
    if (results !== undefined && results !== before.results()) return 'matters';
    if (results === undefined) isTold = true;
    else if (saysUnused(after, name) || after.messages.some((one) => !before.messages.includes(one))) isWarned = true;
    else isSilent = true;
  }
  // One value may restate the default, which is rightly silent.
  if (isWarned) return 'told';
  return isSilent ? 'silent' : isTold ? 'told' : 'untried';
}
