import assert from 'node:assert/strict';
import { withoutNeedlessTrace } from '../../client/edits/needless-trace.ts';

const RUN = { type: 'summary', experiment: 'e', point: 0, repeat: 0, id: '', axes: {}, metrics: {} };
const CURVE = `${JSON.stringify({ ...RUN, course: { steps: [0], values: { loss: [1] } } })}\n`;

describe('a chart that is written into the file', () => {
  it('adds a trace unless all runs have its curve', () => {
    const traceOf = (x: string, y: string, records: string) =>
      withoutNeedlessTrace({ chart: 0, choice: {}, line: { kind: 'line', args: { x, y } }, traceEvery: 2 }, records)
        .traceEvery;
    assert.equal(traceOf('step', 'loss', CURVE), undefined);
    assert.equal(traceOf('step', 'bytesSent', CURVE), 2);
    assert.equal(traceOf('wallClock', 'loss', CURVE), undefined);
    assert.equal(traceOf('wallClock', 'loss', CURVE.replace('"axes":{}', '"axes":{"lr":1}')), undefined);
    assert.equal(traceOf('step', 'loss', `${CURVE}${JSON.stringify(RUN)}\n`), 2);
  });
});
