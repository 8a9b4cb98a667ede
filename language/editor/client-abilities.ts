/** Optional features of the connected editor. */
import type { LangiumSharedServices } from 'langium/lsp';
import { UNNECESSARY } from '../suppression/suppress-warnings.ts';

export interface ClientAbilities {
  /** Shows documents that the server provides: reference pages. */
  readonly showsVirtualDocuments: boolean;
  /** Client commands that answers may call; `undefined` if the client does not list them. */
  readonly commands: readonly string[] | undefined;
  /** Shows `$(play)` in a title as an icon, as VS Code does; other clients send `icons: false`. */
  readonly drawsIcons: boolean;
  /** Asks for the documentation of a completion item when it shows it. */
  readonly resolvesDocumentation: boolean;
  /** Greys out the text of diagnostics that are tagged as unnecessary. */
  readonly fadesText: boolean;
}

const NONE: ClientAbilities = {
  showsVirtualDocuments: false,
  commands: undefined,
  drawsIcons: true,
  resolvesDocumentation: false,
  fadesText: false,
};

/** The answer is complete after the `initialize` request. */
export type AskClient = () => ClientAbilities;

export const NO_CLIENT: AskClient = () => NONE;

export function clientAbilities({ lsp }: LangiumSharedServices): AskClient {
  let known = NONE;
  lsp.LanguageServer.onInitialize(({ capabilities, initializationOptions }) => {
    const { commands, icons } = (initializationOptions ?? {}) as {
      readonly commands?: unknown;
      readonly icons?: unknown;
    };
    const resolved = capabilities.textDocument?.completion?.completionItem?.resolveSupport;
    known = {
      showsVirtualDocuments: capabilities.workspace?.textDocumentContent !== undefined,
      commands: Array.isArray(commands) ? commands.map(String) : undefined,
      drawsIcons: icons !== false,
      resolvesDocumentation: resolved?.properties.includes('documentation') ?? false,
      fadesText: capabilities.textDocument?.publishDiagnostics?.tagSupport?.valueSet.includes(UNNECESSARY) ?? false,
    };
  });
  return () => known;
}
