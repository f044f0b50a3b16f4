// Stores received traffic in bounded tables for all views of the monitor. Pure: each datagram carries its time.
import { SERVICE_TYPE } from '../../discovery/instance.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { WallClock } from '../../lib/time.ts';
import { type Arrival, Arrivals } from './arrivals.ts';
import { type ElectionEvent, ElectionLog } from './election-log.ts';
import type { MachineNames } from './machine-names.ts';
import { Machines, type ClusterEvent } from './machines.ts';
import type { Datagram, DatagramDecoder, DecodedDatagram } from './datagram-decoder.ts';
import { isDuplicate, type Rejection, Rejections } from './rejections.ts';

/** The length of each list: many screens of scrollback. */
const ENTRIES_MAX = 2_000;

/** A datagram with what the monitor noticed about it. */
export interface Entry extends DecodedDatagram {
  /** The changes of coordinator and roles that this datagram revealed. */
  readonly news: readonly ClusterEvent[];
  /** The number of operations that arrived earlier but come after this entry's first one in the total order. */
  readonly overtaken: number;
  /** Its operations that weren't received before. */
  readonly newOperations: readonly Operation[];
  /** Whether all its operations were received before. Peers send each several times. */
  readonly isRepeated: boolean;
}

/** Whether a datagram is routine: a beat, pulse, duplicate or repeat, another network, or unrelated mDNS traffic. */
function isBackground(entry: Entry): boolean {
  const { content, news, isRepeated } = entry;
  if (news.length > 0) return false;
  if (isRepeated) return true;
  if (content.kind === 'message') return content.message.kind === 'beat' || content.message.kind === 'pulse';
  if (content.kind !== 'names')
    return isDuplicate(content) || (content.kind === 'dropped' && content.elsewhere !== undefined);
  const { questions, records } = content.packet;
  return ![...questions, ...records].some(({ name, data = '' }: { name: string; data?: string }) =>
    `${name} ${data}`.includes(SERVICE_TYPE),
  );
}

/** The latest entries. Old ones are dropped in batches, which is cheaper. */
class Latest {
  readonly #entries: Entry[] = [];

  get all(): readonly Entry[] {
    return this.#entries.slice(-ENTRIES_MAX);
  }

  add(entry: Entry): void {
    this.#entries.push(entry);
    if (this.#entries.length >= 2 * ENTRIES_MAX) this.#entries.splice(0, ENTRIES_MAX);
  }
}

/** A snapshot of the lists for all views. */
export interface Lists {
  readonly everything: readonly Entry[];
  /** Excludes background traffic. */
  readonly messages: readonly Entry[];
  readonly elections: readonly ElectionEvent[];
  readonly arrivals: readonly Arrival[];
  readonly rejections: readonly Rejection[];
}

export interface TrafficLogOptions {
  readonly reader: DatagramDecoder;
  readonly names: MachineNames;
  /** Filters the message lists. The tables of machines, operations and rejections are never filtered. */
  readonly isWanted: (reading: DecodedDatagram) => boolean;
}

export class TrafficLog {
  readonly names: MachineNames;
  readonly machines = new Machines();
  readonly arrivals = new Arrivals();
  readonly rejections = new Rejections();
  /** Time of the latest datagram. */
  at: WallClock = 0;
  count = 0;
  readonly #options: TrafficLogOptions;
  readonly #everything = new Latest();
  readonly #messages = new Latest();
  readonly #elections = new ElectionLog();

  constructor(options: TrafficLogOptions) {
    this.#options = options;
    this.names = options.names;
  }

  /** @returns undefined if the datagram is filtered out */
  hear(datagram: Datagram): Entry | undefined {
    const { reader, isWanted } = this.#options;
    const reading = reader.read(datagram);
    if (!reading) return undefined;

    this.count += 1;
    this.at = reading.at;
    const entry = this.#learn(reading);
    if (!isWanted(reading)) return undefined;

    this.#everything.add(entry);
    if (!isBackground(entry)) this.#messages.add(entry);

    const { at, content, news, newOperations: operations } = entry;
    if (content.kind === 'message')
      this.#elections.hear({ message: content.message, news, operations }, { at, sender: content.sender.peer });
    return entry;
  }

  lists(): Lists {
    return {
      everything: this.#everything.all,
      messages: this.#messages.all,
      elections: this.#elections.all,
      arrivals: this.arrivals.inOrder,
      rejections: this.rejections.all,
    };
  }

  #learn(reading: DecodedDatagram): Entry {
    const { at, place, from, size, content } = reading;
    this.rejections.hear(reading);
    if (content.kind === 'names') this.names.learn(content.packet);
    if (content.kind === 'message' && content.message.kind === 'probe') this.names.learnCheck(content.sender.peer);

    const news =
      content.kind === 'message' ? this.machines.hear(content.message, { sender: content.sender, from, at }) : [];
    const operations =
      content.kind === 'message' && content.message.kind === 'operations' ? content.message.operations : [];
    const arrivals = operations.flatMap((operation) => this.arrivals.hear(operation) ?? []);
    const isRepeated = operations.length > 0 && arrivals.length === 0;
    const newOperations = arrivals.map(({ operation }) => operation);
    // The fields are listed because a spread takes thirty times as long, and thousands arrive each second.
    return { at, place, from, size, content, news, overtaken: arrivals[0]?.overtaken ?? 0, newOperations, isRepeated };
  }
}
