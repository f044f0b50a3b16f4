// Suggestions in one network: similar songs, radio, mixes and charts, from what this machine knows of the house.
import type { ChartsJson, MixesJson, MixJson, SuggestionJson } from '../../lib/api/recommendations.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PeerId, PlaylistId, SongId } from '../../lib/ids.ts';
import { parseHoldingKey } from '../../lib/music/song.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Database } from '../../storage/database.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { albumOrOthers } from '../../storage/library/other-songs.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import { SoundStore } from '../../storage/sound-store.ts';
import { SoundReader } from '../../storage/sound/sound-reader.ts';
import type { Change } from '../replication/transaction.ts';
import type { SmartLists } from '../user-data/playlists/smart-lists.ts';
import type { Profile } from '../user-data/profile.ts';
import type { People } from '../user-data/user-data.ts';
import { chartsOf } from './charts.ts';
import { DailyMixes } from './daily-mixes.ts';
import { Describing } from './describing.ts';
import { Idle } from './idle.ts';
import { type Mix, mixesFor, reasonIn } from './mixes.ts';
import { pathBetween } from './path.ts';
import { nextOfRadio } from './radio.ts';
import { rank, type Sources } from './ranking.ts';
import { reasonFor } from './reasons.ts';
import { mixJson, Shown } from './shown.ts';
import { Sounds } from './sounds.ts';
import { Together } from './together.ts';
import { varied } from './variety.ts';

export interface SuggestionQuery {
  readonly limit: number;
  /** Person whose hidden songs and artists are left out. */
  readonly profile?: Profile | undefined;
}

export interface SimilarQuery extends SuggestionQuery {
  /** Whether sound alone decides, and not tags or what people hear together. */
  readonly bySound?: boolean;
}

export interface RadioQuery extends SuggestionQuery {
  /** Ids of songs, albums, artists and genres, and of playlists after `pl-`. */
  readonly from: readonly string[];
  /** Songs that the radio had already, the latest last. */
  readonly heard: readonly SongId[];
  readonly liked: readonly SongId[];
  readonly skipped: readonly SongId[];
  /** 0 stays close to the beginning, 1 goes far away. */
  readonly far: number;
}

export interface SuggestionsOptions {
  readonly self: PeerId;
  readonly database: Database;
  /** Music of this machine. */
  readonly files: FileStore;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly catalog: Pick<Catalog, 'counts' | 'isHere' | 'library' | 'songs'>;
  readonly people: People;
  readonly smartLists: Pick<SmartLists, 'songs'>;
  readonly lives: (peer: PeerId) => boolean;
  readonly write: (changes: readonly Change[]) => Promise<unknown>;
  readonly wall: () => WallClock;
  /** Whether this machine makes the mixes of everybody. */
  readonly holdsRole: () => boolean;
  /** Whether somebody listens on this machine. */
  readonly isPlaying: () => boolean;
  /** More songs are described. */
  readonly onProgress: () => void;
  readonly onError: (error: unknown) => void;
}

const PLAYLIST = 'pl-';
/** Share of songs whose sound is known, from which on mixes are good enough for a day. */
const DESCRIBED = 0.5;
/** Time after which they do for a day whatever is known: nobody may be able to describe the songs. */
const SETTLED_MS: Millis = 10 * 60_000;
/** Searches for songs in place of some that turn out to be nowhere. */
const TRIES = 3;

export class Suggestions {
  readonly #sounds = new Sounds();
  readonly #options: SuggestionsOptions;
  readonly #idle: Idle;
  readonly #describing: Describing;
  readonly #daily: DailyMixes;
  readonly #shown: Shown;
  readonly #startedAt = performance.now();
  #loaded: Promise<void> = Promise.resolve();
  readonly #together = new Together();
  /** People did something that may have to be taken in. */
  #isStale = true;

  constructor(options: SuggestionsOptions) {
    this.#options = options;
    this.#shown = new Shown({ ...options, sounds: this.#sounds });
    this.#idle = new Idle(options);
    this.#describing = new Describing({
      ...options,
      store: new SoundStore(options.database),
      sounds: this.#sounds,
      idle: this.#idle,
      makeReader: () => new SoundReader(),
    });
    this.#daily = new DailyMixes({
      ...options,
      make: (profile, day) => this.#makeMixes(profile, day),
      isReady: () => {
        const isOld = performance.now() - this.#startedAt > SETTLED_MS;
        return isOld || this.#sounds.size >= options.catalog.counts.songs * DESCRIBED;
      },
    });
  }

  start(): void {
    this.#loaded = this.#sounds.load(this.#options.store).catch(this.#options.onError);
    void this.#loaded.then(() => this.#describing.look());
    this.#daily.start();
  }

  async stop(): Promise<void> {
    this.#daily.stop();
    await this.#loaded;
    await this.#describing.stop();
  }

  /** Registers changed. */
  refresh(changed: readonly Operation[]): void {
    if (this.#sounds.refresh(changed)) this.#describing.progressed();
    const { self } = this.#options;
    if (changed.some(({ origin, key }) => origin === self && parseHoldingKey(key))) this.#describing.look();
  }

  /** A machine came or went: songs that were its turn may be ours now. */
  machinesChanged(): void {
    this.#describing.look();
  }

  /** For `status`. */
  get describedSoFar(): NonNullable<StatusJson['sounds']> {
    const { isWorking, unsupported } = this.#describing;
    const resting = isWorking ? this.#idle.resting : null;
    return { described: this.#sounds.size, working: isWorking, resting, unsupported };
  }

  /** Every register is gone: another network has begun. */
  dropped(): void {
    this.#sounds.clear();
  }

  /** What people played, loved or put into playlists has changed. */
  userDataChanged(): void {
    this.#isStale = true;
  }

  async #sources(): Promise<Sources> {
    const { catalog, people, lives } = this.#options;
    const library = await catalog.library();
    await Promise.all([people.settled(), this.#loaded]);
    if (this.#isStale) this.#together.update(people);
    this.#isStale = false;
    const isHere: Sources['isHere'] = ({ id }) => catalog.isHere(id, lives);
    return { library, sounds: this.#sounds, together: this.#together, isHere };
  }

  /** Songs like one song, the best first. Throws NOT_FOUND. */
  async similar(id: SongId, { limit, profile, bySound = false }: SimilarQuery): Promise<readonly SuggestionJson[]> {
    const sources = await this.#sources();
    const song = known(id, sources.library);
    const ranked = rank({ like: [id], without: this.#unwantedBy(profile, sources.library) }, sources);
    const heard = ranked.filter(({ sound }) => sound > 0).sort((a, b) => b.sound - a.sound);
    const songs = (bySound ? heard : ranked).map((one) => one.song);
    const found = bySound ? songs.slice(0, limit) : varied(songs, { count: limit, before: [song] });
    const suggested = found.map((one) => ({ song: one.id, reason: reasonFor(one.id, [id], sources) }));
    return this.#shown.suggestions(suggested, id);
  }

  /** Songs that lead from one song to another, both ends included. Throws NOT_FOUND. */
  async path(from: SongId, to: SongId, { limit, profile }: SuggestionQuery): Promise<readonly SuggestionJson[]> {
    const sources = await this.#sources();
    for (const end of [from, to]) known(end, sources.library);
    const unwanted = this.#unwantedBy(profile, sources.library);
    return this.#shown.suggestions(pathBetween({ from, to }, { count: limit, sources, unwanted }), from);
  }

  /** Next songs of a radio. Throws NOT_FOUND if nobody has anything that it begins with. */
  async radio({ from, limit, profile, ...state }: RadioQuery): Promise<readonly SuggestionJson[]> {
    const sources = await this.#sources();
    const songs = (await Promise.all(from.map((id) => this.#songsOf(id, sources.library)))).flat();
    if (songs.length === 0) throw new PeerError('NOT_FOUND', 'no machine here has songs to begin this radio with');
    const unwanted = new Set([...this.#unwantedBy(profile, sources.library), ...this.#alwaysSkippedBy(profile)]);
    for (let tries = 1; ; tries++) {
      const next = nextOfRadio({ ...state, from: songs, unwanted }, { count: limit, sources, random: Math.random });
      const found = await this.#shown.suggestions(next);
      const playable = found.filter(({ song }) => song.machines !== 0);
      if (playable.length === found.length || tries === TRIES) return playable;
      for (const { song } of found) if (song.machines === 0) unwanted.add(song.id as SongId);
    }
  }

  /** Mixes that were made for a person today. */
  async mixes(profile: Profile): Promise<MixesJson> {
    const { day, mixes } = await this.#mixesOf(profile);
    const library = await this.#options.catalog.library();
    const nameOf = this.#shown.namesOfPeople();
    return { day, mixes: [...mixes].map(([number, mix]) => mixJson(mix, number, { library, nameOf })) };
  }

  /** Mixes by their numbers, as they suit everybody now. People may have hidden songs since, or keep to themselves
   *  what they hear. */
  async #mixesOf(profile: Profile): Promise<{ readonly day: string; readonly mixes: ReadonlyMap<number, Mix> }> {
    const { day, mixes } = await this.#daily.of(profile);
    const { catalog, people } = this.#options;
    const unwanted = this.#unwantedBy(profile, await catalog.library());
    const shared = people.plays.shared();
    const suiting = mixes.flatMap((mix, number) => {
      if (mix.kind === 'together' && !shared.has(mix.about as Profile)) return [];
      return [[number, { ...mix, songs: mix.songs.filter((song) => !unwanted.has(song)) }] as const];
    });
    return { day, mixes: new Map(suiting) };
  }

  /** Undefined if there is no such mix today. */
  async mix(profile: Profile, id: string): Promise<MixJson | undefined> {
    const { day, mixes } = await this.#mixesOf(profile);
    const mix = mixes.get(Number(id));
    if (mix === undefined) return undefined;
    const sources = await this.#sources();
    const { people } = this.#options;
    const songs = mix.songs.map((song) => ({ song, reason: reasonIn(mix, song, { profile, people, sources }) }));
    const suggestions = await this.#shown.suggestions(songs);
    const names = { library: sources.library, nameOf: this.#shown.namesOfPeople() };
    return { day, mix: mixJson(mix, Number(id), names), suggestions, described: this.#sounds.size };
  }

  /** Charts of what this house played most in some time. */
  async charts({
    from,
    to,
    limit,
  }: {
    readonly from: WallClock;
    readonly to: WallClock;
    readonly limit: number;
  }): Promise<ChartsJson> {
    const { catalog, people } = this.#options;
    const library = await catalog.library();
    await people.settled();
    const { plays, durationMs, songs, artists } = chartsOf(people.plays.shared(), { from, to, limit, library });
    const nameOf = this.#shown.namesOfPeople();
    const shown = await this.#shown.songs(songs.map(({ thing }) => thing));
    return {
      fromMs: from,
      toMs: to,
      plays,
      durationMs,
      songs: songs.flatMap(({ thing, times, people: by }) => {
        const song = shown.get(thing);
        return song ? [{ song, times, people: by.map(nameOf) }] : [];
      }),
      artists: artists.map(({ thing: { id, name, albums }, times, people: by }) => {
        const cover = [...albums.keys()].find(({ facts }) => facts.cover !== '')?.facts.cover ?? null;
        return { id, name, cover, times, people: by.map(nameOf) };
      }),
    };
  }

  async #makeMixes(profile: Profile, day: string): Promise<readonly Mix[]> {
    const sources = await this.#sources();
    const { people, wall } = this.#options;
    const unwanted = this.#unwantedBy(profile, sources.library);
    return mixesFor(profile, { people, sources, now: wall(), day: Number(day.replaceAll('-', '')), unwanted });
  }

  /** Songs behind an id that a radio begins with. */
  async #songsOf(id: string, library: Library): Promise<readonly SongId[]> {
    const { people, smartLists } = this.#options;
    if (id.startsWith('al-')) return Array.from(albumOrOthers(library, id)?.songs ?? [], (song) => song.id);
    if (id.startsWith('ar-')) return Array.from(library.artist(id)?.songs ?? [], (song) => song.id);
    if (id.startsWith('ge-'))
      return [...library.songs].flatMap((song) => (song.genres.some(({ of }) => of.id === id) ? song.id : []));
    if (id.startsWith(PLAYLIST)) {
      const playlist = id.slice(PLAYLIST.length) as PlaylistId;
      const isSmart = people.playlists.playlist(playlist).rules !== null;
      const songs = isSmart
        ? await smartLists.songs(playlist)
        : people.playlists.items(playlist).map(({ song }) => song);
      return songs.filter((song) => library.song(song));
    }
    return library.song(id as SongId) ? [id as SongId] : [];
  }

  #unwantedBy(profile: Profile | undefined, library: Library): ReadonlySet<SongId> {
    const hidden = profile === undefined ? [] : this.#options.people.hidden.of(profile);
    return new Set(
      hidden.flatMap(({ what, id }) =>
        what === 'song' ? [id as SongId] : Array.from(library.artist(id)?.songs ?? [], (song) => song.id),
      ),
    );
  }

  /** Songs that a person skipped twice, and more often than they heard them. */
  #alwaysSkippedBy(profile: Profile | undefined): readonly SongId[] {
    if (profile === undefined) return [];
    const { plays } = this.#options.people;
    if (!plays.historyOf(profile).counts) return [];
    return [...plays.skipsOf(profile)].flatMap(([song, { times }]) =>
      times >= 2 && times > plays.timesOf(song, profile) ? [song] : [],
    );
  }
}

function known(id: SongId, library: Library) {
  const song = library.song(id);
  if (song === undefined) throw new PeerError('NOT_FOUND', `no machine here has a song ${id}`);
  return song;
}
