/**
 * The warnings of a run about states that its text does not show: one for each iteration of a loop, a new one in the
 * middle of the run, or a `step` that lags behind. Any body can cause them, also deep inside a compressor, so they are collected for the whole run.
 */
import type { Note } from '../../../api/note.ts';
import { warningNote } from '../../../base/notes/note.ts';

/** By their texts. */
let collected: Map<string, Note> | undefined;

export function withStateNotes<T>(train: () => T): { readonly result: T; readonly notes: readonly Note[] } {
  const outer = collected;
  const notes = new Map<string, Note>();
  collected = notes;
  try {
    return { result: train(), notes: [...notes.values()] };
  } finally {
    collected = outer;
  }
}

function add(note: Note): void {
  collected?.set(note.text, note);
}

const LOCAL_STEPS =
  'remove the loop and take one local step per step, as in `x = inner(x, gradientAt(x))` followed by `if (step + 1) mod 5 == 0 { x = average(x) }`';
const OWN_STEPS =
  'remove the loop and make each iteration a step of its own, or keep the memory in a `state` that is declared before the loop';

const CALL_FOR_EACH = 'to keep a state for each case, write a call for each in the branches of an `if`';

/** `subject` names what remembers, and `statement` is the text of the call's statement. */
export function warnOfStatePerIteration(subject: string, statement: string, isOptimizer: boolean): void {
  add(
    warningNote(
      'method/state-per-iteration',
      `${subject} has a separate state in each iteration of the loop around \`${statement}\`, although each iteration continues from the result of the previous one; for one state, ${isOptimizer ? LOCAL_STEPS : OWN_STEPS}`,
    ),
  );
}

export function warnOfStatePerCall(subject: string, [first, second]: readonly string[], isOptimizer: boolean): void {
  const places = first === second ? `each \`${first}\`` : `\`${first}\` and in \`${second}\``;
  const advice = isOptimizer
    ? 'choose the gradient first and call the optimizer in one place; for separate states, pass it as two parameters'
    : 'move the call out of the `if`';
  add(
    warningNote(
      'method/state-per-call',
      `${subject} has a separate state in ${places}, although these calls work on the same vector; for one state, ${advice}`,
    ),
  );
}

export function warnOfCountedCalls(category: string): void {
  add(
    warningNote(
      'method/step-counts-calls',
      `\`step\` in the ${category} counts its calls, and the optimizer does not call it in every step; for the step of the run, call it in the optimizer with \`step\` as an argument; for the calls, count them in a \`state\``,
    ),
  );
}

export function warnOfCountPerIteration(subject: string, statement: string): void {
  add(
    warningNote(
      'method/step-counts-calls',
      `the \`step\` of ${subject}, and so its schedule, advances once for the whole loop around \`${statement}\`, not in each iteration; to state which you mean, compute the rate in the body from a parameter \`rate: schedule\`, as in \`sgd(lr * rate(step))\`, or \`sgd(lr * rate(5 * step + k))\` in \`for k in 0 ..< 5\``,
    ),
  );
}

/** `cause` completes "whenever". */
export function warnOfLostState(subject: string, statement: string, cause: string, advice = CALL_FOR_EACH): void {
  add(
    warningNote(
      'method/state-lost',
      `${subject} cannot keep its state in \`${statement}\` whenever ${cause}; ${advice}`,
    ),
  );
}
