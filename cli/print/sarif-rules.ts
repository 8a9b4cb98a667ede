/**
 * SARIF rules for the codes of issues, with the descriptions of `docs/reference/diagnostics.md`. GitHub shows them with each
 * alert and sorts by `precision` and `problem.severity`.
 */
import { describeDiagnostic } from '../../language/docs/diagnostics/describe-diagnostic.ts';
import { DIAGNOSTICS } from '../../language/docs/diagnostics/list.ts';
import { anchorOfCode } from '../../language/docs/reference-paths.ts';
import manifest from '../../package.json' with { type: 'json' };
import type { Severity } from '../../runtime/api/issue.ts';
import { repositoryOf } from '../../runtime/base/text/repository.mjs';

export const LEVELS: Readonly<Record<Severity, 'error' | 'warning' | 'note'>> = {
  error: 'error',
  warning: 'warning',
  info: 'note',
};

const PROBLEMS: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', info: 'recommendation' };

const HOME = repositoryOf(manifest);

/** Until a publisher sets the repository, this is the page that the language server provides. */
const pageOf = (code: string): string =>
  HOME ? `${HOME}/blob/main/docs/reference/diagnostics.md` : `syncline-reference:/diagnostic/${encodeURI(code)}.md`;

/** `severity` is that of the first issue with the code. */
export function ruleOf(id: string, severity: Severity) {
  const doc = DIAGNOSTICS.find(({ code }) => code === id);
  const when = doc ? sentence(doc.when) : `A plugin reports \`${id}\`.`;
  return {
    id,
    shortDescription: messageOf(plain(when)),
    fullDescription: messageOf(plain(doc ? `${when} ${doc.why}` : when)),
    help: {
      ...messageOf(plain(doc?.fix ?? 'The message says what was expected and what was found.')),
      ...(doc && { markdown: doubled(describeDiagnostic(doc)) }),
    },
    helpUri: doc ? `${pageOf(id)}#${anchorOfCode(id)}` : pageOf(id),
    defaultConfiguration: { level: LEVELS[severity] },
    properties: { tags: [id.split('/')[0]], precision: 'very-high', 'problem.severity': PROBLEMS[severity] },
  };
}

/** A text without placeholders such as `{0}`. Other braces are written twice (section 3.11.5 of the standard). */
export const messageOf = (text: string) => ({ text: doubled(text) });

const doubled = (text: string): string => text.replace(/[{}]/g, '$&$&');

const sentence = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Removes backticks. */
const plain = (text: string): string => text.replaceAll('`', '');
