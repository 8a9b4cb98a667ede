/**
 * Which tokens the grammar allows next. A state stands for all ways to parse the tokens so far. States are immutable and
 * their transitions are cached, so that hundreds of continuations of a text can be tried, which Langium's parser cannot do.
 */
import { SynclineGrammar } from '../generated/grammar.ts';
import { type GrammarNode, grammarGraph } from './grammar-graph.ts';

/** A node of the grammar with the calls that have led to it. Equal paths are the same object. */
export interface Path {
  readonly id: number;
  readonly node: GrammarNode;
  readonly caller: Path | undefined;
  /** The fewest tokens after this node that complete the file. */
  readonly remaining: number;
  readonly children: Map<GrammarNode, Path>;
}

const STATEMENT_RULES = ['Import', 'Declaration', 'Statement', 'BodyStatement'] as const;
export type StatementRule = (typeof STATEMENT_RULES)[number];

export interface NextToken {
  readonly path: Path;
  /** The token types that are accepted there. */
  readonly types: ReadonlySet<string>;
  /** Present if the token begins a new statement or declaration. */
  readonly begins?: StatementRule;
}

export interface ParserState {
  readonly next: readonly NextToken[];
  /** Whether the file may end here. */
  readonly isComplete: boolean;
  readonly transitions: Record<Role, Map<string, ParserState | undefined>>;
}

/** Whether a token must begin a statement or continue one. The grammar ignores line breaks, but people do not. */
export type Role = 'begins' | 'continues' | 'any';

/** Nested expressions lead to ever new states. */
const MAX_STATES = 5000;

let entry: GrammarNode | undefined;
let initial: ParserState | undefined;
let nPaths = 0;
const states = new Map<string, ParserState>();

export function initialState(): ParserState {
  if (initial && states.size < MAX_STATES) return initial;
  states.clear();
  entry ??= grammarGraph(SynclineGrammar());
  const root: Path = { id: nPaths++, node: entry, caller: undefined, remaining: 0, children: new Map() };
  initial = stateAfter([pathTo(entry, root)]);
  return initial;
}

/** `type` is the name of a terminal, or a keyword. `undefined` if it cannot follow. */
export function advance(state: ParserState, type: string, role: Role = 'any'): ParserState | undefined {
  const transitions = state.transitions[role];
  if (!transitions.has(type)) {
    const paths = state.next
      .filter(({ types, begins }) => types.has(type) && (role === 'any' || (role === 'begins') === Boolean(begins)))
      .map(({ path }) => path);
    transitions.set(type, paths.length > 0 ? stateAfter(paths) : undefined);
  }
  return transitions.get(type);
}

/** The first token of the shortest text that completes the file; a name where there is a choice. */
export function closingToken({ next, isComplete }: ParserState): string | undefined {
  if (isComplete) return undefined;
  // `calibrate loss to RUNS` is shorter than the usual `calibrate` line, but has no place for its workload.
  const usual = next.filter(({ path }) => path.node.rule !== 'CalibrateLoss');
  const candidates = usual.length > 0 ? usual : next;
  const least = Math.min(...candidates.map(({ path }) => path.remaining));
  const shortest = candidates.filter(({ path }) => path.remaining === least);
  return shortest.some(({ types }) => types.has('ID')) ? 'ID' : [...shortest[0].types][0];
}

function stateAfter(paths: readonly Path[]): ParserState {
  const key = paths.map(({ id }) => id).join();
  const known = states.get(key);
  if (known) return known;
  const next: NextToken[] = [];
  const seen = new Set<Path>();
  let isComplete = false;
  const leave = ({ node, caller }: Path, begins?: StatementRule): void => {
    if (!caller) isComplete = true;
    else if (node.next.length === 0) leave(caller);
    else for (const one of node.next) enter(pathTo(one, caller), begins);
  };
  const enter = (path: Path, begins?: StatementRule): void => {
    if (seen.has(path)) return;
    seen.add(path);
    const { tokens, call } = path.node;
    if (tokens) next.push({ path, types: tokens, begins });
    else if (call) enter(pathTo(call, path), begins ?? STATEMENT_RULES.find((rule) => rule === call.rule));
    else leave(path, begins);
  };
  for (const path of paths) leave(path);
  const state = { next, isComplete, transitions: { begins: new Map(), continues: new Map(), any: new Map() } };
  states.set(key, state);
  return state;
}

function pathTo(node: GrammarNode, caller: Path): Path {
  const known = caller.children.get(node);
  if (known) return known;
  const remaining = caller.remaining + (node.next[0]?.distance ?? 0);
  const path = { id: nPaths++, node, caller, remaining, children: new Map() };
  caller.children.set(node, path);
  return path;
}
