/** Published all-reduce times of nccl-tests, and the times of `nccl` on networks with published speeds, without calibration. */
import { readFileSync } from 'node:fs';
import type { Collective } from '../../../../runtime/api/collective.ts';
import type { KindValue } from '../../../../runtime/api/expr.ts';
import { createAllReduceRunner } from '../../../../runtime/operations/collective/run-all-reduce.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { withDefaults } from '../../../../runtime/sdk/testing/with-defaults.ts';
import { rowsOf } from '../../../validation/section.ts';

type Arguments = Readonly<Record<string, number | boolean | string>>;

const kind = (category: 'topology' | 'algorithm' | 'engine', name: string, args: Arguments = {}): KindValue => ({
  category,
  kind: name,
  label: name,
  args: withDefaults(builtinCatalog.find(category, name)!, args) as KindValue['args'],
});

const LATENCY = 500e-9;
/** NVLink of a GPU per direction, and its NIC, in GB/s. */
const node = (gpus: number, nvlink: number, inNetworkReduction: boolean): KindValue =>
  kind('topology', 'dgx', { gpus, planes: 1, bandwidth: nvlink * 1e9, latency: LATENCY, inNetworkReduction });
const twoNodes = (nvlink: number, nic: number, inNetworkReduction: boolean): KindValue => {
  const [bandwidth, networkBandwidth] = [nvlink * 1e9, nic * 1e9];
  const latencies = { latency: LATENCY, networkLatency: 2 * LATENCY };
  return kind('topology', 'superpod', { nodes: 2, bandwidth, networkBandwidth, ...latencies, inNetworkReduction });
};

/** By the name of the system in the fixtures. If NVLink SHARP was switched off, the system is no faster than its NICs. */
export const NETWORKS: Readonly<Record<string, KindValue>> = {
  'A100-SXM4-80GB NVSwitch': node(8, 300, false),
  'H100 SXM (4 of 8)': node(4, 450, true),
  'H100 SXM + 8x400G IB (Nebius)': twoNodes(450, 50, true),
  'H100 + 8x400G IB': twoNodes(450, 50, false),
  'AKS 2 nodes (8x HDR/node; GPU type not in excerpt)': twoNodes(300, 25, false),
  'B200 NVSwitch': node(8, 900, true),
  'B200 + 8x400G IB': twoNodes(900, 50, true),
};

const SMALLEST = 2 ** 16;

export interface PublishedRow {
  readonly system: string;
  readonly nRanks: number;
  /** B */
  readonly size: number;
  /** s */
  readonly measured: number;
}

const textOf = (name: string): string => readFileSync(new URL(`../../../fixtures/${name}`, import.meta.url), 'utf8');

const rowsIn = (file: string, networks: Readonly<Record<string, KindValue>>): readonly PublishedRow[] =>
  rowsOf(textOf(file))
    .filter(([system, , , , size, time]) => system in networks && time !== '' && Number(size) >= SMALLEST)
    .map(([system, gpus, , , size, time]) => ({
      system,
      nRanks: Number(gpus),
      size: Number(size),
      measured: Number(time) * 1e-6,
    }));

export const publishedRows: readonly PublishedRow[] = ['nccl-tests.csv', 'nccl-b200.csv'].flatMap((file) =>
  rowsIn(file, NETWORKS),
);

/** Systems of two nodes with published all-gathers. */
export const GATHERING: Readonly<Record<string, KindValue>> = {
  'GKE A4 (B200 + 8x400G) first log': twoNodes(900, 50, true),
  'GKE A4 (B200 + 8x400G) second log': twoNodes(900, 50, true),
  'GCP A3 Mega (H100 + 8x200G)': twoNodes(450, 25, true),
};

export const publishedGathers: readonly PublishedRow[] = rowsIn('nccl-all-gathers.csv', GATHERING);

const run = createAllReduceRunner(builtinCatalog);

/** Time in seconds, and the selected algorithm. */
export function ncclTime(
  { system, size }: Pick<PublishedRow, 'system' | 'size'>,
  args: Arguments = {},
  topology = NETWORKS[system],
  collective?: Collective,
): { time: number; chosen: string } {
  const [algorithm, engine] = [kind('algorithm', 'nccl', args), kind('engine', 'analytic')];
  const sentence = { id: '', seed: 0, sentence: 'allreduce', size, ...(collective && { collective }) } as const;
  const result = run({ ...sentence, topology, algorithm, engine });
  if (!result.ok) throw new Error(result.failure.message);
  return { time: result.metrics.time!, chosen: result.chosen! };
}
