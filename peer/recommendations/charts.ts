// Charts of what this house played most in some time. People who keep their history to themselves are left out.
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Artist } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { type LibraryScope, within } from '../library/libraries.ts';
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

export function chartsOf(
  histories: ReadonlyMap<Profile, TimesOfSongs>,
  { from, to, limit, computer, libraries, library }: ChartsQuery & { readonly library: Library },
): Charts {
  const songs = new Tally<SongId>();
  const artists = new Tally<Artist>();
  const tracksOf = (id: SongId) => library.recordings.tracksOf(id).flatMap((track) => library.song(track) ?? []);
  const isCovered = within(library, libraries).track;
  let plays = 0;
  let durationMs = 0;

  for (const [profile, history] of histories) {
    history.forEach((all, id) => {
      let times = 0;
      // Times are in order, so a chart of this month doesn't look at earlier years.
      for (let i = all.length - 1; i >= 0 && (all[i] as number) >= from; i--) if ((all[i] as number) < to) times += 1;

      const song = times === 0 ? undefined : library.song(id);
      if (song === undefined) return;
      if (computer && !tracksOf(id).some((track) => originalsOf(library, track).includes(computer))) return;
      if (libraries && !tracksOf(id).some(isCovered)) return;

      plays += times;
      durationMs += times * song.durationMs;
      songs.add(id, profile, times);
      for (const { of } of song.artists) artists.add(of, profile, times);
    });
  }

  return { plays, durationMs, songs: songs.most(limit), artists: artists.most(limit) };
}

class Tally<T> {
  readonly #things = new Map<T, Map<Profile, number>>();

  add(thing: T, profile: Profile, times: number): void {
    const people = this.#things.get(thing) ?? new Map<Profile, number>();
    this.#things.set(thing, people.set(profile, (people.get(profile) ?? 0) + times));
  }

  most(limit: number): Ranked<T>[] {
    const ranked = Array.from(this.#things, ([thing, people]) => {
      const inOrder = [...people].sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1));
      return { thing, times: inOrder.reduce((sum, [, times]) => sum + times, 0), people: inOrder.map(([one]) => one) };
    });
    // Among equals, the one that more people played comes first.
    return ranked.sort((a, b) => b.times - a.times || b.people.length - a.people.length).slice(0, limit);
  }
}
