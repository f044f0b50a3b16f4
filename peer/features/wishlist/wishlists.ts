// Computes a person's wishlist, the music that they know but the library lacks. It draws on the records of their
// imports, their imported likes of missing songs (late likes) and their playlists.
import { LRUCache } from 'lru-cache';
import { inTurns, visiting } from '../../../lib/async/in-turns.ts';
import type { WishlistJson } from '../../../lib/api/wishlist.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { contentId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import { filterWishlist, type WishlistFilter } from '../../../lib/user-data/wishlist-filter.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { unclearedParts } from '../../user-data/imported-plays.ts';
import { type CalledSong, calledSongOf } from '../../user-data/playlists/playlist-records.ts';
import type { People } from '../../user-data/user-data.ts';
import { MissingMusic, type Ranking } from './missing-music.ts';
import { markOwnedAlbums } from './owned-albums.ts';
import { artistsIn, playsOf, rankRows, type Rows, topAlbums } from './rows.ts';

export interface WishlistsOptions {
  readonly target: () => Promise<{ readonly people: People; readonly library: Library }>;
}

interface Page extends WishlistFilter {
  readonly dismissed?: boolean | undefined;
}

interface Cached {
  readonly people: People;
  readonly versions: { readonly records: string; readonly playlists: string };
  /** A hash of the missing songs in playlists. Most changes to the library leave it as it is. */
  readonly itemsHash: string;
  readonly ranking: Ranking;
}

const CACHED_SONGS_MAX = 30_000;
/** A longer wishlist counts as this long in the cache, so that two long ones leave room for short ones. */
const COUNTED_SONGS_MAX = 12_000;
const CACHED_MS: Millis = 10 * 60_000;

export const rankingCache = <T extends Pick<Cached, 'ranking'>>(): LRUCache<Profile, T> =>
  new LRUCache<Profile, T>({ maxSize: CACHED_SONGS_MAX, sizeCalculation: sizeOf, ttl: CACHED_MS, ttlAutopurge: true });

function sizeOf({ ranking }: Pick<Cached, 'ranking'>): number {
  const size = ranking.albums.flat().reduce((sum, { songs }) => sum + 1 + songs.size, 1);
  return Math.min(size, COUNTED_SONGS_MAX);
}

/** The songs in a person's playlists that nobody had when they were added, and that still haven't arrived. */
export async function missingItems(people: People, profile: Profile): Promise<CalledSong[]> {
  const own = people.playlists.all(profile);
  const contents = await people.playlists.contents(own);
  const missing: CalledSong[] = [];
  await inTurns(
    visiting(own, 1, ({ id }) => {
      for (const item of contents.items(id)) {
        const called = calledSongOf(item);
        if (called && !people.recordings().playable(item.track)) missing.push(called);
      }
    }),
  );
  return missing;
}

/** Deleted music only returns to the wishlist if a playlist listed it while it was missing. */
export async function readMissingMusic(
  people: People,
  profile: Profile,
  items: readonly CalledSong[],
): Promise<MissingMusic> {
  const music = new MissingMusic((song) => people.recordings().idOf(song));
  for (const tags of items) music.addSong(tags, 'playlist');
  for (const like of people.lateLikes.waiting()) if (like.profile === profile) music.addSong(like.song, 'like');
  for await (const part of unclearedParts(people, profile)) music.addEntries(part.entries, part);
  return music;
}

const lastRows = new WeakMap<Ranking, { readonly dismissed: string; readonly rows: Rows }>();

function rowsOf(ranking: Ranking, dismissedIds: ReadonlySet<string>): Rows {
  const last = lastRows.get(ranking);
  const dismissed = [...dismissedIds].join();
  const rows = last?.dismissed === dismissed ? last.rows : rankRows(ranking.albums, dismissedIds);
  lastRows.set(ranking, { dismissed, rows });
  return rows;
}

export function wishlistPage(
  ranking: Ranking,
  dismissedIds: ReadonlySet<string>,
  { dismissed = false, ...filter }: Page = {},
): WishlistJson {
  const { wanted, unwanted } = rowsOf(ranking, dismissedIds);
  const { ownedPlays } = ranking;
  const plays = ranking.plays - playsOf(unwanted.filter(({ wholeArtist }) => wholeArtist));
  const top = topAlbums(wanted);
  return {
    plays,
    ownedShare: plays === 0 ? 1 : ownedPlays / plays,
    shareWithTopTen: plays === 0 ? 1 : (ownedPlays + playsOf(top)) / plays,
    topAlbums: top.length,
    unknownAlbumShare: plays === 0 ? 0 : playsOf(wanted.filter(({ album }) => album === '')) / plays,
    total: wanted.length,
    dismissed: unwanted.length,
    likes: wanted.reduce((sum, { likes }) => sum + likes, 0),
    ...filterWishlist(dismissed ? unwanted : wanted, filter),
  };
}

export class Wishlists {
  readonly #options: WishlistsOptions;
  readonly #cache = rankingCache<Cached>();
  /** Requests take turns, so that several at once read the records only once. */
  readonly #queue = new SerialQueue();

  constructor(options: WishlistsOptions) {
    this.#options = options;
  }

  async of(profile: Profile, page?: Page): Promise<WishlistJson> {
    const { people, ranking } = await this.#queue.run(() => this.#current(profile));
    const { library } = await this.#options.target();
    return markOwnedAlbums(wishlistPage(ranking, people.wishlist.dismissedBy(profile), page), library);
  }

  /** All ids of the row or artist that has this one. Empty if there is none. */
  async idsOf(profile: Profile, id: string): Promise<ReadonlySet<string>> {
    const { people, ranking } = await this.#queue.run(() => this.#current(profile));
    const releases = ranking.albums.find((all) => all.some((release) => release.id === id));
    if (releases) return new Set(releases.map((release) => release.id));
    const isKnown =
      people.wishlist.dismissedBy(profile).has(id) ||
      ranking.albums.flat().some(({ artist }) => artistsIn(artist)[0]?.id === id);
    return new Set(isKnown ? [id] : []);
  }

  async #current(profile: Profile): Promise<Cached> {
    const { people, library } = await this.#options.target();
    const { clearedAt } = people.plays.historyOf(profile);
    const versions = {
      records: `${people.versionOf('imports')} ${people.versionOf('lateLikes')} ${clearedAt}`,
      playlists: `${people.versionOf('playlists')} ${library.version}`,
    };
    const known = this.#cache.get(profile);
    const hasSameRecords = known?.people === people && known.versions.records === versions.records;
    if (hasSameRecords && known.versions.playlists === versions.playlists) return known;

    const items = await missingItems(people, profile);
    const itemsHash = contentId('wishlist', JSON.stringify(items));
    const ranking =
      hasSameRecords && known.itemsHash === itemsHash
        ? known.ranking
        : await (await readMissingMusic(people, profile, items)).rank();
    const current = { people, versions, itemsHash, ranking };
    this.#cache.set(profile, current);
    return current;
  }
}
