/**
 * The names of functions in plans. Where overloads or declarations can share a name, a prefix tells them apart:
 * `list.sort`, `fn.gcd`, `plugin.linearProgram`.
 */
import type { Expr } from '../../api/expr.ts';

export const listCallName = (name: string): string => `list.${name}`;
export const declaredCallName = (name: string): string => `fn.${name}`;
export const pluginCallName = (name: string): string => `plugin.${name}`;

export const isDeclaredCall = ({ fn }: { readonly fn: string }): boolean => fn.startsWith('fn.');
export const isPluginCall = ({ fn }: { readonly fn: string }): boolean => fn.startsWith('plugin.');

/** The name in the source text. */
export const writtenName = (callName: string): string => callName.slice(callName.indexOf('.') + 1);

/** Whether it is a call of the `fn` that contains it. */
export const isRecursiveCall = (expr: Expr): boolean => expr.op === 'call' && isDeclaredCall(expr) && !expr.definition;
