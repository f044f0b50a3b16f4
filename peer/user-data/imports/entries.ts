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

export type PlayEntry = HistoryEntry | CountEntry;
export type Entry = PlayEntry | MarkEntry | LateLikeEntry | PlaylistEntry | ItemsEntry | DateEntry;

/** Plays in one entry, which has to fit into a register. A playlist item takes twice the room. */
export const LISTED_PER_ENTRY = 200;

export function slices<T>(all: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));
}

export const isPlayEntry = (entry: Entry): entry is PlayEntry => 'song' in entry;
export const isMarkEntry = (entry: Entry): entry is MarkEntry => 'what' in entry;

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
    case 'plays': {
      const times = parse.list(fields['times']).map((time) => parse.count(time));
      const delays = parse.optional(fields['delays'], parse.list)?.map((delay) => parse.count(delay));
      return { type, song: parse.id(song), format: parse.tag(fields['format']), times, ...(delays && { delays }) };
    }
    case 'playCount': {
      const count = Math.min(parse.count(fields['count']), IMPORT_PLAYS_MAX);
      return { type, song: parse.id(song), count, lastAt: parse.optional(fields['lastAt'], parse.count) };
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
