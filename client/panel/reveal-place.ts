/** Shows the line of a plugin or a PyTorch model at which a point has failed. */
import * as vscode from 'vscode';
import { isRelativePlace, type PlaceInFile } from '../../runtime/base/text/place-in-message.ts';
import { sourceFileOf } from '../history/find-above.ts';
import { revealLine } from '../reveal-line.ts';
import type { Results } from '../runs/results.ts';

export async function revealPlace(
  { path, line }: PlaceInFile,
  results: Pick<Results, 'uri' | 'source' | 'view'>,
): Promise<void> {
  if (!isRelativePlace(path)) return revealLine(vscode.Uri.file(path), line);
  return revealLine(vscode.Uri.joinPath(await sourceFileOf(results), '..', path), line);
}
