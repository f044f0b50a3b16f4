// Lists of all songs, in every order that the web app offers. A list is built on demand, as an array of 4 bytes per
// song. Pages are served from that array until something that it depends on changes. Lists expire after a few minutes
// without a request.
import { setImmediate } from 'node:timers/promises';
import { LRUCache } from 'lru-cache';
import type { SongLettersJson, SongListJson } from '../../lib/api/song-list.ts';
import type { WithLazy } from '../../lib/collections/lazy-list.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { KindName } from '../../lib/user-data/kinds.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import {
  lettersOf,
  reversed,
  type SongOrder,
  type SongOrders,
  type TextOrder,
} from '../../storage/library/song-orders.ts';
import { musicOn } from '../../storage/library/originals.ts';
import { SongSet } from '../../storage/library/search/song-set.ts';
import { SongSelection } from '../../storage/library/song-selection.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import type { Page } from './browse.ts';
import { type LibraryScope, scopeKey, songsWithin } from './libraries.ts';
import { loneSongs, loneStateOf } from './lone-songs.ts';
import { songCounter, tally } from './play-tallies.ts';
import { listSongs } from './song-json.ts';

export interface SongListQuery {
  /** Search terms; '' for all songs. */
  readonly words: string;
  readonly order: 'title' | 'artist' | 'album' | 'added' | 'plays' | 'length';
  readonly descending: boolean;
  /** Liked songs, songs that were never played, or those that only one online computer has. */
  readonly only?: 'loved' | 'unplayed' | 'alone' | undefined;
  readonly computer?: PeerId | undefined;
  readonly libraries?: LibraryScope | undefined;
  /** The person whose plays, likes and hidden songs apply. Default: everyone's plays, and no hidden songs. */
  readonly profile?: Profile | undefined;
  /** The version of an earlier response, to continue paging through the same list. */
  readonly version?: number | undefined;
}

export interface SongListOptions {
  readonly catalog: Pick<Catalog, 'currentComputer' | 'orders' | 'soFar'>;
  readonly people: Pick<People, 'settled' | 'plays' | 'stars' | 'hidden'>;
  /** Whether a machine is online. */
  readonly isOnline: (peer: PeerId) => boolean;
}

interface List extends SongOrder {
  readonly version: number;
  readonly durationMs: Millis;
  readonly orders: SongOrders;
  /** The value of `orders.moment` when the list was built. */
  readonly moment: number;
  /** The serialised query, without its version. */
  readonly asked: string;
  /** State of everything that it depends on. */
  readonly state: string;
}

/** A list expires this long after its last request. */
const KEPT_MS: Millis = 5 * 60_000;
/** The limit for all cached lists together: 8 MB, or about twenty full lists of a large library. */
const KEPT_SONGS_MAX = 2 ** 21;
/** Limits the number of short lists, such as search results. */
const LISTS_MAX = 128;

export class SongList {
  readonly #options: SongListOptions;
  /** Lists by their versions. */
  readonly #lists = new LRUCache<number, List>({
    max: LISTS_MAX,
    maxSize: KEPT_SONGS_MAX,
    sizeCalculation: ({ songs }) => songs.length + 1,
    ttl: KEPT_MS,
    ttlAutopurge: true,
    updateAgeOnGet: true,
  });
  /** Lists that are being built, by query and state. */
  readonly #building = new Map<string, Promise<List>>();
  #versions = 0;
  /** These count the changes to user data that may concern likes, and plays. */
  #likeChanges = 0;
  #playChanges = 0;

  constructor(options: SongListOptions) {
    this.#options = options;
  }

  /** Call this after user data has changed. */
  userDataChanged(kinds: readonly KindName[]): void {
    if (kinds.some((kind) => kind !== 'plays')) this.#likeChanges += 1;
    if (kinds.some((kind) => kind !== 'stars')) this.#playChanges += 1;
  }

  /** @throws PeerError BAD_USAGE if liked songs are requested without a profile */
  async page(query: SongListQuery, { limit, offset }: Page): Promise<WithLazy<SongListJson, 'songs'>> {
    const { people } = this.#options;
    const { songs, orders, version, durationMs } = await this.#list(query);
    const ids = Array.from(songs.subarray(offset, offset + limit), (song) => orders.idOf(song));
    return {
      total: songs.length,
      durationMs,
      version,
      songs: listSongs(ids, this.#options).map((song) =>
        Object.assign(song, { plays: people.plays.timesOf(song.id as SongId, query.profile) }),
      ),
    };
  }

  async ids(query: SongListQuery, { limit, offset }: Page): Promise<{ total: number; songs: SongId[] }> {
    const { songs, orders } = await this.#list(query);
    return {
      total: songs.length,
      songs: Array.from(songs.subarray(offset, offset + limit), (song) => orders.idOf(song)),
    };
  }

  async letters(query: SongListQuery): Promise<SongLettersJson> {
    const list = await this.#list(query);
    return { version: list.version, letters: lettersOf(list, query) };
  }

  /** Finds a list in this order: the version that the client is paging through, a cached list that is up to date, one
   *  that is being built, or a new one. */
  async #list(query: SongListQuery): Promise<List> {
    const { words, order, descending, only, profile, version } = query;
    const { catalog, people } = this.#options;
    const orders = await catalog.orders();
    await people.settled();

    const computer = query.computer && catalog.currentComputer(query.computer);
    const asked = JSON.stringify([words, order, descending, only, profile, computer, scopeKey(query.libraries)]);
    const earlier = version === undefined ? undefined : this.#lists.get(version);
    const canKeepPaging =
      earlier?.asked === asked && earlier.orders === orders && orders.areNumbersValid(earlier.moment);
    if (canKeepPaging) return earlier;

    const library = await catalog.soFar();
    const lone = only === 'alone' ? loneStateOf(library, this.#options.isOnline) : undefined;
    const state = this.#stateOf({ ...query, computer }, library, orders, lone);

    // `get` renews the list's time in the cache, which iterating doesn't.
    for (const [known, list] of this.#lists.entries())
      if (list.asked === asked && list.state === state && list.orders === orders) return this.#lists.get(known) ?? list;

    const key = `${asked} ${state}`;
    const known = this.#building.get(key);
    if (known !== undefined) return known;

    const building = this.#build({ ...query, computer }, orders).then((built) => {
      const list = { ...built, version: ++this.#versions, orders, asked, state };
      this.#lists.set(list.version, list);
      return list;
    });
    this.#building.set(key, building);
    return building.finally(() => this.#building.delete(key));
  }

  /** A text that changes whenever anything changes that the list for a query depends on. */
  #stateOf(query: SongListQuery, library: Library, orders: SongOrders, loneState: string | undefined): string {
    const { order, only, profile, computer, libraries } = query;
    const usesPlays = order === 'plays' || only === 'unplayed';
    const usesListening = usesPlays || only === 'loved';
    const hiddenThings = profile === undefined ? [] : this.#options.people.hidden.songsAndArtistsOf(profile);
    const hidden = hiddenThings.map(({ id }) => id).join();

    // Another encoding can bring a like, a play or a library to a song without changing the orders.
    const links = usesListening || hidden !== '' || libraries ? library.version : '';
    const files = computer && library.filesVersion;
    const listening = [usesPlays && this.#playChanges, only === 'loved' && this.#likeChanges];
    return [orders.version, links, ...listening, hidden, loneState, files].join(' ');
  }

  async #build(
    query: SongListQuery,
    orders: SongOrders,
  ): Promise<Pick<List, 'songs' | 'letters' | 'durationMs' | 'moment'>> {
    const { moment } = orders;

    const selection = await this.#select(query, orders);
    const all = await this.#ordered(query, orders);
    await setImmediate();

    const selected = selection?.of(all) ?? all;
    const list = query.descending && isByText(query.order) ? reversed(selected) : selected;

    let durationMs = 0;
    for (let i = 0; i < list.songs.length; i++) durationMs += orders.durationOf(list.songs[i] as number);
    return { ...list, durationMs, moment };
  }

  /** All songs in the order of a list. Alphabetical orders are always ascending here, and `#build` reverses them. */
  async #ordered(query: SongListQuery, orders: SongOrders): Promise<SongOrder> {
    const { words, order, descending, only, profile, computer, libraries } = query;
    if (order === 'plays') {
      return orders.byValue(await this.#playsOfSongs(profile, orders), { descending });
    }

    // For orders other than 'plays', only the unfiltered list is sorted. Filtered lists start from its cached order.
    const isWhole = words === '' && (only ?? profile ?? computer ?? libraries) === undefined;
    if (isByText(order)) {
      if (isWhole && !descending) return orders.byText(order);
      return this.#list({ words: '', order, descending: false });
    }
    if (!isWhole) return this.#list({ words: '', order, descending });
    const valueOf = (song: number): number => (order === 'added' ? orders.addedAt(song) : orders.durationOf(song));
    return orders.byValue(valueOf, { descending });
  }

  /** How often a person played each song, by its number. Default: everyone except private listeners. */
  async #playsOfSongs(profile: Profile | undefined, orders: SongOrders): Promise<(song: number) => number> {
    const { catalog, people } = this.#options;
    const library = await catalog.soFar();
    await people.plays.catchUp();

    const tallies: Uint32Array[] = [];
    for (const person of profile === undefined ? people.plays.publicListeners() : [profile]) {
      const history = people.plays.timesByRecording(person);
      tallies.push(await tally(library, { history }, songCounter(library, person, orders)));
    }
    return (song) => tallies.reduce((sum, counts) => sum + (counts[song] ?? 0), 0);
  }

  /** Songs that a list may show. Undefined for all. */
  async #select(
    { words, only, profile, computer, libraries }: SongListQuery,
    orders: SongOrders,
  ): Promise<SongSelection | undefined> {
    const { catalog, people } = this.#options;
    const hidden = profile === undefined ? [] : people.hidden.songsAndArtistsOf(profile);
    if (words === '' && (only ?? computer ?? libraries) === undefined && hidden.length === 0) return undefined;

    const library = await catalog.soFar();
    const onAllAlbums = (ids: Iterable<SongId>): SongId[] => [...ids].flatMap((id) => library.recordings.tracksOf(id));

    const selection = new SongSelection(orders, words);
    if (computer) selection.only(musicOn(library, computer).songIds());
    if (libraries) selection.onlyAmong(songsWithin(library, libraries));
    if (only === 'alone') selection.onlyAmong(await loneSongs(library, this.#options.isOnline));
    if (only === 'loved') selection.only(starredBy(people, profile).map((id) => library.recordings.trackOf(id)));
    if (only === 'unplayed') {
      const playsOf = await this.#playsOfSongs(profile, orders);
      const unplayed = new SongSet(orders.end);
      for (let song = 0; song < orders.end; song++) if (playsOf(song) === 0) unplayed.add(song);
      selection.onlyAmong(unplayed);
    }
    if (hidden.length > 0) {
      const songsOf = ({ what, id }: (typeof hidden)[number]): readonly SongId[] =>
        what === 'song' ? onAllAlbums([id as SongId]) : Array.from(library.artist(id)?.songs ?? [], (song) => song.id);
      selection.without(hidden.flatMap(songsOf));
    }
    return selection;
  }
}

const TEXT_ORDERS: ReadonlySet<string> = new Set<TextOrder>(['title', 'artist', 'album']);
const isByText = (order: SongListQuery['order']): order is TextOrder => TEXT_ORDERS.has(order);

function starredBy({ stars }: SongListOptions['people'], profile: Profile | undefined): readonly SongId[] {
  if (profile === undefined) throw new PeerError('BAD_USAGE', 'name a person (profile) to list their liked songs');
  return stars.of(profile).map(({ song }) => song);
}
