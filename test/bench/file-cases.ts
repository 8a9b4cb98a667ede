/** Time to read large user files. The generated one has the size of those of RCCL, 640 kB. */
import { readProgram } from '../../runtime/collectives/msccl/program.ts';
import { proveProgram } from '../../runtime/collectives/msccl/prove.ts';
import { scheduleOf } from '../../runtime/collectives/msccl/to-schedule.ts';
import { writeMsccl } from '../../runtime/collectives/msccl/write-msccl.ts';
import { buildAlgorithm, buildTopology } from '../runtime/collectives/schedule/built.ts';
import type { Case } from './cases.ts';

const KILOBYTES = 640;

export const FILE_CASES: readonly Case[] = [
  {
    name: `MSCCL XML of ${KILOBYTES} kB: read and proved`,
    prepare: () => {
      const network = buildTopology('fullyConnected', { nodes: 40, bandwidth: 16e9, latency: 0 });
      const written = writeMsccl(buildAlgorithm('direct', network), 'direct');
      if ('refusal' in written || written.text.length < KILOBYTES * 1000) {
        throw new Error(
          `expected a file of ${KILOBYTES} kB, found ${'refusal' in written ? written.refusal : written.text.length}`,
        );
      }
      return () => {
        const program = readProgram(written.text);
        return scheduleOf(program, proveProgram(program)).nSteps;
      };
    },
  },
];
