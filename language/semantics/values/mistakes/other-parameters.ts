/** Explains an argument that a kind does not have, by what other software calls so. */

import type { AnyDescriptor, Catalog, Category } from '../../../../runtime/api/descriptor.ts';
import { hasName, isCalled, knownNamesOf } from '../../../../runtime/api/other-names.ts';
import { isRequired } from '../../../../runtime/api/statement-kinds.ts';
import * as ast from '../../../generated/ast.ts';
import { kindNamed } from '../../bodies/declared-kinds.ts';
import { type SpottedIssue, sourceText } from '../../context.ts';
import { findAxis } from '../../expectation.ts';
import { code, replaceLikelyBy, replaceSafelyBy, simpleError, unknownName } from '../../issues.ts';
import { argumentHint, isKnownAs, kindHint, kindsNear, type Place } from '../../names/catalog-lookup.ts';
import { declarationsNamed } from '../../names/declaration-index.ts';
import { variantAsArgument } from '../../names/kind-variants.ts';
import { isMisspelling } from '../../names/nearest.ts';
import { referredName } from '../../names/referred-name.ts';
import { abbreviates } from '../../names/same-words.ts';
import { placeOf } from '../../names/unknown-kind.ts';
import { impliedHint, impliedReplacement } from './kinds-called.ts';
import { settingElsewhere } from './settings-elsewhere.ts';

/** The parameters that have this name in any spelling, or are called so elsewhere. */
export function paramsCalled(name: string, { params }: Pick<AnyDescriptor, 'params'>): string[] {
  const names = Object.keys(params);
  const same = names.filter((one) => hasName([one], name));
  const called = same.length > 0 ? same : names.filter((one) => isCalled(params[one], name));
  return called.length > 0 ? called : names.filter((one) => isKnownAs(one, params[one], name));
}

/** The hint for an argument that one of these kinds takes. */
export function whereElse(name: string, kinds: readonly AnyDescriptor[]): string | undefined {
  const takers = kinds.filter((kind) => paramsCalled(name, kind).length > 0);
  const kind = takers.find((one) => !Object.values(one.params).some(isRequired)) ?? takers[0];
  if (!kind) return undefined;
  const [param] = paramsCalled(name, kind);
  const call = `${kind.name}(${param}: …)`;
  return `set it on the ${NOUNS[kind.category] ?? kind.category}, as in ${code(kind.category === 'schedule' ? `schedule: ${call}` : call)}`;
}

const NOUNS: Partial<Record<Category, string>> = { workload: 'model', division: 'parallel layout' };

/** Arguments of the optimizers of PyTorch that choose an implementation and do not change the result. */
const WITHOUT_EFFECT = ['foreach', 'fused', 'capturable', 'differentiable', 'params'];

/** `betas: (0.9, 0.95)` as `beta1: 0.9, beta2: 0.95`. */
export function numberedArguments({ name, value }: ast.Argument, { params }: AnyDescriptor): string | undefined {
  if (!name?.endsWith('s') || !(ast.isGroup(value) || ast.isList(value))) return undefined;
  const names = value.items.map((_, i) => `${name.slice(0, -1)}${i + 1}`);
  if (names.length === 0 || !names.every((one) => Object.hasOwn(params, one))) return undefined;
  return names.map((one, i) => `${one}: ${sourceText(value.items[i])}`).join(', ');
}

/** A kind with all parameters of `own` that also takes every argument of the call: `momentum` for `sgd`. */
function widerKind({ args }: ast.Call, own: AnyDescriptor, { kinds }: Catalog): AnyDescriptor | undefined {
  const has = (kind: AnyDescriptor, argument: ast.Argument): boolean =>
    argument.name === undefined ||
    paramsCalled(argument.name, kind).length > 0 ||
    numberedArguments(argument, kind) !== undefined;
  if (own.category !== 'optimizer' || 'declaration' in own) return undefined;
  return kinds.find(
    (kind) =>
      kind.category === own.category &&
      kind !== own &&
      Object.keys(own.params).every((name) => Object.hasOwn(kind.params, name)) &&
      args.every((argument) => has(kind, argument)),
  );
}

export function unknownParameter(
  argument: ast.Argument,
  name: string,
  kind: AnyDescriptor,
  catalog: Catalog,
): SpottedIssue {
  const issueWith = (hint?: string, meant?: readonly string[]) =>
    unknownName(`parameter of ${code(kind.name)} called`, name, Object.keys(kind.params), hint, meant);
  const spot = { node: argument, property: 'name' };
  const closeness = (one: string): number => Number(isMisspelling(name, one));
  const meant = paramsCalled(name, kind).sort((a, b) => closeness(b) - closeness(a));
  const variant = meant.length === 0 && variantAsArgument(argument, kind);
  if (variant) return { ...issueWith(), ...variant, spot: { node: argument } };
  const elsewhere = settingElsewhere(name, sourceText(argument.value), kind.category);
  const typo = name.length > 3 && Object.keys(kind.params).some((one) => isMisspelling(name, one));
  const byValue = !elsewhere && !typo && argumentByValue(argument, kind, catalog);
  // `rate: cosine(100)` means the schedule, although `rate` is a name of `lr`.
  if (byValue && !meant.some((one) => byValue.startsWith(`${one}:`)))
    return { ...issueWith(`write ${code(byValue)}`), fixes: [replaceLikelyBy(byValue)], spot: { node: argument } };
  if (meant.length > 0) {
    const issue = issueWith(undefined, meant);
    // `calledElsewhere` also has related subjects.
    const isSame = hasName([meant[0], ...knownNamesOf(kind.params[meant[0]])], name);
    return { ...issue, ...(meant.length === 1 && { fixes: [replaceLikelyBy(meant[0], isSame)] }), spot };
  }
  const numbered = numberedArguments(argument, kind);
  if (numbered)
    return { ...issueWith(`write ${code(numbered)}`), fixes: [replaceSafelyBy(numbered)], spot: { node: argument } };
  const call = argument.$container as ast.Call;
  const written = (args: readonly ast.Argument[], to: AnyDescriptor): string => {
    const texts = args.map((one) => {
      if (one.name === undefined) return sourceText(one);
      return numberedArguments(one, to) ?? `${paramsCalled(one.name, to)[0] ?? one.name}: ${sourceText(one.value)}`;
    });
    return `${to.name}(${texts.join(', ')})`;
  };
  if (kind.category === 'optimizer' && WITHOUT_EFFECT.includes(name)) {
    const rest = written(
      call.args.filter((one) => !WITHOUT_EFFECT.includes(one.name ?? '')),
      kind,
    );
    const fix = { ...replaceSafelyBy(rest), title: `Remove ${code(name)}` };
    return { ...issueWith('it does not change the result in PyTorch; remove it'), fixes: [fix], spot: { node: call } };
  }
  if (kind.category === 'optimizer' && name === 'maximize')
    return { ...issueWith('optimizers always minimize; negate the `loss` of the problem instead'), spot };
  const implied = impliedHint(kind, name);
  const replacement = impliedReplacement(kind, name, sourceText(argument.value));
  if (replacement) return { ...issueWith(implied), fixes: [replaceLikelyBy(replacement)], spot: { node: argument } };
  if (implied) return { ...issueWith(implied), spot };
  const wider = widerKind(call, kind, catalog);
  if (wider) {
    const text = written(call.args, wider);
    const { message } = issueWith();
    return {
      ...simpleError('name/unknown', message, `write ${code(text)}`, [replaceLikelyBy(text)]),
      spot: { node: call },
    };
  }
  const isShortTypo =
    name.length === 3 && Object.keys(kind.params).some((one) => one.length > 3 && isMisspelling(name, one));
  if (typo || isShortTypo) return { ...issueWith(), spot };
  return { ...issueWith(elsewhere ?? otherKindHint(name, kind, placeOf(call, kind.category, catalog))), spot };
}

/** The hint for an argument that is a kind of its own here, or belongs to another kind. */
function otherKindHint(name: string, own: AnyDescriptor, place: Place): string | undefined {
  const isOther = (kind: AnyDescriptor): boolean => kind !== own;
  const isSibling = (kind: AnyDescriptor): boolean => isOther(kind) && kind.category === own.category;
  const usedKinds = kindsNear(place).filter((kind) => place.used.includes(kind.name));
  return (
    // `ring(bidirectional: true)`
    kindHint(`${name} ${own.name}`, place, isSibling) ??
    kindHint(name, place, isSibling) ??
    whereElse(name, usedKinds) ??
    kindHint(name, place, isOther) ??
    argumentHint(name, place)
  );
}

/** `mode: async`: the argument for the only parameter that takes the kind or option in the value. */
function argumentByValue({ value }: ast.Argument, kind: AnyDescriptor, catalog: Catalog): string | undefined {
  const callee = ast.isCall(value) ? value.callee : value;
  if (!ast.isNameReference(callee)) return undefined;
  const word = referredName(callee);
  const rest = sourceText(value).slice(word.length);
  const isDeclared = declarationsNamed(callee, word).length > 0 || findAxis(callee, word) !== undefined;
  const texts = Object.entries(kind.params).flatMap(([name, { of, choices = {} }]) => {
    if (Object.hasOwn(choices, word) || (of && kindNamed(callee, word, of, catalog))) return `${name}: ${word}${rest}`;
    const meant = !isDeclared && catalog.kinds.find((one) => one.category === of && abbreviates(word, one.name));
    return meant ? `${name}: ${meant.name}${rest}` : [];
  });
  return texts.length === 1 ? texts[0] : undefined;
}
