// The contract between a kind of data (star, playlist, play, …) and the rest of the program. Each kind is declared in
// lib/user-data/kinds.ts, and its implementation is listed in ../kinds.ts.
import type { Operation, Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Winners } from './merge.ts';
import type { Move } from './move.ts';
import type { StoredIds } from './stored-ids.ts';
import type { Writer } from './writer.ts';

export interface Kind<Data, Actions, Name extends string = string> {
  /** Registers of this kind, by the first part of their keys. The index reads them in this order. */
  readonly registers: Readonly<Record<Name, Register<Data>>>;
  /** The data of a new network. */
  empty(): Data;
  /** Turns the data into bytes and back, so that a start need not read every register. Only kinds with very many
   *  registers need this. `unpack` throws on bytes of another version. */
  readonly summary?: { pack(data: Data): Uint8Array; unpack(bytes: Uint8Array): Data };
  /** Commands and queries for the rest of the program. `data` returns the current data. */
  actions(writer: Writer, data: () => Data, ids: StoredIds): Actions;
}

/** Marks a kind that finds all its data through `StoredIds`. Only such a kind can follow the renaming of albums. */
export interface UsesStoredIds {
  readonly usesStoredIds: true;
}

/** Infers the types of a kind, so that its file need not write them out. */
export const defineKind = <Data, Actions, Name extends string>(
  kind: Kind<Data, Actions, Name>,
): Kind<Data, Actions, Name> => kind;

export type ActionsOf<Of extends Kind<unknown, unknown>> = ReturnType<Of['actions']>;

export interface Register<Data, Parts extends object = object> {
  /** Splits a key into named parts. Undefined for keys of another form: these are kept and passed on, but not shown. */
  parts(key: string): Parts | undefined;
  /** The key prefix that all registers of one unit share. A unit is merged as a whole. Default: each key is a unit.
   *  Only kinds with a summary may have larger units. */
  unit?(parts: Parts): string;
  /** Whether the other registers of the kind depend on this one, so that a change to it makes the index read them all
   *  again. Only for kinds with a summary. */
  readonly affectsAll?: boolean;
  /** Updates one unit in `data`. `winners` has all values of the unit, in no order. */
  put(data: Data, parts: Parts, winners: Winners): void;
  /** Rewrites the people and playlists that a value names, for another network. */
  move(...args: Parameters<Move<Data>>): ReturnType<Move>;
  /** Adds a key that has only ever had this value, so that the rest of its unit need not be read. Only for kinds with
   *  a summary. @returns false if `data` may include it already, in which case the unit is read */
  add?(data: Data, parts: Parts, operation: Operation): boolean;
  /** Facts that the event log shows beside the parts of the key. Throws on values of newer versions. */
  facts?(value: Value, parts: Parts): Facts;
  readonly sentence?: Sentence;
}

export const defineRegister = <Data, Parts extends object>(register: Register<Data, Parts>): Register<Data> =>
  register as Register<Data>;

/** Facts of an event by their names. The fields that every event has are taken: `name` is the machine's name. */
export type Facts = { readonly at?: WallClock; readonly [fact: string]: unknown };

/** An event as the log shows it in JSON. */
export interface Event {
  readonly lamport: number;
  readonly [part: string]: unknown;
}

/** Finds the readable names for the ids in an event. */
export interface Names {
  song(id: string): Promise<string>;
  playlist(id: string): Promise<string>;
  peer(id: string): string;
  device(id: string): string;
}

export interface Said {
  readonly event: Event;
  /** The previous event of the same key, if the reader saw it. */
  readonly before: Event | undefined;
  readonly deleted: boolean;
  readonly names: Names;
}

export interface Sentence {
  /** Parts that must be strings. An event without them comes from a newer version, and is shown by its key. */
  readonly needs: readonly string[];
  words(parts: Readonly<Record<string, string>>, said: Said): string | Promise<string>;
}
