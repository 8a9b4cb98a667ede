/** The code actions that add a test. VS Code asks for the choices; other editors get an action for each likely choice. */
import type { Cancellation, LangiumDocument } from 'langium';
import {
  type CodeAction,
  CodeActionKind,
  type CodeActionParams,
  CodeActionTriggerKind,
  TextEdit,
} from 'vscode-languageserver';
import { ADD_TEST_COMMAND } from '../../../runtime/api/add-test-request.ts';
import { code } from '../../semantics/issues.ts';
import type { ClientAbilities } from '../client-abilities.ts';
import { methodAt } from './tested-method.ts';
import type { TestWriter } from './write-test.ts';

/** Each offer costs a check of the file's declarations. */
const MAX_REFERENCES = 3;

export async function addTestActions(
  document: LangiumDocument,
  { range, context }: Pick<CodeActionParams, 'range' | 'context'>,
  client: ClientAbilities,
  writer: TestWriter,
  token: Cancellation.CancellationToken,
): Promise<CodeAction[]> {
  const { line } = range.start;
  const declaration = methodAt(document, line);
  // A light bulb on every line of the body would distract.
  const isWanted =
    context.triggerKind === CodeActionTriggerKind.Invoked || declaration?.$cstNode?.range.start.line === line;
  if (!declaration || !isWanted) return [];
  const uri = String(document.uri);
  const name = code(declaration.name);
  const kind = CodeActionKind.Refactor;
  const title = `Add a test of ${name}`;
  if (client.commands?.includes(ADD_TEST_COMMAND))
    return [{ title: `${title}…`, kind, command: { title, command: ADD_TEST_COMMAND, arguments: [uri, line] } }];

  const end = document.textDocument.positionAt(document.textDocument.getText().length);
  const appending = (text: string) => ({ kind, edit: { changes: { [uri]: [TextEdit.insert(end, text)] } } });
  const write = writer(document, line);
  const laws = await write({});
  // The title repeats the reason, because not every editor shows `disabled`.
  if ('refusal' in laws)
    return [{ title: `Cannot add a test. ${laws.refusal}`, kind, disabled: { reason: laws.refusal } }];
  const variants = [
    ...laws.properties.map((one) => ({ predicate: one.predicate, choices: { properties: [one.name] } })),
    ...laws.references
      .slice(0, MAX_REFERENCES)
      .map((one) => ({ predicate: `equals ${code(one.name)}`, choices: { reference: one.call } })),
  ];
  const actions = [{ title, ...appending(laws.text) }];
  for (const { predicate, choices } of variants) {
    if (token.isCancellationRequested) break;
    const answer = await write(choices);
    if ('text' in answer) actions.push({ title: `Add a test that ${name} ${predicate}`, ...appending(answer.text) });
  }
  return actions;
}
