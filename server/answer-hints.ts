/** Answers requests for inlay hints. Langium would hold the lock of the workspace, and with it the next key, until the slowest label is known. */
import { DocumentState } from 'langium';
import { createServerRequestHandler, type LangiumSharedServices } from 'langium/lsp';
import { type Connection, type InlayHintParams, ResponseError } from 'vscode-languageserver';
import { SynclineInlayHintProvider } from '../language/editor/hints/inlay-hints.ts';
import { faultLog } from '../language/guarded-lock.ts';

/** Replaces the handler of Langium, so it must be called after `startLanguageServer`. */
export function answerHints(connection: Connection, shared: LangiumSharedServices): void {
  const log = faultLog(shared);
  const begin = createServerRequestHandler(
    ({ lsp }, document, params: InlayHintParams, token) => {
      const provider = lsp?.InlayHintProvider;
      return provider instanceof SynclineInlayHintProvider ? provider.beginHints(document, params, token) : undefined;
    },
    shared,
    DocumentState.Validated,
  );
  connection.languages.inlayHint.on(async (params, token) => {
    const begun = await begin(params, token);
    if (!begun || begun instanceof ResponseError) return begun as ResponseError<void> | null;
    return begun.hints.catch((error) => {
      log('a request failed', error);
      return null;
    });
  });
}
