/** Issues as text: `file:line:column: error[code]: message`, with the hint below. Lines and columns count from 1. */
import pc from 'picocolors';
import type { Fix, Severity } from '../runtime/api/issue.ts';
import type { Place } from '../runtime/api/plan.ts';
import { githubAnnotation } from './github-annotation.ts';
import type { LoadedFile } from './load-file.ts';
import { plainText } from './plain-text.ts';

/** `showsFixes` adds a line for each safe fix. */
export function formatIssues({ file, issues }: LoadedFile, colors: boolean, { showsFixes = false } = {}): string {
  const { bold, dim, red, yellow, cyan } = pc.createColors(colors);
  const paint: Record<Severity, (text: string) => string> = { error: red, warning: yellow, info: cyan };
  return (
    issues
      .map(({ place, setting, severity, code, message, hint, fixes: [fix] = [] }) => {
        const where = setting ? `--set ${setting.name}=${setting.value}:` : `${file}:${startOf(place)}:`;
        const what = `${paint[severity](`${severity}[${code}]`)}: ${plainText(message)}`;
        const hintLine = hint ? `  ${dim('hint:')} ${plainText(hint)}\n` : '';
        const fixLine = showsFixes && fix?.isCertain ? `  ${dim('safe fix:')} ${plainText(fix.title)}\n` : '';
        return `${bold(plainText(where))} ${what}\n${hintLine}${fixLine}`;
      })
      // An invalid `--set` is found in each experiment.
      .filter((text, i, all) => all.indexOf(text) === i)
      .join('')
  );
}

const startOf = ({ startLine, startCharacter }: Place): string => `${startLine + 1}:${startCharacter + 1}`;

export function annotationsOf({ file, issues }: LoadedFile): string {
  return issues
    .map(({ place, severity, code, message, hint }) =>
      githubAnnotation({
        severity,
        file,
        line: place.startLine + 1,
        column: place.startCharacter + 1,
        title: code,
        message: hint ? `${message}\n${hint}` : message,
      }),
    )
    .join('');
}

/** Issues as JSON, with quick fixes; lines and columns count from 1. */
export function issuesAsJson({ file, issues }: LoadedFile) {
  return issues.map(({ place, severity, code, message, hint, fixes }) => ({
    file,
    line: place.startLine + 1,
    column: place.startCharacter + 1,
    endLine: place.endLine + 1,
    endColumn: place.endCharacter + 1,
    severity,
    code,
    message,
    ...(hint && { hint }),
    ...(fixes && { fixes: fixes.map(fixAsJson) }),
  }));
}

function fixAsJson({
  isAmbiguous: _,
  copiesArguments: __,
  ...fix
}: Fix): Fix & { readonly applicability: 'safe' | 'suggestion' } {
  return { ...fix, applicability: fix.isCertain ? 'safe' : 'suggestion' };
}

export const hasErrors = ({ issues }: LoadedFile): boolean => issues.some(({ severity }) => severity === 'error');
