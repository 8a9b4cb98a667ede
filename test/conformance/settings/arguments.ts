/** The arguments with which a kind is tried: its examples, and other values for one parameter. */
import type { AnyDescriptor, BoundKind, Param } from '../../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { argumentsOf, examplesOf } from '../../../runtime/sdk/testing/example-values.ts';

/** Texts by parameter. */
export type Arguments = Readonly<Record<string, string>>;

const MAX_VALUES = 6;
const UNITS: Readonly<Record<string, string>> = {
  bytes: ' B',
  bandwidth: ' B/s',
  time: ' s',
  frequency: ' Hz',
  flopRate: ' FLOP/s',
};
/** For parameters whose value is 0 or absent. */
const FIRST_VALUES: Readonly<Record<string, readonly number[]>> = {
  count: [2, 1, 4],
  bytes: [1e6, 100],
  bandwidth: [1e9],
  time: [1e-3, 1e-6, 1],
};

/** The samples of file parameters, by their names. */
export const FILES = new Map<string, string>();

function filesOf(kind: AnyDescriptor, name: string): readonly string[] {
  return (kind.params[name]?.samples ?? []).map((text, i) => {
    const file = `${kind.category}-${kind.name}-${name}-${i}.txt`;
    FILES.set(file, text);
    return `"./${file}"`;
  });
}

export const callOf = (kind: AnyDescriptor, args: Arguments): string => {
  const texts = Object.entries(args).map(([name, text]) => `${name}: ${text}`);
  return texts.length > 0 ? `${kind.name}(${texts.join(', ')})` : kind.name;
};

/** Files are replaced by the samples of their parameters. */
export function argumentsIn(call: string, kind: AnyDescriptor): Arguments {
  const names = Object.keys(kind.params);
  const args: Record<string, string> = {};
  const items: string[] = [];
  for (const [i, argument] of argumentsOf(call).entries()) {
    const [, name, text] = /^(?:(\w+): )?(.+)$/s.exec(argument) as RegExpExecArray;
    if (!name && kind.params[names[0]].list && !text.startsWith('[')) {
      items.push(text);
      args[names[0]] = `[${items.join(', ')}]`;
    } else args[name ?? names[i]] = text;
  }
  for (const name of Object.keys(args)) {
    args[name] = filesOf(kind, name).at(kind.category === 'topology' ? -1 : 0) ?? args[name];
  }
  return args;
}

/** Values that differ from the one in the first example, or from the default. */
export function otherValues(kind: AnyDescriptor, name: string): readonly string[] {
  const param = kind.params[name];
  const base = argumentsIn(kind.examples[0], kind)[name];
  const current = examplesOf(kind)[0].values[name];
  if (param.kind === 'boolean') return current === undefined ? ['true', 'false'] : [String(!current)];
  if (param.kind === 'choice') return Object.keys(param.choices ?? {}).filter((word) => word !== current);
  if (param.kind === 'file')
    return filesOf(kind, name)
      .filter((file) => file !== base)
      .slice(0, MAX_VALUES);
  const written = [...kind.examples.map((call) => argumentsIn(call, kind)[name]), ...(param.suggestions ?? [])];
  const same = [undefined, base, String(current), `[${[current].flat().join(', ')}]`];
  const values = new Set([...nearbyValues(param, current), ...written]);
  return [...values].filter((text) => !same.includes(text)).slice(0, MAX_VALUES);
}

function nearbyValues(param: Param, current: unknown): readonly string[] {
  const near = (x: number): readonly number[] =>
    param.kind === 'count' ? [x * 2, Math.floor(x / 2), x + 1, 1] : [x / 2, x * 2, x / 100];
  if (param.kind === 'kind') {
    if (param.list) return [];
    if (param.of === 'schedule') return ['cosine(steps: 24)'];
    const name = (current as BoundKind | undefined)?.descriptor.name;
    const others = builtinCatalog.kinds.filter((other) => other.category === param.of && other.name !== name);
    return others.map(({ examples }) => examples[0]);
  }
  if (param.list) {
    const items = (current ?? []) as readonly number[];
    return items.length === 0
      ? []
      : near(items[items.length - 1]).map((x) => `[${[...items.slice(0, -1), x].join(', ')}]`);
  }
  if (param.kind === 'text') return [];
  const max = param.max ?? (param.kind === 'fraction' ? 1 : Number.POSITIVE_INFINITY);
  const numbers =
    typeof current === 'number' && current !== 0 ? near(current) : (FIRST_VALUES[param.kind] ?? [0.5, 2, 0.01]);
  return numbers
    .filter((x) => x !== current && x >= (param.min ?? Number.NEGATIVE_INFINITY) && x <= max)
    .map((x) => `${x}${UNITS[param.kind] ?? ''}`);
}
