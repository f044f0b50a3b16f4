// Everything that was heard, in bounded tables for all views of the monitor. Pure: datagrams bring their time.
import { SERVICE_TYPE } from '../../discovery/instance.ts';
import { kindOf } from '../../lib/protocol/kinds.ts';
import type { WallClock } from '../../lib/time.ts';
import { type Arrival, Arrivals } from './arrivals.ts';
import type { MachineNames } from './machine-names.ts';
import { Machines, type ClusterEvent } from './machines.ts';
import type { Datagram, DatagramDecoder, DecodedDatagram } from './datagram-decoder.ts';
import { isDuplicate, type Rejection, Rejections } from './rejections.ts';

/** Messages of each list: many screens to scroll back. */
const ENTRIES_MAX = 2_000;

/** A datagram with what the monitor noticed about it. */
export interface Entry extends DecodedDatagram {
  readonly news: readonly ClusterEvent[];
  /** Operations heard before that come after the first of these in the order of all machines. */
  readonly overtaken: number;
  /** Operations that were heard before. Peers say each several times. */
  readonly isRepeated: boolean;
}

/** Messages of elections and hand-overs. The one that says who coordinates is left out: it is news already. */
const ELECTION_TALK = ['election', 'answer', 'suspect', 'promised', 'grant', 'revoke', 'release', 'died'];

/** Datagrams that tell of an election or a hand-over. */
function isDuty({ said, news, isRepeated }: Entry): boolean {
  if (news.length > 0) return true;
  if (said.kind !== 'message' || isRepeated) return false;
  const { message } = said;
  if (message.kind !== 'operations') return ELECTION_TALK.includes(message.kind);
  return message.operations.some(({ key }) => ['election', 'handover'].includes(kindOf(key)));
}

/** Beats, pulses, copies, repetitions, a neighbour's network, and the names of printers come all the time. */
function isBackground(entry: Entry): boolean {
  const { said, news, isRepeated } = entry;
  if (news.length > 0) return false;
  if (isRepeated) return true;
  if (said.kind === 'message') return said.message.kind === 'beat' || said.message.kind === 'pulse';
  if (said.kind !== 'names') return isDuplicate(said) || (said.kind === 'dropped' && said.elsewhere !== undefined);
  const { questions, records } = said.packet;
  return ![...questions, ...records].some(({ name, data = '' }: { name: string; data?: string }) =>
    `${name} ${data}`.includes(SERVICE_TYPE),
  );
}

/** The latest entries. Old ones go many at a time, which costs less. */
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

/** Lists of all views at one moment. */
export interface Lists {
  readonly everything: readonly Entry[];
  /** Without what comes all the time. */
  readonly messages: readonly Entry[];
  readonly duties: readonly Entry[];
  readonly arrivals: readonly Arrival[];
  readonly troubles: readonly Rejection[];
}

export interface TrafficLogOptions {
  readonly reader: DatagramDecoder;
  readonly names: MachineNames;
  /** Choice of messages for the lists. Tables of machines, operations and troubles are about all. */
  readonly isWanted: (reading: DecodedDatagram) => boolean;
}

export class TrafficLog {
  readonly names: MachineNames;
  readonly machines = new Machines();
  readonly arrivals = new Arrivals();
  readonly troubles = new Rejections();
  /** Time of the latest datagram. */
  at: WallClock = 0;
  count = 0;
  readonly #options: TrafficLogOptions;
  readonly #everything = new Latest();
  readonly #messages = new Latest();
  readonly #duties = new Latest();

  constructor(options: TrafficLogOptions) {
    this.#options = options;
    this.names = options.names;
  }

  /** @returns undefined for what is not wanted */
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
    if (isDuty(entry)) this.#duties.add(entry);
    return entry;
  }

  lists(): Lists {
    return {
      everything: this.#everything.all,
      messages: this.#messages.all,
      duties: this.#duties.all,
      arrivals: this.arrivals.inOrder,
      troubles: this.troubles.all,
    };
  }

  #learn(reading: DecodedDatagram): Entry {
    const { at, place, from, size, said } = reading;
    this.troubles.hear(reading);
    if (said.kind === 'names') this.names.learn(said.packet);
    const news = said.kind === 'message' ? this.machines.hear(said.message, { sender: said.sender, from, at }) : [];
    const operations = said.kind === 'message' && said.message.kind === 'operations' ? said.message.operations : [];
    const arrivals = operations.flatMap((operation) => this.arrivals.hear(operation) ?? []);
    const isRepeated = operations.length > 0 && arrivals.length === 0;
    // Each field by its name: a spread takes thirty times as long, and thousands come in a second.
    return { at, place, from, size, said, news, overtaken: arrivals[0]?.overtaken ?? 0, isRepeated };
  }
}
