/** Translates flags of a training program, such as `--tensor-model-parallel-size 2`, into arguments of a kind. */
import type { AnyDescriptor, Catalog } from '../../../../runtime/api/descriptor.ts';
import type { Issue } from '../../../../runtime/api/issue.ts';
import type { Arguments } from '../../../../runtime/api/program.ts';
import { code, replaceLikelyBy, simpleError } from '../../issues.ts';
import { kindsNear } from '../../names/catalog-lookup.ts';
import { impliedHint } from './kinds-called.ts';
import { paramsCalled, whereElse } from './other-parameters.ts';
import { meansParam } from './rename-argument.ts';

const FLAG = /--([a-z][\w.-]*\w)(?:[ \t]*=[ \t]*|[ \t]+(?=\w))?((?<=[= \t])[\w.]+(?:(?<=\de)-\d+)?)?/g;

/** One flag or several in a row, with their values. */
export const FLAGS = new RegExp(`(?<=^|[\\s(,])${FLAG.source}(?:[ \\t,]+${FLAG.source})*`, 'g');

const IMPORT = '`syncline import SCRIPT` converts a whole launch script';

/** `kind` is the one in whose call the flags are. */
export function explainFlags(text: string, kind: AnyDescriptor | undefined, catalog: Catalog): Issue {
  const flags = [...text.matchAll(FLAG)];
  const message = `${code(`--${flags[0][1]}`)} is a command-line flag, and arguments are written \`name: value\``;
  const taker = kind ?? catalog.kinds.find(({ category }) => category === 'division');
  if (!taker) return simpleError('name/unknown', message, IMPORT);
  const found = flags.map(([written, name, value]) => argumentsFor(written, name, value, taker, catalog));
  const unknown = flags[found.findIndex((args) => args.length === 0)]?.[1];
  if (unknown) {
    const hint =
      impliedHint(taker, unknown) ?? whereElse(unknown, kindsNear({ category: taker.category, used: [], catalog }));
    return simpleError(
      'name/unknown',
      message,
      hint ?? `${code(taker.name)} has no parameter for ${code(`--${unknown}`)}; ${IMPORT}`,
    );
  }
  const args = [...new Set(found.flat())].join(', ');
  if (!kind) return simpleError('name/unknown', message, `write ${code(`${taker.name}(${args})`)}; ${IMPORT}`);
  return simpleError('name/unknown', message, `write ${code(args)}`, [replaceLikelyBy(args)]);
}

function argumentsFor(
  written: string,
  flag: string,
  value: string | undefined,
  kind: AnyDescriptor,
  catalog: Catalog,
): string[] {
  const name = paramsCalled(flag, kind).find((one) => meansParam(flag, one, kind));
  const param = name === undefined ? undefined : kind.params[name];
  const isSame = param?.choices ? Object.hasOwn(param.choices, value ?? '') : value !== undefined;
  if (param && isSame) return [`${name}: ${param.kind === 'boolean' ? value?.toLowerCase() : value}`];
  if (param?.kind === 'boolean') return [`${name}: true`];
  // Other values mean what the reader of the program makes of them.
  const [without, given] = ['', written].map((text) => layoutOf(text, catalog));
  return Object.entries(given).flatMap(([one, set]) =>
    set !== without[one] && one in kind.params ? `${one}: ${set}` : [],
  );
}

/** Readers only accept a command line that has a size of the model or of its layout. */
function layoutOf(flags: string, { kinds }: Catalog): Arguments {
  const program = kinds.find((kind) => kind.category === 'program' && kind.isDefault);
  return (program?.category === 'program' && program.read?.(`--num-layers 1 ${flags}`)?.division) || {};
}
