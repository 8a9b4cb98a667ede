/**
 * Allocates the resources of routers in each cycle: first the channels of the next buffers, then the crossbar, both
 * with iSLIP. Routers share no ports, so all are matched in one pass. Dally and Towles, Principles and Practices of
 * Interconnection Networks, chapter 19.
 */
import type { Channel } from './channels.ts';
import { accept, createMatching, type Matching, request, take } from './islip.ts';
import type { Routers } from './routers.ts';

/** Round robin has the same order for any modulus above the number of ports. */
const MODULUS = 1 << 29;

/** Whether round robin from `pointer` reaches `a` before `b`. */
const comesFirst = (a: number, b: number, pointer: number): boolean => (a - pointer) >>> 0 < (b - pointer) >>> 0;

export class Allocators {
  declare private readonly routers: Routers;
  declare private readonly matching: Matching;
  /** Per channel: its index among the input channels, and among the output channels, of a router. */
  declare private readonly places: { readonly inputPlace: Int32Array; readonly outputPlace: Int32Array };
  /** The channels to which the outputs of the crossbars are granted in this cycle. */
  declare private readonly grants: Channel[];

  constructor(routers: Routers) {
    const { channels, ports } = routers;
    this.routers = routers;
    this.matching = createMatching(channels.length);
    this.places = {
      inputPlace: Int32Array.from(channels, ({ buffer, index }) => buffer.inputPlace * ports.nChannels + index),
      outputPlace: Int32Array.from(channels, ({ buffer, index }) => buffer.outputPlace * ports.nChannels + index),
    };
    this.grants = channels.slice(0, ports.nBuffers);
  }

  /** Runs one cycle of all routers. A packet that gets a channel requests the crossbar from the next cycle on. */
  step(now: number): void {
    const nGrants = this.grantOutputs(now);
    if (this.routers.waiting.length > 0) this.allocateChannels(now);
    if (nGrants === 0) return;
    this.acceptGrants(nGrants);
    this.passFlits(nGrants, now);
    this.routers.wake(now + 1);
  }

  private allocateChannels(now: number): void {
    const { routers, matching, places } = this;
    const { waiting, channels } = routers;
    for (let i = waiting.length - 1; i >= 0; i--) {
      const channel = waiting[i];
      channel.position = i;
      if (channel.readyAt > now) routers.wake(channel.readyAt);
      else if (!this.requestChannels(channel)) {
        channels[channel.firstWanted].buffer.blocked.push(channel);
        channel.removeFrom(waiting);
      }
    }
    if (matching.nOutputs === 0) return;
    accept(matching, places.outputPlace, MODULUS);
    for (let i = 0; i < matching.nInputs; i++) {
      const channel = channels[matching.inputs[i]];
      channel.removeFrom(waiting);
      routers.activate(channel, channels[take(matching, channel.id, places, MODULUS, MODULUS)]);
    }
    routers.wake(now + 1);
  }

  /** Returns `false` if all channels that the packet may use are taken. */
  private requestChannels({ id, firstWanted, lastWanted, need }: Channel): boolean {
    const { channels } = this.routers;
    let isAnyFree = false;
    for (let next = firstWanted; next <= lastWanted; next++) {
      const { isTaken, room } = channels[next];
      if (isTaken === true) continue;
      isAnyFree = true;
      if (room >= need) request(this.matching, id, next, this.places.inputPlace[id], MODULUS);
    }
    return isAnyFree;
  }

  /** Each output grants one request. This runs for every flit, so the iSLIP state is in the buffers themselves. */
  private grantOutputs(now: number): number {
    const { routers, grants } = this;
    const { active } = routers;
    let nGrants = 0;
    for (let i = 0; i < active.length; i++) {
      const channel = active[i];
      if (channel.nStored === 0 || channel.next.room === 0) continue;
      const output = channel.next.buffer;
      if (output.isPaced === true && output.freeAt > now) routers.wake(output.freeAt);
      else if (output.grant < 0) {
        output.grant = nGrants;
        grants[nGrants++] = channel;
      } else if (goesBefore(channel, grants[output.grant], output.grantFrom)) grants[output.grant] = channel;
    }
    return nGrants;
  }

  /** Each input accepts one grant. */
  private acceptGrants(nGrants: number): void {
    const { grants } = this;
    for (let i = 0; i < nGrants; i++) {
      const input = grants[i].buffer;
      const output = grants[i].next.buffer;
      output.grant = -1;
      const { accepted, acceptFrom } = input;
      if (accepted < 0 || comesFirst(output.outputPlace, grants[accepted].next.buffer.outputPlace, acceptFrom))
        input.accepted = i;
    }
  }

  private passFlits(nGrants: number, now: number): void {
    const { routers, grants } = this;
    for (let i = 0; i < nGrants; i++) {
      const channel = grants[i];
      const input = channel.buffer;
      if (input.accepted !== i) continue;
      const output = channel.next.buffer;
      input.accepted = -1;
      input.acceptFrom = output.outputPlace + 1;
      output.grantFrom = input.inputPlace + 1;
      routers.pass(channel, now);
    }
  }
}

/** Orders two requests for an output: inputs in turn, and the channels of one input by priority, then in turn. */
function goesBefore(a: Channel, b: Channel, pointer: number): boolean {
  if (a.buffer !== b.buffer) return comesFirst(a.buffer.inputPlace, b.buffer.inputPlace, pointer);
  return a.priority === b.priority ? comesFirst(a.index, b.index, a.buffer.turn) : a.priority < b.priority;
}
