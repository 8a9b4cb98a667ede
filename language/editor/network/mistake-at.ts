/**
 * Finds the error that keeps the network at a place from being drawn. What the parser makes of a half-written
 * declaration is no network.
 */
import type { LangiumDocument } from 'langium';
import type { Diagnostic, Position } from 'vscode-languageserver';
import type { NetworkMistake } from '../../../runtime/api/network-picture.ts';
import * as ast from '../../generated/ast.ts';
import { PENDING_CODE } from '../../pending-plugins.ts';
import { createErrorOf } from '../../semantics/unaffected-experiments.ts';
import { declarationAt, isNamed, type Shown } from './network-at.ts';

/** Needs a validated document. `own` are the networks of the declaration at the place. */
export function mistakeAt(
  document: LangiumDocument,
  position: Position,
  own: readonly Shown[],
): NetworkMistake | undefined {
  const errors = (document.diagnostics ?? []).filter(({ severity, code }) => severity === 1 || code === PENDING_CODE);
  if (errors.length === 0) return undefined;
  const { declarations } = document.parseResult.value as ast.Model;
  const declaration = declarationAt(document, position);
  const errorsOf = (one: ast.Declaration) => errors.filter((error) => isIn(error, one, declarations, position));
  const here = declaration ? errorsOf(declaration) : errors;
  if (own.length === 0) {
    if (!ast.isExperiment(declaration)) return mistakeOf(here[0]);
    // The error can be in a declaration that the experiment uses.
    const placed = declarations.flatMap((one) => errorsOf(one).map((error) => ({ error, nodes: [one] })));
    return mistakeOf(createErrorOf(placed)(declaration));
  }
  const { parserErrors, lexerErrors } = document.parseResult;
  if (parserErrors.length + lexerErrors.length === 0) return undefined;
  // An experiment is drawn with an error in a claim, but not with one in its topology.
  const drawn = declarations.filter(
    (one) =>
      ast.isKindDeclaration(one) &&
      (one === declaration ||
        own.some(({ topology, algorithm }) => [topology, algorithm].some((kind) => kind && isNamed(kind, one.name)))),
  );
  return mistakeOf(drawn.flatMap(errorsOf)[0]);
}

/** Text that could not be read belongs to the declaration before it, where the cursor is in that text. */
function isIn(
  { range: { start } }: Diagnostic,
  declaration: ast.Declaration,
  declarations: readonly ast.Declaration[],
  cursor: Position,
): boolean {
  const own = declaration.$cstNode?.range;
  const next =
    declarations[declarations.indexOf(declaration) + 1]?.$cstNode?.range.start.line ?? Number.POSITIVE_INFINITY;
  if (!own || start.line < own.start.line || start.line >= Math.max(next, own.end.line + 1)) return false;
  return start.line <= own.end.line || cursor.line > own.end.line;
}

function mistakeOf(error: Diagnostic | undefined): NetworkMistake | undefined {
  return error && { line: error.range.start.line, message: String(error.message) };
}
