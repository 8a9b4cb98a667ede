/** The options of Node that processes of the runtime inherit. */

/** These evaluate the caller's script, so a process with them would run it again instead of its own file. */
const EVALUATES = /^(?:-e|-p|-pe|--eval|--print|--input-type)(?:=|$)/;

export function inheritedFlags(flags: readonly string[] = process.execArgv): readonly string[] {
  const isCode = (flag: string, previous = ''): boolean =>
    EVALUATES.test(previous) && !previous.includes('=') && !EVALUATES.test(flag);
  return flags.filter((flag, i) => !EVALUATES.test(flag) && !isCode(flag, flags[i - 1]));
}
