import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import Ajv from 'ajv';
import { SCHEMA, vegaLite as specificationOf } from '../../../../runtime/charts/files/vega-lite.ts';
import { vegaLite } from '../../../../runtime/plugins/exporters/vega-lite.ts';
import { reportOf } from '../../report/report-of.ts';
import { sample } from './sample-report.ts';

/** The published schema of version 6.4, without its descriptions. */
const schema = JSON.parse(gunzipSync(readFileSync('test/fixtures/vega-lite/v6.schema.json.gz')).toString());

describe('Vega-Lite', () => {
  // Optimizing the code takes longer than running it.
  const isValid = new Ajv({ strict: false, validateFormats: false, code: { optimize: false } }).compile(schema);
  const check = (text: string) => assert.ok(isValid(JSON.parse(text)), JSON.stringify(isValid.errors?.slice(0, 2)));

  it('is valid by its published schema for every kind of chart', async () => {
    const tuned = await reportOf(
      'train quadratic([c]) with m for 4 steps',
      'vary m = [sgd(lr), adam(lr)]',
      'vary lr = [0.1, 0.2]',
      'vary c = [1, 2]',
    );
    check(vegaLite.write({} as never, tuned) as string);
    for (const chart of [...sample.charts, ...tuned.charts]) check(JSON.stringify(specificationOf([chart], '')));
    check(vegaLite.write({} as never, sample) as string);
    check(vegaLite.write({} as never, { ...sample, charts: [] }) as string);
    check(vegaLite.writeAll?.({} as never, [sample, { ...sample, experiment: 'other' }]) as string);
  });

  it('contains the values of the chart', () => {
    const text = vegaLite.write({} as never, sample) as string;
    const { $schema, vconcat, datasets } = JSON.parse(text);
    assert.equal($schema, SCHEMA);
    assert.equal(vconcat.length, sample.charts.length);
    assert.deepEqual(datasets.sizes, sample.rows);
    assert.ok(!/"url"/.test(text));
  });
});
