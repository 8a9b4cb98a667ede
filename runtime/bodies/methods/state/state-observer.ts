/** Turns what the instances of one call report about their states into warnings. */
import type { InstructionOf } from '../program.ts';
import { type Machine, withoutIteration } from '../run/machine.ts';
import type { StateObserver } from '../words/word.ts';
import { feedbackDepths } from './feedback-loops.ts';
import { warnOfLostState, warnOfStatePerIteration } from './state-notes.ts';

export function createStateObserver(call: InstructionOf<'call'>, machine: Machine): StateObserver {
  /** The first pass with a state, among those that differ only in the iteration of one loop. */
  const firstPasses = new Map<string, number>();
  const statement = (): string => machine.textAt?.(call.at) ?? call.word.name;
  return {
    onState(subject) {
      const { program, pass } = machine;
      machine.callsRemember = true;
      for (const depth of pass === 0 ? [] : feedbackDepths(program, call)) {
        const key = `${depth} ${withoutIteration(pass, depth)}`;
        if (!firstPasses.has(key)) firstPasses.set(key, pass);
        else if (firstPasses.get(key) !== pass)
          warnOfStatePerIteration(subject, statement(), call.word.calls === 'optimizer');
      }
    },
    onLoss: (subject, cause) => warnOfLostState(subject, statement(), cause),
  };
}
