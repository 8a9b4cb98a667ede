/** Converts an error of a running body to a finding, like those of all descriptors. */

import type { Finding } from '../api/issue.ts';
import { BodyError } from '../base/compiler/interpreter.ts';
import { EvaluationError } from '../base/expr/evaluate.ts';
import { FunctionError } from '../base/expr/evaluation-error.ts';

/** Throws for errors that are not caused by the body. */
export function asFinding(error: unknown): Finding {
  if (error instanceof BodyError) {
    const { code, message, hint, at, cause } = error;
    const inFunction = cause instanceof FunctionError && { name: cause.place.name, statement: cause.place.at };
    return { code, message, ...(hint && { hint }), statement: at, ...(inFunction && { inFunction }) };
  }
  if (error instanceof EvaluationError) return { code: 'body/value', message: error.message };
  throw error;
}
