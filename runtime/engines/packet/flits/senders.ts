/**
 * A sending interface in the simulation of single flits. The payloads of a transfer enter a queue, one per flit time,
 * are divided into flits and sent. Each packet uses the next virtual channel that is free and has space.
 */
import type { Cut } from '../cut.ts';
import type { PacketOptions } from '../options.ts';
import type { Traffic } from '../traffic.ts';
import type { Channel, Packet } from './channels.ts';
import type { Routers } from './routers.ts';
import type { Route } from './routes.ts';

/** What all interfaces share. */
export interface SenderContext {
  readonly traffic: Traffic;
  readonly routers: Routers;
  readonly options: PacketOptions;
  /** Whether all links take one flit per cycle. */
  readonly isUniform: boolean;
  /** The route of the next packet of a transfer. */
  routeOf(transfer: number): Route;
  /** Cycles per flit of a transfer on its first link. */
  periodOf(transfer: number): number;
  /** Whether flits go to the router of the rank; otherwise they are sent directly on the first link of their route. */
  hasRouter(sender: number): boolean;
  /** Whether space that becomes free in the queue in a cycle can be used in the same cycle. */
  isPrompt(sender: number): boolean;
  /** The last payload of the assigned transfer has entered the queue. */
  onHandedOver(sender: number): void;
}

/** A transfer at an interface. */
interface Sending {
  readonly transfer: number;
  readonly cut: Cut;
  readonly period: number;
  readonly from: number;
  /** Payloads that have entered the queue, payloads that have been divided into flits, and sent packets. */
  nQueued: number;
  nCut: number;
  nSent: number;
}

/** Cycles from the arrival of a payload until its first flit can be sent. */
export const QUEUEING = 2;

export class FlitSender {
  /** Payloads before the queue and in it, and flits that are ready to be sent. */
  private nPending = 0;
  private nQueued = 0;
  private nFlits = 0;
  /** The next payload is known not to fit while more flits than this are ready. */
  private cutThreshold = 0;
  private readonly queueSize: number = 0;
  private readonly hasRouter: boolean = false;
  /** Whether only a lack of credits can delay a flit once its packet has a channel. */
  private readonly isUnpaced: boolean = false;
  /** The packet that is being sent, its remaining flits, its cycles per flit, and its channel once it has one. */
  private packet: Packet | undefined;
  private nLeft = 0;
  private period = Number.NaN;
  private channel: Channel | undefined;
  private lastChannel = -1;
  private wireFreeAt = Number.NaN;
  /** The cycles in which the last payload entered the queue and left it, and in which the next one can enter. */
  private cameAt = Number.NEGATIVE_INFINITY;
  private leftAt = Number.NEGATIVE_INFINITY;
  private nextPayloadAt = Number.NaN;
  private readonly sendings: Sending[] = [];
  declare private readonly id: number;
  declare private readonly context: SenderContext;

  constructor(id: number, context: SenderContext) {
    this.id = id;
    this.context = context;
    this.queueSize = Math.max(1, context.options.queue);
    this.hasRouter = context.hasRouter(id);
    this.isUnpaced = this.hasRouter && context.isUniform;
    this.wireFreeAt = 0;
    this.nextPayloadAt = 0;
  }

  /** The first payload of the transfer arrives in cycle `from`. */
  assign(transfer: number, from: number): void {
    const { routers, traffic, periodOf } = this.context;
    const cut = traffic.cutOf(transfer);
    routers.wake(from);
    this.nPending = cut.nPackets;
    this.sendings.push({ transfer, cut, period: periodOf(transfer), from, nQueued: 0, nCut: 0, nSent: 0 });
  }

  step(routers: Routers, now: number): void {
    if (this.nQueued > 0 && this.nFlits <= this.cutThreshold) this.cutPayload(routers, now);
    if (this.nFlits > 0) {
      const { channel } = this;
      if (channel === undefined || this.isUnpaced === false) this.transmit(routers, now);
      else if (channel.room > 0) this.sendFlit(routers, channel, now, now);
    }
    if (this.nPending > 0 && this.nQueued < this.queueSize) this.queuePayload(routers, now);
  }

  /** Divides the first payload of the queue into flits, if there is space for them. */
  private cutPayload(routers: Routers, now: number): void {
    if (this.nQueued === 1 && this.cameAt > now - QUEUEING) {
      routers.wake(this.cameAt + QUEUEING);
      return;
    }
    const { injection, flit } = this.context.options;
    const sending = this.sendings.find(({ nCut, nQueued }) => nCut < nQueued)!;
    const flits = sending.cut.flits(sending.nCut) | 0;
    this.cutThreshold = Math.min(this.nFlits, Math.max(0, injection / flit - flits)) | 0;
    if (this.nFlits > this.cutThreshold) return;
    sending.nCut++;
    this.nQueued--;
    this.nFlits += flits;
    this.cutThreshold = this.nFlits;
    this.leftAt = now;
    routers.wake(now + 1);
  }

  private queuePayload(routers: Routers, now: number): void {
    const { sendings, context, nextPayloadAt, id } = this;
    const sending = sendings[sendings.length - 1];
    const from = Math.max(sending.from, nextPayloadAt);
    if (from > now) {
      routers.wake(from);
      return;
    }
    if (this.leftAt === now && this.nQueued + 1 >= this.queueSize && !context.isPrompt(id)) return;
    sending.nQueued++;
    this.nQueued++;
    this.cameAt = now;
    routers.wake(now + 1);
    this.nextPayloadAt = (now - nextPayloadAt < 1 ? nextPayloadAt : now) + sending.period;
    if (--this.nPending === 0) context.onHandedOver(id);
  }

  /** Sends the next flit, if it can. */
  private transmit(routers: Routers, now: number): void {
    const { wireFreeAt, hasRouter } = this;
    if (wireFreeAt > now) {
      routers.wake(wireFreeAt);
      return;
    }
    const packet = this.packet ?? this.beginPacket(routers);
    // A router puts a flit on the link one cycle after the crossbar has passed it.
    const granted = hasRouter ? now : now - 1;
    if (!hasRouter) {
      const { freeAt } = routers.buffers[packet.route.links[0]];
      if (freeAt > granted) {
        routers.wake(freeAt + 1);
        return;
      }
    }
    const channel = this.channel ?? this.reserveChannel(routers, packet);
    if (channel === undefined || channel.room === 0) return;
    this.wireFreeAt = (now - wireFreeAt < 1 ? wireFreeAt : now) + this.period;
    this.sendFlit(routers, channel, granted, now);
  }

  private sendFlit(routers: Routers, channel: Channel, granted: number, now: number): void {
    this.nFlits--;
    routers.send(channel, granted);
    routers.wake(now + 1);
    if (--this.nLeft > 0) return;
    routers.release(channel, granted);
    this.endPacket();
  }

  private beginPacket({ ports }: Routers): Packet {
    const { traffic, options, routeOf } = this.context;
    const { transfer, cut, nSent, period } = this.sendings[0];
    const need = cut.flits(nSent) | 0;
    this.nLeft = options.flowControl === 'message' ? cut.nFlits | 0 : need;
    this.period = period;
    this.packet = {
      transfer,
      nFlits: this.nLeft,
      need,
      route: routeOf(transfer),
      hop: this.hasRouter ? 0 : 1,
      receiver: ports.receivers + traffic.receiver[transfer],
      priority: traffic.priorityOf[transfer],
    };
    return this.packet;
  }

  /** Takes the next channel after the last used one that is free and has space for the packet. */
  private reserveChannel(routers: Routers, packet: Packet): Channel | undefined {
    const { senders, nChannels } = routers.ports;
    const { links, first, last } = packet.route;
    const base = this.hasRouter ? (senders + this.id) * nChannels : links[0] * nChannels + first[0];
    const count = this.hasRouter ? nChannels : last[0] - first[0] + 1;
    for (let i = 1; i <= count; i++) {
      const channel = routers.channels[base + ((this.lastChannel + i) % count)];
      if (channel.isTaken || channel.room < packet.need) continue;
      routers.reserve(channel, packet);
      this.lastChannel = channel.id - base;
      this.channel = channel;
      return channel;
    }
    return undefined;
  }

  private endPacket(): void {
    const sending = this.sendings[0];
    this.packet = undefined;
    this.channel = undefined;
    sending.nSent++;
    if (this.context.options.flowControl === 'message' || sending.nSent === sending.cut.nPackets) this.sendings.shift();
  }
}
