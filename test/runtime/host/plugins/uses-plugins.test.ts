import assert from 'node:assert/strict';
import { createAnalyzer } from '../../../../language/analyze.ts';
import type { AnyDescriptor } from '../../../../runtime/api/descriptor.ts';
import { usesPlugins } from '../../../../runtime/host/plugins/uses-plugins.ts';
import { builtinCatalog, createCatalog } from '../../../../runtime/plugins/catalog.ts';

/** The built-in kind with another name, as if a plugin had it. */
const renamed = (kind: AnyDescriptor | undefined, name: string): AnyDescriptor =>
  ({ ...kind, name, isDefault: undefined }) as AnyDescriptor;
const topology = renamed(builtinCatalog.find('topology', 'ring'), 'loop');
const algorithm = renamed(builtinCatalog.find('algorithm', 'direct'), 'atOnce');

async function uses(plugin: AnyDescriptor, network: string, declarations = ''): Promise<boolean> {
  const catalog = createCatalog([...builtinCatalog.kinds, plugin]);
  const text = `${declarations}\nexperiment e {\n  allreduce 1 MiB on t using ring\n  vary t = [${network}]\n}`;
  const { planned, issues } = await createAnalyzer(catalog)(text, 'file:///plugins.syncline');
  assert.ok(planned, JSON.stringify(issues));
  return usesPlugins(planned.plan, catalog);
}

const OWN = `topology own {
  node a
  use loop(4, bandwidth: 1 GB/s) as inner
  link a <-> inner[0] (bandwidth: 1 GB/s)
}`;

describe('a run', () => {
  it('needs plugins if it uses one of their kinds, also in a declaration', async () => {
    assert.equal(await uses(topology, 'loop(4, bandwidth: 1 GB/s)'), true);
    assert.equal(await uses(topology, 'own', OWN), true);
    assert.equal(await uses(topology, 'ring(4, bandwidth: 1 GB/s)', OWN), false);
  });

  it('needs plugins with algorithms, because `best` tries all', async () => {
    assert.equal(await uses(algorithm, 'ring(4, bandwidth: 1 GB/s)'), true);
  });
});
