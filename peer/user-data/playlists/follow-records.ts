// The registers of a playlist that follows a file. Its songs are ordinary items, so older releases show them. No value
// holds a path: each computer recognises its own files by their hashes.
//
// `follow/<playlist>`          -> [is on, round, …]. Last write wins. The round counts how often it was turned on.
// `follow/<playlist>/<reader>` -> [name, place or null, content, is restored, …]: the file as a computer last read it
// `follow/<playlist>/<peer>/status` -> [reader, problem or null, …]: whether that computer can read it. Since 0.6.
//
// They are separate, so that a computer that reads the file while it is out of reach can't undo a detachment.
import { decodeValue, encode } from '../../../lib/codec.ts';
import { isId, type PeerId, type PlaylistId } from '../../../lib/ids.ts';
import { FOLLOWED_SOURCES_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import { FILE_PROBLEMS, type FileProblem } from '../../../lib/user-data/file-problems.ts';
import type { Change } from '../../replication/transaction.ts';
import { parse } from '../base/backup.ts';
import { defineRegister, type Register } from '../base/kind.ts';
import { newest, setOrDelete, setWithin, type Stamped, type Winners } from '../base/merge.ts';
import { unchanged } from '../base/move.ts';
import type { ItemRecord } from './playlist-records.ts';

/** Every followed folder has this as its source's `name`, because a folder's name could be guessed from its hash. */
export const ANY_FOLDER = '0'.repeat(32);

/** The hashes by which a followed file is recognised. */
export interface FileSource {
  /** Identifies one path on one computer, which alone can work it out. */
  readonly reader: string;
  /** The file's name, without folders. */
  readonly name: string;
  /** The name and the identity of its folder, which a share keeps wherever it is mounted. Null if unknown. */
  readonly place: string | null;
  /** The name and the bytes. */
  readonly content: string;
}

export interface StoredSource extends FileSource {
  /** Whether it came from a backup, so that its computer may no longer exist. */
  readonly isRestored: boolean;
}

export interface FileStatus {
  readonly reader: string;
  readonly problem: FileProblem | null;
}

interface Choice {
  readonly isOn: boolean;
  readonly round: number;
}

export interface FollowRecords {
  readonly follows: Map<PlaylistId, Choice>;
  readonly sources: Map<PlaylistId, Map<string, Stamped<StoredSource> & { readonly writers: readonly PeerId[] }>>;
  readonly fileStatuses: Map<PlaylistId, Map<string, Stamped<FileStatus>>>;
  /** The items that were removed because their file no longer lists them, as `playlist/item`. */
  readonly unlisted: Set<string>;
}

/** A followed file in a backup. The latest source is first. */
export interface SavedFollow {
  readonly round: number;
  readonly sources: readonly FileSource[];
}

/** The value of `gone/<playlist>/<item>` for such an item: `false` in CBOR. No release reads that value otherwise. */
export const UNLISTED: Value = Uint8Array.of(0xf4);

export const isUnlisted = (winners: Winners): boolean => winners.some(({ value }) => value?.[0] === UNLISTED[0]);

/** Repeats an item's position in its last field. An item that a person adds or moves has none, or another one. */
export const withFileMark = <Of extends ItemRecord>(item: Of): Of => {
  const [called = null, adder = null, track = null, , ...more] = item.rest;
  return { ...item, rest: [called, adder, track, item.position, ...more] };
};

export const hasFileMark = ({ position, rest }: ItemRecord): boolean => rest[3] === position;

export const choiceChange = (id: PlaylistId, { isOn, round }: Choice): Change => ({
  key: `follow/${id}`,
  value: encode([isOn, round]),
});

export const sourceChange = (id: PlaylistId, source: FileSource, { isRestored = false } = {}): Change => ({
  key: `follow/${id}/${source.reader}`,
  value: encode([source.name, source.place, source.content, isRestored]),
});

export const sourceRemoval = (id: PlaylistId, reader: string): Change => ({
  key: `follow/${id}/${reader}`,
  value: null,
});

export const statusChange = (id: PlaylistId, peer: string, { reader, problem }: FileStatus): Change => ({
  key: `follow/${id}/${peer}/status`,
  value: encode([reader, problem]),
});

function parseSource(value: unknown): FileSource {
  const { reader, name, place, content } = parse.object(value);
  return {
    reader: parse.id(reader),
    name: parse.id(name),
    place: parse.optional(place, parse.id<string>) ?? null,
    content: parse.id(content),
  };
}

export function parseFollow(value: unknown): SavedFollow {
  const { round, sources } = parse.object(value);
  return { round: parse.count(round), sources: parse.list(sources).slice(0, FOLLOWED_SOURCES_MAX).map(parseSource) };
}

export const restoredFollow = (id: PlaylistId, { round, sources }: SavedFollow): Change[] => [
  ...sources.toReversed().map((source) => sourceChange(id, source, { isRestored: true })),
  choiceChange(id, { isOn: true, round }),
];

const tuple = (value: Value): unknown[] => parse.list(decodeValue(value));

function decodeChoice(value: Value): Choice {
  const [isOn, round] = tuple(value);
  return { isOn: parse.flag(isOn), round: parse.count(round) };
}

function decodeSource(reader: string, value: Value): StoredSource {
  const [name, place, content, isRestored] = tuple(value);
  return { ...parseSource({ reader, name, place, content }), isRestored: parse.flag(isRestored) };
}

function decodeStatus(value: Value): FileStatus {
  const [reader, problem] = tuple(value);
  const known = FILE_PROBLEMS.find((one) => one === problem) ?? 'unreadable';
  return { reader: parse.id(reader), problem: problem === null ? null : known };
}

export const followRegister = <Data extends FollowRecords>(): Register<Data> =>
  defineRegister<
    Data,
    { readonly playlist: PlaylistId; readonly reader: string | undefined; readonly isStatus: boolean }
  >({
    parts: (key) => {
      const [, id, reader, ...more] = key.split('/');
      const isStatus = more.join('/') === 'status';
      const isValid = isId(id) && (reader === undefined || isId(reader)) && (more.length === 0 || isStatus);
      return isValid ? { playlist: id as PlaylistId, reader, isStatus } : undefined;
    },
    move: unchanged,
    put: (all, { playlist, reader, isStatus }, winners) => {
      if (reader === undefined) return setOrDelete(all.follows, playlist, newest(winners, decodeChoice)?.record);
      if (isStatus) return setWithin(all.fileStatuses, playlist, reader, newest(winners, decodeStatus));
      const source = newest(winners, (value) => decodeSource(reader, value));
      setWithin(all.sources, playlist, reader, source && { ...source, writers: winners.map(({ origin }) => origin) });
    },
  });
