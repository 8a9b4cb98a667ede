/** The function `myKind`, a plugin for Syncline. */
import { defineFunction, definePlugin } from 'syncline/plugin';

export const myKind = defineFunction({
  name: 'myKind',
  // TODO: describe the result and each parameter.
  doc: 'The geometric mean of a list of positive numbers.',
  params: [{ name: 'values', takes: 'numbers', doc: 'At least one positive number.' }],
  gives: 'real',
  // TODO: compute the result from the arguments alone. An exception becomes an error at the call.
  apply(values) {
    if (values.length === 0 || values.some((value) => value <= 0)) throw new Error('expected positive numbers');
    return Math.exp(values.reduce((sum, value) => sum + Math.log(value), 0) / values.length);
  },
});

export default definePlugin({ apiVersion: 1, functions: [myKind] });
