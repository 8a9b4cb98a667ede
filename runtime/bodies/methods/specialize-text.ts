/** Turns the one text of a built-in optimizer into the body for a call with given arguments. */
import type { Body } from '../../api/body.ts';
import type { Params } from '../../api/descriptor.ts';
import type { Expr } from '../../api/expr.ts';
import { argumentFor } from '../written-heads.ts';
import { foldConstants } from './fold-constants.ts';
import { callOf } from './words/word.ts';

/** Parameter groups and schedulers of PyTorch change these while an exported method runs. */
const ADJUSTABLE = ['weightDecay', 'momentum', 'beta1'];

const specialized = new WeakMap<Body, Map<string, Body>>();

/**
 * Options at their default are folded into the statements; hyperparameters such as `beta1` stay parameters. Calls with
 * the same options get the same object. `params` and `args` belong to the built-in kind.
 */
export function specializeText(text: Body, params: Params, args: Readonly<Record<string, Expr>>): Body {
  const known = new Map<string, Expr>();
  let rule: string | undefined;
  for (const own of Object.keys(text.params)) {
    const name = argumentFor(own);
    if (!ADJUSTABLE.includes(name) && isUnusedOption(args[name], params[name].default)) known.set(own, args[name]);
    if (params[name].or === 'optimizer' && args[name].op === 'kind') rule = own;
  }
  const choices = { weighs: isChoice(args.weights, 'samples'), resets: isChoice(args.state, 'reset') };
  const key = `${[...known.keys()]} ${rule} ${Object.values(choices)}`;
  const variants = specialized.get(text) ?? new Map<string, Body>();
  specialized.set(text, variants);
  const body = variants.get(key) ?? withChoices(specialize(text, known, rule), rule ?? 'inner', choices);
  variants.set(key, body);
  return body;
}

const isChoice = (arg: Expr | undefined, word: string): boolean => arg?.op === 'literal' && arg.value === word;

/** `weights: samples` and `state: reset` of a method with rounds, whose workers step with the optimizer `rule`. */
function withChoices(body: Body, rule: string, { weighs, resets }: { weighs: boolean; resets: boolean }): Body {
  if (!weighs && !resets) return body;
  const zero: Expr = { op: 'literal', value: 0 };
  const [step, period] = ['step', 'period'].map((name): Expr => ({ op: 'name', name }));
  const inRound: Expr = { op: 'binary', operator: 'mod', left: step, right: period };
  return foldConstants(body, new Map(), (expr) => {
    if (expr.op !== 'call') return undefined;
    const [first, among = zero, , ...others] = expr.args;
    if (weighs && expr.fn === 'average')
      return { ...expr, args: [first, among, { op: 'call', fn: 'localSamples', args: [] }, ...others] };
    if (!resets || expr.fn !== callOf('optimizer') || first.op !== 'name' || first.name !== rule) return undefined;
    return { ...expr, args: [...expr.args, { op: 'binary', operator: '==', left: inRound, right: zero }] };
  });
}

function isUnusedOption(arg: Expr, usual: unknown): boolean {
  if (arg.op === 'kind') return !arg.body && arg.kind === usual && ['schedule', 'group'].includes(arg.category);
  return arg.op === 'literal' && arg.value === usual && (usual === 0 || typeof usual !== 'number');
}

/** `rule` is the learning rate for which the call passes an optimizer. */
function specialize(text: Body, known: ReadonlyMap<string, Expr>, rule: string | undefined): Body {
  const defaults = new Set(known.values());
  const body = foldConstants(
    text,
    known,
    (expr) => withoutDefaultKind(expr, defaults) ?? asStepOf(rule, expr) ?? guardDecay(expr),
  );
  if (!rule) return body;
  return { ...body, params: { ...body.params, [rule]: { kind: 'kind', of: 'optimizer', doc: '' } } };
}

/** The default schedule is constant, and the default group maps each point to itself. */
function withoutDefaultKind(expr: Expr, defaults: ReadonlySet<Expr>): Expr | undefined {
  if (expr.op !== 'call') return undefined;
  const [kind, points] = expr.args;
  if (kind?.op !== 'kind' || !defaults.has(kind)) return undefined;
  return kind.category === 'schedule' ? { op: 'literal', value: 1 } : points;
}

/** `g + weightDecay * x` costs no pass over the weights while the decay is 0. */
function guardDecay(expr: Expr): Expr | undefined {
  if (expr.op !== 'binary' || expr.operator !== '+' || expr.left.op !== 'name') return undefined;
  const factor = expr.right.op === 'binary' && expr.right.operator === '*' ? expr.right.left : undefined;
  if (factor?.op !== 'name' || factor.name !== 'weightDecay') return undefined;
  const condition: Expr = { op: 'binary', operator: '!=', left: factor, right: { op: 'literal', value: 0 } };
  return { op: 'if', condition, whenTrue: expr, whenFalse: expr.left };
}

/** `x - lr * g` becomes `lr(x, g)`, and `x + lr * d` becomes `lr(x, -d)`. */
function asStepOf(rule: string | undefined, expr: Expr): Expr | undefined {
  if (expr.op !== 'binary' || (expr.operator !== '-' && expr.operator !== '+')) return undefined;
  const { left, right } = expr;
  if (right.op !== 'binary' || right.operator !== '*' || right.left.op !== 'name' || right.left.name !== rule) {
    return undefined;
  }
  const gradient: Expr = expr.operator === '-' ? right.right : { op: 'unary', operator: '-', value: right.right };
  return { op: 'call', fn: callOf('optimizer'), args: [right.left, left, gradient] };
}
