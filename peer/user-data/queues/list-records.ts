// The registers that hold a queue's list. Their keys are reused, so years of listening add no keys and no tombstones.
// They are stored under `session/`, because they are listening data.
//
// Their keys continue that of the queue with `songs/<page>`, `edits/<page>` or `source`.
import { QUEUE_SOURCE_HREF } from '../../../lib/api/playback.ts';
import type { ReasonJson } from '../../../lib/api/recommendations.ts';
import { encode } from '../../../lib/codec.ts';
import type { PlaylistId, SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { EntryId } from '../../../lib/music/queue-edits.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { valueOf } from '../../../lib/records/values.ts';
import { type Position, positionField } from '../playlists/position.ts';
import type { LibraryShuffle, QueueEntry, Radio, Source } from './queue.ts';
import { readable } from '../base/merge.ts';
import { elementsOf, type Move } from '../base/move.ts';

/** At 26 bytes each, this many entries fit into a register. */
export const PAGE_ENTRIES = 250;

export const SOURCE_PART = 'source';
export const songsPart = (page: number): string => `songs/${page}`;
export const editsPart = (page: number): string => `edits/${page}`;
export const isEditsPart = (part: string): boolean => /^edits\/\d+$/.test(part);

/** Adds, moves or removes one entry, without storing the whole list again. */
export interface Edit {
  readonly id: EntryId;
  readonly stamp: Lamport;
  /** Undefined for a removal. */
  readonly placed?: { readonly list: number; readonly position: Position; readonly entry: QueueEntry } | undefined;
}

const textField = codec.text(VALUE_BYTES_MAX);
const songField = codec.binaryId<SongId>();

const SONG_COLUMNS = codec.tuple({
  list: codec.count,
  ids: codec.list(codec.count),
  /** The song of each id. Any further ones are ignored. */
  songs: codec.list(codec.unchecked),
});

/** A page of the entries with which a list was stored. */
export const SONGS_PAGE = valueOf<{ readonly list: number; readonly entries: readonly QueueEntry[] }>({
  encode: ({ list, entries }) =>
    SONG_COLUMNS.encode({
      list,
      ids: entries.map(({ id }) => id),
      songs: entries.map(({ song }) => songField.encode(song)),
    }),
  decode(wire) {
    const { list, ids, songs } = SONG_COLUMNS.decode(wire);
    return { list, entries: ids.map((id, i) => ({ id, song: songField.decode(songs[i]), isAdded: false })) };
  },
});

const reasonField: codec.Codec<ReasonJson> = {
  encode: (reason) => JSON.stringify(reason),
  decode(wire) {
    const reason = JSON.parse(textField.decode(wire)) as ReasonJson;
    const isFlat = Object.values(reason).every((fact) => typeof fact !== 'object');
    return isFlat && typeof reason.kind === 'string' ? reason : codec.check.fail('a reason');
  },
};

const EDIT_FIELDS = { id: codec.count, stamp: codec.lamport };

/** Removes an entry. */
const REMOVAL = codec.tuple(EDIT_FIELDS);

/** Adds or moves an entry. */
const PLACING = codec.tuple({
  ...EDIT_FIELDS,
  list: codec.count,
  position: positionField,
  song: songField,
  isAdded: codec.flag,
  reason: codec.nullAsUndefined(reasonField),
  /** The last two flags are only written as far as one is true. */
  isPicked: codec.flag,
  isSent: codec.flag,
});

/** A removal names no list. */
const ANY_EDIT = codec.tuple({ ...EDIT_FIELDS, list: codec.unchecked });

const editField: codec.Codec<Edit> = {
  encode({ id, stamp, placed }) {
    if (placed === undefined) return REMOVAL.encode({ id, stamp });
    const { list, position, entry } = placed;
    const { song, isAdded, reason, isPicked = false, isSent = false } = entry;
    const elements = PLACING.encode({ id, stamp, list, position, song, isAdded, reason, isPicked, isSent });
    return isSent ? elements : elements.slice(0, isPicked ? -1 : -2);
  },
  decode(wire) {
    if (ANY_EDIT.decode(wire).list === undefined) return REMOVAL.decode(wire);
    const { id, stamp, list, position, song, isAdded, reason, isPicked, isSent } = PLACING.decode(wire);
    return {
      id,
      stamp,
      placed: {
        list,
        position,
        entry: { id, song, isAdded, reason, ...(isPicked && { isPicked }), ...(isSent && { isSent }) },
      },
    };
  },
};

/** A page of the edits that one computer has made. */
export const EDITS_PAGE = valueOf<readonly Edit[]>(codec.list(editField));

const RADIO = codec.tuple<Radio>(
  {
    from: codec.list(textField),
    far: codec.checked((wire) => Math.min(100, codec.check.count(wire))),
    skipped: codec.list(songField),
    since: codec.count,
    isStale: codec.flag,
  },
  { least: 5 },
);

const SHUFFLE_FIELDS = codec.tuple({
  seed: codec.count,
  last: codec.nullAsUndefined(songField),
  /** Only written if a library was named. */
  library: codec.lenient(codec.count),
});

const LIBRARY_SHUFFLE: codec.Codec<LibraryShuffle> = {
  encode: ({ seed, last, library }) => SHUFFLE_FIELDS.encode({ seed, last, library }).slice(0, library ? 3 : 2),
  decode(wire) {
    const { library, ...shuffle } = SHUFFLE_FIELDS.decode(wire);
    return library ? { ...shuffle, library } : shuffle;
  },
};

/** A link to anything but a page of the web app is dropped. */
const hrefField = codec.checked((wire) => {
  const href = textField.decode(wire);
  return QUEUE_SOURCE_HREF.test(href) ? href : '';
});

const SOURCE_FIELDS = codec.tuple({
  list: codec.count,
  name: textField,
  href: hrefField,
  isShuffled: codec.flag,
  radio: codec.nullAsUndefined(RADIO),
  library: codec.nullAsUndefined(LIBRARY_SHUFFLE),
  /** Only written if it is true. */
  autoplay: codec.flag,
});

export const SOURCE = valueOf<{ readonly list: number; readonly source: Source }>({
  encode({ list, source }) {
    const { radio, library, autoplay = false } = source;
    const elements = SOURCE_FIELDS.encode({ ...source, list, radio, library, autoplay });
    return autoplay ? elements : elements.slice(0, -1);
  },
  decode(wire) {
    const { list, autoplay, ...source } = SOURCE_FIELDS.decode(wire);
    return { list, source: autoplay ? { ...source, autoplay } : source };
  },
});

/** Follows the playlists in a source's link and radio seeds, including elements that a later version has added. */
export const moveSource: Move = (operation, to) => {
  const follow = (element: unknown): unknown => {
    if (Array.isArray(element)) return element.map(follow);
    if (typeof element !== 'string') return element;
    return element.replace(/(?<=^\/playlists\/|\bpl-)[0-9a-f]{32}/g, (id) => to.newPlaylistId(id as PlaylistId) ?? id);
  };
  const elements = to.isAnotherHousehold && operation.value && readable(operation.value, elementsOf);
  return elements ? { ...operation, value: encode(elements.map(follow)) } : operation;
};
