// The entries of an import's record. They list everything that the import contained, including what the library had
// already, because undoing another import must leave that in place. A waiting entry is about music that the library
// doesn't have yet.
import type { ItemId, PlaylistId, SongId } from '../../../lib/ids.ts';
import { IMPORT_PLAYS_MAX } from '../../../lib/limits.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { labelField, type Line, SONG_TAG_FIELDS, tagField } from '../base/backup-line.ts';

interface EntryFormat<Type, Decoded> {
  readonly types: readonly Type[];
  readonly decode: (fields: Readonly<Record<string, unknown>>) => Decoded;
}

/** An entry is stored as the object that it is, with its fields in this order. A field without a value is left out,
 *  because it would take room. Only `lastAt` has always been stored even then. */
function defineEntry<const Type extends string, T extends object>(
  types: readonly Type[],
  fields: codec.FieldCodecs<T>,
): EntryFormat<Type, Line<Type, T>> {
  const codecs = Object.entries<codec.Codec<unknown>>(fields);
  return {
    types,
    decode(stored) {
      const entry: Record<string, unknown> = { type: stored['type'] };
      for (const [name, field] of codecs) {
        const value = field.decode(stored[name]);
        if (value !== undefined || name === 'lastAt') entry[name] = value;
      }
      return entry as Line<Type, T>;
    },
  };
}

/** May be missing, but not null. */
const omittable = <T>(field: codec.Codec<T>): codec.Codec<T | undefined> =>
  codec.withDefault<T | undefined>(field, undefined);
const listOf = <T>(item: codec.Codec<T>): codec.Codec<readonly T[]> => codec.list(item);

const songField = codec.hexId<SongId>();
const playlistField = codec.hexId<PlaylistId>();
const fingerprintField = codec.hexHalfId<string>();
const ratingField = codec.between(1, 5);
const tagsField = codec.object(SONG_TAG_FIELDS);

const OWNED_FIELDS = {
  /** Whether this import added it, or took it over from an import that was undone. */
  isOwned: codec.boolean,
};

const HISTORY_FIELDS = {
  format: tagField,
  /** The start and the length of each play, in turn. */
  times: listOf(codec.count),
  /** For each play, how much later Spotify logged it. Absent if none was late. */
  delays: codec.optional(listOf(codec.count)),
};

const COUNT_FIELDS = {
  count: codec.checked((wire) => Math.min(codec.count.decode(wire), IMPORT_PLAYS_MAX)),
  /** The wall time of the last play. */
  lastAt: codec.optional(codec.count),
};

/** An export's description of a song that the library doesn't have yet. */
const MISSING_SONG_FIELDS = {
  tags: tagsField,
  path: omittable(labelField),
  track: omittable(codec.count),
  advisory: codec.checked((wire) => (wire === 'clean' || wire === 'explicit' ? wire : undefined)),
  sizeBytes: omittable(codec.count),
};

const HISTORY = defineEntry(['plays'], { song: songField, ...HISTORY_FIELDS });
const COUNT = defineEntry(['playCount'], { song: songField, ...COUNT_FIELDS });
const WAITING_HISTORY = defineEntry(['waitingPlays'], { ...MISSING_SONG_FIELDS, ...HISTORY_FIELDS });
const WAITING_COUNT = defineEntry(['waitingCount'], { ...MISSING_SONG_FIELDS, ...COUNT_FIELDS });

/** A like of an album or artist that the library doesn't have yet. It is dated at the import. */
const WAITING_LIKE = defineEntry(['waitingLike'], {
  artist: labelField,
  /** Absent in a like of the artist. */
  album: codec.optional(labelField),
});

const WAITING_RATING = defineEntry(['waitingRating'], { ...MISSING_SONG_FIELDS, value: ratingField });
/** The value is the time at which it was hidden. */
const WAITING_HIDDEN = defineEntry(['waitingHidden'], { ...MISSING_SONG_FIELDS, value: codec.count });
const WAITING_ALBUM_RATING = defineEntry(['waitingAlbumRating'], {
  artist: labelField,
  album: labelField,
  value: ratingField,
});

const WAITING_DATE = defineEntry(['waitingDate'], { ...MISSING_SONG_FIELDS, at: codec.count });

const MARK = defineEntry(['star', 'rating', 'hidden'], {
  what: codec.oneOf(['song', 'album', 'artist'] as const),
  id: tagField,
  name: labelField,
  /** The rating, or the time at which it was liked or hidden. */
  value: codec.count,
  ...OWNED_FIELDS,
});

const DATE = defineEntry(['dateAdded'], { track: songField, at: codec.count });
const LATE_LIKE = defineEntry(['lateLike'], { tags: tagsField, at: codec.count, ...OWNED_FIELDS });

const PLAYLIST = defineEntry(['playlist'], {
  playlist: playlistField,
  /** Its name in the export. */
  name: tagField,
  fingerprint: fingerprintField,
  isPrivate: codec.boolean,
  /** Set if this import made it follow its file. */
  startedFollowing: codec.checked((wire) => (wire === true ? wire : undefined)),
  ...OWNED_FIELDS,
});

const itemIdsField = listOf(codec.hexHalfId<ItemId>());

const ITEMS = defineEntry(['items'], {
  playlist: playlistField,
  fingerprints: listOf(fingerprintField),
  ids: codec.checked((wire) => itemIdsField.decode(wire ?? [])),
  ...OWNED_FIELDS,
});

/** The items that the export listed for a playlist, including those that the person had removed from it. */
const LISTED = defineEntry(['listed'], {
  playlist: playlistField,
  ids: itemIdsField,
  /** For each item, its song, or a hash of its names if the song was missing. */
  songs: listOf(songField),
});

const FORMATS = [
  HISTORY,
  COUNT,
  WAITING_HISTORY,
  WAITING_COUNT,
  WAITING_LIKE,
  WAITING_RATING,
  WAITING_HIDDEN,
  WAITING_ALBUM_RATING,
  WAITING_DATE,
  MARK,
  DATE,
  LATE_LIKE,
  PLAYLIST,
  ITEMS,
  LISTED,
];

export type Entry = codec.Decoded<(typeof FORMATS)[number]>;
export type HistoryEntry = codec.Decoded<typeof HISTORY>;
export type CountEntry = codec.Decoded<typeof COUNT>;
export type WaitingHistoryEntry = codec.Decoded<typeof WAITING_HISTORY>;
export type WaitingCountEntry = codec.Decoded<typeof WAITING_COUNT>;
export type WaitingNamedEntry = codec.Decoded<typeof WAITING_LIKE | typeof WAITING_ALBUM_RATING>;
export type WaitingSongMarkEntry = codec.Decoded<typeof WAITING_RATING | typeof WAITING_HIDDEN>;
export type WaitingDateEntry = codec.Decoded<typeof WAITING_DATE>;
export type MarkEntry = codec.Decoded<typeof MARK>;
export type DateEntry = codec.Decoded<typeof DATE>;
export type PlaylistEntry = codec.Decoded<typeof PLAYLIST>;
export type ItemsEntry = codec.Decoded<typeof ITEMS>;
export type ListedEntry = codec.Decoded<typeof LISTED>;
export type MissingSong = Pick<WaitingHistoryEntry, keyof typeof MISSING_SONG_FIELDS>;

export type PlayEntry = HistoryEntry | CountEntry;
export type WaitingPlayEntry = WaitingHistoryEntry | WaitingCountEntry;
export type WaitingMarkEntry = WaitingNamedEntry | WaitingSongMarkEntry;
export type WaitingEntry = WaitingPlayEntry | WaitingMarkEntry | WaitingDateEntry;

/** The mark that each type of waiting entry becomes. */
export const AWAITED_MARKS = {
  waitingLike: 'star',
  waitingRating: 'rating',
  waitingAlbumRating: 'rating',
  waitingHidden: 'hidden',
} as const satisfies Record<WaitingMarkEntry['type'], MarkEntry['type']>;

/** Plays in one entry, which has to fit into a register. A playlist item takes twice the room. */
export const LISTED_PER_ENTRY = 200;

export function slices<T>(all: readonly T[], size: number): T[][] {
  return Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));
}

export const isPlayEntry = (entry: Entry): entry is PlayEntry => 'song' in entry;
export const isMarkEntry = (entry: Entry): entry is MarkEntry => 'what' in entry;
export const isWaitingPlayEntry = (entry: Entry): entry is WaitingPlayEntry =>
  entry.type === 'waitingPlays' || entry.type === 'waitingCount';
export const isWaitingMarkEntry = (entry: Entry): entry is WaitingMarkEntry => entry.type in AWAITED_MARKS;
export const isWaitingEntry = (entry: Entry): entry is WaitingEntry =>
  isWaitingPlayEntry(entry) || isWaitingMarkEntry(entry) || entry.type === 'waitingDate';
/** Whether clearing the history clears this entry. */
export const isListening = (entry: Entry): boolean => isPlayEntry(entry) || isWaitingPlayEntry(entry);

const ID_OF = { song: /^[0-9a-f]{32}$/, album: /^al-[0-9a-f]{32}$/, artist: /^ar-[0-9a-f]{32}$/ };

/** A mark's id must suit what it marks, and a rating has one to five stars. */
function isValidMark({ type, what, id, value }: MarkEntry): boolean {
  return ID_OF[what].test(id) && (type !== 'rating' || (value >= 1 && value <= 5));
}

const FORMAT_OF_TYPE = new Map<unknown, EntryFormat<string, Entry>>(
  FORMATS.flatMap((format) => format.types.map((type) => [type, format] as const)),
);

/** @returns undefined for a type that a later version has added */
function decodeEntry(wire: unknown): Entry | undefined {
  if (typeof wire !== 'object' || wire === null) return codec.check.fail('an object');
  const fields = wire as Readonly<Record<string, unknown>>;
  const entry = FORMAT_OF_TYPE.get(fields['type'])?.decode(fields);
  return entry && isMarkEntry(entry) && !isValidMark(entry) ? codec.check.fail('a mark') : entry;
}

export const entriesField = codec.checked((wire): readonly Entry[] =>
  codec.check.list(wire).flatMap((entry) => decodeEntry(entry) ?? []),
);
