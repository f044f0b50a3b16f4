// The records of a backup, and their validation. docs/reference/backup-format.md describes them for other programs.
import { VISIBILITIES, type Visibility } from '../../../lib/api/playlists.ts';
import { checker } from '../../../lib/check.ts';
import { encode } from '../../../lib/codec.ts';
import { isHalfId, isId, type ItemId, type PlayId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import {
  BACKUP_PLAYLIST_ITEMS_MAX,
  BOOKMARK_COMMENT_CHARACTERS_MAX,
  PLAYLIST_COMMENT_CHARACTERS_MAX,
  SMART_RULES_BYTES_MAX,
  TAG_CHARACTERS_MAX,
} from '../../../lib/limits.ts';
import type { WallClock } from '../../../lib/time.ts';
import { piecesOf } from '../../user-data/base/chosen-cover.ts';
import { decodeCorrection, encodeCorrection, type Field, parseCorrectionKey } from '../../user-data/correction.ts';
import { markKey, type Thing } from '../../user-data/marks.ts';
import { type CalledSong, playlistName } from '../../user-data/playlists/playlist-records.ts';
import { isPosition, type Position } from '../../user-data/playlists/position.ts';
import { checkProfile, type Profile, profileNamed } from '../../user-data/base/profile.ts';
import { checkRating } from '../../user-data/rating.ts';

export interface SongRecord extends CalledSong {
  readonly type: 'song';
  readonly id: SongId;
}

export interface ProfileRecord {
  readonly type: 'profile';
  readonly name: string;
  readonly privateListening: boolean;
  readonly usedForRecommendations: boolean;
}

export interface MarkRecord extends Required<Thing> {
  readonly type: 'like' | 'rating' | 'hidden';
  readonly profile: Profile;
  /** The rating, or the time at which it was liked or hidden. */
  readonly value: number;
}

/** A like of a song that the library doesn't have yet. */
export interface LateLikeRecord {
  readonly type: 'lateLike';
  readonly profile: Profile;
  readonly tags: CalledSong;
  readonly atMs: WallClock;
}

export interface PlayRecord {
  readonly type: 'play' | 'skip';
  readonly profile: Profile;
  readonly song: SongId;
  readonly id: PlayId;
  readonly atMs: WallClock;
  readonly listenedMs: number;
}

export interface BookmarkRecord {
  readonly type: 'bookmark';
  readonly profile: Profile;
  readonly song: SongId;
  readonly positionMs: number;
  readonly comment: string;
  readonly createdAtMs: WallClock;
  readonly changedAtMs: WallClock;
}

export interface ItemRecord {
  readonly id: ItemId;
  readonly song: SongId;
  readonly position: Position;
  readonly addedAtMs: WallClock;
  readonly addedBy?: Profile | undefined;
  readonly track?: SongId | undefined;
  readonly tags?: CalledSong | undefined;
}

export interface PlaylistRecord {
  readonly type: 'playlist';
  readonly id: PlaylistId;
  readonly profile: Profile;
  readonly name: string;
  readonly createdAtMs: WallClock;
  readonly visibility: Visibility;
  readonly comment: string;
  /** Id of the picture in a cover record; empty for none. */
  readonly cover: string;
  readonly rules: object | null;
  readonly items: readonly ItemRecord[];
}

export interface EditRecord {
  readonly type: 'edit';
  readonly song: SongId;
  readonly field: Field;
  readonly value: string | number;
  readonly profile: Profile;
  readonly atMs: WallClock;
  readonly track?: SongId | undefined;
}

export interface CoverRecord {
  readonly type: 'cover';
  readonly base64: string;
}

export type BackupRecord =
  | SongRecord
  | ProfileRecord
  | MarkRecord
  | LateLikeRecord
  | PlayRecord
  | BookmarkRecord
  | PlaylistRecord
  | EditRecord
  | CoverRecord;

/** The kinds of registers that hold each type of mark. */
export const MARK_KINDS = { like: 'star', rating: 'rating', hidden: 'hidden' } as const;

type Fields = Readonly<Record<string, unknown>>;

const check = checker('BAD_FILE');
const fields = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : check.fail('an object');
const id = <T extends string>(value: unknown): T => (isId(value) ? (value as T) : check.fail('an ID'));
const halfId = <T extends string>(value: unknown): T => (isHalfId(value) ? (value as T) : check.fail('an ID'));
const tag = (value: unknown): string => check.text(value, TAG_CHARACTERS_MAX);
/** A name that is made from several tags, such as a list of artists, can be longer than a tag. */
const label = (value: unknown): string => check.text(value, Infinity).slice(0, TAG_CHARACTERS_MAX).toWellFormed();
const flag = (value: unknown): boolean => (typeof value === 'boolean' ? value : check.fail('true or false'));
const optional = <T>(value: unknown, parse: (value: unknown) => T): T | undefined =>
  value == null ? undefined : parse(value);

function parseTags(value: unknown): CalledSong {
  const { artist, title, album, durationMs } = fields(value);
  return { artist: label(artist), title: label(title), album: label(album), durationMs: check.count(durationMs) };
}

function parseItem(value: unknown): ItemRecord {
  const item = fields(value);
  return {
    id: halfId(item['id']),
    song: id(item['song']),
    position: isPosition(item['position']) ? item['position'] : check.fail('a position'),
    addedAtMs: check.count(item['addedAtMs']),
    addedBy: optional(item['addedBy'], checkProfile),
    track: optional(item['track'], id<SongId>),
    tags: optional(item['tags'], parseTags),
  };
}

function parsePlaylist(line: Fields): PlaylistRecord {
  const items = check.list(line['items']);
  const rules = optional(line['rules'], fields) ?? null;
  if (items.length > BACKUP_PLAYLIST_ITEMS_MAX || encode(rules).byteLength > SMART_RULES_BYTES_MAX)
    check.fail('too large');
  return {
    type: 'playlist',
    id: id(line['id']),
    profile: checkProfile(line['profile']),
    name: playlistName(tag(line['name'])),
    createdAtMs: check.count(line['createdAtMs']),
    visibility: VISIBILITIES.find((known) => known === line['visibility']) ?? 'private',
    comment: check.text(line['comment'], PLAYLIST_COMMENT_CHARACTERS_MAX),
    cover: line['cover'] ? id(line['cover']) : '',
    rules,
    items: items.map(parseItem),
  };
}

function parseMark(type: MarkRecord['type'], line: Fields): MarkRecord {
  const mark = {
    type,
    profile: checkProfile(line['profile']),
    what: tag(line['what']) as Thing['what'],
    id: tag(line['id']),
    name: label(line['name']),
    value: type === 'rating' ? checkRating(line['value']) : check.count(line['value']),
  };
  // This refuses an ID that doesn't fit its kind.
  markKey(type, mark);
  return mark;
}

function parseEdit(line: Fields): EditRecord {
  const { song, field } =
    parseCorrectionKey(`correction/${tag(line['song'])}/${tag(line['field'])}`) ?? check.fail('a field');
  const stored = {
    value: line['value'] as string,
    by: checkProfile(line['profile']),
    at: check.count(line['atMs']),
    rest: [],
  };
  const { value, by, at } = decodeCorrection(field, encodeCorrection(stored));
  return { type: 'edit', song, field, value, profile: by, atMs: at, track: optional(line['track'], id<SongId>) };
}

/** @returns undefined for a type that a later version has added @throws PeerError */
export function parseRecord(value: unknown): BackupRecord | undefined {
  const line = fields(value);
  const type = line['type'];
  switch (type) {
    case 'song':
      return { type, id: id(line['id']), ...parseTags(line) };
    case 'lateLike':
      return {
        type,
        profile: checkProfile(line['profile']),
        tags: parseTags(line['tags']),
        atMs: check.count(line['atMs']),
      };
    case 'profile':
      return {
        type,
        name: profileNamed(tag(line['name'])).name,
        privateListening: flag(line['privateListening']),
        usedForRecommendations: flag(line['usedForRecommendations']),
      };
    case 'like':
    case 'rating':
    case 'hidden':
      return parseMark(type, line);
    case 'play':
    case 'skip':
      return {
        type,
        profile: checkProfile(line['profile']),
        song: id(line['song']),
        id: halfId(line['id']),
        atMs: check.count(line['atMs']),
        listenedMs: check.count(line['listenedMs']),
      };
    case 'bookmark':
      return {
        type,
        profile: checkProfile(line['profile']),
        song: id(line['song']),
        positionMs: check.count(line['positionMs']),
        comment: check.text(line['comment'], BOOKMARK_COMMENT_CHARACTERS_MAX),
        createdAtMs: check.count(line['createdAtMs']),
        changedAtMs: check.count(line['changedAtMs']),
      };
    case 'playlist':
      return parsePlaylist(line);
    case 'edit':
      return parseEdit(line);
    case 'cover': {
      const base64 = check.text(line['base64'], Infinity);
      // This refuses a picture that is too large.
      piecesOf(Buffer.from(base64, 'base64'));
      return { type, base64 };
    }
    default:
      return typeof type === 'string' ? undefined : check.fail('a type');
  }
}
