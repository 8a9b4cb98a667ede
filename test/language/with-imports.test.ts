/** Requests can arrive between the creation of a document and its first parse. */
import assert from 'node:assert/strict';
import { EmptyFileSystem, URI } from 'langium';
import { createSynclineServices } from '../../language/module.ts';
import { withImports } from '../../language/with-imports.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';

describe('a document that has not been parsed yet', () => {
  it('imports nothing', () => {
    const { workspace } = createSynclineServices(EmptyFileSystem, builtinCatalog).shared;
    // As in `update` of Langium's document builder.
    const document = workspace.LangiumDocumentFactory.fromModel({ $type: 'INVALID' }, URI.parse('memory:/a.syncline'));
    assert.deepEqual(withImports(document, workspace.LangiumDocuments), [document]);
  });
});
