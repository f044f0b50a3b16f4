// One person's listening history: what they played last, and what they played most in a period.
// Songs that are no longer in the library are left out.
import type { RecentJson, TopJson } from '../../lib/api/plays.ts';
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Album, Artist } from '../../storage/library/album-artist-genre.ts';
import { albumOrOthersWith } from '../../storage/library/other-songs.ts';
import { Best } from '../../storage/library/search/best.ts';
import { type Times, type TimesOfSongs, UNDATED_BEFORE } from '../user-data/play.ts';
import { toAlbumJson, toArtistJson } from './album-json.ts';
import { type SongJsonOptions, toSongJson } from './song-json.ts';

const FIRST_BATCH = 128;

interface Period {
  readonly from: WallClock;
  readonly to: WallClock;
}

interface ListOptions extends SongJsonOptions {
  readonly limit: number;
}

/** Yields indexes, the latest time first. Few are usually needed, so they are sorted in growing batches. */
function* latestFirst(ids: readonly SongId[], times: readonly WallClock[]): Generator<number> {
  for (let done = 0, count = FIRST_BATCH; done < ids.length; done = count, count *= 8) {
    const best = new Best(count, (a, b) => ((ids[a] as SongId) < (ids[b] as SongId) ? -1 : 1));
    times.forEach((at, i) => best.offer(-at, i));
    yield* best.drain().slice(done);
  }
}

/** @param plays by stored id, so that each song is shown on the album that it was played from */
export function recentlyPlayed(plays: TimesOfSongs, options: ListOptions): RecentJson {
  const { library, limit } = options;
  let first = Infinity;
  const ids: SongId[] = [];
  const lastTimes: WallClock[] = [];
  plays.forEach((times, id) => {
    const firstDated = times.find((at) => at >= UNDATED_BEFORE);
    if (firstDated === undefined) return;
    first = Math.min(first, firstDated);
    ids.push(id);
    lastTimes.push(times.at(-1) as WallClock);
  });

  const songs = new Map<SongId, RecentJson['songs'][number]>();
  const albums = new Set<Album>();
  for (const i of latestFirst(ids, lastTimes)) {
    const id = ids[i] as SongId;
    const at = lastTimes[i] as WallClock;
    if (songs.size === limit && albums.size === limit) break;

    const track = library.recordings.trackOf(id);
    const album = albums.size < limit ? albumOrOthersWith(library, track) : undefined;
    if (album) albums.add(album);

    if (songs.size === limit) continue;
    const recording = library.recordings.idOf(id);
    const song = songs.has(recording) ? undefined : toSongJson(track, options);
    if (song) songs.set(recording, { song, playedAtMs: at });
  }

  return {
    firstPlayedAtMs: ids.length === 0 ? null : first,
    songs: [...songs.values()],
    albums: Array.from(albums, toAlbumJson),
  };
}

/** Counts from the end, so that a recent month doesn't look at earlier years. */
function countWithin(times: Times, { from, to }: Period): number {
  let count = 0;
  for (let i = times.length - 1; i >= 0 && (times[i] as number) >= from; i--) if ((times[i] as number) < to) count += 1;
  return count;
}

const add = <T>(counts: Map<T, number>, key: T, times: number): unknown =>
  counts.set(key, (counts.get(key) ?? 0) + times);

/** Ties are ordered by id, so that all computers show the same list. */
const highest = <T extends { readonly id: string }>(counts: ReadonlyMap<T, number>, limit: number): [T, number][] =>
  [...counts].sort((a, b) => b[1] - a[1] || (a[0].id < b[0].id ? -1 : 1)).slice(0, limit);

/** A song's plays add up across its albums, while an album only counts the plays that were made from it. */
export function mostPlayedIn(
  period: Period,
  plays: { readonly byRecording: TimesOfSongs; readonly byStoredId: TimesOfSongs },
  options: ListOptions,
): TopJson {
  const { library, limit } = options;
  const songs = new Map<{ readonly id: SongId }, number>();
  const artists = new Map<Artist, number>();
  const albums = new Map<Album, number>();
  let total = 0;
  let durationMs = 0;

  for (const [id, times] of plays.byRecording) {
    const count = countWithin(times, period);
    const song = count === 0 ? undefined : library.song(id);
    if (song === undefined) continue;
    total += count;
    durationMs += count * song.durationMs;
    songs.set({ id }, count);
    for (const { of } of song.artists) add(artists, of, count);
  }

  for (const [id, times] of plays.byStoredId) {
    const count = countWithin(times, period);
    const album = count === 0 ? undefined : library.song(library.recordings.trackOf(id))?.album?.of;
    if (album) add(albums, album, count);
  }

  return {
    plays: total,
    durationMs,
    songs: highest(songs, limit).flatMap(([{ id }, times]) => {
      const song = toSongJson(id, options);
      return song ? [{ song, times }] : [];
    }),
    artists: highest(artists, limit).map(([artist, times]) => ({ artist: toArtistJson(artist, library), times })),
    albums: highest(albums, limit).map(([album, times]) => ({ album: toAlbumJson(album), times })),
  };
}
