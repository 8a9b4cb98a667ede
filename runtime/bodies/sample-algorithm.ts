/**
 * Estimates the size of an algorithm's schedule without building it. A long loop whose iterations are independent runs
 * for a sample of them. All other statements run as usual, so variables have the same values as in a full run.
 */
import type { BodyStatement } from '../api/body.ts';
import type { Value } from '../api/expr.ts';
import type { Finding } from '../api/issue.ts';
import type { Network, NetworkShape } from '../api/network.ts';
import { assignedNames, hasBreak } from '../base/compiler/assigned-names.ts';
import { type BodyRuntime, compileItems, compileNumber, createSlots, slotOf } from '../base/compiler/compile-expr.ts';
import { type CompileOwn, compileLoop, compileStatements } from '../base/compiler/compile-statements.ts';
import { createInterpreter, type Frame, type Interpreter, type Run, spend } from '../base/compiler/interpreter.ts';
import { callFunction, EvaluationError } from '../base/expr/evaluate.ts';
import { FUNCTIONS } from '../base/expr/functions.ts';
import { compileChunks } from './compile-transfer.ts';
import { asFinding } from './finding.ts';
import { bindNetworkFunctions, createCallBinder } from './functions/bind-functions.ts';
import { MESSAGE_SIZE, SIZE_ARGUMENT } from './functions/message-size.ts';
import { networkNames } from './functions/network-names.ts';
import { RANDOM_FUNCTIONS } from './functions/random-functions.ts';

export interface AlgorithmOnNetwork {
  readonly statements: readonly BodyStatement[];
  readonly values: Readonly<Record<string, unknown>>;
  readonly shape: NetworkShape;
  /** Only called if the body uses a function such as `neighbors`; `undefined` if the network is too large to build. */
  network(): Network | undefined;
}

/** Empty if the body cannot be counted cheaply. */
export interface AlgorithmSample {
  /** Exact. */
  readonly nChunks?: number;
  /** Approximate. `statement` is the `reduce` or `copy` with the most transfers. */
  readonly transfers?: { readonly count: number; readonly nSteps: number; readonly statement: number };
  /** The error at a `while` that certainly does not end. */
  readonly endless?: Finding;
}

/** Iterations per loop. The next size is tried if too few sampled iterations have a transfer. */
const SAMPLE_SIZES = [8, 32, 128, 512];
/** The count must be this many times the weight of any one sampled iteration. */
const FEWEST_HITS = 24;

/** Enough statements for several lists of all ranks in each of log2(n) steps. Most bodies need about 1,000. */
const statementBudget = (nRanks: number): number => Math.min(20_000 + 200 * nRanks, 1_000_000);

export function sampleAlgorithm(algorithm: AlgorithmOnNetwork): AlgorithmSample {
  const interpreter = createInterpreter(statementBudget(algorithm.shape.nRanks));
  try {
    for (const size of SAMPLE_SIZES) {
      const sample = sampleOnce(algorithm, size, interpreter);
      if (sample) return sample;
    }
  } catch (error) {
    const finding = asFinding(error);
    if (finding.code === 'body/endless' && interpreter.left >= 0) return { endless: finding };
  }
  return {};
}

/** `undefined` if the sample is too small. */
function sampleOnce(
  algorithm: AlgorithmOnNetwork,
  size: number,
  interpreter: Interpreter,
): AlgorithmSample | undefined {
  const slots = createSlots();
  const counts = new Map<number, number>();
  /** The number of iterations that the current one represents. */
  let weight = 1;
  let maxWeight = 1;
  let nChunks = 1;
  let nSteps = 0;
  // The generator of Park and Miller (1988). Even spacing would miss conditions such as `r mod 2 == 1`.
  let seed = 123_456_789;
  const random = (): number => {
    seed = (seed * 16_807) % 2_147_483_647;
    return seed / 2_147_483_647;
  };

  const compileFor: BodyRuntime['compileFor'] = ({ bindings, body }, iteration) => {
    if (assignedNames(body).size > 0 || hasBreak(body)) return compileLoop(bindings, iteration, slots, runtime, body);
    return bindings.reduceRight<Run>((run, { name, values }) => {
      const itemsOf = compileItems(values, slots, runtime);
      const slot = slotOf(slots, name);
      return (frame) => {
        const items = itemsOf(frame);
        // Loops over log2(n) steps run in full, because their iterations can differ by a factor of n.
        const nStrata = items.length <= 2 * size ? items.length : size;
        const outer = weight;
        spend(interpreter, nStrata);
        for (let i = 0, start = 0; i < nStrata; i++) {
          const end = Math.floor(((i + 1) * items.length) / nStrata);
          weight = outer * (end - start);
          maxWeight = Math.max(maxWeight, weight);
          frame[slot] = items.at(start + Math.floor(random() * (end - start)));
          run(frame);
          start = end;
        }
        weight = outer;
      };
    }, iteration);
  };
  const functions = sampledFunctions(algorithm, interpreter);
  const kindOf = Object.assign(() => cannotSample(), { bindCall: createCallBinder([]) });
  const runtime: BodyRuntime = { interpreter, functions, kindOf, compileFor };

  const compileOwn: CompileOwn = (statement, inner) => {
    const { at } = statement;
    switch (statement.do) {
      case 'step': {
        const run = inner(statement.body);
        return (frame) => {
          nSteps += weight;
          run(frame);
        };
      }
      case 'chunks': {
        const count = compileNumber(statement.count, slots, runtime);
        return (frame) => {
          nChunks = count(frame);
        };
      }
      case 'transfer': {
        const send = compileChunks(statement.chunks, slots, runtime, () =>
          counts.set(at, (counts.get(at) ?? 0) + weight),
        );
        return (frame) => send(frame, 0, 0);
      }
      case 'run':
        return cannotSample;
      default:
        return () => {};
    }
  };
  const frame: Frame = [];
  const given = networkNames(algorithm.shape, algorithm.network);
  for (const [name, value] of Object.entries({ ...algorithm.values, ...given })) frame[slotOf(slots, name)] = value;
  compileStatements(algorithm.statements, slots, runtime, compileOwn)(frame);

  const count = [...counts.values()].reduce((a, b) => a + b, 0);
  if (maxWeight > 1 && count < FEWEST_HITS * maxWeight) return undefined;
  const [largest] = [...counts].sort((a, b) => b[1] - a[1]);
  return { nChunks, ...(largest && { transfers: { count, nSteps, statement: largest[0] } }) };
}

/** Network functions that build the network at their first call, and list functions that count toward the budget. */
function sampledFunctions({ network, values }: AlgorithmOnNetwork, interpreter: Interpreter): BodyRuntime['functions'] {
  const functions = { ...bindNetworkFunctions(interpreter, () => network() ?? cannotSample()) };
  functions[MESSAGE_SIZE.name] = () => values[SIZE_ARGUMENT] ?? cannotSample();
  // Skipped iterations would change the later draws.
  for (const { name } of RANDOM_FUNCTIONS) functions[name] = cannotSample;
  for (const fn of FUNCTIONS.filter(({ ofList, name }) => ofList && name !== 'length')) {
    functions[fn.name] = (...args: Value[]) => {
      if (Array.isArray(args[0])) spend(interpreter, args[0].length);
      return callFunction(fn, args);
    };
  }
  return functions;
}

function cannotSample(): never {
  throw new EvaluationError('this value is only available in a run');
}
