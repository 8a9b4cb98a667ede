/**
 * Routers with input buffers and virtual channels. Dally and Towles, Principles and Practices of Interconnection
 * Networks, chapters 13, 16 and 17.
 *
 * The packet at the front of a channel first needs a channel of the next buffer, with space for the whole packet, which
 * it keeps until its last flit has been sent there. Its flits then request the crossbar one by one; in each cycle,
 * every input and every output passes one flit. A credit is returned for each flit that leaves a buffer.
 */
import { Channel, FlitBuffer, type Packet } from './channels.ts';
import { type DelayLine, DelayLines } from './delay-lines.ts';
import type { Ports } from './ports.ts';
import type { Timing } from './timing.ts';

export interface RouterListeners {
  /** The last flit of a packet is sent to its destination. */
  onTail(packet: Packet, buffer: FlitBuffer, at: number): void;
  /** The last credit of a packet returns at this time. */
  onLastCredit(at: number): void;
}

export class Routers {
  declare readonly ports: Ports;
  declare readonly buffers: readonly FlitBuffer[];
  declare readonly channels: readonly Channel[];
  /** In all routers: the channels whose front packet waits for a next channel, and the channels where it has one. */
  readonly waiting: Channel[] = [];
  readonly active: Channel[] = [];
  /** The next cycle in which something may happen, apart from arrivals over links. */
  wakeAt = Number.POSITIVE_INFINITY;
  /** The items of both are channel numbers. */
  private readonly flits = new DelayLines();
  private readonly credits = new DelayLines();
  declare private readonly timing: Timing;
  declare private readonly listeners: RouterListeners;

  /** `capacity`: flits per channel of each buffer. */
  constructor(ports: Ports, timing: Timing, capacity: Int32Array, listeners: RouterListeners) {
    this.ports = ports;
    this.timing = timing;
    this.listeners = listeners;
    this.buffers = Array.from(capacity, (_, id) => new FlitBuffer(id, ports, timing, this.flits, this.credits));
    this.channels = Array.from(
      ports.bufferOf,
      (buffer, id) => new Channel(id, id % ports.nChannels, this.buffers[buffer], capacity[buffer]),
    );
  }

  /** Requests that a cycle is simulated. */
  wake(cycle: number): void {
    if (cycle < this.wakeAt) this.wakeAt = cycle;
  }

  nextArrival(): number {
    return Math.min(this.flits.nextTime(), this.credits.nextTime());
  }

  /** Takes the flits and credits of this cycle off the links. */
  receive(now: number): void {
    for (const line of this.flits.all) this.storeFlits(line, now);
    for (const line of this.credits.all) this.countCredits(line, now);
  }

  endCycle(now: number): void {
    this.flits.seal(now);
    this.credits.seal(now);
  }

  /** Reserves a channel until `release`. */
  reserve(channel: Channel, packet: Packet): void {
    channel.isTaken = true;
    channel.buffer.nFlits += packet.nFlits;
    channel.packets.push(packet);
  }

  /** After the last flit of a packet has been sent to the channel. */
  release(channel: Channel, now: number): void {
    channel.isTaken = false;
    const { blocked } = channel.buffer;
    while (blocked.length > 0) this.waiting.push(blocked.pop()!);
    if (channel.buffer.isSink) this.listeners.onTail(channel.packets.pop()!, channel.buffer, now);
  }

  /** Assigns the next channel to a front packet. */
  activate(channel: Channel, next: Channel): void {
    const packet = channel.packets[0];
    packet.hop++;
    this.reserve(next, packet);
    channel.next = next;
    channel.position = this.active.length;
    this.active.push(channel);
  }

  /** Sends the first flit of a channel through the crossbar. */
  pass(channel: Channel, now: number): void {
    const { buffer } = channel;
    buffer.turn = channel.index + 1;
    buffer.credits.add(channel.id);
    channel.nStored--;
    this.send(channel.next, now);
    if (--channel.nLeft === 0) this.endPacket(channel, now);
  }

  /** Sends a flit to a channel. */
  send(channel: Channel, now: number): void {
    const { buffer } = channel;
    // Keeps the fraction of a cycle in which a slow link was already free.
    if (buffer.isPaced === true) buffer.freeAt = (now - buffer.freeAt < 1 ? buffer.freeAt : now) + buffer.period;
    channel.room--;
    buffer.incoming.add(channel.id);
  }

  private storeFlits(line: DelayLine, now: number): void {
    const { channels } = this;
    const start = line.removeArrived(now);
    const { items, first: end } = line;
    for (let i = start; i < end; i++) {
      const channel = channels[items[i]];
      channel.nStored++;
      if (channel.nLeft === 0) this.bringToFront(channel, now);
    }
  }

  private countCredits(line: DelayLine, now: number): void {
    const { channels } = this;
    const start = line.removeArrived(now);
    const { items, first: end } = line;
    for (let i = start; i < end; i++) channels[items[i]].room++;
  }

  private endPacket(channel: Channel, now: number): void {
    channel.removeFrom(this.active);
    this.release(channel.next, now);
    this.listeners.onLastCredit(now + channel.buffer.back);
    channel.packets.shift();
    if (channel.nStored > 0) this.bringToFront(channel, now + 1);
  }

  private bringToFront(channel: Channel, now: number): void {
    const { nChannels } = this.ports;
    const { route, hop, receiver, nFlits, need, priority } = channel.packets[0];
    const isAtEnd = hop === route.links.length;
    const base = (isAtEnd ? receiver : route.links[hop]) * nChannels;
    channel.nLeft = nFlits;
    channel.need = need;
    channel.priority = priority;
    channel.firstWanted = base + (isAtEnd ? 0 : route.first[hop]);
    channel.lastWanted = base + (isAtEnd ? nChannels - 1 : route.last[hop]);
    channel.readyAt = now + this.timing.routing;
    this.waiting.push(channel);
  }
}
