/** Texts in which a key causes much work, for a test of the answers and a benchmark of their times. */
import { readFileSync } from 'node:fs';
import { requestAll } from './all-requests.ts';
import type { MemoryEditor } from './memory-editor.ts';

/** Many points, slow searches for schedules, and facts that need eigenvalues. */
export const SLOW_EXAMPLES = ['diloco', 'algorithms-compared', 'feedback-alignment'];

export const exampleText = (name: string): string => readFileSync(`examples/${name}.syncline`, 'utf8');

const experiment = (...lines: readonly string[]): string => `experiment e {\n  ${lines.join('\n  ')}\n}\n`;

/** `|` stands for the digit that is typed. */
export const SLOW_TEXTS: Readonly<Record<string, string>> = {
  'a chain of 3,000 constants': `let c0 = 1|\n${Array.from({ length: 3_000 }, (_, i) => `let c${i + 1} = c${i} + 1\n`).join('')}`,
  '`direct` on 4,096 ranks': experiment(
    'allreduce 64 MiB on torus(64, 64, bandwidth: 1| GB/s, latency: 150 ns) using direct',
  ),
  'five algorithms on 1,024 ranks': experiment(
    'allreduce 64 MiB on torus(32, 32, bandwidth: 1| GB/s, latency: 150 ns) using alg',
    'vary alg = [ring, ring2d, halvingDoubling, direct, doubleBinaryTree]',
  ),
  'a slow topology': `topology slow {
  use ring(8, bandwidth: 1| GB/s) as part
  let total = 0
  for i in 0 ..< 5_000_000 { total = total + i }
}
${experiment('allreduce 64 MiB on slow using ring')}`,
  'a slow recursion': `fn fib(k: count) = if k < 2 then k else fib(k - 1) + fib(k - 2)\nlet large = fib(5|)\n`,
  'a constant next to a slow function': `fn total(k: count) {
  let t = 0
  for i in 0 ..< k { t = t + i }
  return t
}
let large = total(50_000_000)
let other = 1|
`,
  '600 divisions of a model': experiment(
    'pretrain llama3_70b with parallel(tensor: t, pipeline: p, batch: b) on h100(nodes: n) for 1|e12 tokens',
    'vary t = [1, 2, 4, 8]',
    'vary p = [1, 2, 4, 8, 16]',
    'vary b = 4096 .. 65536 by *2',
    'vary n = 16 .. 512 by *2',
  ),
  '88 steps of a workload': experiment(
    'allreduce transformer(layers: l, hidden: 4096) on torus(n, n, bandwidth: 1| GB/s) using ring',
    'vary l = 12 .. 96 by 12',
    'vary n = 2 .. 12',
  ),
  '81 neural networks': experiment(
    'train network([dense(49, a), activation(relu), dense(a, b), activation(relu), dense(b, 10)], data: digits)',
    '  with sgd(lr: 0.1|) for 100 steps',
    'vary a = 8 .. 2048 by *2',
    'vary b = 8 .. 2048 by *2',
  ),
};

/** Types a blank and deletes it, each with all requests. The line stays complete, so that its experiment is checked. */
export async function typeBlank(editor: MemoryEditor, offset: number): Promise<void> {
  await editor.edit(offset, offset, ' ');
  await requestAll(editor, offset);
  await editor.edit(offset, offset + 1, '');
  await requestAll(editor, offset);
}

/** What an editor asks for after each key. */
export async function requestAfterKey({ request, positionAt }: MemoryEditor, offset: number): Promise<void> {
  const position = positionAt(offset);
  const visible = {
    start: { line: Math.max(0, position.line - 100), character: 0 },
    end: { line: position.line + 100, character: 0 },
  };
  await request('textDocument/completion', { position });
  await request('textDocument/codeAction', { range: { start: position, end: position }, context: { diagnostics: [] } });
  await request('textDocument/inlayHint', { range: visible });
  for (const method of ['semanticTokens/full', 'foldingRange', 'documentSymbol', 'codeLens', 'documentLink'])
    await request(`textDocument/${method}`);
}
