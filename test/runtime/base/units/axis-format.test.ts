import assert from 'node:assert/strict';
import { axisFormat } from '../../../../runtime/base/units/axis-format.ts';

describe('axis format', () => {
  it('a linear axis has the unit of its largest value in its title, and plain numbers at its ticks', () => {
    const format = axisFormat({ label: 'busBandwidth', unit: 'B/s', scale: 'linear' }, [3e6, 12.5e9]);
    assert.equal(format.title, 'bus bandwidth [GB/s]');
    assert.equal(12.5e9 / format.factor, 12.5);
    assert.equal(format.labels([12.5])[0], '12.5');
  });

  it('sizes on a linear axis have binary units', () => {
    const format = axisFormat({ label: 'size', unit: 'B', scale: 'linear' }, [2 ** 20, 2 ** 26]);
    assert.equal(format.title, 'size [MiB]');
    assert.equal(2 ** 26 / format.factor, 64);
  });

  it('a plain number has no unit in its title', () => {
    const format = axisFormat({ label: 'speedup', unit: '', scale: 'linear' }, [3.87]);
    assert.equal(format.title, 'speedup');
    assert.equal(format.factor, 1);
  });

  it('an unknown unit is written as it is, without scaling', () => {
    const format = axisFormat({ label: 'x', unit: 'B^2', scale: 'linear' }, [100]);
    assert.equal(format.title, 'x [B^2]');
    assert.equal(format.factor, 1);
  });

  it('ticks of a logarithmic axis have units: sizes are powers of two, times have the digits 1, 2, 5', () => {
    const size = axisFormat({ label: 'size', unit: 'B', scale: 'log' }, []);
    assert.deepEqual(size.labels(size.ticks!(2 ** 15, 2 ** 20, 3)), ['32 KiB', '128 KiB', '512 KiB']);
    const time = axisFormat({ label: 'time', unit: 's', scale: 'log' }, []);
    assert.deepEqual(time.labels(time.ticks!(1e-6, 1e-5, 9)), ['1 µs', '2 µs', '5 µs', '10 µs']);
  });

  it('large plain numbers are powers of ten', () => {
    const log = axisFormat({ label: 'error', unit: '', scale: 'log' }, [0.1, 2e16]);
    assert.deepEqual(log.labels([0.1, 100_000, 1e11, 2e16]), ['1e-1', '1e5', '1e11', '2e16']);
    assert.equal(axisFormat({ label: 'steps', unit: '', scale: 'linear' }, [2e7]).labels([12_500_000])[0], '1.25e7');
  });
});
