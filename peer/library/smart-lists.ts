// The songs of smart playlists. Each is brought up to date when somebody asks for its songs after a change. If
// that takes long, the playlist shows its former songs, and the new ones the next time. A playlist has one result for
// all its viewers, which is found within its owner's limit to libraries.
import { setImmediate, setTimeout as pause } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../lib/ids.ts';
import { inTurns } from '../../lib/async/in-turns.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { expectGarbage } from '../../lib/system/heap-size.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { type LibraryScope, scopeKey } from './libraries.ts';
import { scopeOf } from './scope.ts';
import type { People } from '../user-data/user-data.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { Playlist } from '../user-data/playlists/playlist.ts';
import { dayOf } from '../user-data/playlists/smart/fits.ts';
import type { GroupMarks, Listening } from './smart-facts.ts';
import { findMatches, type Matches } from './smart-matches.ts';
import { findPreview, type Preview } from './smart-preview.ts';
import { isUsableInRules } from '../user-data/playlists/smart/renames.ts';
import { decodeRules, type Rules } from '../user-data/playlists/smart/rules.ts';
import { usesAny, usesTotals } from '../user-data/playlists/smart/sources.ts';

export interface SmartListsOptions {
  readonly people: People;
  readonly catalog: Pick<Catalog, 'library'>;
  readonly wall: () => WallClock;
  /** How long a request waits for a new search before it gets the previous songs. Tests replace it. */
  readonly patienceMs?: Millis;
}

/** How long a listener waits for the new songs when the former ones can be shown. */
const PATIENCE_MS: Millis = 250;
const DAY_MS: Millis = 86_400_000;

interface Result {
  /** The `#state` when the search began. */
  readonly state: string;
  readonly owner: Profile;
  /** The owner's limit when the search began, as a key. */
  readonly limit: string;
  readonly songs: readonly SongId[] | PeerError;
  /** The matches that the next search can reuse, if it is for the same library, owner, limit, rules and day. */
  readonly search?: { readonly library: WeakRef<Library>; readonly key: string; readonly matches: Matches };
}

export interface PreviewOptions {
  /** How many of the songs to return. */
  readonly shown: number;
  readonly callerLimit?: LibraryScope | undefined;
}

export class SmartLists {
  readonly #options: SmartListsOptions;
  readonly #results = new Map<PlaylistId, Result>();
  /** One search runs at a time, so that many playlists don't add up to a long turn of the event loop. */
  readonly #searches = new SerialQueue();
  /** The searches that haven't begun yet, and will therefore include every change so far. */
  readonly #waiting = new Map<PlaylistId, Promise<void>>();
  #changes = 0;

  constructor(options: SmartListsOptions) {
    this.#options = options;
  }

  /** Call this after any change that rules may depend on. */
  changed(): void {
    this.#changes += 1;
  }

  /** @throws PeerError BAD_USAGE for rules that only a newer version knows */
  async songs(id: PlaylistId): Promise<readonly SongId[]> {
    const { people, patienceMs = PATIENCE_MS } = this.#options;
    await people.settled();
    const known = this.#results.get(id);
    if (known?.state !== this.#state) {
      // Songs that were found under another limit are never shown, however long the search takes.
      const mayShowFormer = known && known.limit === scopeKey(scopeOf(people, known.owner).limit);
      await Promise.race([this.#update(id), ...(mayShowFormer ? [pause(patienceMs, undefined, { ref: false })] : [])]);
    }

    const songs = this.#results.get(id)?.songs ?? [];
    if (songs instanceof PeerError) throw songs;
    return songs;
  }

  /** Finds the songs of rules that nobody has saved, within the limits of both their owner and the caller. */
  async preview(owner: Profile, rules: Rules, { shown, callerLimit }: PreviewOptions): Promise<Preview> {
    const { people } = this.#options;
    await people.settled();
    const scope = scopeOf(people, owner, callerLimit?.ids).listed;
    const now = this.#options.wall();
    const library = await this.#options.catalog.library();

    expectGarbage();
    const listening = await listeningOf(people, owner, rules);
    return inTurns(findPreview({ library, listening, rules, scope, now, seed: '' }, shown));
  }

  /** Includes the day, because a rule such as "not heard for 60 days" finds other songs tomorrow. */
  get #state(): string {
    return `${this.#changes} ${Math.floor(this.#options.wall() / DAY_MS)}`;
  }

  #update(id: PlaylistId): Promise<void> {
    const update =
      this.#waiting.get(id) ??
      this.#searches.run(async () => {
        this.#waiting.delete(id);
        if (this.#results.get(id)?.state !== this.#state) await this.#search(id);
        await setImmediate();
      });
    this.#waiting.set(id, update);
    return update;
  }

  async #search(id: PlaylistId): Promise<void> {
    const { people, catalog, wall } = this.#options;
    const state = this.#state;
    const library = await catalog.library();

    const smart = new Map(people.playlists.all().flatMap((one) => (one.rules === null ? [] : [[one.id, one]])));
    for (const other of this.#results.keys()) if (!smart.has(other)) this.#results.delete(other);
    const playlist = smart.get(id);
    if (!playlist) return;

    const owner = playlist.profile;
    const scope = scopeOf(people, owner).limit;
    const basis = { state, owner, limit: scopeKey(scope) };
    try {
      const rules = decodeRules(playlist.rules);
      const now = wall();
      const key = JSON.stringify([owner, basis.limit, rules, dayOf(now)]);
      const last = this.#results.get(id)?.search;
      const before = last?.key === key && last.library.deref() === library ? last.matches : undefined;

      const listening = await listeningOf(people, owner, rules);
      const matches = await inTurns(findMatches({ library, listening, rules, scope, now, seed: id }, before));
      this.#results.set(id, {
        ...basis,
        songs: matches.songs,
        search: { library: new WeakRef(library), key, matches },
      });
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      this.#results.set(id, { ...basis, songs: error });
    }
  }
}

/** Data that the rules don't use is left out, so that changes to it cost nothing. */
async function listeningOf(people: People, profile: Profile, rules: Rules): Promise<Listening> {
  const { plays, stars, ratings } = people;
  const playlists: ListNames = usesAny(rules, 'playlist') ? await namesOfLists(people, profile) : new Map();
  const read = <T>(isUsed: boolean, map: () => ReadonlyMap<SongId, T>) => (isUsed ? map() : new Map<SongId, T>());
  const usesPlays = usesAny(rules, 'plays', 'heard') || usesTotals(rules);
  if (usesPlays) await plays.catchUp();
  return {
    plays: read(usesPlays, () => plays.timesByRecording(profile)),
    skips: read(usesAny(rules, 'skips'), () => plays.skipsOf(profile)),
    stars: read(
      usesAny(rules, 'starred', 'starredAt'),
      () => new Map(stars.of(profile).map(({ song, at }) => [song, at])),
    ),
    ratings: read(
      usesAny(rules, 'rating'),
      () => new Map(ratings.of(profile).map(({ song, rating }) => [song, rating])),
    ),
    playlists,
    groups: groupMarksOf(people, profile, rules),
  };
}

function groupMarksOf({ stars, ratings }: People, profile: Profile, rules: Rules): GroupMarks {
  const albums = usesAny(rules, 'albumStarred') ? stars.albumsOf(profile) : [];
  const artists = usesAny(rules, 'artistStarred') ? stars.artistsOf(profile) : [];
  const rated = usesAny(rules, 'albumRating') ? ratings.albumsOf(profile) : [];
  return {
    stars: new Set([...albums, ...artists].map(({ id }) => id)),
    ratings: new Map(rated.map(({ id, rating }) => [id, rating])),
  };
}

type ListNames = ReadonlyMap<SongId, readonly string[]>;

/** Caches the names until a playlist or the recordings change, because finding them reads every playlist. */
const listNames = new WeakMap<readonly Playlist[], Map<Profile, { version: string; names: ListNames }>>();

/** Names of the playlists that hold each recording, of those that a person's rules can use. */
async function namesOfLists(people: People, owner: Profile): Promise<ListNames> {
  const { playlists } = people;
  const contents = await playlists.contents(playlists.all());
  const all = playlists.all();
  const version = `${people.recordings().linksVersion} ${contents.lateVersion}`;
  const kept = listNames.get(all)?.get(owner);
  if (kept?.version === version) return kept.names;

  const names = new Map<SongId, string[]>();
  for (const { id, shownName } of all.filter((playlist) => isUsableInRules(playlist, owner))) {
    for (const song of playlists.storedSongs(id)) {
      const recording = contents.recordingOf(song);
      names.set(recording, [...(names.get(recording) ?? []), shownName]);
    }
  }

  listNames.getOrInsertComputed(all, () => new Map()).set(owner, { version, names });
  return names;
}
