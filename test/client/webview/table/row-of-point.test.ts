import assert from 'node:assert/strict';
import { rowOfMark } from '../../../../client/webview/table/row-of-point.ts';
import { placeOfRow } from '../../../../runtime/report/looks/point-look.ts';

const axes = [
  { name: 'size', unit: 'B' },
  { name: 'alg', unit: '' },
  { name: 'n', unit: '' },
];
const rows = [1024, 2048].flatMap((size) =>
  ['ring', 'sgd(lr: 0.1, momentum: 0.9)'].flatMap((alg) => [4, 8].map((n) => ({ size, alg, n, time: size * n }))),
);
const report = { axes, rows };

describe('the table row of a mark in a chart', () => {
  it('has the axis values of the mark and those in its label', () => {
    const at = { size: 2048, time: 1 };
    assert.equal(rowOfMark(report, { label: 'sgd(lr: 0.1, momentum: 0.9), n = 8', at }), rows[7]);
    assert.equal(rowOfMark(report, { label: 'ring, n = 4', at }), rows[4]);
    assert.equal(rowOfMark(report, { label: 'ring', at: { size: 5 } }), undefined);
  });

  it('is found by a shortened label, as stacked bars have', () => {
    assert.equal(rowOfMark(report, { label: '2 KiB, sgd(momentum: 0.9), n = 4', at: {} }), rows[6]);
  });

  it('is the closest one if the mark is at metrics, which may be means of seeds', () => {
    assert.equal(rowOfMark(report, { label: 'ring', at: { step: 7, time: 2048 * 7.9 } }), rows[5]);
    assert.equal(rowOfMark(report, { label: 'other plans', at: { time: 4000 } }), rows[0]);
  });

  it('is described by the values of its axes', () => {
    assert.equal(placeOfRow(rows[0], axes), 'size = 1 KiB, alg = ring, n = 4');
  });
});
