/** A training step of a large language model, with the simulation of all its messages. */
import type { KindValue } from '../../runtime/api/expr.ts';
import { createPointRunner } from '../../runtime/operations/run-point.ts';
import { searchInThread } from '../../runtime/operations/search/search-in-thread.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { anyExperimentOf } from '../language/experiment-of.ts';
import type { Case } from './cases.ts';

const kind = (category: KindValue['category'], name: string, args: KindValue['args'] = {}): KindValue => ({
  category,
  kind: name,
  label: name,
  args,
});

const DIVISIONS = `experiment e {
  pretrain gpt3_175b with parallel(tensor: t, pipeline: p, microBatch: m, recompute: r, zero: z, batch: 1536) on a100(nodes: 128)
  search t = 1 .. 96
  search p = 1 .. 96
  search m = 1 .. 12
  search r = [none, attention, all]
  search z = 0 .. 3
  minimize stepTime
}`;

export const PRETRAINING_CASES: readonly Case[] = [
  {
    name: 'step of GPT-3 175B on 1,024 GPUs',
    // A new runner, because it keeps networks and schedules.
    prepare: () => () => {
      const found = createPointRunner(builtinCatalog)({
        sentence: 'pretrain',
        id: '',
        seed: 0,
        workload: kind('workload', 'gpt3_175b'),
        division: kind('division', 'parallel', { tensor: 8, pipeline: 8, interleaved: 2, batch: 1536 }),
        topology: kind('topology', 'a100', { nodes: 128 }),
        algorithm: kind('algorithm', 'nccl'),
        engine: kind('engine', 'auto'),
        tokens: null,
      });
      if (!found.ok) throw new Error(found.failure.message);
      return found.metrics.stepTime!;
    },
  },
  {
    name: 'search among 1.3 million divisions of GPT-3 175B on 1,024 GPUs',
    prepare: () => async () => [...searchInThread(await anyExperimentOf(DIVISIONS), builtinCatalog)].length,
  },
];
