import assert from 'node:assert/strict';
import { EmptyFileSystem, URI } from 'langium';
import { type BackgroundCheck, task } from '../../../language/background/background-checks.ts';
import type { Idle } from '../../../language/background/work-queue.ts';
import { rebuildAll } from '../../../language/catalogs.ts';
import { createSynclineServices } from '../../../language/module.ts';
import { simpleError } from '../../../language/semantics/issues.ts';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';

/** A checked document with one task, whose issue says how often it has run. */
async function checkedDocument(needsPlugin: () => boolean) {
  let catalog = builtinCatalog;
  let nRuns = 0;
  const check: BackgroundCheck = ({ model }) => [
    task({
      key: 'count',
      operation: model,
      order: { name: 'count', input: null },
      *work() {
        yield;
        return ++nRuns;
      },
      issuesOf: (run) => [{ ...simpleError('test/run', `run ${run}`), spot: { node: model.declarations[0] } }],
    }),
  ];
  const slices: Parameters<Idle>[0][] = [];
  const idle: Idle = (slice) => void slices.push(slice);
  const delegate = Object.assign(() => undefined, { accepts: () => !needsPlugin() });
  const options = { idle, delegate, checks: [check] };
  const { shared, background } = createSynclineServices(EmptyFileSystem, () => catalog, {}, options);
  const document = shared.workspace.LangiumDocuments.createDocument(URI.parse('file:///a.syncline'), 'let a = 1');
  const messages = () => document.diagnostics?.map(({ message }) => message);
  const replaceCatalog = async () => {
    catalog = { ...builtinCatalog };
    await rebuildAll(shared);
    return messages();
  };
  const finish = async () => {
    while (slices.length > 0) slices.shift()?.(() => true);
    await background.finished(document.uri);
    return messages();
  };
  await shared.workspace.DocumentBuilder.build([document], { validation: true });
  await finish();
  return { replaceCatalog, finish };
}

describe('background checks after a new catalog', () => {
  it('keep their issues until they have been repeated', async () => {
    const { replaceCatalog, finish } = await checkedDocument(() => true);
    assert.deepEqual(await replaceCatalog(), ['run 1']);
    assert.deepEqual(await replaceCatalog(), ['run 1']);
    assert.deepEqual(await finish(), ['run 2']);
  });

  it('are repeated only if they need a plugin', async () => {
    let needsPlugin = false;
    const { replaceCatalog, finish } = await checkedDocument(() => needsPlugin);
    await replaceCatalog();
    assert.deepEqual(await finish(), ['run 1']);
    needsPlugin = true;
    await replaceCatalog();
    assert.deepEqual(await finish(), ['run 2']);
  });
});
