/** Named settings of a training program as text, whether they come from flags, a configuration or a log. */
import type { PlainValue } from '../../../api/descriptor.ts';
import type { Arguments, TrainingSettings } from '../../../api/program.ts';
import { isUnknown, shownText } from './shell/expand.ts';

export interface Settings {
  /** `undefined` if the setting is absent or empty, or if a script does not determine it, which a note then says. */
  text(name: string): string | undefined;
  /** `undefined` too if the value is no number, which a note then says. */
  number(name: string): number | undefined;
  /** One of the lower-case `choices`, written in any case. `undefined` too for another value, which a note then says. */
  choice<C extends string>(name: string, choices: readonly C[]): C | undefined;
  /** Whether it is there, and neither false nor zero. */
  isOn(name: string): boolean;
  /** Whether it is there, but a script does not determine its value. */
  isOpen(name: string): boolean;
  /** Whether its value has been asked for. */
  wasRead(name: string): boolean;
  /** For the reader of the plan. */
  readonly notes: string[];
}

export function createSettings(values: ReadonlyMap<string, string>): Settings {
  const notes: string[] = [];
  const read = new Set<string>();
  const ignore = (name: string, why: string): undefined => {
    const note = `The value of \`${name}\` is \`${shownText(values.get(name) ?? '').slice(0, 60)}\`, which ${why}, so it is ignored.`;
    if (!notes.includes(note)) notes.push(note);
  };
  const isOpen = (name: string): boolean => isUnknown(values.get(name) ?? '');
  const text = (name: string): string | undefined => {
    read.add(name);
    const value = values.get(name);
    if (isOpen(name)) return ignore(name, 'the script does not determine');
    return value === undefined || /^(none|null|\[\]|)$/i.test(value) ? undefined : value;
  };
  return {
    text,
    number: (name) => {
      const value = text(name);
      if (value === undefined) return undefined;
      const number = Number(value.replace(/^\[(\d+)\]$/, '$1').replaceAll('_', ''));
      return Number.isFinite(number) ? number : ignore(name, 'is not a number');
    },
    choice: (name, choices) => {
      const value = text(name);
      // `text` treats `none` as absent, but it can be a choice.
      const found = choices.find((one) => one === values.get(name)?.trim().toLowerCase());
      return found ?? (value === undefined ? undefined : ignore(name, `is not one of ${listOf(choices)}`));
    },
    isOn: (name) => !/^(false|0|0\.0)$/i.test(text(name) ?? String(isOpen(name))),
    isOpen,
    wasRead: (name) => read.has(name),
    notes,
  };
}

/** The settings of `names` that are on, and those of `modelled` whose value does not match its pattern. */
export const unmodelledOf = (
  { isOn, text }: Settings,
  names: readonly string[],
  modelled: Readonly<Record<string, RegExp>>,
): readonly string[] => [
  ...names.filter(isOn),
  ...Object.keys(modelled).filter((name) => text(name)?.search(modelled[name]) === -1),
];

/** For a sentence: each name once, in backticks. */
export const listOf = (names: readonly string[]): string => [...new Set(names)].map((name) => `\`${name}\``).join(', ');

/** The `optimizer` of a plan for the name that a framework gives it; `undefined` for Adam and for unknown ones. */
export function optimizerOf(name: string | undefined, notes: string[]): string | undefined {
  if (name === undefined || /^(fused_?|cpu_?)?adamw?$/i.test(name)) return undefined;
  const known = /^(?:dist_)?(muon|lion|soap)$/.exec(name.toLowerCase())?.[1];
  if (!known) notes.push(`The optimizer \`${name}\` is not modelled: the plan assumes the memory and time of AdamW.`);
  return known;
}

/** Without the entries that have no value. */
export const definedOf = (args: Readonly<Record<string, PlainValue | undefined>>): Arguments =>
  Object.fromEntries(Object.entries(args).filter(([, value]) => value !== undefined)) as Arguments;

/** Without the colours of a terminal and carriage returns. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: colours begin with the escape character.
export const plainLog = (text: string): string => text.replace(/\u001b\[[\d;]*m/g, '').replace(/\r\n?/g, '\n');

/**
 * A restarted job appends to its log, perhaps with other settings. Returns the lines of the last run that has steps.
 * The global patterns `start` and `step` match a line before the steps of a run, and a step.
 */
export function lastRunOf(log: string, start: RegExp, step: RegExp): { text: string; notes: readonly string[] } {
  const [starts, steps] = [start, step].map((pattern) => Array.from(log.matchAll(pattern), ({ index }) => index));
  const lastStep = steps.at(-1) ?? log.length;
  const begin = starts.findLast((at) => at < lastStep);
  // In the joined logs of several nodes, the steps can precede the settings.
  if (begin === undefined) return { text: log, notes: [] };
  const previousStep = steps.findLast((at) => at < begin);
  const from = previousStep === undefined ? 0 : log.indexOf('\n', previousStep) + 1;
  const text = log.slice(
    from,
    starts.find((at) => at > lastStep),
  );
  return { text, notes: text === log ? [] : ['The log contains several runs: only the last one with steps is read.'] };
}

/** `notes` come before the notes of the settings. */
export const withNotes = (
  settings: TrainingSettings | undefined,
  notes: readonly string[],
): TrainingSettings | undefined => settings && { ...settings, notes: [...notes, ...settings.notes] };

/** The lower median of the steps of a log, without the first one, in which kernels are compiled. */
export function typicalOf(times: readonly number[], notes: string[]): number | undefined {
  if (times.length === 1)
    notes.push('The log contains only one step. If it is the first step of the run, it is slower than later steps.');
  const later = (times.length > 1 ? times.slice(1) : times).toSorted((a, b) => a - b);
  return later[(later.length - 1) >> 1];
}
