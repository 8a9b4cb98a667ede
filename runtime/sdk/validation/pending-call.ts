/**
 * A call of a plugin that continues in the background of an editor. Checks handle it like any fault, and turn it into
 * findings with their own codes, so it is recognized by its message (`language/pending-plugins.ts`).
 */
import { PluginFault } from './plugin-fault.ts';

const PENDING = 'the check continues when it has finished';

export class PendingCall extends PluginFault {
  constructor() {
    super(`it runs in the background; ${PENDING}`);
  }
}

export const loadingMessage = (module: string): string => `the plugin \`${module}\` is being loaded; ${PENDING}`;

export const isPendingMessage = (message: string): boolean => message.includes(PENDING);

/** Also after a body or a guard has wrapped the error. */
export const isPendingError = (error: unknown): boolean => error instanceof Error && isPendingMessage(error.message);
