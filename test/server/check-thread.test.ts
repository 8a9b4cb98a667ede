/** Checks in a thread have the results of those in the process of the server. */

import assert from 'node:assert/strict';
import type { Order } from '../../language/background/portable-work.ts';
import { WORKS } from '../../language/background/works.ts';
import type { Category } from '../../runtime/api/descriptor.ts';
import type { KindValue } from '../../runtime/api/expr.ts';
import { completeKind } from '../../runtime/bodies/complete-kind.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { createCheckThread } from '../../server/check-thread.ts';
import { bundle } from '../bundles.ts';
import { type MemoryEditor, startMemoryEditor, startProcessEditor } from './memory-editor.ts';

const kind = (category: Category, name: string, args: KindValue['args'] = {}) =>
  completeKind({ category, kind: name, label: name, args }, builtinCatalog);
const topology = kind('topology', 'torus', { dims: [4, 4], bandwidth: 1e9 });
const algorithm = kind('algorithm', 'ring');
const orders: readonly Order[] = [
  { name: 'proof', input: { topology, algorithm, least: 100, collective: 'allReduce' } },
  { name: 'chunks', input: [{ topology, algorithm, least: 1 }] },
];

function here({ name, input }: Order): unknown {
  const steps = WORKS.find((work) => work.name === name)!.run(input, builtinCatalog);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

describe('the thread for checks', () => {
  it('finds what the main thread would find, and cancels what is not needed', async () => {
    const delegate = createCheckThread(bundle('server.cjs'));
    const cancelled = delegate(orders[0], builtinCatalog)!;
    cancelled.stop();
    for (const order of orders) {
      const { result, stop } = delegate(order, builtinCatalog)!;
      assert.deepEqual((await result)?.found, here(order));
      stop();
    }
    assert.match(JSON.stringify(here(orders[1])), /"nChunks":/);
  });

  it('computes the hints that a server without a thread has', async () => {
    const labelsOf = async (editor: MemoryEditor): Promise<string[]> => {
      await editor.open(`experiment e {
  allreduce n * 1 MiB on mesh(8, 8, bandwidth: 1 GB/s, latency: 1 us) using direct
  vary n = 1 .. 50
  fidelity packet
}`);
      const range = { start: { line: 0, character: 0 }, end: { line: 5, character: 0 } };
      const hints = await editor.request<{ label: string }[]>('textDocument/inlayHint', { range });
      editor.close();
      // The time depends on the number of cores.
      return hints.map(({ label }) => label.replace(/~.*/, '~'));
    };
    const labels = await labelsOf(await startProcessEditor([], {}));
    assert.deepEqual(labels, await labelsOf(await startMemoryEditor()));
    assert.match(labels.join('\n'), /^▸ ~\n(.*\n)*▸ time ≥ /);
  });

  it('tells of errors, and goes on after them', async () => {
    const delegate = createCheckThread(bundle('server.cjs'));
    await assert.rejects(delegate({ name: 'proof', input: null }, builtinCatalog)!.result, /null/);
    assert.deepEqual((await delegate(orders[0], builtinCatalog)!.result)?.found, here(orders[0]));
  });
});
