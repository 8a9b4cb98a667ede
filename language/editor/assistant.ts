/** Answers the tools that VS Code gives to language models, except for runs, which are not the task of this process. */
import { URI } from 'langium';
import { writeChecked } from '../../runtime/report/assistant/write-issues.ts';
import type { Catalogs } from '../catalogs.ts';
import { adviceOf, describeName, searchReference } from '../docs/ask-reference.ts';
import type { SynclineServices } from '../module.ts';
import { analyzeOpened } from '../plan-request.ts';
import { catalogAt } from './navigation/reference-pages.ts';

export const ASSIST_REQUEST = 'syncline/assist';

/** `uri` is an open file: the one to check, or the one whose kinds the reference has. */
export type AssistQuestion =
  | { readonly tool: 'check'; readonly uri: string }
  | { readonly tool: 'describe'; readonly name: string; readonly uri?: string }
  | { readonly tool: 'search'; readonly query: string; readonly uri?: string };

export async function answerAssistant(
  question: AssistQuestion,
  services: SynclineServices,
  catalogs: Catalogs,
): Promise<string> {
  if (question.tool === 'check') {
    const { planned, issues, text } = await analyzeOpened(services, URI.parse(question.uri), catalogs);
    return writeChecked({ issues, text, experiments: planned?.plan.experiments }, adviceOf);
  }
  const catalog = catalogAt(question.uri, catalogs);
  return question.tool === 'describe' ? describeName(question.name, catalog) : searchReference(question.query, catalog);
}
