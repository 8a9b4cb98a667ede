/** An error in a plugin, never in this program. Code that catches it names the plugin and continues without it. */

import type { SourcePlace } from '../../api/descriptor.ts';
import { EvaluationError } from '../../base/expr/evaluate.ts';
import { atPlace } from '../../base/text/place-in-message.ts';

/** The message is one sentence about the plugin, usually without its name. The hint says how to fix it. */
export class PluginFault extends EvaluationError {
  override readonly code = 'run/plugin';
  readonly hint?: string;
  /** The kind with the error, to find it in the file of the plugin. */
  readonly kind?: string;

  /** Position in a file, if it is known. Line and column count from 1. */
  readonly at?: FaultPlace;
  /** Whether the message includes the name of the plugin. */
  isNamed = false;

  constructor(message: string, { hint, kind, at }: Omit<FaultData, 'message'> = {}) {
    super(message);
    this.hint = hint;
    this.kind = kind;
    this.at = at;
  }
}

/** The hint of a fault that only says that a result is too large for the checker. */
export const LEFT_TO_THE_RUN = 'the run checks it';

export type FaultPlace = SourcePlace;

/** The error as plain data, for other processes. */
export interface FaultData {
  readonly message: string;
  readonly hint?: string;
  readonly kind?: string;
  readonly at?: FaultPlace;
}

export function dataOfFault({ message, hint, kind, at }: PluginFault): FaultData {
  return { message, ...(hint && { hint }), ...(kind && { kind }), ...(at && { at }) };
}

/** An exception as one line of text. */
export function thrownText(thrown: unknown): string {
  const text = thrown instanceof Error ? thrown.message || thrown.name : String(thrown);
  return text.split('\n')[0].trim() || 'nothing';
}

/**
 * `threw: no luck (at /home/me/star.ts:12)`. The place is the first call in a file of the plugin, otherwise in a
 * package. Plugins are modules, whose calls have URLs in a stack trace; Syncline's own calls have paths.
 */
export function threw(thrown: unknown): string {
  const stack = thrown instanceof Error ? (thrown.stack ?? '') : '';
  const calls = [...stack.matchAll(/^ +at (?:.*? \()?(file:\S+?):(\d+):\d+\)?$/gm)];
  const found = calls.find(([, url]) => !url.includes('/node_modules/')) ?? calls[0];
  return `threw: ${thrownText(thrown)}${found ? atPlace({ url: found[1], line: Number(found[2]) }) : ''}`;
}
