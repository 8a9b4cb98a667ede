/**
 * Answers requests of the VS Code extension: reference pages, networks, schedules, numbers, and the tools of language
 * models.
 */
import { DocumentState, URI } from 'langium';
import type { Connection } from 'vscode-languageserver';
import { ADD_TEST_REQUEST, type AddTestAnswer, type AddTestQuestion } from '../../runtime/api/add-test-request.ts';
import type { NetworkQuestion } from '../../runtime/api/network-picture.ts';
import { WRITE_REQUEST, type WriteQuestion } from '../../runtime/api/write-request.ts';
import type { NumberQuestion } from '../../runtime/api/written-number.ts';
import type { Catalogs } from '../catalogs.ts';
import type { SynclineServices } from '../module.ts';
import { withPluginReplies } from '../pending-plugins.ts';
import { readBuilt } from '../read-built.ts';
import { ASSIST_REQUEST, type AssistQuestion, answerAssistant } from './assistant.ts';
import { catalogAt, listPages, REFERENCE_REQUEST } from './navigation/reference-pages.ts';
import { answerNetwork, answerSchedule, NETWORK_REQUEST, SCHEDULE_REQUEST } from './network/answer.ts';
import { NUMBER_REQUEST, numberAt } from './number-at.ts';
import { answerWrite } from './write/answer.ts';

/** `flush` starts the builds that are delayed, so that the answer is about the newest text. */
export function answerRequests(
  connection: Connection,
  services: SynclineServices,
  catalogs: Catalogs,
  flush: () => void,
): void {
  const { shared } = services;
  connection.onRequest(ASSIST_REQUEST, async (question: AssistQuestion) => {
    flush();
    await shared.workspace.WorkspaceManager.ready;
    return answerAssistant(question, services, catalogs);
  });
  connection.onRequest(REFERENCE_REQUEST, async ({ uri }: { readonly uri?: string }) => {
    await shared.workspace.WorkspaceManager.ready;
    return listPages(catalogAt(uri, catalogs), uri);
  });
  connection.onRequest(NETWORK_REQUEST, async (question: NetworkQuestion, token) => {
    flush();
    // The builds begin after this, before the answer asks for the text.
    await shared.workspace.WorkspaceManager.ready;
    return withPluginReplies(
      shared,
      () => catalogAt(question.uri, catalogs),
      () => answerNetwork(question, shared, catalogs, token),
      ({ picture }) => picture !== undefined || token.isCancellationRequested,
    );
  });
  connection.onRequest(NUMBER_REQUEST, async ({ uri, position }: NumberQuestion) => {
    flush();
    const address = URI.parse(uri);
    await shared.workspace.DocumentBuilder.waitUntil(DocumentState.Linked, address);
    const document = shared.workspace.LangiumDocuments.getDocument(address);
    return document ? numberAt(document, position, catalogs(document)) : null;
  });
  connection.onRequest<AddTestAnswer, never>(ADD_TEST_REQUEST, async ({ uri, line, ...choices }: AddTestQuestion) => {
    flush();
    await shared.workspace.WorkspaceManager.ready;
    const address = URI.parse(uri);
    const write = await readBuilt(shared, address, async () => {
      const document = shared.workspace.LangiumDocuments.getDocument(address);
      return document && services.testWriter(document, line);
    });
    return write?.(choices) ?? { refusal: 'Open a Syncline file to test one of its methods.' };
  });
  connection.onRequest(WRITE_REQUEST, (question: WriteQuestion) =>
    answerWrite(question, services.syncline.parser.LangiumParser, catalogAt(question.uri, catalogs)),
  );
  connection.onRequest(SCHEDULE_REQUEST, (question: NetworkQuestion, token) =>
    withPluginReplies(
      shared,
      () => catalogAt(question.uri, catalogs),
      () => answerSchedule(question, shared, catalogs, token),
      ({ schedule }) => schedule !== undefined || token.isCancellationRequested,
    ),
  );
}
