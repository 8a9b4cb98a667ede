/**
 * Creates Langium's parser in two thirds of the time: the lookahead of an optional part or a choice is computed from
 * the grammar when a text first reaches it, and the tokens at which the parser goes on after an error at the first
 * error, instead of all at the start.
 */
import { type LangiumCoreServices, type LangiumParser, prepareLangiumParser } from 'langium';

type Decide = (this: unknown, alternatives: unknown) => unknown;
type Build = (options: unknown) => Decide;

/** The methods of Chevrotain's `ILookaheadStrategy`. */
interface Strategy {
  initialize(options: unknown): void;
  buildLookaheadForAlternation: Build;
  buildLookaheadForOptional: Build;
}

/** Private fields of Chevrotain's parser, which Langium's parser wraps. */
interface Wrapped {
  lookaheadStrategy: Strategy;
  /** The tokens that can follow at a place in a rule. Only called after an error. */
  getFollowSetFromFollowKey(key: unknown): unknown;
  /** Runs a phase of the preparation. */
  TRACE_INIT<T>(phase: string, run: () => T): T | undefined;
}

export function createParserWithLateLookahead(services: LangiumCoreServices): LangiumParser {
  const parser = prepareLangiumParser(services);
  const { wrapper } = parser as unknown as { wrapper: Wrapped };
  const { lookaheadStrategy: strategy } = wrapper;
  const initialize = strategy.initialize.bind(strategy);
  let prepare: (() => void) | undefined;
  strategy.initialize = (options) => {
    prepare = () => initialize(options);
  };
  const late = (build: Build): Build => {
    return (options) => {
      let decide: Decide | undefined;
      return function (alternatives) {
        if (decide === undefined) {
          prepare?.();
          prepare = undefined;
          decide = build.call(strategy, options);
        }
        return decide.call(this, alternatives);
      };
    };
  };
  strategy.buildLookaheadForAlternation = late(strategy.buildLookaheadForAlternation);
  strategy.buildLookaheadForOptional = late(strategy.buildLookaheadForOptional);
  const runPhase = wrapper.TRACE_INIT;
  let findFollows: (() => void) | undefined;
  let makeFast: (() => void) | undefined;
  wrapper.TRACE_INIT = (phase, run) => {
    if (phase === 'computeAllProdsFollows') findFollows = run;
    else if (phase === 'toFastProps') makeFast = run;
    else return runPhase.call(wrapper, phase, run) as ReturnType<typeof run>;
    return undefined;
  };
  // An accessor for the result would turn the parser into a dictionary, whose properties V8 reads slowly.
  const getFollows = wrapper.getFollowSetFromFollowKey;
  wrapper.getFollowSetFromFollowKey = (key) => {
    findFollows?.();
    findFollows = undefined;
    return getFollows.call(wrapper, key);
  };
  parser.finalize();
  // Chevrotain does this before it adds and removes a hundred methods, each of which then takes as long as all of them.
  makeFast?.();
  return parser;
}
