// How a simulated network behaves: delay, loss, duplicates and speed.
import type { Millis } from '../../lib/time.ts';
import type { Host, SimInput } from './peer.ts';
import type { Scheduler } from './scheduler.ts';
import type { Trace } from './trace.ts';

export interface NetworkModel {
  readonly leastMs: Millis;
  readonly mostMs: Millis;
  /** Of datagrams, each for itself, 0 to 1. */
  readonly loss: number;
  /** Of multicast, on top. Wi-Fi resends only unicast. */
  readonly multicastLoss: number;
  /** A switch that passes multicast to a host only for so long after each of its joins. */
  readonly joins: { readonly everyMs: Millis; readonly keptMs: Millis } | null;
  /** Losses in bursts, at each receiver: some time apart, some time long, on average. */
  readonly bursts: { readonly everyMs: Millis; readonly ms: Millis; readonly loss: number } | null;
  /** Share of datagrams that arrive twice. */
  readonly duplicates: number;
  /** Share of datagrams that take up to `lateMs` more, and so are overtaken. */
  readonly late: number;
  readonly lateMs: Millis;
  /** Of each stream. */
  readonly streamBytesPerMs: number;
  /** A wire with a rate, and receivers that need time for each datagram and forget those beyond their buffer. */
  readonly wire: { readonly bitsPerMs: number; readonly bufferDatagrams: number; readonly costMs: Millis } | null;
}

export interface NetworkOptions {
  readonly scheduler: Scheduler;
  readonly seed: number;
  readonly hosts: number;
  readonly model: NetworkModel;
  readonly deliver: (host: Host, input: SimInput) => void;
  readonly isUp: (host: Host) => boolean;
  /** Is every datagram kept, so that it can be sent again? */
  readonly captures: boolean;
  readonly trace: Trace | null;
  readonly show: (content: unknown) => string;
}
