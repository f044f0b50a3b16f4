// The records of an import's files, in a form that takes little memory: each song is described once, and a play is
// two numbers.
import { PeerError } from '../../lib/errors.ts';
import { IMPORT_PLAYLISTS_MAX, IMPORT_PLAYS_MAX, IMPORT_SONGS_MAX } from '../../lib/limits.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { FormatRecord, ImportedSong, ImportRecord } from './readers/records.ts';

/** A song and all that the files say about it. */
export interface Collected {
  readonly song: ImportedSong;
  /** How many records mention it. */
  mentions: number;
  likedAt?: WallClock;
  hiddenAt?: WallClock;
  rating?: number;
  playCount?: { readonly count: number; readonly lastAt: WallClock | undefined };
  /** For each format: the start and the length of each play, in turn. */
  plays?: Map<string, (WallClock | Millis)[]>;
}

export interface CollectedPlaylist {
  readonly name: string;
  readonly description: string;
  readonly format: string;
  readonly isPrivate: boolean;
  /** Keys of `songs`. */
  readonly songs: readonly string[];
}

export type LikedName = Extract<ImportRecord, { type: 'likeAlbum' | 'likeArtist' }>;

const keyOf = ({ id, path, artist, title, album, durationMs }: ImportedSong): string =>
  [id, path, artist, title, album, durationMs].join('\n');

function checkCount(count: number, most: number, what: string): void {
  if (count > most)
    throw new PeerError(
      'TOO_LARGE',
      `one import can have at most ${most.toLocaleString('en')} ${what}; import fewer files at a time`,
    );
}

export class Collection {
  readonly songs = new Map<string, Collected>();
  readonly playlists: CollectedPlaylist[] = [];
  readonly likedNames: LikedName[] = [];
  /** Plays and playlist entries. */
  #entries = 0;

  /** @param now stands in for the time of a like or a hiding that the file doesn't give
   *  @throws PeerError TOO_LARGE */
  add({ format, record }: FormatRecord, now: WallClock): void {
    switch (record.type) {
      case 'playlist': {
        const { name, description = '', isPrivate = false, songs } = record;
        this.playlists.push({
          name,
          description,
          format,
          isPrivate,
          songs: songs.map((song) => this.#mention(song)[0]),
        });
        this.#entries += songs.length;
        break;
      }
      case 'likeAlbum':
      case 'likeArtist':
        this.likedNames.push(record);
        break;
      case 'like':
      case 'hide':
        this.#mention(record.song)[1][record.type === 'like' ? 'likedAt' : 'hiddenAt'] = Math.min(
          record.at ?? now,
          now,
        );
        break;
      case 'rating':
        this.#mention(record.song)[1].rating = record.rating;
        break;
      case 'playCount': {
        const { count, lastAt } = record;
        this.#mention(record.song)[1].playCount = {
          count,
          lastAt: lastAt !== undefined && lastAt <= now ? lastAt : undefined,
        };
        this.#entries += count;
        break;
      }
      case 'play':
        if (record.at > now) return;
        playsIn(this.#mention(record.song)[1], format).push(
          record.at,
          record.listenedMs ?? record.song.durationMs ?? 0,
        );
        this.#entries += 1;
    }
    this.#check();
  }

  /** Takes over the records of another file, all or none. @throws PeerError TOO_LARGE */
  merge(other: Collection): void {
    const fresh = [...other.songs.keys()].filter((key) => !this.songs.has(key)).length;
    this.#check(fresh + other.likedNames.length, other.#entries, other.playlists.length);
    for (const [key, { plays = [], mentions, ...facts }] of other.songs) {
      const known = Object.assign(this.songs.get(key) ?? { mentions: 0 }, facts);
      known.mentions += mentions;
      for (const [format, times] of plays) for (const time of times) playsIn(known, format).push(time);
      this.songs.set(key, known);
    }
    for (const playlist of other.playlists) this.playlists.push(playlist);
    for (const liked of other.likedNames) this.likedNames.push(liked);
    this.#entries += other.#entries;
  }

  #mention(song: ImportedSong): [string, Collected] {
    const key = keyOf(song);
    const collected = this.songs.get(key) ?? { song, mentions: 0 };
    this.songs.set(key, collected);
    collected.mentions += 1;
    return [key, collected];
  }

  #check(songs = 0, entries = 0, playlists = 0): void {
    checkCount(this.songs.size + this.likedNames.length + songs, IMPORT_SONGS_MAX, 'songs');
    checkCount(this.#entries + entries, IMPORT_PLAYS_MAX, 'plays and playlist entries');
    checkCount(this.playlists.length + playlists, IMPORT_PLAYLISTS_MAX, 'playlists');
  }
}

function playsIn(collected: Collected, format: string): number[] {
  collected.plays ??= new Map();
  const plays = collected.plays.get(format) ?? [];
  collected.plays.set(format, plays);
  return plays;
}
