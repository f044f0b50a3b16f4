// One person's listening history: what they played last, and what they played most in a period.
// Songs that are no longer in the library, or aren't in the listed libraries, are left out.
import type { RecentJson, TopJson } from '../../lib/api/plays.ts';
import { Ranking, type Scored } from '../../lib/collections/ranking.ts';
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Album, Artist } from '../../storage/library/album-artist-genre.ts';
import { albumOrOthersWith } from '../../storage/library/other-songs.ts';
import type { Profile } from '../user-data/base/profile.ts';
import { type TimesOfSongs, UNDATED_BEFORE } from '../user-data/play.ts';
import { toAlbumJson, toArtistJson } from './album-json.ts';
import { scopeKey } from './libraries.ts';
import { listedPlays } from './listed-plays.ts';
import { albumCounter, countWithin, type Period, tally, totalsCounter } from './play-tallies.ts';
import { type Scope, songWithin } from './scope.ts';
import { type SongJsonOptions, toSongJson } from './song-json.ts';

const FIRST_BATCH = 128;

interface ListOptions extends SongJsonOptions {
  readonly limit: number;
  readonly scope: Scope;
}

/** The songs with a dated play, scored by their latest. Few are usually needed, so they are sorted in growing batches. */
export function* latestFirst(history: TimesOfSongs): Generator<Scored<SongId>> {
  for (let done = 0, limit = FIRST_BATCH; done < history.size; done = limit, limit *= 8) {
    const ranking = new Ranking<SongId>({ limit, idOf: (song) => song });
    history.forEach((times, song) => {
      const at = times[times.length - 1] as WallClock;
      if (at >= UNDATED_BEFORE) ranking.offer(song, at);
    });
    yield* ranking.best().slice(done);
  }
}

/** @param plays by stored id, so that each song is shown on the album that it was played from */
export function recentlyPlayed(plays: TimesOfSongs, options: ListOptions): RecentJson {
  const { library, limit, scope } = options;
  const listedAs = (id: SongId): SongId | undefined =>
    songWithin(library, scope.listed, library.recordings.trackOf(id));

  let first = Infinity;
  plays.forEach((times, id) => {
    const at = times.find((one) => one >= UNDATED_BEFORE) ?? Infinity;
    if (at < first && listedAs(id)) first = at;
  });

  const songs = new Map<SongId, RecentJson['songs'][number]>();
  const albums = new Set<Album>();
  for (const { thing: id, score: at } of latestFirst(plays)) {
    if (songs.size === limit && albums.size === limit) break;

    const track = listedAs(id);
    if (track === undefined) continue;

    const album = albums.size < limit ? albumOrOthersWith(library, track) : undefined;
    if (album) albums.add(album);

    if (songs.size === limit) continue;
    const recording = library.recordings.idOf(id);
    const song = songs.has(recording) ? undefined : toSongJson(track, options);
    if (song) songs.set(recording, { song, playedAtMs: at });
  }

  return {
    firstPlayedAtMs: first === Infinity ? null : first,
    songs: [...songs.values()],
    albums: Array.from(albums, (album) => toAlbumJson(album, library, scope.limit)),
  };
}

/** Lists a song once for each play, so that playing it again doesn't erase when it was heard before. */
export function latestPlays(plays: TimesOfSongs, options: ListOptions): RecentJson['songs'] {
  const { library, limit, scope } = options;
  const all: RecentJson['songs'][number][] = [];

  // The latest plays are all of the songs that were played last.
  let songs = 0;
  for (const { thing: id } of latestFirst(plays)) {
    const track = songWithin(library, scope.listed, library.recordings.trackOf(id));
    const song = track && toSongJson(track, options);
    if (!song) continue;

    for (const at of plays.get(id)?.slice(-limit) ?? []) if (at >= UNDATED_BEFORE) all.push({ song, playedAtMs: at });
    songs += 1;
    if (songs === limit) break;
  }
  return all.sort((a, b) => b.playedAtMs - a.playedAtMs).slice(0, limit);
}

function highest<T extends Album | Artist>(counts: ReadonlyMap<T, number>, limit: number): readonly Scored<T>[] {
  const ranking = new Ranking<T>({ limit, idOf: ({ id }) => id, isListed: ({ isEmpty }) => !isEmpty });
  counts.forEach((plays, thing) => ranking.offer(thing, plays));
  return ranking.best();
}

/** A song's plays add up across its albums, while an album only counts the plays that were made from it. */
export async function mostPlayedIn(
  period: Period,
  plays: { readonly person: Profile; readonly byRecording: TimesOfSongs; readonly byStoredId: TimesOfSongs },
  options: ListOptions,
): Promise<TopJson> {
  const { library, limit, scope } = options;
  const { person, byRecording, byStoredId } = plays;
  const key = `${person} ${scopeKey(scope.listed)}`;
  const listedAs = (id: SongId): SongId | undefined => songWithin(library, scope.listed, id);

  const playedFrom = albumCounter(`from ${key}`, (id) => {
    const track = listedAs(library.recordings.trackOf(id));
    return [track && library.song(track)?.album?.of];
  });
  const albums = highest(await tally(library, { history: byStoredId, period }, playedFrom), limit);
  const totals = await tally(library, { history: byRecording, period }, totalsCounter(library, `own ${key}`, listedAs));

  const isListed = (id: SongId): boolean => library.song(id) !== undefined && listedAs(id) !== undefined;
  const songs = new Ranking<SongId>({ limit, idOf: (id) => id, isListed });
  const listed = await listedPlays(library, scope.listed, { name: `own ${person}`, history: byRecording });
  listed.forEach((times, id) => songs.offer(id, countWithin(times, period)));

  return {
    plays: totals.plays,
    durationMs: totals.durationMs,
    songs: songs.best().flatMap(({ id, score: times }) => {
      const song = toSongJson(listedAs(id as SongId) as SongId, options);
      return song ? [{ song, times }] : [];
    }),
    artists: highest(totals.artists, limit).map(({ thing, score }) => ({
      artist: toArtistJson(thing, library, scope.listed),
      times: score,
    })),
    albums: albums.map(({ thing, score }) => ({ album: toAlbumJson(thing, library, scope.limit), times: score })),
  };
}
