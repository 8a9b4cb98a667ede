/** Replaces snippets, Markdown and location links for a client that has not announced them, as LSP 3.17 requires. */
import {
  type ClientCapabilities,
  type CompletionItem,
  type Connection,
  type Hover,
  InsertTextFormat,
  LocationLink,
  MarkupContent,
  type MarkupKind,
  ResponseError,
} from 'vscode-languageserver';

/** Call this before the handlers of the connection are registered. */
export function fitToClient(connection: Connection): void {
  let client: ClientCapabilities['textDocument'];
  const { onInitialize, onCompletion, onCompletionResolve, onHover, onSignatureHelp, onDefinition } = connection;
  connection.onInitialize = (handler) =>
    onInitialize((params, ...rest) => {
      client = params.capabilities.textDocument;
      return handler(params, ...rest);
    });

  function fitItem(item: CompletionItem): CompletionItem {
    const { snippetSupport, documentationFormat } = client?.completion?.completionItem ?? {};
    const fitted = fitDocumentation(item, documentationFormat);
    if (snippetSupport || item.insertTextFormat !== InsertTextFormat.Snippet || !item.textEdit) return fitted;
    const textEdit = { ...item.textEdit, newText: textOfSnippet(item.textEdit.newText) };
    return { ...fitted, insertTextFormat: InsertTextFormat.PlainText, textEdit };
  }

  connection.onCompletion = (handler) =>
    onCompletion(
      changing(handler, (found) =>
        Array.isArray(found) ? found.map(fitItem) : { ...found, items: found.items.map(fitItem) },
      ),
    );
  connection.onCompletionResolve = (handler) => onCompletionResolve(changing(handler, fitItem));
  connection.onHover = (handler) =>
    onHover(
      changing(handler, (hover: Hover) => ({ ...hover, contents: fit(hover.contents, client?.hover?.contentFormat) })),
    );
  connection.onSignatureHelp = (handler) =>
    onSignatureHelp(
      changing(handler, (help) => {
        const formats = client?.signatureHelp?.signatureInformation?.documentationFormat;
        const signatures = help.signatures.map((signature) => ({
          ...fitDocumentation(signature, formats),
          parameters: signature.parameters?.map((parameter) => fitDocumentation(parameter, formats)),
        }));
        return { ...help, signatures };
      }),
    );
  connection.onDefinition = (handler) =>
    onDefinition(
      changing(handler, (found) =>
        client?.definition?.linkSupport || !Array.isArray(found)
          ? found
          : found.map((one) => (LocationLink.is(one) ? { uri: one.targetUri, range: one.targetSelectionRange } : one)),
      ),
    );
}

type Answer<Result> = Exclude<Extract<Awaited<Result>, object>, ResponseError<unknown>>;

/** A handler whose answer is changed, unless it is an error or absent. */
function changing<Args extends unknown[], Result>(
  handler: (...args: Args) => Result,
  change: (answer: Answer<Result>) => Answer<Result>,
): (...args: Args) => Result {
  const changed = async (...args: Args) => {
    const answer = await handler(...args);
    return answer && !(answer instanceof ResponseError) ? change(answer as Answer<Result>) : answer;
  };
  return changed as (...args: Args) => Result;
}

function fit<Content>(content: Content, formats: readonly MarkupKind[] = []): Content | MarkupContent {
  if (formats.includes('markdown') || !MarkupContent.is(content) || content.kind !== 'markdown') return content;
  return { kind: 'plaintext', value: textOfMarkdown(content.value) };
}

const fitDocumentation = <Item extends { documentation?: string | MarkupContent }>(
  item: Item,
  formats: readonly MarkupKind[] | undefined,
): Item => (item.documentation ? { ...item, documentation: fit(item.documentation, formats) } : item);

/** Code keeps its text, and inline code its backticks. */
const textOfMarkdown = (markdown: string): string =>
  markdown.replace(
    /^```\w*\n([\s\S]*?)\n```$|(`[^`\n]*`)|\[([^\]\n]*)\]\([^)\s]*\)|\*\*([^*\n]+)\*\*|\\([!-/:-@[-`{-~])/gm,
    (_, ...parts: (string | undefined)[]) => parts.find((part) => part !== undefined) ?? '',
  );

/** Placeholders become their defaults, and choices their first value. */
function textOfSnippet(snippet: string): string {
  let depth = 0;
  return snippet.replace(/\\([$}\\])|\$\{\d+\|([^,|]*)[^|]*\|\}|\$\d+|\$\{\d+:?|\}/g, (token, escaped, choice) => {
    if (escaped !== undefined || choice !== undefined) return escaped ?? choice;
    if (token === '}' && depth === 0) return token;
    if (token === '}') depth--;
    else if (token.startsWith('${')) depth++;
    return '';
  });
}
