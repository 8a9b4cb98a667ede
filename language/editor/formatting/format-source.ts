/** Formats a text that is not open in an editor. It only parses, so it needs no imports, data files or plugins. */
import { EmptyFileSystem, type LangiumSharedCoreServices, URI } from 'langium';
import { createPlainServices } from '../../plain-services.ts';
import { applyChanges, formatChanges } from './format-text.ts';

/** Returns `undefined` for a text with syntax errors. */
export type FormatSource = (text: string) => string | undefined;

export function createSourceFormatter(
  { workspace }: LangiumSharedCoreServices = createPlainServices(EmptyFileSystem, {
    kinds: [],
    find: () => undefined,
  }).shared,
): FormatSource {
  return (text) => {
    const document = workspace.LangiumDocumentFactory.fromString(text, URI.parse('syncline:/formatted.syncline'));
    const { lexerErrors, parserErrors } = document.parseResult;
    return lexerErrors.length + parserErrors.length > 0 ? undefined : applyChanges(text, formatChanges(document));
  };
}
