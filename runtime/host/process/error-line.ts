/** Finds the line with the error in the standard error output of a process that has ended. */

const ERROR_LINE = /^(?:FATAL ERROR|Uncaught|\w*Error)\b.*:\s*\S/;

/** The last line that names an error, otherwise the last line that is not a stack frame; empty if there is none. */
export function errorLineOf(stderr: string): string {
  const lines = stderr
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !/^at /.test(line) && !/^Node\.js v/.test(line));
  return lines.findLast((line) => ERROR_LINE.test(line)) ?? lines.at(-1) ?? '';
}
