/** The table of constants is the result of its fit, and `diagnose` accepts the curves of `nccl` itself. */

import assert from 'node:assert/strict';
import { COLLECTIVE_NAMES, COLLECTIVES } from '../../../../runtime/api/collective.ts';
import { type Constants, FITTED } from '../../../../runtime/nccl/model/constants.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { sample } from '../../../size.ts';
import { fit, fittedCurves } from '../../../validation/nccl-fit.ts';
import { resultOf, specOf } from '../../operations/collective/timed-text.ts';
import { diagnoseText } from '../../operations/diagnose/diagnose-text.ts';

const SIZES = Array.from({ length: 12 }, (_, i) => 2 ** (10 + 2 * i));

describe('the constants of NCCL', () => {
  it('are those of the fit, with the default of `reach`', async () => {
    const found = fit(await fittedCurves(), { reach: FITTED.reach });
    for (const name of Object.keys(FITTED) as (keyof Constants)[])
      assert(Math.abs(found[name] / FITTED[name] - 1) < 0.03, JSON.stringify(found));
  });
});

describe('a curve of `nccl`', () => {
  const machines = builtinCatalog.kinds.filter((kind) => kind.category === 'topology' && kind.accelerator);
  for (const { name, params } of sample(machines, 8)) {
    it(`is as it should be on ${name}`, async () => {
      for (const nodes of [1, 2]) {
        const [on, nRanks] = [`${name}(${nodes})`, nodes * Number(params.gpus.default)];
        const spec = await specOf(`allreduce 1 B on ${on} using nccl`);
        const tables = COLLECTIVE_NAMES.map((collective) => {
          const rows = SIZES.map((size) => {
            const { time, metrics } = resultOf({ ...spec, size, ...(collective !== 'allReduce' && { collective }) });
            const rates = [metrics.algBandwidth!, metrics.busBandwidth!].map((rate) => (rate / 1e9).toFixed(4));
            return `${size} ${size / 4} float sum -1 ${(time * 1e6).toFixed(2)} ${rates.join(' ')} 0`;
          });
          const ranks = Array.from({ length: nRanks }, (_, rank) => {
            const host = Math.floor((rank * nodes) / nRanks);
            return `#  Rank ${rank} Group 0 Pid 1 on node${host} device ${rank % (nRanks / nodes)}`;
          });
          const head = '# size count type redop root time algbw busbw #wrong';
          return [`# Collective test starting: ${COLLECTIVES[collective].program}`, ...ranks, head, ...rows].join('\n');
        });
        const runs = await diagnoseText(tables.join('\n'), on);
        assert.deepEqual(
          runs.map(({ collective, diagnosis }) => `${collective} ${diagnosis.verdict}`),
          COLLECTIVE_NAMES.map((collective) => `${collective} asExpected`),
          on,
        );
      }
    });
  }
});
