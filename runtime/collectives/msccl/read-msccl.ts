/** Reads a collective from an XML file of MSCCL. */

import type { Collective } from '../../api/collective.ts';
import type { Schedule } from '../../api/schedule.ts';
import { readProgram } from './program.ts';
import { proveProgram } from './prove.ts';
import { scheduleOf } from './to-schedule.ts';

/** @throws FileError with the place in `text`, if it is not a program or does not compute its collective. */
export function readMsccl(text: string): Schedule & { readonly collective: Collective } {
  const program = readProgram(text);
  return { ...scheduleOf(program, proveProgram(program)), collective: program.collective };
}
