// The entries of an import's record. They list everything that the import contained, including what the library had
// already, because undoing another import must leave that in place.
import type { ItemId, PlaylistId, SongId } from '../../../lib/ids.ts';
import { IMPORT_PLAYS_MAX } from '../../../lib/limits.ts';
import type { WallClock } from '../../../lib/time.ts';
import { type Fields, parse, parseTags } from '../base/backup.ts';
import type { CalledSong } from '../playlists/playlist-records.ts';

interface Owned {
  /** Whether this import added it, or took it over from an import that was undone. */
  readonly isOwned: boolean;
}

export interface HistoryEntry {
  readonly type: 'plays';
  readonly song: SongId;
  readonly format: string;
  /** The start and the length of each play, in turn. */
  readonly times: readonly number[];
  /** For each play, how much later Spotify logged it. Absent if none was late. */
  readonly delays?: readonly number[];
}

export interface CountEntry {
  readonly type: 'playCount';
  readonly song: SongId;
  readonly count: number;
  readonly lastAt: WallClock | undefined;
}

export interface MarkEntry extends Owned {
  readonly type: 'star' | 'rating' | 'hidden';
  readonly what: 'song' | 'album' | 'artist';
  readonly id: string;
  readonly name: string;
  /** The rating, or the time at which it was liked or hidden. */
  readonly value: number;
}

export interface LateLikeEntry extends Owned {
  readonly type: 'lateLike';
  readonly tags: CalledSong;
  readonly at: WallClock;
}

export interface PlaylistEntry extends Owned {
  readonly type: 'playlist';
  readonly playlist: PlaylistId;
  /** Its name in the export. */
  readonly name: string;
  readonly fingerprint: string;
  readonly isPrivate: boolean;
  /** Set if this import made it follow its file. */
  readonly startedFollowing?: true;
}

export interface ItemsEntry extends Owned {
  readonly type: 'items';
  readonly playlist: PlaylistId;
  readonly fingerprints: readonly string[];
  readonly ids: readonly ItemId[];
}

export interface DateEntry {
  readonly type: 'dateAdded';
  readonly track: SongId;
  readonly at: WallClock;
}

/** An export's description of a song that the library doesn't have yet. */
export interface MissingSong {
  readonly tags: CalledSong;
  readonly path?: string;
  readonly track?: number;
  readonly advisory?: 'clean' | 'explicit';
  readonly sizeBytes?: number;
}

export interface WaitingHistoryEntry extends MissingSong, Omit<HistoryEntry, 'type' | 'song'> {
  readonly type: 'waitingPlays';
}

export interface WaitingCountEntry extends MissingSong, Omit<CountEntry, 'type' | 'song'> {
  readonly type: 'waitingCount';
}

/** A like of an album or artist that the library doesn't have yet. It is dated at the import. */
export interface WaitingLikeEntry {
  readonly type: 'waitingLike';
  readonly artist: string;
  /** Absent in a like of the artist. */
  readonly album?: string;
}

export type PlayEntry = HistoryEntry | CountEntry;
export type WaitingPlayEntry = WaitingHistoryEntry | WaitingCountEntry;
export type WaitingEntry = WaitingPlayEntry | WaitingLikeEntry;
export type Entry = PlayEntry | WaitingEntry | MarkEntry | LateLikeEntry | PlaylistEntry | ItemsEntry | DateEntry;

/** Plays in one entry, which has to fit into a register. A playlist item takes twice the room. */
export const LISTED_PER_ENTRY = 200;

export function slices<T>(all: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));
}

export const isPlayEntry = (entry: Entry): entry is PlayEntry => 'song' in entry;
export const isMarkEntry = (entry: Entry): entry is MarkEntry => 'what' in entry;
export const isWaitingPlayEntry = (entry: Entry): entry is WaitingPlayEntry =>
  entry.type === 'waitingPlays' || entry.type === 'waitingCount';
export const isWaitingEntry = (entry: Entry): entry is WaitingEntry =>
  isWaitingPlayEntry(entry) || entry.type === 'waitingLike';
/** Whether clearing the history clears this entry. */
export const isListening = (entry: Entry): boolean => isPlayEntry(entry) || isWaitingPlayEntry(entry);

function parseHistory(fields: Fields): Omit<HistoryEntry, 'type' | 'song'> {
  const times = parse.list(fields['times']).map((time) => parse.count(time));
  const delays = parse.optional(fields['delays'], parse.list)?.map((delay) => parse.count(delay));
  return { format: parse.tag(fields['format']), times, ...(delays && { delays }) };
}

const parseCount = ({ count, lastAt }: Fields): Omit<CountEntry, 'type' | 'song'> => ({
  count: Math.min(parse.count(count), IMPORT_PLAYS_MAX),
  lastAt: parse.optional(lastAt, parse.count),
});

const parseMissing = ({ tags, path, track, advisory, sizeBytes }: Fields): MissingSong => ({
  tags: parseTags(tags),
  ...(path !== undefined && { path: parse.label(path) }),
  ...(track !== undefined && { track: parse.count(track) }),
  ...((advisory === 'clean' || advisory === 'explicit') && { advisory }),
  ...(sizeBytes !== undefined && { sizeBytes: parse.count(sizeBytes) }),
});

function parseMark(type: MarkEntry['type'], { what, id, name, value, isOwned }: Fields): MarkEntry {
  const [, prefix] = /^(|al-|ar-)[0-9a-f]{32}$/.exec(parse.tag(id)) ?? parse.fail('an ID');
  const thing = prefix === '' ? 'song' : prefix === 'al-' ? 'album' : 'artist';
  if (what !== thing || (type === 'rating' && parse.count(value, 1) > 5)) parse.fail('a mark');
  return {
    type,
    what: thing,
    id: parse.tag(id),
    name: parse.label(name),
    value: parse.count(value),
    isOwned: parse.flag(isOwned),
  };
}

function parseEntry(fields: Fields): Entry | undefined {
  const { type, song, playlist, isOwned } = fields;
  switch (type) {
    case 'plays':
      return { type, song: parse.id(song), ...parseHistory(fields) };
    case 'playCount':
      return { type, song: parse.id(song), ...parseCount(fields) };
    case 'waitingPlays':
      return { type, ...parseMissing(fields), ...parseHistory(fields) };
    case 'waitingCount':
      return { type, ...parseMissing(fields), ...parseCount(fields) };
    case 'waitingLike': {
      const album = parse.optional(fields['album'], parse.label);
      return { type, artist: parse.label(fields['artist']), ...(album !== undefined && { album }) };
    }
    case 'star':
    case 'rating':
    case 'hidden':
      return parseMark(type, fields);
    case 'dateAdded':
      return { type, track: parse.id(fields['track']), at: parse.count(fields['at']) };
    case 'lateLike':
      return { type, tags: parseTags(fields['tags']), at: parse.count(fields['at']), isOwned: parse.flag(isOwned) };
    case 'playlist':
      return {
        type,
        playlist: parse.id(playlist),
        name: parse.tag(fields['name']),
        fingerprint: parse.halfId(fields['fingerprint']),
        isPrivate: parse.flag(fields['isPrivate']),
        ...(fields['startedFollowing'] === true && { startedFollowing: true }),
        isOwned: parse.flag(isOwned),
      };
    case 'items': {
      const fingerprints = parse.list(fields['fingerprints']).map(parse.halfId);
      const ids = parse.list(fields['ids'] ?? []).map(parse.halfId<ItemId>);
      return { type, playlist: parse.id(playlist), fingerprints, ids, isOwned: parse.flag(isOwned) };
    }
    default:
      return undefined;
  }
}

/** Skips the types that a later version has added. @throws PeerError */
export const parseEntries = (value: unknown): Entry[] =>
  parse.list(value).flatMap((entry) => parseEntry(parse.object(entry)) ?? []);
