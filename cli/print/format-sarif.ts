/**
 * Issues as SARIF 2.1.0 (OASIS Standard, 27 March 2020) for code scanning services. Each code that occurs is a rule;
 * quick fixes are included. As SARIF requires, lines and columns count from 1, columns count UTF-16 code units, and
 * ends are exclusive.
 */

import type { LoadedFile, LoadedIssue } from '../../driver/load-file.ts';
import type { Fix } from '../../runtime/api/issue.ts';
import type { Place } from '../../runtime/api/plan.ts';
import { LEVELS, messageOf, ruleOf } from './sarif-rules.ts';

/** A log with one run. */
export function formatSarif(files: readonly LoadedFile[], version: string): string {
  const issues = files.flatMap((file) => file.issues);
  const ids = [...new Set(issues.map(({ code }) => code))].sort();
  const rules = ids.map((id) => ruleOf(id, issues.find(({ code }) => code === id)?.severity ?? 'error'));
  const log = {
    $schema: 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'syncline', version, rules } },
        columnKind: 'utf16CodeUnits',
        artifacts: files.map(({ file }) => ({ location: locationOf(file), sourceLanguage: 'syncline' })),
        results: files.flatMap(({ file, issues }) => issues.map((issue) => resultOf(file, issue, ids))),
      },
    ],
  };
  return `${JSON.stringify(log, null, 2)}\n`;
}

function resultOf(file: string, { code, severity, message, hint, place, fixes = [] }: LoadedIssue, ids: string[]) {
  return {
    ruleId: code,
    ruleIndex: ids.indexOf(code),
    level: LEVELS[severity],
    message: messageOf(hint ? `${message}; ${hint}` : message),
    locations: [{ physicalLocation: { artifactLocation: locationOf(file), region: regionOf(place) } }],
    ...(fixes.length > 0 && { fixes: fixes.map((fix) => fixOf(file, place, fix)) }),
  };
}

function fixOf(file: string, place: Place, { title, replacement, insertion }: Fix) {
  const change = { deletedRegion: regionOf(place), insertedContent: { text: replacement } };
  const insertions = (insertion ? [insertion] : []).map(({ line, column, text }) => ({
    deletedRegion: { startLine: line, startColumn: column, endLine: line, endColumn: column },
    insertedContent: { text },
  }));
  return {
    description: messageOf(title),
    artifactChanges: [{ artifactLocation: locationOf(file), replacements: [change, ...insertions] }],
  };
}

/**
 * The URI of a path. Relative paths stay relative to the working directory. Windows paths can begin with a drive or a
 * server name.
 */
function locationOf(file: string) {
  const [, drive = '', rest] = /^([A-Za-z]:(?=[\\/]))?(.*)$/s.exec(file) ?? [];
  const path = rest.replaceAll('\\', '/').replace(/^(?:\.\/+)+/, '');
  const uri = path.split('/').map(encodeURIComponent).join('/');
  if (drive) return { uri: `file:///${drive}${uri}` };
  if (/^\\\\[^\\]/.test(file)) return { uri: `file:${uri}` };
  return { uri: path.startsWith('/') ? `file://${uri}` : uri };
}

function regionOf({ startLine, startCharacter, endLine, endCharacter }: Place) {
  return {
    startLine: startLine + 1,
    startColumn: startCharacter + 1,
    endLine: endLine + 1,
    endColumn: endCharacter + 1,
  };
}
