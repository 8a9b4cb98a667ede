/** Finds a function that returns a new vector where it must write into an argument. A run would silently ignore it. */
import { PluginFault } from './plugin-fault.ts';

/** The argument that a function writes, by the name of the function. */
const OUTPUTS: Readonly<Record<string, readonly [position: number, name: string]>> = {
  update: [1, 'x'],
  start: [0, 'x'],
  gradient: [1, 'out'],
  compress: [1, 'out'],
  compressAll: [1, 'out'],
  combine: [1, 'out'],
  combineWeighted: [2, 'out'],
  corrupt: [0, 'rows'],
};

/** Only calls up to the first one that writes, or that returns no vector, are checked. */
export function checkedInPlace<Args extends unknown[], Result>(
  name: string,
  fn: (...args: Args) => Result,
): (...args: Args) => Result {
  if (!Object.hasOwn(OUTPUTS, name)) return fn;
  const [position, output] = OUTPUTS[name];
  let isSettled = false;
  return (...args) => {
    const out = args[position];
    if (isSettled || !(out instanceof Float64Array)) return fn(...args);
    const before = out.slice();
    const result = fn(...args);
    const equalsBefore = (vector: ArrayLike<unknown>): boolean =>
      before.every((value, i) => Object.is(value, vector[i]));
    // An arrow function can return a vector of its state by accident.
    const isOfState = name === 'update' && Object.values(args[0] ?? {}).includes(result);
    if (!(Array.isArray(result) || result instanceof Float64Array) || isOfState || !equalsBefore(out)) isSettled = true;
    else if (!equalsBefore(result)) {
      const message = `\`${name}\` returned a new vector and left \`${output}\` unchanged, but its result is ignored`;
      throw new PluginFault(`${message}; write into the argument, as in \`${output}.set(result)\``);
    }
    return result;
  };
}
