/**
 * The schedulers of `torch.optim` 2.13. `test/torch/torch-optim.test.ts` compares signatures and rates with PyTorch.
 *
 * `StepLR` and `ExponentialLR` become `stepDecay`; `MultiStepLR` and `ConstantLR` `piecewise`; `LinearLR` `warmup`,
 * `polynomial` or `piecewise`; `PolynomialLR` `polynomial`; `OneCycleLR` `oneCycle`; and `CosineAnnealingLR` `cosine`,
 * whose `end` is `eta_min` divided by `lr`.
 */
import { isSameValue, numberOf, operand, type Refusal, type TorchClass, type TorchParam } from './torch-class.ts';

const LAST_EPOCH: TorchParam = { name: 'last_epoch', default: '-1', to: null, advice: 'schedules start at step 0' };
const NOT_BUILT_IN: Refusal = { refusal: 'define the factor of each step in `schedule name(…) { … }`' };

export const SCHEDULERS: Readonly<Record<string, TorchClass | Refusal>> = {
  StepLR: {
    kind: 'stepDecay',
    positional: [{ name: 'step_size', to: 'every' }, { name: 'gamma', default: '0.1', to: 'factor' }, LAST_EPOCH],
  },
  ExponentialLR: {
    kind: 'stepDecay',
    positional: [{ name: 'gamma', to: 'factor' }, LAST_EPOCH],
    convert: () => ({ args: { every: '1' } }),
  },
  MultiStepLR: {
    kind: 'piecewise',
    positional: [{ name: 'milestones', to: 'at' }, { name: 'gamma', default: '0.1' }, LAST_EPOCH],
    convert({ milestones, gamma }, { items }) {
      if (!items.milestones) {
        const k = unusedName(milestones, gamma);
        return { args: { values: `[${operand(gamma)} ^ ${k} for ${k} in 0 .. length(${milestones})]` } };
      }
      const factors = items.milestones.map((_, i) => (i === 0 ? gamma : `${operand(gamma)} ^ ${i + 1}`));
      return { args: { at: `[${items.milestones.join(', ')}]`, values: `[${['1', ...factors].join(', ')}]` } };
    },
  },
  ConstantLR: {
    kind: 'piecewise',
    positional: [{ name: 'factor', default: '1 / 3' }, { name: 'total_iters', default: '5' }, LAST_EPOCH],
    convert: ({ factor, total_iters: steps }) => ({ args: { at: `[${steps}]`, values: `[${factor}, 1]` } }),
  },
  LinearLR: {
    kind: 'piecewise',
    positional: [
      { name: 'start_factor', default: '1 / 3' },
      { name: 'end_factor', default: '1' },
      { name: 'total_iters', default: '5' },
      LAST_EPOCH,
    ],
    convert({ start_factor: start, end_factor: end, total_iters: steps }) {
      if (numberOf(start) === 1) return { kind: 'polynomial', args: { steps, end } };
      const nWarmUpSteps = numberOf(steps) + 1;
      if (numberOf(end) === 1 && numberOf(start) === 1 / nWarmUpSteps)
        return { kind: 'warmup', args: { steps: String(nWarmUpSteps) } };
      const k = unusedName(start, end, steps);
      const factor = `${operand(start)} + (${operand(end)} - ${operand(start)}) * ${k} / ${operand(steps)}`;
      return { args: { at: `1 .. ${steps}`, values: `[${factor} for ${k} in 0 .. ${steps}]` } };
    },
  },
  PolynomialLR: {
    kind: 'polynomial',
    positional: [
      { name: 'total_iters', default: '5', to: 'steps' },
      { name: 'power', default: '1', to: 'power' },
      LAST_EPOCH,
    ],
  },
  CosineAnnealingLR: {
    kind: 'cosine',
    positional: [{ name: 'T_max', to: 'steps' }, { name: 'eta_min', default: '0' }, LAST_EPOCH],
    convert({ T_max: length, eta_min: minimum }, { lr, budgets = [] }) {
      const caveats = ['the rate does not rise again after `T_max`'];
      const differs = !budgets.every((budget) => endsWithin(budget, length));
      if (numberOf(minimum) === 0) return { caveats, differs };
      const relative = '`eta_min` is absolute, but `end` of `cosine` is relative to `lr`';
      if (lr === undefined) return { refusal: `${relative}, so divide it by the learning rate` };
      return { args: { end: `${operand(minimum)} / ${operand(lr)}` }, caveats: [relative, ...caveats], differs };
    },
  },
  OneCycleLR: {
    kind: 'oneCycle',
    positional: [
      { name: 'max_lr' },
      { name: 'total_steps', default: 'None' },
      { name: 'epochs', default: 'None' },
      { name: 'steps_per_epoch', default: 'None' },
      { name: 'pct_start', default: '0.3', to: 'rise' },
      { name: 'anneal_strategy', default: '"cos"', to: null },
      { name: 'cycle_momentum', default: 'true' },
      { name: 'base_momentum', default: '0.85' },
      { name: 'max_momentum', default: '0.95' },
      { name: 'div_factor', default: '25' },
      { name: 'final_div_factor', default: '1e4' },
      { name: 'three_phase', default: 'false', to: null },
      LAST_EPOCH,
    ],
    convert(values, { lr }) {
      const { max_lr: peak, epochs, steps_per_epoch: perEpoch, div_factor: first, final_div_factor: last } = values;
      const args: Record<string, string> = {};
      if (values.total_steps !== 'None') args.steps = values.total_steps;
      else if (epochs !== 'None' && perEpoch !== 'None') args.steps = `${operand(epochs)} * ${operand(perEpoch)}`;
      if (numberOf(first) !== 25) args.start = `1 / ${operand(first)}`;
      if (args.start || numberOf(last) !== 1e4) args.end = `1 / ${operand(first)} / ${operand(last)}`;
      const caveats: string[] = [];
      if (lr === undefined || !isSameValue(lr, peak))
        caveats.push(`its peak is the optimizer's \`lr\`, which must be \`${peak}\``);
      if (values.cycle_momentum !== 'false')
        caveats.push('PyTorch also cycles the momentum, which stays constant here');
      return { args, caveats, differs: caveats.length > 0 };
    },
  },
  ChainedScheduler: NOT_BUILT_IN,
  CosineAnnealingWarmRestarts: NOT_BUILT_IN,
  CyclicLR: NOT_BUILT_IN,
  LambdaLR: NOT_BUILT_IN,
  MultiplicativeLR: NOT_BUILT_IN,
  ReduceLROnPlateau: { refusal: 'a schedule cannot read the loss; `piecewise` lowers the rate at given steps' },
  SequentialLR: { refusal: `\`warmup(…)\` puts a warm-up before another schedule; otherwise, ${NOT_BUILT_IN.refusal}` },
};

/** A loop variable that hides no name of the expressions. */
function unusedName(...expressions: readonly string[]): string {
  const words = new Set(expressions.join(' ').match(/\w+/g));
  let name = 'k';
  for (let suffix = 2; words.has(name); suffix++) name = `k${suffix}`;
  return name;
}

/** Whether the text shows that a training uses no rate after step `length`. */
function endsWithin(budget: string, length: string): boolean {
  const steps = /^(.*?) +steps$/.exec(budget)?.[1];
  return steps !== undefined && (steps === length || numberOf(steps) <= numberOf(length) + 1);
}
