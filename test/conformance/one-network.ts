/** Machines of several nodes, and the ways in which a user could describe each one. */
import { createStream } from '../../runtime/base/random/random-stream.ts';

export interface NetworkForms {
  readonly name: string;
  readonly nNodes: number;
  readonly gpus: number;
  /**
   * Cables between the GPUs of a node, or between a GPU and the switch of its node if the second end is -1, in GB/s.
   */
  readonly inside: readonly (readonly [from: number, to: number, speed: number])[];
  /** To a common switch, a switch for each place in the nodes, or one NIC at the switch of the node. */
  readonly nics: 'common' | 'rails' | 'one';
}

const range = (n: number): number[] => Array.from({ length: n }, (_, i) => i);
const pairs = (n: number) => range(n).flatMap((a) => range(a).map((b) => [b, a] as const));

export function machines(): readonly NetworkForms[] {
  const onSwitch = (gpus: number) => range(gpus).map((gpu) => [gpu, -1, 300] as const);
  const mesh = (gpus: number) => pairs(gpus).map(([a, b]) => [a, b, 64] as const);
  const uneven = pairs(4).map(([a, b], i) => [a, b, [50, 100, 50, 100, 25, 50][i]] as const);
  return [
    { name: 'two nodes of four, common switch', nNodes: 2, gpus: 4, inside: onSwitch(4), nics: 'common' },
    { name: 'three nodes of four, rails', nNodes: 3, gpus: 4, inside: onSwitch(4), nics: 'rails' },
    { name: 'two nodes of six, a NIC per node', nNodes: 2, gpus: 6, inside: onSwitch(6), nics: 'one' },
    { name: 'two full meshes of five, rails', nNodes: 2, gpus: 5, inside: mesh(5), nics: 'rails' },
    { name: 'three full meshes of four, common switch', nNodes: 3, gpus: 4, inside: mesh(4), nics: 'common' },
    { name: 'two nodes of four with unequal cables', nNodes: 2, gpus: 4, inside: uneven, nics: 'rails' },
  ];
}

type Cable = readonly [from: string, to: string, speed: number];

interface Names {
  gpu(node: number, gpu: number): string;
  inner(node: number): string;
  outer(place: number): string;
}

function cablesOf({ nNodes, gpus, inside, nics }: NetworkForms, { gpu, inner, outer }: Names) {
  const own = range(nNodes).flatMap((node) =>
    inside.map(([a, b, speed]): Cable => [gpu(node, a), b < 0 ? inner(node) : gpu(node, b), speed]),
  );
  const between = range(nNodes).flatMap((node): Cable[] =>
    nics === 'one'
      ? [[inner(node), outer(0), 25]]
      : range(gpus).map((place) => [gpu(node, place), outer(nics === 'rails' ? place : 0), 25]),
  );
  return { own, between };
}

const lines = (cables: readonly Cable[]): string =>
  cables.map(([a, b, speed]) => `  link ${a} <-> ${b} (bandwidth: ${speed} GB/s)`).join('\n');

function shuffled<T>(items: readonly T[], name: string): T[] {
  const random = createStream(items.length, 0, name);
  const all = [...items];
  for (let i = all.length - 1; i > 0; i--) {
    const other = random.integer(i + 1);
    [all[i], all[other]] = [all[other], all[i]];
  }
  return all;
}

/** Declarations of a topology `net`, and the file that one of them reads. */
export function spellingsOf(machine: NetworkForms): readonly { name: string; text: string; file?: string }[] {
  const { nNodes, gpus, inside, nics } = machine;
  const hasSwitch = inside.some(([, end]) => end < 0);
  const nOuter = nics === 'rails' ? gpus : 1;
  const plain = cablesOf(machine, {
    gpu: (node, gpu) => `gpu[${node}, ${gpu}]`,
    inner: (node) => `nv[${node}]`,
    outer: (place) => `ib[${place}]`,
  });
  const mixed = cablesOf(machine, {
    gpu: (node, gpu) => `worker[${gpu}, ${node}]`,
    inner: (node) => `b[${nNodes - 1 - node}]`,
    outer: (place) => `a[${nOuter - 1 - place}]`,
  });
  const parts = cablesOf(machine, {
    gpu: (node, gpu) => `host[${node}].x[${gpu}]`,
    inner: (node) => `host[${node}].s`,
    outer: (place) => `rail[${place}]`,
  });
  const box = cablesOf({ ...machine, nNodes: 1 }, { gpu: (_, gpu) => `x[${gpu}]`, inner: () => 's', outer: () => '' });
  const names = shuffled(
    range(nNodes).flatMap((node) => range(gpus).map((gpu) => `node${node}-${gpu}`)),
    'names',
  );
  const named = cablesOf(machine, {
    gpu: (node, gpu) => `node${node}-${gpu}`,
    inner: (node) => `switch${node}`,
    outer: (place) => `leaf${place}`,
  });
  const links = shuffled([...named.between, ...named.own], 'links').map(([from, to, speed]) => {
    return { from, to, bandwidth: `${speed} GB/s` };
  });
  const switches = [
    ...range(nOuter).map((place) => `leaf${place}`),
    ...(hasSwitch ? range(nNodes).map((node) => `switch${node}`) : []),
  ];
  return [
    {
      name: 'a body',
      text: `topology net {\n  node gpu[${nNodes}, ${gpus}]\n  ${hasSwitch ? `switch nv[${nNodes}]\n  ` : ''}switch ib[${nOuter}]\n${lines([...plain.own, ...plain.between])}\n}`,
    },
    {
      name: 'another order',
      text: `topology net {\n  switch a[${nOuter}]\n  ${hasSwitch ? `switch b[${nNodes}]\n  ` : ''}node worker[${gpus}, ${nNodes}]\n${lines(shuffled([...mixed.own, ...mixed.between], 'order'))}\n}`,
    },
    {
      name: 'parts',
      text: `topology box {\n  node x[${gpus}]\n  ${hasSwitch ? 'switch s\n' : ''}${lines(box.own)}\n}\ntopology net {\n  use box as host[${nNodes}]\n  switch rail[${nOuter}]\n${lines(parts.between)}\n}`,
    },
    {
      name: 'a file',
      text: 'topology net = fromFile("./net.json")',
      file: JSON.stringify({ ranks: names, switches, links }),
    },
  ];
}
