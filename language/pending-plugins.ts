/**
 * Checks in the editor do not wait for a slow plugin. What they could not check is shown as information, and requests
 * that need it are repeated with the next catalog.
 */
import type { LangiumSharedCoreServices } from 'langium';
import type { Diagnostic } from 'vscode-languageserver';
import type { Catalog } from '../runtime/api/descriptor.ts';
import { isPendingError, isPendingMessage } from '../runtime/sdk/validation/pending-call.ts';
import type { DiagnosticData } from './validator.ts';

export const PENDING_CODE = 'plugin/pending';

const INFORMATION = 3;

/** Replaces the errors that only say that a plugin has not finished. */
export function withPendingAsInformation(diagnostics: readonly Diagnostic[], catalog: Catalog): readonly Diagnostic[] {
  return diagnostics.map((diagnostic) => {
    const message = pendingMessageOf(diagnostic, catalog);
    if (message === undefined) return diagnostic;
    const { needsSetup }: Partial<DiagnosticData> = diagnostic.data ?? {};
    const data: DiagnosticData = { code: PENDING_CODE, fixes: [], ...(needsSetup && { needsSetup }) };
    return { ...diagnostic, severity: INFORMATION, code: PENDING_CODE, message, data };
  });
}

function pendingMessageOf({ code, message, data }: Diagnostic, catalog: Catalog): string | undefined {
  // The cause is not known here. If it is an error, the imported file shows it.
  if (code === 'import/broken' && catalog.pending?.()) return 'this import is checked when the plugins have finished';
  const { hint = '' }: Partial<DiagnosticData> = data ?? {};
  return [hint, String(message).replace(hint && `; ${hint}`, '')].find(isPendingMessage);
}

/** Repeats `answer` while plugins work in the background, until its result is complete. */
export async function withPluginReplies<T>(
  { workspace }: Pick<LangiumSharedCoreServices, 'workspace'>,
  catalogOf: () => Catalog,
  answer: (catalog: Catalog) => T | Promise<T>,
  isComplete: (result: T) => boolean = () => false,
): Promise<T> {
  for (;;) {
    const catalog = catalogOf();
    const pending = () => catalog.pending?.() ?? catalogOf().pending?.();
    try {
      const result = await answer(catalog);
      if (!pending() || isComplete(result)) return result;
    } catch (error) {
      if (!pending() || !isPendingError(error)) throw error;
    }
    await pending()?.replaced;
    // Waits for the build with the new catalog.
    await workspace.WorkspaceLock.read(() => {});
  }
}
