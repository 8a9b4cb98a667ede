/**
 * The state of buffers, their virtual channels and the packets in them. These are objects, because each flit reads many
 * fields of a few of them, which is faster than reading as many typed arrays. Fields are initialized with a value of
 * their type, or only declared, so that V8 never sees `undefined` in them and can omit its checks.
 */
import type { DelayLine, DelayLines } from './delay-lines.ts';
import type { Ports } from './ports.ts';
import type { Route } from './routes.ts';
import type { Timing } from './timing.ts';

export interface Packet {
  readonly transfer: number;
  readonly nFlits: number;
  /** Flits that must fit in a buffer before the head may enter it. */
  readonly need: number;
  readonly route: Route;
  /** Links of the route for which it has got a channel. */
  hop: number;
  /** The buffer of the receiving interface, if there is a router before it. */
  readonly receiver: number;
  /** Packets with a lower value go first. */
  readonly priority: number;
}

/** An output of the router before it, and an input of the router that reads it. */
export class FlitBuffer {
  readonly inputPlace: number = 0;
  readonly outputPlace: number = 0;
  /** The index of the channel whose turn it is. */
  turn = 0;
  /** As an output of a crossbar: the iSLIP pointer, and its position among the grants of this cycle, or -1. */
  grantFrom = 0;
  grant = -1;
  /** As an input: the iSLIP pointer, and the grant that it accepts in this cycle, or -1. */
  acceptFrom = 0;
  accepted = -1;
  /** Whether `freeAt` can delay a flit: on a slower link, or on one that interfaces share without a router. */
  readonly isPaced: boolean = false;
  /** The first cycle in which a flit can be sent to it. */
  freeAt = Number.NaN;
  /** Whether flits leave the network here. */
  readonly isSink: boolean = false;
  /** In cycles; see `Timing`. */
  readonly forth: number = Number.NaN;
  readonly back: number = Number.NaN;
  readonly period: number = Number.NaN;
  /** The flits that have been sent to it. */
  nFlits = 0;
  /** Channels before it that wait until one of its channels is released. */
  readonly blocked: Channel[] = [];
  /** The line for a flit that is sent to it. A sink stores no flits, so there it is the line of the credit. */
  declare readonly incoming: DelayLine;
  declare readonly credits: DelayLine;

  constructor(id: number, ports: Ports, timing: Timing, flits: DelayLines, credits: DelayLines) {
    this.inputPlace = ports.inputPlace[id];
    this.outputPlace = ports.outputPlace[id];
    this.isSink = ports.inputOf[id] < 0;
    this.forth = timing.forth[id];
    this.back = timing.back[id];
    this.period = timing.period[id];
    this.freeAt = 0;
    const isFromInterface = id < ports.nLinks && this.outputPlace < 0;
    this.isPaced = isFromInterface || this.period !== 1;
    // `forth` includes a cycle in the crossbar.
    const delays = isFromInterface ? [-1, this.forth] : [this.forth];
    this.incoming = this.isSink ? credits.withDelay(...delays, this.back) : flits.withDelay(...delays);
    this.credits = this.isSink ? this.incoming : credits.withDelay(this.back);
  }
}

export class Channel {
  readonly id: number = 0;
  /** Among the channels of its buffer. */
  readonly index: number = 0;
  declare readonly buffer: FlitBuffer;
  /** As known to the previous router: the free space in flits, and whether a packet is being sent to it. */
  room = 0;
  isTaken = false;
  nStored = 0;
  /** The flits of the front packet that have not left; 0 without a front packet. */
  nLeft = 0;
  need = 0;
  priority = 0;
  /** The channel that the front packet has got. Only valid while this channel is active. */
  next: Channel = this;
  /** Its position among the waiting or the active channels. */
  position = 0;
  /** The channels that the front packet may request, and the first cycle in which it may. */
  firstWanted = 0;
  lastWanted = 0;
  readyAt = Number.NaN;
  /** Stored packets, then packets that are on their way to it. */
  readonly packets: Packet[] = [];

  constructor(id: number, index: number, buffer: FlitBuffer, room: number) {
    this.id = id;
    this.index = index;
    this.buffer = buffer;
    this.room = room;
  }

  removeFrom(list: Channel[]): void {
    const last = list.pop()!;
    if (last === this) return;
    last.position = this.position;
    list[this.position] = last;
  }
}
