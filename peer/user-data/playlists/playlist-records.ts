// The registers of playlists and their items. Several people may edit one playlist. Each machine writes registers of
// its own, and playlist.ts merges them. Decoders return further elements as `rest`, and an edit writes them back. So
// the fields of a newer version survive the edit of an older one.
//
// `playlist/<playlist>`    -> [profile, name, born, created-at wall ms, rules of a smart playlist or null, …]
// `item/<playlist>/<item>` -> [song 16, position, added-at wall ms, what it is called or null, profile that added it
//                             or null, track 16 or null, its position again if a followed file put it there,
//                             its position again if a person moved it there, …]
// `gone/<playlist>`        -> true: it was deleted
// `gone/<playlist>/<item>` -> true: it was taken out
//
// A deletion has a register that no edit writes. A tombstone alone would lie in the register in which the deleting
// machine also writes its edits. If that machine came back with an old disk, its next edit would overwrite the
// deletion.
//
// An item's song is an id that released versions know. If it was picked from another album with the same audio, such
// as a deluxe edition, the id of that track follows at the end.
//
// An imported playlist may list songs that nobody has. The item then holds the song's artist, title, album and length.
// The song's id is a hash of these.
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { contentId, idToBytes, isHalfId, isId, type ItemId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX, POSITION_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import { isPosition, type Position } from './position.ts';
import { checkProfile, type Profile } from '../base/profile.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import { typedName } from '../../../lib/typed-names.ts';
import { type Move, subjectOf, withElement } from '../base/move.ts';

export interface PlaylistRecord {
  readonly profile: Profile;
  readonly name: string;
  /** Logical time at which the playlist was created. Every edit copies it. The register's stamp cannot serve for this,
   *  since each edit replaces the stamp. */
  readonly born: Lamport;
  /** Wall time for people to read. Merging ignores it. */
  readonly createdAt: WallClock;
  readonly rest: readonly unknown[];
}

export interface ItemRecord {
  readonly song: SongId;
  readonly position: Position;
  /** Wall time for people to read. Merging ignores it. */
  readonly addedAt: WallClock;
  readonly rest: readonly unknown[];
}

const check = checker('BAD_OPERATION');

/** @throws PeerError BAD_USAGE */
export const playlistName = (text: string): string => typedName(text, { what: 'a playlist name', charactersMax: PLAYLIST_NAME_CHARACTERS_MAX });

export const playlistKey = (id: PlaylistId): string => `playlist/${id}`;
export const itemKey = (playlist: PlaylistId, item: ItemId): string => `item/${playlist}/${item}`;

/** Key of the register that says that a playlist or an item was deleted. No edit ever writes there. */
export const goneKey = (playlist: PlaylistId, item?: ItemId): string => (item === undefined ? `gone/${playlist}` : `gone/${playlist}/${item}`);
/** Value of that register: `true` in CBOR. */
export const GONE: Value = Uint8Array.of(0xf5);

export function parseGoneKey(key: string): { readonly playlist: PlaylistId; readonly item: ItemId | undefined } | undefined {
  const [kind, playlist, item, more] = key.split('/');
  if (kind !== 'gone' || !isId(playlist) || more !== undefined || (item !== undefined && !isHalfId(item))) return undefined;
  return { playlist: playlist as PlaylistId, item: item as ItemId | undefined };
}

export function parsePlaylistKey(key: string): PlaylistId | undefined {
  const [kind, id, more] = key.split('/');
  return kind === 'playlist' && isId(id) && more === undefined ? (id as PlaylistId) : undefined;
}

export function parseItemKey(key: string): { readonly playlist: PlaylistId; readonly item: ItemId } | undefined {
  const [kind, playlist, item, more] = key.split('/');
  if (kind !== 'item' || !isId(playlist) || !isHalfId(item) || more !== undefined) return undefined;
  return { playlist: playlist as PlaylistId, item: item as ItemId };
}

export const encodePlaylist = ({ profile, name, born, createdAt, rest }: PlaylistRecord): Value => encode([profile, name, born, createdAt, ...rest]);

export const movePlaylist: Move = (operation, to) =>
  withElement(operation, 0, (owner) => to.playlistOwner(subjectOf(operation) as PlaylistId, owner as Profile));

/** @throws PeerError BAD_OPERATION */
export function decodePlaylist(value: Value): PlaylistRecord {
  const [profile, name, born, createdAt, ...rest] = decodeTuple(value, 4);
  return { profile: checkProfile(profile), name: checkName(name), born: check.count(born), createdAt: check.count(createdAt), rest };
}

function checkName(value: unknown): string {
  const text = check.text(value, PLAYLIST_NAME_CHARACTERS_MAX);
  try {
    if (playlistName(text) === text) return text;
  } catch {
    // a text that `playlistName` refuses is as bad as one that it would change
  }
  return check.fail('a name');
}

export const encodeItem = ({ song, position, addedAt, rest }: ItemRecord): Value => encode([idToBytes(song), position, addedAt, ...rest]);

export const moveItem: Move = (operation, to) => withElement(operation, 4, to.credit);

/** @throws PeerError BAD_OPERATION */
export function decodeItem(value: Value): ItemRecord {
  const [song, position, addedAt, ...rest] = decodeTuple(value, 3);
  const text = check.text(position, POSITION_CHARACTERS_MAX);
  if (!isPosition(text)) return check.fail('a position');
  return { song: check.id<SongId>(song), position: text, addedAt: check.count(addedAt), rest };
}

/** Rules of a smart playlist; null for others. Nothing checks them until the songs are looked up. */
export const rulesIn = ({ rest: [rules] }: Pick<PlaylistRecord, 'rest'>): object | null =>
  typeof rules === 'object' && !Array.isArray(rules) ? rules : null;

/** The profile that added an item. Undefined for items of earlier versions, which did not keep it. */
export function adderOf({ rest: [, adder] }: Pick<ItemRecord, 'rest'>): Profile | undefined {
  try {
    return adder === undefined ? undefined : checkProfile(adder);
  } catch {
    return undefined;
  }
}

/** The track that an item was picked from, if that differs from its song. */
export function pickedTrackOf({ rest: [, , track] }: Pick<ItemRecord, 'rest'>): SongId | undefined {
  try {
    return track === undefined ? undefined : check.id<SongId>(track);
  } catch {
    return undefined;
  }
}

/** Records whether this write of an item is a person's move. Imports, restores and followed files write items too. */
export function withMoveMark<Of extends ItemRecord>(item: Of, isMove: boolean): Of {
  const [called = null, adder = null, track = null, filePosition = null, mark = null, ...more] = item.rest;
  if (!isMove && mark === null) return item;
  return { ...item, rest: [called, adder, track, filePosition, isMove ? item.position : null, ...more] };
}

/** Whether a person moved the item to its present position. Older releases keep the mark when they change a position,
 *  so it has to match. The fourth field is the followed file's mark, which wins. */
export const hasMoveMark = ({ position, rest }: ItemRecord): boolean => rest[4] === position && rest[3] !== position;

// --- songs that nobody has yet

/** A song that nobody has, as a playlist file describes it. */
export interface CalledSong {
  /** Empty when the file does not say. */
  readonly artist: string;
  readonly title: string;
  readonly album: string;
  /** 0 when unknown. */
  readonly durationMs: Millis;
}

export function calledItem({ artist, title, album, durationMs }: CalledSong): Pick<ItemRecord, 'song' | 'rest'> {
  const called = [artist, title, album, durationMs] as const;
  return { song: contentId<SongId>('called', JSON.stringify(called)), rest: [called] };
}

/** The description of a song that nobody had when it was put into the list. Undefined for other songs. */
export function calledSongOf({ rest: [called] }: Pick<ItemRecord, 'rest'>): CalledSong | undefined {
  if (!Array.isArray(called)) return undefined;
  const [artist, title, album, durationMs] = called as unknown[];
  if (![artist, title, album].every((text) => typeof text === 'string') || !Number.isSafeInteger(durationMs)) return undefined;
  return { artist, title, album, durationMs } as CalledSong;
}
