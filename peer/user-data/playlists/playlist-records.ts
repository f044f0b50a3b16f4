// The registers of playlists and their items. Several people may edit one playlist. Each machine writes registers of
// its own, and playlist.ts merges them. Decoders return further elements as `rest`, and an edit writes them back. So
// the fields of a newer version survive the edit of an older one.
//
// A deletion has a register that no edit writes. A tombstone alone would lie in the register in which the deleting
// machine also writes its edits. If that machine came back with an old disk, its next edit would overwrite the
// deletion.
import { contentId, type ItemId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX, PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, halfIdPart, idPart } from '../../../lib/records/keys.ts';
import { defineOpenValue, type WithRest } from '../../../lib/records/values.ts';
import { positionField } from './position.ts';
import { checkProfile, type Profile, profileField } from '../base/profile.ts';
import { typedName } from '../../../lib/typed-names.ts';
import { type Move, subjectOf, withField } from '../base/move.ts';

/** @throws PeerError BAD_USAGE */
export const playlistName = (text: string): string => typedName(text, { what: 'a playlist name', charactersMax: PLAYLIST_NAME_CHARACTERS_MAX });

export const playlistInKey = idPart<PlaylistId>();
const itemInKey = halfIdPart<ItemId>();

export const PLAYLIST_KEY = defineKey('playlist', { playlist: playlistInKey });
export const ITEM_KEY = defineKey('item', { playlist: playlistInKey, item: itemInKey });

/** Keys of the registers that say that a playlist or an item was deleted. No edit ever writes there. */
export const GONE_PLAYLIST_KEY = defineKey('gone', { playlist: playlistInKey });
export const GONE_ITEM_KEY = defineKey('gone', { playlist: playlistInKey, item: itemInKey });
/** Value of these registers: `true` in CBOR. */
export const GONE: Value = Uint8Array.of(0xf5);

// --- playlists

function checkName(value: unknown): string {
  const text = codec.check.text(value, PLAYLIST_NAME_CHARACTERS_MAX);
  try {
    if (playlistName(text) === text) return text;
  } catch {
    // a text that `playlistName` refuses is as bad as one that it would change
  }
  return codec.check.fail('a name');
}

/** Nothing checks the contents of the rules until the songs are looked up. */
const rulesField = codec.checked((wire) => (typeof wire === 'object' && !Array.isArray(wire) ? wire : codec.check.fail('rules')));

export const PLAYLIST = defineOpenValue(
  {
    profile: profileField,
    name: codec.checked(checkName),
    /** Logical time at which the playlist was created. Every edit copies it. The register's stamp cannot serve for this,
     *  since each edit replaces the stamp. */
    born: codec.count,
    /** Wall time for people to read. Merging ignores it. */
    createdAt: codec.count,
  },
  { later: { rules: rulesField } },
);

export type PlaylistRecord = codec.Decoded<typeof PLAYLIST>;

export const movePlaylist: Move = (operation, to) =>
  withField(operation, PLAYLIST, 'profile', (owner) => to.playlistOwner(subjectOf(operation) as PlaylistId, owner as Profile));

/** Rules of a smart playlist; null for others. */
export const rulesIn = (playlist: WithRest): object | null => PLAYLIST.readLater(playlist, 'rules') ?? null;

// --- items

const anyText = codec.text(Infinity);

/** A song that nobody has, as a playlist file describes it. */
const CALLED_SONG = codec.tuple({
  /** Empty when the file does not say. */
  artist: anyText,
  title: anyText,
  album: anyText,
  /** 0 when unknown. */
  durationMs: codec.between(-Infinity, Infinity),
});

export type CalledSong = Readonly<codec.Decoded<typeof CALLED_SONG>>;

/** A mark repeats the item's position. Older releases keep it when they change the position, so it only counts while
 *  the two are equal. That is the only check that it needs. */
const markField = codec.unchecked;

export const ITEM = defineOpenValue(
  {
    /** An id that released versions know. For a song that nobody had, it is a hash of `called`. */
    song: codec.binaryId<SongId>(),
    position: positionField,
    /** Wall time for people to read. Merging ignores it. */
    addedAt: codec.count,
  },
  {
    later: {
      /** An imported playlist may list songs that nobody has. */
      called: CALLED_SONG,
      /** The profile that added it. Checking a profile is slow, so that is left to `adderOf`. */
      adder: codec.text(PROFILE_CHARACTERS_MAX),
      /** Set if the song was picked from another album with the same audio, such as a deluxe edition. */
      pickedTrack: codec.binaryId<SongId>(),
      /** Set if a followed file put it there. */
      fileMark: markField,
      /** Set if a person moved it there. */
      moveMark: markField,
    },
  },
);

export type ItemRecord = codec.Decoded<typeof ITEM>;

export const moveItem: Move = (operation, to) => withField(operation, ITEM, 'adder', to.credit);

/** The profile that added an item. Undefined for items of earlier versions, which did not keep it. */
export function adderOf(item: WithRest): Profile | undefined {
  const adder = ITEM.readLater(item, 'adder');
  try {
    return adder === undefined ? undefined : checkProfile(adder);
  } catch {
    return undefined;
  }
}

export const withFileMark = <Of extends ItemRecord>(item: Of): Of => ITEM.withLater(item, { fileMark: item.position });

/** Whether a followed file put the item at its present position. */
export const hasFileMark = (item: ItemRecord): boolean => ITEM.readLater(item, 'fileMark') === item.position;

/** Records whether this write of an item is a person's move. Imports, restores and followed files write items too. */
export function withMoveMark<Of extends ItemRecord>(item: Of, isMove: boolean): Of {
  if (!isMove && ITEM.readLater(item, 'moveMark') === undefined) return item;
  return ITEM.withLater(item, { moveMark: isMove ? item.position : null });
}

/** Whether a person moved the item to its present position. A followed file's mark wins. */
export const hasMoveMark = (item: ItemRecord): boolean => ITEM.readLater(item, 'moveMark') === item.position && !hasFileMark(item);

// --- songs that nobody has yet

export function calledItem(called: CalledSong): Pick<ItemRecord, 'song' | 'rest'> {
  const song = contentId<SongId>('called', JSON.stringify(CALLED_SONG.encode(called)));
  return ITEM.withLater({ song, rest: [] }, { called });
}

/** The description of a song that nobody had when it was put into the list. Undefined for other songs. */
export const calledSongOf = (item: WithRest): CalledSong | undefined => ITEM.readLater(item, 'called');
