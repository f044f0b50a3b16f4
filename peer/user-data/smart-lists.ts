// The songs of smart playlists. They are brought up to date when somebody opens a smart playlist after a change. If
// that takes long, the playlist shows its former songs, and the new ones the next time.
import { setImmediate, setTimeout as pause } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../lib/ids.ts';
import { inTurns } from '../../lib/in-turns.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { People } from './user-data.ts';
import type { Profile } from './base/profile.ts';
import type { Facts } from './playlists/smart/fields.ts';
import { dayOf } from './playlists/smart/fits.ts';
import type { Listening } from './playlists/smart/listening.ts';
import { findMatches, type Matches } from './playlists/smart/matches.ts';
import { RuleCounts } from './playlists/smart/rule-counts.ts';
import { decodeRules, type Rules } from './playlists/smart/rules.ts';
import { usesAny, usesTotals } from './playlists/smart/sources.ts';

export interface SmartListsOptions {
  readonly people: People;
  readonly catalog: Pick<Catalog, 'library'>;
  readonly wall: () => WallClock;
}

/** How long a listener waits for the new songs when the former ones can be shown. */
const PATIENCE_MS: Millis = 250;
const DAY_MS: Millis = 86_400_000;

type Songs = readonly SongId[] | PeerError;

/** Songs that some rules find now. */
export interface Preview {
  readonly songs: readonly SongId[];
  readonly durationMs: Millis;
  readonly counts: RuleCounts;
}

export class SmartLists {
  readonly #options: SmartListsOptions;
  #songs: ReadonlyMap<PlaylistId, Songs> = new Map();
  /** The latest results, by playlist, rules and day. */
  #matches = new WeakMap<Library, Map<string, Matches>>();
  /** Day of the latest pass. A rule such as "not heard for 60 days" finds other songs tomorrow. */
  #day = 0;
  #isStale = true;
  #work: Promise<void> | undefined;

  constructor(options: SmartListsOptions) {
    this.#options = options;
  }

  /** Call this after any change that rules may depend on. */
  changed(): void {
    this.#isStale = true;
  }

  /** @throws PeerError BAD_USAGE for rules that only a newer version knows */
  async songs(id: PlaylistId): Promise<readonly SongId[]> {
    await this.#options.people.settled();
    const isKnown = this.#songs.has(id);
    await Promise.race([this.#fresh(), ...(isKnown ? [pause(PATIENCE_MS, undefined, { ref: false })] : [])]);
    const songs = this.#songs.get(id) ?? [];
    if (songs instanceof PeerError) throw songs;
    return songs;
  }

  /** Finds the songs of rules that nobody has saved. */
  async preview(profile: Profile, rules: Rules): Promise<Preview> {
    await this.#options.people.settled();
    const now = this.#options.wall();
    const library = await this.#options.catalog.library();
    const counts = new RuleCounts(rules, dayOf(now));
    const lengths = new Map<SongId, Millis>();
    const onSong = (facts: Facts): void => {
      if (counts.look(facts)) lengths.set(facts.id, facts.file.durationMs);
    };
    const listening = listeningOf(this.#options.people, profile, rules);
    const { songs } = await inTurns(findMatches({ library, listening, rules, now, seed: '' }, { onSong }));
    return { songs, counts, durationMs: songs.reduce((sum, song) => sum + (lengths.get(song) ?? 0), 0) };
  }

  /** Resolves when the songs are up to date. A pass that is under way may have begun before the latest change, so a
   *  second one may follow. */
  async #fresh(): Promise<void> {
    for (let passes = 0; passes < 2 && (this.#isStale || this.#day !== this.#today || this.#work); passes++) {
      this.#work ??= this.#findAll()
        .catch((error: unknown) => {
          this.#isStale = true;
          throw error;
        })
        .finally(() => (this.#work = undefined));
      await this.#work;
    }
  }

  get #today(): number {
    return Math.floor(this.#options.wall() / DAY_MS);
  }

  async #findAll(): Promise<void> {
    const { people, catalog, wall } = this.#options;
    this.#isStale = false;
    this.#day = this.#today;
    const songs = new Map<PlaylistId, Songs>();
    const kept = new WeakMap<Library, Map<string, Matches>>();
    for (const { id, profile, rules: stored } of people.playlists.all()) {
      if (stored === null) continue;
      const library = await catalog.library();
      try {
        const [rules, now] = [decodeRules(stored), wall()];
        const key = JSON.stringify([id, profile, rules, dayOf(now)]);
        const search = { library, listening: listeningOf(people, profile, rules), rules, now, seed: id };
        const matches = await inTurns(findMatches(search, { before: this.#matches.get(library)?.get(key) }));
        kept.set(library, (kept.get(library) ?? new Map<string, Matches>()).set(key, matches));
        songs.set(id, matches.songs);
      } catch (error) {
        if (!(error instanceof PeerError)) throw error;
        songs.set(id, error);
      }
      await setImmediate();
    }
    this.#songs = songs;
    this.#matches = kept;
  }
}

/** Data that the rules don't use is left out, so that changes to it cost nothing. */
function listeningOf(people: People, profile: Profile, rules: Rules): Listening {
  const { plays, stars, ratings } = people;
  const read = <T>(isUsed: boolean, map: () => ReadonlyMap<SongId, T>) => (isUsed ? map() : new Map<SongId, T>());
  return {
    plays: read(usesAny(rules, 'plays', 'heard') || usesTotals(rules), () => plays.timesByRecording(profile)),
    skips: read(usesAny(rules, 'skips'), () => plays.skipsOf(profile)),
    stars: read(
      usesAny(rules, 'starred', 'starredAt'),
      () => new Map(stars.of(profile).map(({ song, at }) => [song, at])),
    ),
    ratings: read(
      usesAny(rules, 'rating'),
      () => new Map(ratings.of(profile).map(({ song, rating }) => [song, rating])),
    ),
    playlists: read(usesAny(rules, 'playlist'), () => namesOfLists(people, profile)),
  };
}

/** Names of the playlists that hold each recording, except other people's private ones. Smart playlists are left out,
 *  since two might refer to each other. */
function namesOfLists(people: People, owner: Profile): ReadonlyMap<SongId, string[]> {
  const { playlists } = people;
  const names = new Map<SongId, string[]>();
  for (const { id, shownName, rules, profile, visibility } of playlists.all()) {
    if (rules !== null || (visibility === 'private' && profile !== owner)) continue;
    for (const { song } of playlists.items(id)) {
      const recording = people.recordings().idOf(song);
      names.set(recording, [...(names.get(recording) ?? []), shownName]);
    }
  }
  return names;
}
