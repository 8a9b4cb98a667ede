import assert from 'node:assert/strict';
import type { Experiment } from '../../../../runtime/api/plan.ts';
import { referenceText } from '../../../../runtime/base/files/large-files.ts';
import { withRelativeAddresses } from '../../../../runtime/base/files/relative-paths.ts';
import { hasStoredPoints } from '../../../../runtime/host/runs/has-stored-points.ts';

const reading = (uri: string): Experiment =>
  ({
    run: { file: referenceText({ hash: 'ab', form: 'text', uri }) },
    charts: [],
    axes: [],
    columns: [],
  }) as unknown as Experiment;

describe('the address of a file in a stored plan', () => {
  const ofEditor = 'file:///p/it%27s%20%28old%29/a.syncline';
  const ofNode = "file:///p/it's%20(old)/d(1).csv";

  it('is relative to the folder of its experiment, however that is escaped', () => {
    assert.deepEqual(withRelativeAddresses(reading(ofNode), ofEditor), reading('d(1).csv'));
  });

  it('is the same in every spelling', () => {
    for (const stored of ['d(1).csv', 'd%281%29.csv', "../it's%20(old)/d(1).csv"])
      assert.ok(hasStoredPoints(reading(stored), reading(ofNode), ofEditor), stored);
    assert.ok(!hasStoredPoints(reading('e.csv'), reading(ofNode), ofEditor));
  });
});
