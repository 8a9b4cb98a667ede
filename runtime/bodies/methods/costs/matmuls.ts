/**
 * The matrix multiplications of a body on a model. Those that are provably the same in every step are a fixed part of
 * its time, as for built-in optimizers. `run/time-matmuls.ts` charges all others when they execute.
 */
import type { BoundKind } from '../../../api/descriptor.ts';
import type { OptimizerDescriptor, UpdateProducts } from '../../../api/method.ts';
import type { Layer } from '../../../api/problem.ts';
import type { Product } from '../../../api/workload.ts';
import type { CheckedBody } from '../checks/check-body.ts';
import { createDryRun, succeeds } from '../checks/dry-run.ts';
import { callsIn, type InstructionOf } from '../program.ts';
import type { KindOf, Values } from '../run/machine.ts';
import type { Shape } from '../tensor.ts';
import { layersOfShape } from '../words/kind-calls.ts';
import { selectsSamples } from '../words/word.ts';

type Call = InstructionOf<'call'>;
type Optimizer = BoundKind<OptimizerDescriptor>;

export interface BoundBody extends Pick<CheckedBody, 'program' | 'own'> {
  readonly values: Values;
  readonly kindOf: KindOf;
}

export interface TimedModel {
  readonly dimension: number;
  readonly layers: readonly Layer[];
  /** See `UpdateProducts`. */
  readonly isRepresented: boolean;
}

/** One execution of a call in a step that takes all branches. `products` is absent if shapes are unknown. */
export interface Execution {
  readonly call: Call;
  readonly products?: readonly Product[];
}

export interface Matmuls {
  readonly executions: readonly Execution[];
  /** The calls whose executions are the same in every step. */
  readonly fixed: ReadonlySet<Call>;
}

/** Enough for two steps on the matrices of the largest mixtures of experts. */
const MAX_INSTRUCTIONS = 10_000_000;

export const modelOf = (layers: readonly Layer[], isRepresented: boolean): TimedModel => ({
  dimension: layers.reduce((sum, { rows, columns }) => sum + rows * columns, 0),
  layers,
  isRepresented,
});

export const mayMultiply = ({ word }: Call): boolean => word.acceleratorWork === 'matmul' || word.calls === 'optimizer';

/** Whether the body, or an optimizer among its arguments that it calls, multiplies matrices. */
export function multiplies({ program, values }: BoundBody): boolean {
  return callsIn(program.instructions).some(({ word, args }) => {
    if (word.calls !== 'optimizer') return word.acceleratorWork === 'matmul';
    const [name] = [...program.inputs].find(([, variable]) => variable === args[0]) ?? [];
    const kind = name === undefined ? undefined : (values[name] as Optimizer);
    return kind?.descriptor.facts(kind.values).updateProducts !== undefined;
  });
}

/** For a call that `mayMultiply`, from its first two arguments. */
export function productsOfCall({ word }: Call, first: unknown, second: Shape, model: TimedModel): readonly Product[] {
  if (word.calls !== 'optimizer') {
    const { rows, columns } = first as Shape;
    return [{ rows, columns: second.columns, inner: columns }];
  }
  const { descriptor, values } = first as Optimizer;
  return descriptor.facts(values).updateProducts?.(layersOfShape(second, model), model.isRepresented) ?? [];
}

export function matmulsOn(body: BoundBody, model: TimedModel): Matmuls {
  const { program, own } = body;
  const steps: Execution[][] = [];
  const varying = new Set<Call>();
  let nGradients = 0;
  const onCall = (call: Call, [first, second]: readonly unknown[], isCertain: boolean): void => {
    if (call.word.computes) nGradients += isCertain && !selectsSamples(call) ? 1 : Infinity;
    if (!mayMultiply(call)) return;
    const products = first && second ? productsOfCall(call, first, second as Shape, model) : undefined;
    if (!isCertain || !products || call.target.isGathered) varying.add(call);
    steps.at(-1)?.push({ call, products });
  };
  const dry = createDryRun({ ...body, ...model, onCall }, MAX_INSTRUCTIONS);
  const runStep = (): void => {
    steps.push([]);
    dry.step(undefined);
  };
  // States get their initial values only in the first step, and may have other shapes in the second.
  if (!succeeds(runStep) || !succeeds(runStep)) return { executions: [], fixed: new Set() };
  const [executions, later] = steps;
  // A fixed time is added to each gradient of a worker, so there must be one per step, and nothing else to wait for.
  const followsGradient = !own || (nGradients === steps.length && !program.overlaps);
  const textOf = (step: readonly Execution[], call: Call): string =>
    JSON.stringify(step.filter((one) => one.call === call).map(({ products }) => products));
  const calls = followsGradient && multiplies(body) ? [...new Set(executions.map(({ call }) => call))] : [];
  const fixed = calls.filter((call) => !varying.has(call) && textOf(executions, call) === textOf(later, call));
  return { executions, fixed: new Set(fixed) };
}

export const fixedProducts =
  (body: BoundBody): UpdateProducts =>
  (layers, isRepresented) => {
    const { executions, fixed } = matmulsOn(body, modelOf(layers, isRepresented));
    const byShape = new Map<string, Product>();
    for (const { products = [] } of executions.filter(({ call }) => fixed.has(call))) {
      for (const { count = 1, ...shape } of products) {
        const key = `${shape.rows} ${shape.columns} ${shape.inner}`;
        byShape.set(key, { ...shape, count: count + (byShape.get(key)?.count ?? 0) });
      }
    }
    return [...byShape.values()];
  };
