import assert from 'node:assert/strict';
import { shareIn } from '../../../client/history/share-of-records.ts';

const HEADER = '{"type":"header","format":1,"experiment":"e","seed":0,"nPoints":4,"nRepeats":2,"axes":[],"metrics":[]}';
const RUN = '{"type":"summary","point":0}';

describe('the finished share of a run', () => {
  const cases = [
    [undefined, 0],
    ['', 0],
    [`${HEADER}\n`, 0],
    [`${HEADER}\n${RUN}\n${RUN}\n`, 0.25],
    // The last record was cut off.
    [`${HEADER}\n${RUN}\n{"type":"summ`, 0.125],
  ] as const;
  for (const [records, share] of cases)
    it(`${JSON.stringify(records?.slice(-30))} is ${share}`, () => assert.equal(shareIn(records), share));
});
