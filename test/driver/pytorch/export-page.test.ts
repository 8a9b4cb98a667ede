import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { builtinCatalog } from '../../../runtime/plugins/catalog.ts';
import { EXPORT_PAGE, withExportTables } from '../../../scripts/docs/export-page.ts';

describe('the reference of the export', () => {
  it('is up to date, and names every optimizer', async () => {
    const page = readFileSync(EXPORT_PAGE, 'utf8');
    assert.equal(page, await withExportTables(page), 'run `npm run docs`');
    for (const { category, name } of builtinCatalog.kinds) {
      if (category === 'optimizer') assert.ok(page.includes(`\`${name}\``), name);
    }
  });
});
