/** The changes of an algorithm's or an engine's arguments. They run as an edited file would, with a new schedule. */
import type { Catalog, ParamValue } from '../../api/descriptor.ts';
import type { SettingChange } from '../../api/explanation.ts';
import type { Network } from '../../api/network.ts';
import type { AllReduceSpec } from '../../api/run.ts';
import { descriptorIn, valuesOf } from '../../bodies/kind-of-value.ts';
import { linkPlaces } from '../../networks/jobs/link-places.ts';
import { withoutDoubleCosts } from '../collective/library-costs.ts';
import { createAllReduceRunner } from '../collective/run-all-reduce.ts';
import type { Trial } from './trials.ts';

export function argumentTrials(catalog: Catalog, given: AllReduceSpec, network: Network): readonly Trial[] {
  const spec = withoutDoubleCosts(catalog, given);
  const run = createAllReduceRunner(catalog);
  const trials: Trial[] = [];
  for (const part of ['algorithm', 'engine'] as const) {
    const owner = spec[part];
    const descriptor = descriptorIn(part, owner, catalog);
    // The parameters of a user's kind may have other meanings.
    if (!descriptor || owner.body || catalog.isBuiltIn?.(part, owner.kind) === false) continue;
    const add = (kind: SettingChange['kind'], changed: Readonly<Record<string, ParamValue>>): void => {
      trials.push({
        change: { kind },
        run() {
          const result = run({ ...spec, isPart: true, [part]: { ...owner, args: { ...owner.args, ...changed } } });
          return result.ok ? { ok: true, value: { time: result.metrics.time ?? 0 } } : result;
        },
      });
    };
    const { channels, overhead, protocol, buffer, flowControl } = valuesOf(descriptor, owner);
    if (part === 'algorithm' && channels) {
      const nNics = Math.min(linkPlaces(network).nCards, descriptor.params.channels.max ?? Infinity);
      if (Number(channels) < nNics) add('channels', { channels: nNics });
    }
    if (overhead) add('overhead', { overhead: Number(overhead) / 2 });
    if (protocol && protocol !== 'auto') add('protocol', { protocol: 'auto' });
    if (buffer) add('buffers', { buffer: 0 });
    if (flowControl === 'packet') add('messageFlowControl', { flowControl: 'message' });
    if (flowControl === 'message') add('packetFlowControl', { flowControl: 'packet' });
  }
  return trials;
}
