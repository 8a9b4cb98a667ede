/** What the language server sends to the network view for a topology. */
import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../language/analyze.ts';
import { pictureOf } from '../../../language/editor/network/picture.ts';
import type { KindValue } from '../../../runtime/api/expr.ts';
import type { NetworkPicture } from '../../../runtime/api/network-picture.ts';
import { createExpansion } from '../../../runtime/operations/expand.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

const analyze = createAnalyzer(builtinCatalog, async () => undefined);

export async function pictureOfTopology(topology: string): Promise<NetworkPicture> {
  const { planned } = await analyze(
    `experiment e { allreduce 1 MiB on ${topology} using ring\n expect time > 0 s }`,
    'file:///x.syncline',
  );
  const spec = createExpansion(planned!.plan.experiments[0]).specAt(0, 0);
  const drawn = pictureOf((spec as { topology: KindValue }).topology, builtinCatalog);
  assert.ok(drawn.picture);
  return drawn.picture;
}
