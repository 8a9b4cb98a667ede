/** Names and functions that a body can use without declaring them, by category. */

import { type AstNode, AstUtils } from 'langium';
import { LIST_FUNCTIONS } from '../../../runtime/base/expr/list-functions.ts';
import { MESSAGE_SIZE } from '../../../runtime/bodies/functions/message-size.ts';
import { NETWORK_FUNCTIONS, NETWORK_NAMES, RANK_FUNCTIONS } from '../../../runtime/bodies/functions/network-names.ts';
import { RANDOM_FUNCTIONS } from '../../../runtime/bodies/functions/random-functions.ts';
import { GIVEN_NAMES } from '../../../runtime/bodies/methods/given-names.ts';
import type { Word } from '../../../runtime/bodies/methods/words/word.ts';
import { ALSO_FUNCTIONS, WORDS } from '../../../runtime/bodies/methods/words/words.ts';
import * as ast from '../../generated/ast.ts';
import type { Signature } from '../functions/signatures.ts';
import { type MethodPlace, methodAround } from '../methods/method-around.ts';
import { declarationsNamed } from '../names/declaration-index.ts';
import { isOlderFunction } from '../names/older-functions.ts';
import { NUMBERS, PURE_NUMBER, SIZE, type Type, VECTOR } from '../types.ts';
import { bodyAround } from './body-locals.ts';
import { GIVEN_TYPES } from './type-names.ts';

export interface GivenName {
  readonly name: string;
  readonly doc: string;
  readonly type: Type;
  /** Whether a body may assign it. */
  readonly isSet: boolean;
  /** Whether plans store it as a call, so that a declared name can hide it. */
  readonly isCall?: true;
  /** Present for a word of methods, which a declared name hides. */
  readonly word?: Word;
}

export interface GivenFunction extends Signature {
  readonly gives: Type;
  /** Whether a kind with the same name, from the file or a plugin, hides it. */
  readonly yieldsToKinds?: boolean;
  /** Present for a word of methods. */
  readonly word?: Word;
}

interface Given {
  readonly names: readonly GivenName[];
  readonly functions: readonly GivenFunction[];
}

const NOTHING: Given = { names: [], functions: [] };

const functionsOf = (table: readonly (Signature & { readonly gives: keyof typeof GIVEN_TYPES })[]): GivenFunction[] =>
  table.map(({ name, params, doc, gives }) => ({ name, params, doc, gives: GIVEN_TYPES[gives], yieldsToKinds: true }));

const OF_CONSTANTS: Given = { names: [], functions: functionsOf(LIST_FUNCTIONS) };

/** Also for a `fn`, whose callers are checked. */
const OF_TOPOLOGIES: Given = {
  names: [],
  functions: functionsOf([...NETWORK_FUNCTIONS, ...LIST_FUNCTIONS, ...RANDOM_FUNCTIONS]),
};

const OF_ALGORITHMS: Given = {
  names: [
    ...NETWORK_NAMES.map(({ name, doc, type }) => ({ name, doc, type: GIVEN_TYPES[type], isSet: false })),
    { ...MESSAGE_SIZE, type: SIZE, isSet: false, isCall: true },
  ],
  // Released algorithms call the functions of ranks even if a kind has the same name.
  functions: OF_TOPOLOGIES.functions.map((fn) => ({
    ...fn,
    yieldsToKinds: !RANK_FUNCTIONS.some(({ name }) => name === fn.name),
  })),
};

function ofMethod(place: MethodPlace): Given {
  const words = WORDS.filter(
    (word) =>
      !word.shown && !ALSO_FUNCTIONS.includes(word.name) && (place === 'fn' || (word.in?.includes(place) ?? true)),
  );
  const typeOf = ({ gives }: Word): Type => (gives === 'number' ? PURE_NUMBER : VECTOR);
  const variables = place === 'fn' ? [] : (GIVEN_NAMES[place] ?? []);
  return {
    names: [
      ...variables.map(({ name, doc, type, isSet = false }) => ({ name, doc, type: GIVEN_TYPES[type], isSet })),
      ...words
        .filter(({ isName }) => isName)
        .map((word) => ({ name: word.name, doc: word.doc, type: typeOf(word), isSet: false, word })),
    ],
    functions: words
      .filter(({ isName }) => !isName)
      .map((word) => ({
        name: word.name,
        params: word.params,
        doc: word.doc,
        gives: typeOf(word),
        word,
      })),
  };
}

const ofMethods = new Map<MethodPlace, Given>();

/** Names that only charts have. */
export const OF_CHARTS: Given = {
  names: [
    {
      name: 'step',
      doc: 'The step number within the run.',
      type: PURE_NUMBER,
      isSet: false,
    },
    {
      name: 'particle',
      doc: 'The coordinates of one iterate at the end of the run, counted from 0: `particle[0]`. Requires `measure particles`.',
      type: NUMBERS,
      isSet: false,
    },
  ],
  functions: [],
};

export function givenAt(node: AstNode): Given {
  if (AstUtils.getContainerOfType(node, ast.isChart)) return OF_CHARTS;
  const category = bodyAround(node)?.category;
  if (category === 'algorithm') return OF_ALGORITHMS;
  if (category === 'topology') return OF_TOPOLOGIES;
  const place = methodAround(node);
  if (!place && AstUtils.hasContainerOfType(node, ast.isFnDeclaration)) return OF_TOPOLOGIES;
  if (!place && !AstUtils.hasContainerOfType(node, ast.isExperiment)) return OF_CONSTANTS;
  if (place && !ofMethods.has(place)) ofMethods.set(place, ofMethod(place));
  return (place && ofMethods.get(place)) ?? NOTHING;
}

/** The predefined function that a call of this name means, unless a kind of the file hides it. */
export function givenFunctionAt(node: AstNode, name: string): GivenFunction | undefined {
  const given = givenAt(node).functions.find((one) => one.name === name);
  const isHidden = given?.word && !isOlderFunction(name) && declarationsNamed(node, name).some(ast.isKindDeclaration);
  return isHidden ? undefined : given;
}

/** True in topologies, algorithms and the functions that they can call. */
export const hasNetworkFunctions = (node: AstNode): boolean => [OF_TOPOLOGIES, OF_ALGORITHMS].includes(givenAt(node));
