/** Answers the request `syncline/algorithmBoxes`. */

import { type AstNode, AstUtils, URI } from 'langium';
import type { Catalogs } from '../language/catalogs.ts';
import { elaborated } from '../language/document-analysis.ts';
import { algorithmBox, printableBodies } from '../language/latex/algorithm-box.ts';
import { experimentBoxes } from '../language/latex/experiment-boxes.ts';
import type { SynclineServices } from '../language/module.ts';
import { planDocument } from '../language/plan-request.ts';
import { sourceRange } from '../language/semantics/elaborate-file.ts';
import type { AlgorithmBoxAnswer, AlgorithmBoxQuestion } from '../runtime/api/algorithm-box-request.ts';

export async function answerAlgorithmBoxes(
  { uri, line = -1 }: AlgorithmBoxQuestion,
  services: Pick<SynclineServices, 'shared' | 'background'>,
  catalogs: Catalogs,
): Promise<AlgorithmBoxAnswer> {
  await planDocument(services, URI.parse(uri), catalogs);
  const document = services.shared.workspace.LangiumDocuments.getDocument(URI.parse(uri));
  if (!document || document.diagnostics?.some(({ severity }) => severity === 1)) return null;
  const catalog = catalogs(document);
  const file = elaborated(document, catalog);
  const all = printableBodies(file);
  const hasCursor = (node: AstNode): boolean => {
    const { startLine, endLine } = sourceRange(node);
    return AstUtils.getDocument(node) === document && startLine <= line && line <= endLine;
  };
  const experiment = file.experiments.find(({ node }) => hasCursor(node))?.plan;
  const ran = experiment && (await experimentBoxes(experiment, file, catalog));
  if (experiment && ran?.boxes.length) {
    const comments = ran.notes.map((note) => `% ${note.replace(/\s+/g, ' ')}\n`);
    return [{ name: experiment.name, latex: comments.join('') + ran.boxes.join('\n') }];
  }
  const atCursor = all.find(hasCursor);
  return (atCursor ? [atCursor] : all).map((one) => ({ name: one.name, latex: algorithmBox(one, file, catalog) }));
}
