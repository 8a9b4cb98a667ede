/**
 * Limits the errors about missing data sets, plugins and PyTorch, which are normal in a fresh clone: a closed file
 * shows none, and an open file shows one for each remedy. Plans and the command line still see all of them.
 */
import type { Connection, Diagnostic } from 'vscode-languageserver';
import type { DiagnosticData } from '../language/validator.ts';

const dataOf = ({ data }: Diagnostic): Partial<DiagnosticData> => data ?? {};

export function limitSetupErrors(connection: Connection, isOpen: (uri: string) => boolean): void {
  const { sendDiagnostics } = connection;
  connection.sendDiagnostics = (params) => {
    const { uri, diagnostics } = params;
    const setupErrors = isOpen(uri) ? diagnostics.filter((one) => dataOf(one).needsSetup) : [];
    const others = diagnostics.filter((one) => !dataOf(one).needsSetup);
    return sendDiagnostics({ ...params, diagnostics: [...mergeByHint(setupErrors, uri), ...others] });
  };
}

/** Later errors with the same hint become related locations of the first. */
function mergeByHint(errors: readonly Diagnostic[], uri: string): readonly Diagnostic[] {
  return [...new Set(errors.map((error) => dataOf(error).hint))].map((hint) => {
    const [first, ...rest] = errors.filter((error) => dataOf(error).hint === hint);
    const relatedInformation = rest.map(({ range, message }) => ({
      location: { uri, range },
      message: String(message).replace(`; ${hint}`, ''),
    }));
    return { ...first, relatedInformation };
  });
}
