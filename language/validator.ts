/** Converts the issues of elaboration to diagnostics, with their quick fixes as data. */

import {
  type AstNode,
  AstUtils,
  type Cancellation,
  DefaultDocumentValidator,
  type DiagnosticInfo,
  GrammarUtils,
  isOperationCancelled,
  type LangiumCoreServices,
  type LangiumDocument,
  type Lexer,
  type ParseResult,
  URI,
  type ValidateSingleNodeOptions,
  type ValidationAcceptor,
} from 'langium';
import type { Diagnostic, Range } from 'vscode-languageserver';
import type { Fix, Issue } from '../runtime/api/issue.ts';
import { placeInMessage } from '../runtime/base/text/place-in-message.ts';
import type { BackgroundChecks } from './background/background-checks.ts';
import type { Catalogs } from './catalogs.ts';
import { DIAGNOSTIC_CODES } from './docs/diagnostics/list.ts';
import { elaboration } from './document-analysis.ts';
import type { AskClient } from './editor/client-abilities.ts';
import { pageUri } from './editor/reference-pages.ts';
import type { Model } from './generated/ast.ts';
import type { LogFault } from './guarded-lock.ts';
import { isDeleted } from './incremental/workspace.ts';
import { plainRuleName, wantedBy } from './parser-messages.ts';
import { readErrorOf } from './read-errors.ts';
import type { SpottedIssue } from './semantics/context.ts';
import { withoutEchoes } from './semantics/elaborate-file.ts';
import { finishedWithPauses } from './semantics/estimates/run-steps.ts';
import { ownFault } from './semantics/own-fault.ts';
import { spanOf } from './semantics/span.ts';
import { suppressWarnings } from './suppression/suppress-warnings.ts';
import { divisionComments } from './syntax/division-comments.ts';
import { explainCharacter } from './syntax/explain-character.ts';
import { explainParserError } from './syntax/explain-parser-error.ts';
import { issueOf } from './syntax/explained-error.ts';
import type { SyntaxIssue } from './syntax/syntax-spot.ts';
import type { Token } from './syntax/token.ts';
import { tokenBefore } from './syntax/token-before.ts';
import { followsFrom, unreadLines } from './syntax/unread-lines.ts';

/** Data of a diagnostic for its quick fixes. */
export interface DiagnosticData {
  readonly code: string;
  readonly hint?: string;
  readonly fixes: readonly Fix[];
}

export function checkModel(
  catalogs: Catalogs,
  background: BackgroundChecks,
  log: LogFault,
): (model: Model, accept: ValidationAcceptor, token: Cancellation.CancellationToken) => Promise<void> {
  return async (model, accept, token) => {
    const document = model.$document;
    if (!document) return;
    const error = readErrorOf(model);
    if (error) {
      accept('error', messageOf(error), {
        node: model,
        code: 'file/encoding',
        data: { code: 'file/encoding', hint: error.hint, fixes: [] },
      });
      return;
    }
    for (const issue of await issuesOf(document, catalogs, background, token)) {
      if (issue.cause) log('a check failed', issue.cause);
      accept(issue.severity, messageOf(issue), infoOf(issue));
    }
  };
}

async function issuesOf(
  document: LangiumDocument,
  catalogs: Catalogs,
  background: BackgroundChecks,
  token: Cancellation.CancellationToken,
): Promise<readonly SpottedIssue[]> {
  try {
    const { issues } = await finishedWithPauses(elaboration(document, catalogs(document)), token);
    await finishedWithPauses(background.listTasks(document), token);
    return withoutEchoes([...issues, ...background.issuesOf(document)]);
  } catch (error) {
    if (isOperationCancelled(error)) throw error;
    const model = document.parseResult.value as Model;
    return [ownFault(error, model.declarations[0] ?? model)];
  }
}

/** Appends the hint to the message, so that editors and terminals show both. */
export function messageOf({ message, hint }: Pick<SpottedIssue, 'message' | 'hint'>): string {
  return hint ? `${message}; ${hint}` : message;
}

function infoOf({ spot, code, message: text, hint, fixes, related = [] }: SpottedIssue): DiagnosticInfo<AstNode> {
  const data: DiagnosticData = { code, hint, fixes: fixes ?? [] };
  const relatedInformation = related.flatMap(({ node, message }) => {
    const range = (GrammarUtils.findNodeForProperty(node.$cstNode, 'name') ?? node.$cstNode)?.range;
    return range ? [{ location: { uri: AstUtils.getDocument(node).uri.toString(), range }, message }] : [];
  });
  const thrown = (code === 'plugin/fault' || code === 'python/model') && placeInMessage(text);
  if (thrown) {
    const start = { line: thrown.line - 1, character: 0 };
    const location = { uri: URI.file(thrown.path).toString(), range: { start, end: start } };
    relatedInformation.push({
      location,
      message: code === 'python/model' ? 'Python failed here' : 'the plugin threw here',
    });
  }
  const { node, property, index } = spot;
  const range = property === undefined ? rangeOfNode(node, spot.from, spot.to) : undefined;
  return { node, property: property, index, range, code, data, relatedInformation };
}

/** Codes of issues that are valid in a line with a syntax error, because they depend on one word only. */
const IS_OF_ONE_WORD = /^(?:unit\/unknown|number\/form)$/;

/** Drops the errors of Langium's linker, because elaboration reports unresolved names in more detail. */
export class SynclineDocumentValidator extends DefaultDocumentValidator {
  private readonly lexer: () => Lexer;
  private readonly background: () => BackgroundChecks;
  private readonly client: AskClient;
  private readonly catalogs: Catalogs;
  /**
   * The syntax errors of the document that is being checked. They are asked for twice, and the tokens before them take
   * long to find.
   */
  private explained: { readonly result: ParseResult; readonly errors: readonly Diagnostic[] } | undefined;

  constructor(
    services: LangiumCoreServices,
    background: () => BackgroundChecks,
    client: AskClient,
    catalogs: Catalogs,
  ) {
    super(services);
    this.lexer = () => services.parser.Lexer;
    this.background = background;
    this.client = client;
    this.catalogs = catalogs;
  }

  override async validateDocument(
    ...args: Parameters<DefaultDocumentValidator['validateDocument']>
  ): Promise<Diagnostic[]> {
    const [document] = args;
    if (isDeleted(document)) return [];
    this.explained = undefined;
    const found = await super.validateDocument(...args);
    this.explained = undefined;
    const divisions = divisionComments(document.textDocument.getText()).map(({ issue, start, end }) =>
      this.diagnosticOf(issue, rangeOfOffsets(document, start, end)),
    );
    const said = suppressWarnings([...found, ...divisions], document.textDocument, {
      codes: DIAGNOSTIC_CODES,
      isComplete: () => this.background().knowsAll(document),
      diagnosticOf: (issue, start, end) => this.diagnosticOf(issue, rangeOfOffsets(document, start, end)),
    });
    if (!this.client().showsVirtualDocuments) return [...said];
    const addressOf = (name: string): string => pageUri({ category: 'diagnostic', name }, document);
    return said.map((diagnostic) => ({ ...diagnostic, ...explained(diagnostic, addressOf) }));
  }

  /** Elaboration checks the whole model, so no checks are registered for single nodes. */
  protected override validateSingleNodeOptions(): ValidateSingleNodeOptions {
    return { validateNode: true, validateChildren: false };
  }

  protected override processLinkingErrors(_document: LangiumDocument, _diagnostics: Diagnostic[]): void {}

  protected override processLexingErrors({ lexerErrors, value }: ParseResult, diagnostics: Diagnostic[]): void {
    const document = value.$document?.textDocument;
    for (const error of lexerErrors) {
      if (!document) return;
      const { offset, length } = error;
      const start = document.positionAt(offset);
      if (diagnostics.some((said) => said.range.start.line === start.line)) continue;
      const issue: SyntaxIssue = issueOf(error) ?? explainCharacter(document.getText(), offset, length);
      const end = document.positionAt(offset + (issue.length ?? length));
      diagnostics.push(this.diagnosticOf(issue, { start, end }));
    }
  }

  /** At most one syntax error per line; errors that follow from the parser's recovery are dropped. */
  protected override processParsingErrors(result: ParseResult, diagnostics: Diagnostic[]): void {
    const lines = new Set(diagnostics.map(({ range }) => range.start.line));
    if (this.explained?.result !== result) this.explained = { result, errors: this.syntaxErrors(result) };
    const found = this.explained.errors.filter(({ range: { start } }) => {
      const isFirst = !lines.has(start.line);
      lines.add(start.line);
      return isFirst;
    });
    const { misread } = unreadLines(result.value as Model, lines);
    diagnostics.push(...found.filter(({ range }) => !misread.has(range.start.line)));
  }

  /** Drops most issues in lines with a syntax error. */
  protected override async validateAst(
    ...args: Parameters<DefaultDocumentValidator['validateAst']>
  ): Promise<Diagnostic[]> {
    const found = await super.validateAst(...args);
    if (found.length === 0) return found;
    const model = args[0] as Model;
    const said: Diagnostic[] = [];
    const result = model.$document?.parseResult;
    if (result) this.processLexingErrors(result, said);
    if (result) this.processParsingErrors(result, said);
    const wrong = new Set(said.map(({ range }) => range.start.line));
    const unread = unreadLines(model, wrong);
    return found.filter(({ range, code, data }) => {
      const { line } = range.start;
      // Without a fix, the issue depends on a place that the parser may have misread.
      if (IS_OF_ONE_WORD.test(String(code)) && (!wrong.has(line) || data.fixes.length > 0)) return true;
      return !wrong.has(line) && !followsFrom(unread, line, code, model.$document?.textDocument.getText(range) ?? '');
    });
  }

  private syntaxErrors(result: ParseResult): Diagnostic[] {
    const { parserErrors, value } = result;
    const document = AstUtils.getDocument(value);
    const [text, catalog] = [document.textDocument.getText(), this.catalogs(document)];
    let before = Number.NEGATIVE_INFINITY;
    const independent = parserErrors.filter(({ token }) => {
      const offset = isEnd(token) ? text.length : token.startOffset;
      const isNew = !isSoonAfter(before, offset, text);
      before = offset;
      return isNew;
    });
    // After a missing bracket, the parser reads the next line as the content of the bracket.
    const swallowed = new Set<number>();
    return independent.flatMap((error) => {
      if (swallowed.has(error.token.startLine ?? 0)) return [];
      const found = isEnd(error.token) ? undefined : error.token;
      const previous = tokenBefore(found?.startOffset ?? text.length, result, this.lexer());
      const rule = plainRuleName(error.context?.ruleStack?.at(-1) ?? '');
      const wanted = wantedBy(error.message);
      const issue = explainParserError({ message: error.message, wanted, found, previous, rule, text, catalog });
      const range = issue.span
        ? rangeOfOffsets(document, ...issue.span)
        : issue.isBehindPrevious
          ? lastCharacterOf(previous)
          : rangeOf(found, issue.length);
      if (found?.startLine && wanted === '(') swallowed.add(found.startLine);
      return [this.diagnosticOf(issue, range)];
    });
  }

  private diagnosticOf(issue: Issue, range: Range): Diagnostic {
    const { code, hint, fixes } = issue;
    const data: DiagnosticData = { code, hint, fixes: fixes ?? [] };
    const severity = SEVERITIES[issue.severity];
    return { severity, range, source: this.getSource(), code, message: messageOf(issue), data };
  }
}

/** Links the code to its reference page, in the editor or on the site. */
function explained({ code }: Diagnostic, addressOf: (code: string) => string): Pick<Diagnostic, 'codeDescription'> {
  if (!DIAGNOSTIC_CODES.includes(String(code))) return {};
  return { codeDescription: { href: addressOf(String(code)) } };
}

const SEVERITIES = { error: 1, warning: 2, info: 3 } as const;

function rangeOfNode(node: AstNode, from = 0, to = node): Range | undefined {
  const [first, last] = [spanOf(node), spanOf(to)];
  return first && last && rangeOfOffsets(AstUtils.getDocument(node), first.start + from, last.end);
}

const rangeOfOffsets = ({ textDocument }: LangiumDocument, start: number, end: number): Range => ({
  start: textDocument.positionAt(start),
  end: textDocument.positionAt(end),
});

const isEnd = (token: Token): boolean => token.tokenType.name === 'EOF' || !(token.startOffset >= 0);

const START: Range = { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };

function lastCharacterOf(token: Token | undefined): Range {
  if (!token) return START;
  const { end } = rangeOf(token);
  return { start: { line: end.line, character: Math.max(0, end.character - 1) }, end };
}

/** Minimum number of tokens between two errors; a closer one usually follows from the first. */
const BACK_ON_THE_WAY = 3;

function isSoonAfter(before: number, offset: number, text: string): boolean {
  if (!(before >= 0 && before < offset)) return false;
  const between = text.slice(before, offset).match(/\w+|[^\s\w]+/g) ?? [];
  return between.length < BACK_ON_THE_WAY;
}

/** The range of the whole token, or of its first characters. */
function rangeOf(token: Token | undefined, length?: number): Range {
  if (!token) return START;
  const { startLine = 1, startColumn = 1, endLine = 1, endColumn = 1 } = token;
  const start = { line: startLine - 1, character: startColumn - 1 };
  const end = length ? { ...start, character: start.character + length } : { line: endLine - 1, character: endColumn };
  return { start, end };
}
