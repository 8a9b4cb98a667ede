/**
 * Numbers of the buffers between routers: one at the end of each link, then one behind each sending interface, then one in each receiving
 * interface. The buffer of a link is an output of the router where the link begins and an input of the router where it ends, so one number
 * is sufficient for both. Each buffer has several virtual channels, which are numbered consecutively.
 */
import type { Network } from '../../../api/network.ts';
import type { Interfaces } from '../interfaces.ts';

export interface Ports {
  readonly nLinks: number;
  /** The first buffer behind a sending interface, and the first one in a receiving interface. */
  readonly senders: number;
  readonly receivers: number;
  readonly nBuffers: number;
  /** Number of virtual channels per buffer. */
  readonly nChannels: number;
  /** Per buffer: the vertex whose router reads it; -1 for buffers of receiving interfaces. */
  readonly inputOf: Int32Array;
  /** Per channel: its buffer. */
  readonly bufferOf: Int32Array;
  /** Per buffer: its index among the inputs, and among the outputs, of a router; -1 if it is not one. */
  readonly inputPlace: Int32Array;
  readonly outputPlace: Int32Array;
}

/**
 * The outputs of a router are its links, last one first, followed by its interfaces. On grids, the last link belongs to the fastest-varying
 * dimension. Inputs are in the order of the links in the opposite direction. `hasRouter`: per vertex.
 */
export function numberPorts(
  { shape, from, to, outStart, outLinks }: Network,
  { firstOut, firstIn }: Interfaces,
  nChannels: number,
  hasRouter: Uint8Array,
): Ports {
  const { nLinks } = shape;
  const nVertices = outStart.length - 1;
  const senders = nLinks;
  const receivers = senders + firstOut[nVertices];
  const nBuffers = receivers + firstIn[nVertices];
  const inputOf = new Int32Array(nBuffers).fill(-1);
  const inputPlace = new Int32Array(nBuffers).fill(-1);
  const outputPlace = new Int32Array(nBuffers).fill(-1);
  const nInputs = new Int32Array(nVertices);
  const nOutputs = new Int32Array(nVertices);
  const addInput = (buffer: number, vertex: number): void => {
    inputOf[buffer] = vertex;
    inputPlace[buffer] = nInputs[vertex]++;
  };
  const addOutput = (buffer: number, vertex: number): void => {
    outputPlace[buffer] = nOutputs[vertex]++;
  };

  const into: number[][] = Array.from({ length: nVertices }, () => []);
  for (let link = nLinks - 1; link >= 0; link--) into[to[link]].push(link);
  for (let v = 0; v < nVertices; v++) {
    if (hasRouter[v] === 0) continue;
    for (let i = outStart[v + 1] - 1; i >= outStart[v]; i--) {
      addOutput(outLinks[i], v);
      const back = into[v].find((link) => inputPlace[link] < 0 && from[link] === to[outLinks[i]]);
      if (back !== undefined) addInput(back, v);
    }
    for (const link of into[v]) if (inputPlace[link] < 0) addInput(link, v);
    for (let ni = firstOut[v]; ni < firstOut[v + 1]; ni++) addInput(senders + ni, v);
    for (let ni = firstIn[v]; ni < firstIn[v + 1]; ni++) addOutput(receivers + ni, v);
  }
  return {
    nLinks,
    senders,
    receivers,
    nBuffers,
    nChannels,
    inputOf,
    bufferOf: Int32Array.from({ length: nBuffers * nChannels }, (_, channel) => Math.floor(channel / nChannels)),
    inputPlace,
    outputPlace,
  };
}
