// The songs of smart playlists. One pass through the library finds the songs of all of them. The pass runs when
// somebody opens a smart playlist after a change. If that takes long, the playlist shows its
// former songs, and the new ones the next time.
import { setImmediate, setTimeout as pause } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../lib/ids.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { People } from './user-data.ts';
import type { Profile } from './base/profile.ts';
import { Selection } from './playlists/smart/evaluate.ts';
import type { Facts } from './playlists/smart/fields.ts';
import { dayOf } from './playlists/smart/fits.ts';
import { RuleCounts } from './playlists/smart/rule-counts.ts';
import { decodeRules, type Rules } from './playlists/smart/rules.ts';

export interface SmartListsOptions {
  readonly people: People;
  readonly catalog: Pick<Catalog, 'library'>;
  readonly wall: () => WallClock;
}

/** How long a listener waits for the new songs when the former ones can be shown. */
const PATIENCE_MS: Millis = 250;
const SONGS_PER_TURN = 1_024;
const DAY_MS: Millis = 86_400_000;

type Songs = readonly SongId[] | PeerError;

/** Songs that some rules find now. */
export interface Preview {
  readonly songs: readonly SongId[];
  readonly durationMs: Millis;
  readonly counts: RuleCounts;
}

/** Takes the songs of the library one by one. */
interface Looker {
  look(facts: Facts): void;
}
/** Looks up a song, with what one person did with it. */
type FactsOf = (song: LibrarySong) => Facts;

export class SmartLists {
  readonly #options: SmartListsOptions;
  #songs: ReadonlyMap<PlaylistId, Songs> = new Map();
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
    const selection = new Selection(rules, { now, seed: '' });
    const counts = new RuleCounts(rules, dayOf(now));
    const lengths = new Map<SongId, Millis>();
    const look = (facts: Facts): void => {
      if (!counts.look(facts)) return;
      selection.look(facts);
      lengths.set(facts.id, facts.file.durationMs);
    };
    await this.#lookThrough(new Map([[profile, [{ look }]]]));
    const songs = selection.songs();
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
    const { people, wall } = this.#options;
    this.#isStale = false;
    this.#day = this.#today;
    const songs = new Map<PlaylistId, Songs>();
    const selections = new Map<PlaylistId, Selection>();
    const lookers = new Map<Profile, Looker[]>();
    for (const { id, profile, rules } of people.playlists.all()) {
      if (rules === null) continue;
      try {
        const selection = new Selection(decodeRules(rules), { now: wall(), seed: id });
        selections.set(id, selection);
        lookers.set(profile, [...(lookers.get(profile) ?? []), selection]);
      } catch (error) {
        if (!(error instanceof PeerError)) throw error;
        songs.set(id, error);
      }
    }
    if (lookers.size > 0) await this.#lookThrough(lookers);
    for (const [id, selection] of selections) songs.set(id, selection.songs());
    this.#songs = songs;
  }

  /** Shows every song of the library to lookers, with what their person did with it. */
  async #lookThrough(lookers: ReadonlyMap<Profile, readonly Looker[]>): Promise<void> {
    const { people, catalog } = this.#options;
    const library = await catalog.library();
    const everybody = [...lookers].map(([profile, theirs]) => ({
      factsOf: factsFor(profile, { people, library, lists: namesOfLists(people, profile) }),
      theirs,
    }));
    let looked = 0;
    for (const song of library.songs) {
      for (const { factsOf, theirs } of everybody) {
        const facts = factsOf(song);
        for (const looker of theirs) looker.look(facts);
      }
      if (++looked % SONGS_PER_TURN === 0) await setImmediate();
    }
  }
}

const NEVER: Facts['album'] = { plays: 0, heardAt: 0 };

function factsFor(
  profile: Profile,
  {
    people,
    library,
    lists,
  }: { readonly people: People; readonly library: Library; readonly lists: ReadonlyMap<SongId, string[]> },
): FactsOf {
  const plays = new Map(people.plays.of(profile).map((count) => [count.song, count]));
  const skips = people.plays.skipsOf(profile);
  const stars = new Map(people.stars.of(profile).map(({ song, at }) => [song, at]));
  const ratings = new Map(people.ratings.of(profile).map(({ song, rating }) => [song, rating]));
  const { recordings } = library;
  /** Plays of whole albums and artists. */
  const heard = new Map<object, Facts['album']>();
  for (const [song, { times, lastAt }] of plays) {
    const tracks = recordings.tracksOf(song).flatMap((track) => library.song(track) ?? []);
    for (const thing of new Set(tracks.flatMap(({ album, artists }) => [album?.of, ...artists.map(({ of }) => of)]))) {
      const before = thing && (heard.get(thing) ?? NEVER);
      if (before) heard.set(thing, { plays: before.plays + times, heardAt: Math.max(before.heardAt, lastAt) });
    }
  }
  return (song) => {
    const {
      id,
      album,
      artists: [artist],
    } = song;
    const isAlone = recordings.standsAlone(song);
    const recording = isAlone ? id : recordings.idOf(id);
    const played = plays.get(recording);
    return {
      id,
      sharedRecording: !isAlone && recordings.tracksOf(id).length > 1 ? recording : undefined,
      file: song,
      addedAt: 1_000 * song.firstAddedSeconds,
      plays: played?.times ?? 0,
      heardAt: played?.lastAt ?? 0,
      skips: skips.get(recording)?.times ?? 0,
      starredAt: stars.get(recording) ?? 0,
      rating: ratings.get(recording) ?? 0,
      playlists: lists.get(recording) ?? [],
      album: (album && heard.get(album.of)) ?? NEVER,
      artist: (artist && heard.get(artist.of)) ?? NEVER,
    };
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
