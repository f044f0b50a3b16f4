// The records of an import's files, in a form that takes little memory: each song is described once, and a play is
// two numbers.
import { PeerError } from '../../../lib/errors.ts';
import { IMPORT_PLAYLISTS_MAX, IMPORT_PLAYS_MAX, IMPORT_SONGS_MAX } from '../../../lib/limits.ts';
import type { Millis, WallClock } from '../../../lib/time.ts';
import { LEFT_OUT_REASONS, type LeftOutReason } from '../../../lib/user-data/import-counts.ts';
import type { FileRef } from './following/file-ref.ts';
import type { FormatRecord, ImportedSong, ImportRecord } from './readers/records.ts';

/** A song and all that the files say about it. */
export interface Collected {
  readonly song: ImportedSong;
  /** How many records mention it. */
  mentions: number;
  likedAt?: WallClock;
  hiddenAt?: WallClock;
  addedAt?: WallClock;
  rating?: number;
  playCount?: { readonly count: number; readonly lastAt: WallClock | undefined };
  /** For each format: the start and the length of each play, in turn. */
  plays?: Map<string, (WallClock | Millis)[]>;
  /** How much later Spotify logged some of the plays, by format and start: see `delayKey`. */
  delays?: Map<string, Millis>;
}

export interface CollectedPlaylist {
  readonly name: string;
  readonly description: string;
  readonly format: string;
  readonly isPrivate: boolean;
  readonly file?: FileRef | undefined;
  /** Keys of `songs`. */
  readonly songs: readonly string[];
  readonly datesAdded: readonly (WallClock | undefined)[];
}

type RecordOf<Type extends ImportRecord['type']> = Extract<ImportRecord, { type: Type }>;

/** A like or rating of an album or artist, which an export identifies by name. */
export type NamedMark = RecordOf<'likeAlbum' | 'likeArtist' | 'rateAlbum'>;

export const delayKey = (format: string, at: WallClock): string => `${at} ${format}`;

export const keyOf = ({ id, path, artist, title, album, durationMs }: ImportedSong): string =>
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
  playlists: CollectedPlaylist[] = [];
  readonly namedMarks: NamedMark[] = [];
  readonly podcasts = new Set<string>();
  /** The number of records that are not imported, by reason. */
  readonly leftOut = Object.fromEntries(LEFT_OUT_REASONS.map((reason) => [reason, 0])) as Record<LeftOutReason, number>;
  /** The number of dates added that couldn't be read. */
  droppedDates = 0;
  /** The first file whose code page is a doubtful guess. */
  unsureFile: string | undefined;
  /** Plays and playlist entries. */
  #entries = 0;

  /** @param now stands in for the time of a like or a hiding that the file doesn't give
   *  @throws PeerError TOO_LARGE */
  add({ format, record }: FormatRecord, now: WallClock): void {
    switch (record.type) {
      case 'playlist':
        this.#addPlaylist(record, format, now);
        break;
      case 'leftOut':
        this.leftOut[record.reason] += 1;
        break;
      case 'droppedDate':
        this.droppedDates += 1;
        break;
      case 'unsureText':
        this.unsureFile ??= record.file;
        break;
      case 'podcast':
        checkCount(this.podcasts.add(record.name).size, IMPORT_SONGS_MAX, 'podcasts');
        break;
      case 'likeAlbum':
      case 'likeArtist':
      case 'rateAlbum':
        this.namedMarks.push(record);
        break;
      case 'like':
        this.#mention(record.song).collected.likedAt = Math.min(record.at ?? now, now);
        break;
      case 'hide':
        this.#mention(record.song).collected.hiddenAt = Math.min(record.at ?? now, now);
        break;
      case 'dateAdded':
        if (record.at <= now) this.#mention(record.song).collected.addedAt = record.at;
        break;
      case 'rating':
        this.#mention(record.song).collected.rating = record.rating;
        break;
      case 'playCount':
        this.#addPlayCount(record, now);
        break;
      case 'play':
        if (record.at > now) this.leftOut.future += 1;
        else this.#addPlay(record, format);
    }
    this.#check();
  }

  /** Takes over the records of another file, all or none. @throws PeerError TOO_LARGE */
  merge(other: Collection): void {
    checkCount(this.podcasts.size + other.podcasts.size, IMPORT_SONGS_MAX, 'podcasts');
    const fresh = [...other.songs.keys()].filter((key) => !this.songs.has(key)).length;
    this.#check(fresh + other.namedMarks.length, other.#entries, other.playlists.length);

    for (const [key, { plays = [], delays = [], mentions, ...facts }] of other.songs) {
      const known: Collected = Object.assign(this.songs.get(key) ?? { mentions: 0 }, facts);
      known.mentions += mentions;
      for (const [format, times] of plays) for (const time of times) playsIn(known, format).push(time);
      for (const [play, delayMs] of delays) (known.delays ??= new Map()).set(play, delayMs);
      this.songs.set(key, known);
    }

    for (const playlist of other.playlists) this.playlists.push(playlist);
    for (const mark of other.namedMarks) this.namedMarks.push(mark);
    for (const name of other.podcasts) this.podcasts.add(name);
    for (const reason of LEFT_OUT_REASONS) this.leftOut[reason] += other.leftOut[reason];
    this.droppedDates += other.droppedDates;
    this.unsureFile ??= other.unsureFile;
    this.#entries += other.#entries;
  }

  /** Whether a song is really a podcast episode: it appears only as plays in Spotify's short history, and its artist is
   *  a followed podcast. */
  isEpisode({ song, mentions, plays }: Collected): boolean {
    return plays?.get('Spotify history')?.length === 2 * mentions && this.podcasts.has(song.artist ?? '');
  }

  #addPlaylist(record: RecordOf<'playlist'>, format: string, now: WallClock): void {
    const { name, description = '', isPrivate = false, file, songs } = record;
    this.playlists.push({
      name,
      description,
      format,
      isPrivate,
      file,
      songs: songs.map((song) => this.#mention(song).key),
      datesAdded: songs.map(({ addedAt }) => addedAt && Math.min(addedAt, now)),
    });
    this.#entries += songs.length;
  }

  #addPlayCount(record: RecordOf<'playCount'>, now: WallClock): void {
    const { count, lastAt } = record;
    this.#mention(record.song).collected.playCount = {
      count,
      lastAt: lastAt !== undefined && lastAt <= now ? lastAt : undefined,
    };
    this.#entries += count;
  }

  #addPlay(record: RecordOf<'play'>, format: string): void {
    const { collected } = this.#mention(record.song);
    if (record.delayMs) (collected.delays ??= new Map()).set(delayKey(format, record.at), record.delayMs);
    playsIn(collected, format).push(record.at, record.listenedMs ?? record.song.durationMs ?? 0);
    this.#entries += 1;
  }

  /** Finds or adds a song, and counts the mention. */
  #mention(song: ImportedSong): { key: string; collected: Collected } {
    // Untagged songs on a server may differ only in size, and the tracks of one file only in their start or number.
    // The parts of a work in our own export may differ only in their ids.
    const mark = song.songId || song.sizeBytes || song.startMs || (song.title === undefined && song.track);
    const key = mark ? `${keyOf(song)}\n${mark}` : keyOf(song);
    const collected = this.songs.getOrInsertComputed(key, () => ({ song, mentions: 0 }));
    collected.mentions += 1;
    return { key, collected };
  }

  /** Checks the limits, with room for this many more. @throws PeerError TOO_LARGE */
  #check(songs = 0, entries = 0, playlists = 0): void {
    checkCount(this.songs.size + this.namedMarks.length + songs, IMPORT_SONGS_MAX, 'songs');
    checkCount(this.#entries + entries, IMPORT_PLAYS_MAX, 'plays and playlist entries');
    checkCount(this.playlists.length + playlists, IMPORT_PLAYLISTS_MAX, 'playlists');
  }
}

function playsIn(collected: Collected, format: string): number[] {
  collected.plays ??= new Map();
  return collected.plays.getOrInsert(format, []);
}
