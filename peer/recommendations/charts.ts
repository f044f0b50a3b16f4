// Charts of what this house played most in some time. People who keep their history to themselves are left out.
import { Ranking, type RankingOptions } from '../../lib/collections/ranking.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Artist } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { type LibraryScope, scopeKey } from '../library/libraries.ts';
import { listedPlays } from '../library/listed-plays.ts';
import { countWithin, tally, totalsCounter } from '../library/play-tallies.ts';
import { songWithin } from '../library/scope.ts';
import type { TimesOfSongs } from '../user-data/play.ts';
import type { Profile } from '../user-data/base/profile.ts';
import { originalsOf } from '../../storage/library/originals.ts';

export interface Ranked<T> {
  readonly thing: T;
  readonly times: number;
  /** People who played it, most often first. */
  readonly people: readonly Profile[];
}

export interface Charts {
  readonly plays: number;
  /** Length of all songs that were played. */
  readonly durationMs: number;
  readonly songs: readonly Ranked<SongId>[];
  readonly artists: readonly Ranked<Artist>[];
}

export interface ChartsQuery {
  readonly from: WallClock;
  readonly to: WallClock;
  readonly limit: number;
  readonly computer?: PeerId | undefined;
  readonly libraries?: LibraryScope | undefined;
}

export async function chartsOf(
  histories: ReadonlyMap<Profile, TimesOfSongs>,
  { from, to, limit, computer, libraries, library }: ChartsQuery & { readonly library: Library },
): Promise<Charts> {
  const period = { from, to };
  const tracksOf = (id: SongId) => library.recordings.tracksOf(id).flatMap((track) => library.song(track) ?? []);
  const listedAs = (id: SongId): SongId | undefined =>
    !computer || tracksOf(id).some((track) => originalsOf(library, track).includes(computer))
      ? songWithin(library, libraries, id)
      : undefined;

  const filter = `${computer ? `${computer} ${library.filesVersion}` : ''} ${scopeKey(libraries)}`;
  const artistsByPerson = new Map<Profile, ReadonlyMap<Artist, number>>();
  const songsByPerson = new Map<Profile, TimesOfSongs>();
  let plays = 0;
  let durationMs = 0;
  for (const [person, history] of histories) {
    const totals = await tally(library, { history, period }, totalsCounter(library, `${person} ${filter}`, listedAs));
    plays += totals.plays;
    durationMs += totals.durationMs;
    artistsByPerson.set(person, totals.artists);
    songsByPerson.set(person, await listedPlays(library, libraries, { name: `shared ${person}`, history }));
  }

  return {
    plays,
    durationMs,
    songs: mostPlayed(songsByPerson, (times) => countWithin(times, period), {
      limit,
      idOf: (id) => id,
      isListed: (id) => library.song(id) !== undefined && listedAs(id) !== undefined,
    }).map((one) => ({ ...one, thing: listedAs(one.thing) as SongId })),
    artists: mostPlayed(artistsByPerson, (times) => times, {
      limit,
      idOf: ({ id }) => id,
      isListed: ({ isEmpty }) => !isEmpty,
    }),
  };
}

/** Adds up what each person played. Among equals, the thing that more people played comes first. */
function mostPlayed<T, Plays>(
  byPerson: ReadonlyMap<Profile, ReadonlyMap<T, Plays>>,
  count: (plays: Plays) => number,
  options: RankingOptions<T>,
): Ranked<T>[] {
  const all = [...byPerson.values()];
  const countIn = (things: ReadonlyMap<T, Plays>, thing: T): number => {
    const plays = things.get(thing);
    return plays === undefined ? 0 : count(plays);
  };

  const ranking = new Ranking(options);
  for (const [person, things] of all.entries()) {
    things.forEach((own, thing) => {
      if (count(own) === 0) return;
      let score = 0;
      for (let other = 0; other < all.length; other++) {
        const times = countIn(all[other] as ReadonlyMap<T, Plays>, thing);
        // It was offered with the first person who played it.
        if (times > 0 && other < person) return;
        if (times > 0) score += times * (all.length + 1) + 1;
      }
      ranking.offer(thing, score);
    });
  }

  return ranking.best().map(({ thing }) => {
    const counts = Array.from(byPerson, ([person, things]) => ({ person, times: countIn(things, thing) }))
      .filter(({ times }) => times > 0)
      .sort((a, b) => b.times - a.times || (a.person < b.person ? -1 : 1));
    return {
      thing,
      times: counts.reduce((sum, { times }) => sum + times, 0),
      people: counts.map(({ person }) => person),
    };
  });
}
