// One person's plays, likes, ratings and playlists at one moment, as the rules of smart playlists see them.
import { isDeepStrictEqual } from 'node:util';
import { LayeredMap } from '../../../../lib/collections/layered-map.ts';
import type { SongId } from '../../../../lib/ids.ts';
import type { WallClock } from '../../../../lib/time.ts';
import type { Album, Artist, LibrarySong } from '../../../../storage/library/album-artist-genre.ts';
import { mostFilesOnOneComputer } from '../../../../storage/library/file-counts.ts';
import type { Library } from '../../../../storage/library/library.ts';
import type { Facts, Heard } from './fields.ts';
import { remembering } from '../../../../lib/collections/remembering.ts';
import type { Rules } from './rules.ts';
import { usesAny, usesTotals } from './sources.ts';

const NEVER: Heard = { plays: 0, heardAt: 0 };

/** Each map is keyed by recording. */
export interface Listening {
  readonly plays: ReadonlyMap<SongId, readonly WallClock[]>;
  readonly skips: ReadonlyMap<SongId, { readonly times: number }>;
  readonly stars: ReadonlyMap<SongId, WallClock>;
  readonly ratings: ReadonlyMap<SongId, number>;
  readonly playlists: ReadonlyMap<SongId, readonly string[]>;
}

/** The recordings whose data differs between two moments. */
export function differences(earlier: Listening, later: Listening): SongId[] {
  return (Object.keys(later) as (keyof Listening)[]).flatMap((kind) =>
    LayeredMap.changedKeys<SongId, unknown>(earlier[kind], later[kind]).filter(
      (song) => !isDeepStrictEqual(earlier[kind].get(song), later[kind].get(song)),
    ),
  );
}

/** Returns a function that gathers the facts about a song that rules can test. */
export function factsFor(library: Library, listening: Listening, rules: Rules): (song: LibrarySong) => Facts {
  const { plays, skips, stars, ratings, playlists } = listening;
  const { recordings } = library;
  const withTotals = usesTotals(rules);
  const withFiles = usesAny(rules, 'files');
  const totalOf = remembering(({ songs }: Album | Artist): Heard => {
    const total = { ...NEVER };
    for (const recording of new Set(Array.from(songs, ({ id }) => recordings.idOf(id)))) {
      const times = plays.get(recording) ?? [];
      total.plays += times.length;
      total.heardAt = Math.max(total.heardAt, times.at(-1) ?? 0);
    }
    return total;
  });
  return (song) => {
    const { id } = song;
    const isAlone = recordings.standsAlone(song);
    const recording = isAlone ? id : recordings.idOf(id);
    const times = plays.get(recording);
    const [album, artist] = withTotals ? [song.album, song.artists[0]] : [];
    return {
      id,
      sharedRecording: !isAlone && recordings.tracksOf(id).length > 1 ? recording : undefined,
      file: song,
      files: withFiles ? mostFilesOnOneComputer(library, song) : 0,
      addedAt: 1_000 * song.firstAddedSeconds,
      plays: times?.length ?? 0,
      heardAt: times?.at(-1) ?? 0,
      skips: skips.get(recording)?.times ?? 0,
      starredAt: stars.get(recording) ?? 0,
      rating: ratings.get(recording) ?? 0,
      playlists: playlists.get(recording) ?? [],
      album: album ? totalOf(album.of) : NEVER,
      artist: artist ? totalOf(artist.of) : NEVER,
    };
  };
}
