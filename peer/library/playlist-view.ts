// A playlist as its page shows it: sorted, filtered and with its totals. The stored order does not change. A client
// asks for one page after another, so the playlists that were opened last are kept until they or the library change.
import { LRUCache } from 'lru-cache';
import type { PlaylistSort } from '../../lib/api/playlists.ts';
import { inTurns, sortedIndexes, type Steps, visiting } from '../../lib/async/in-turns.ts';
import { remembering } from '../../lib/collections/remembering.ts';
import type { SongId } from '../../lib/ids.ts';
import { playlistOrder, type SortValues } from '../../lib/music/playlist-order.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { type Findable, findableWords, matching } from '../../storage/library/matching.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { ShownItem } from '../user-data/playlists/contents.ts';
import { type CalledSong, calledSongOf } from '../user-data/playlists/playlist-records.ts';
import type { Playlist } from '../user-data/playlists/playlist.ts';
import type { SmartLists } from './smart-lists.ts';
import type { People } from '../user-data/user-data.ts';
import { type LibraryScope, scopeKey } from './libraries.ts';
import { coversOf, type Totals } from './playlist-totals.ts';
import { songWithin } from './scope.ts';

export interface ViewQuery {
  readonly sort?: PlaylistSort | undefined;
  readonly descending?: boolean | undefined;
  /** Words that an item's title, artist or album must have. */
  readonly q?: string | undefined;
  /** Whether to leave out the songs that are not in the library. */
  readonly inLibrary?: boolean | undefined;
}

/** The playlist's viewer. A song outside their limit is shown as a missing one without names, or is left out of a
 *  smart playlist. */
export interface Reader {
  readonly limit?: LibraryScope | undefined;
  readonly profile?: Profile | undefined;
}

interface Sources {
  readonly people: Pick<People, 'playlists' | 'profiles' | 'settled'>;
  readonly catalog: Pick<Catalog, 'library'>;
  readonly smartLists: Pick<SmartLists, 'songs'>;
}

export interface PlaylistView {
  readonly totals: Pick<Totals, 'songs' | 'missing' | 'durationMs' | 'covers' | 'adders'>;
  /** The indexes of the entries that are shown, in their order. */
  readonly indexes: readonly number[];
  /** Undefined for a smart playlist, which stores no items. */
  itemAt(index: number): ShownItem | undefined;
  /** The names that an item was imported with, if the reader may know them. */
  calledAt(index: number): CalledSong | undefined;
}

/** What a view is made of, whatever its query. */
interface Contents {
  readonly items: readonly ShownItem[] | undefined;
  readonly totals: PlaylistView['totals'];
  /** The indexes of the songs that are missing or outside the limit. */
  readonly absent: ReadonlySet<number>;
  readonly isLimited: boolean;
  readonly isOwn: boolean;
  readonly createdAt: WallClock;
  readonly orders: Map<string, Promise<Uint32Array>>;
  findable?: Promise<readonly (Findable & { readonly index: number })[]>;
}

interface Kept {
  readonly state: string;
  /** The songs that a smart playlist's rules had selected. */
  readonly selected: readonly SongId[] | undefined;
  /** By the reader's limit. */
  readonly contents: Map<string, Promise<Contents>>;
}

interface Row extends CalledSong {
  readonly addedAt: WallClock;
  readonly disc: number;
  readonly track: number;
}

const NAMELESS: CalledSong = { title: '', artist: '', album: '', durationMs: 0 };
const ENTRIES_PER_STEP = 512;
/** Enough for several people who browse at once. A playlist of 5,000 songs takes about a megabyte. */
const PLAYLISTS_KEPT = 4;
const KEPT_MS: Millis = 5 * 60_000;

/** By the revision of a playlist. */
const opened = new LRUCache<object, Kept>({ max: PLAYLISTS_KEPT, ttl: KEPT_MS, ttlAutopurge: true });

function* readContents(
  { createdAt, profile: owner }: Playlist,
  { stored, selected }: { readonly stored: Iterable<ShownItem>; readonly selected: Kept['selected'] },
  { limit, profile }: Reader,
  library: Library,
): Steps<Contents> {
  const items: ShownItem[] = [];
  yield* visiting(stored, ENTRIES_PER_STEP, (item) => items.push(item));

  const songs: SongId[] = [];
  const playable: SongId[] = [];
  const absent = new Set<number>();
  let durationMs = 0;
  yield* visiting(selected ?? items.map(({ track }) => track), ENTRIES_PER_STEP, (id) => {
    const allowed = songWithin(library, limit, id);
    // A smart playlist has no indexes that an edit could refer to.
    if (selected && !allowed) return;

    const song = allowed && library.song(allowed);
    if (song) playable.push(allowed);
    else absent.add(songs.length);
    durationMs += song?.durationMs ?? 0;
    songs.push(allowed ?? id);
  });

  const adders = [...new Set(items.map(({ adder }) => adder))].filter((adder) => adder !== undefined);
  const totals = { songs, missing: absent.size, durationMs, covers: coversOf(playable, library), adders };
  const reader = { isLimited: limit !== undefined, isOwn: profile === owner };
  return { items: selected ? undefined : items, totals, absent, ...reader, createdAt, orders: new Map() };
}

/** A person with a limit only gets the names in their own playlists, of songs that the house doesn't have. */
function calledAt(index: number, { items, isLimited, isOwn }: Contents, library: Library): CalledSong | undefined {
  const item = items?.[index];
  const isKnowable = item && (!isLimited || (isOwn && !library.song(item.track)));
  return isKnowable ? calledSongOf(item) : undefined;
}

function rowAt(index: number, contents: Contents, library: Library): Row {
  const { items, totals, absent, isLimited, createdAt } = contents;
  const id = totals.songs[index] as SongId;
  const item = items?.[index];
  const song = absent.has(index) ? undefined : library.song(id);
  const lastKnown = song || isLimited ? undefined : library.recordings.missing(id);
  // The names from an imported file count while the library lacks the song.
  const names = song?.tags ?? calledAt(index, contents, library) ?? lastKnown ?? NAMELESS;
  return {
    addedAt: item?.addedAt ?? createdAt,
    title: names.title,
    artist: names.artist,
    album: names.album,
    disc: song?.shownDisc ?? 0,
    track: song?.position ?? 0,
    durationMs: song?.durationMs ?? ('durationMs' in names ? names.durationMs : 0),
  };
}

function* sortEntries(
  contents: Contents,
  [valuesOf, compare]: ReturnType<typeof playlistOrder>,
  library: Library,
): Steps<Uint32Array> {
  const values: SortValues[] = [];
  yield* visiting(contents.totals.songs.keys(), ENTRIES_PER_STEP, (index) =>
    values.push(valuesOf(rowAt(index, contents, library))),
  );
  return yield* sortedIndexes(values.length, (a, b) => compare(values[a] as SortValues, values[b] as SortValues));
}

function* findWords(contents: Contents, library: Library): Steps<Awaited<NonNullable<Contents['findable']>>> {
  const wordsIn = remembering((text: string) => findableWords(text));
  const findable: (Findable & { readonly index: number })[] = [];
  yield* visiting(contents.totals.songs.keys(), ENTRIES_PER_STEP, (index) => {
    const { title, artist, album } = rowAt(index, contents, library);
    findable.push({ index, name: '', words: findableWords(title) + wordsIn(artist) + wordsIn(album) });
  });
  return findable;
}

async function indexesIn(contents: Contents, query: ViewQuery, library: Library): Promise<readonly number[]> {
  const { sort, descending = false, q = '', inLibrary } = query;
  let indexes = [...contents.totals.songs.keys()];

  if (sort !== undefined) {
    const key = `${sort} ${descending}`;
    const order = contents.orders.get(key) ?? inTurns(sortEntries(contents, playlistOrder(sort, descending), library));
    contents.orders.set(key, order);
    indexes = Array.from(await order);
  }

  if (q !== '') {
    contents.findable ??= inTurns(findWords(contents, library));
    const found = new Set(matching(await contents.findable, q, 0).map(({ index }) => index));
    indexes = indexes.filter((index) => found.has(index));
  }
  return inLibrary ? indexes.filter((index) => !contents.absent.has(index)) : indexes;
}

/** @throws PeerError if a smart playlist has rules of a newer version */
export async function viewOf(
  playlist: Playlist,
  query: ViewQuery,
  sources: Sources,
  reader: Reader = {},
): Promise<PlaylistView> {
  const { people, catalog, smartLists } = sources;
  const { id, rules } = playlist;
  const library = await catalog.library();
  await people.settled();
  const selected = rules === null ? undefined : await smartLists.songs(id);
  const stored = await people.playlists.contents([playlist]);

  const revision = people.playlists.revisionOf(id);
  const state = `${library.version} ${stored.lateVersion}`;
  let kept = opened.get(revision);
  if (kept?.state !== state || kept.selected !== selected)
    opened.set(revision, (kept = { state, selected, contents: new Map() }));

  const key = reader.limit ? `${scopeKey(reader.limit)} ${reader.profile === playlist.profile}` : '';
  const contents = await kept.contents.getOrInsertComputed(key, () =>
    inTurns(readContents(playlist, { stored: stored.items(id), selected }, reader, library)),
  );
  // A person can be renamed without any change to the playlist.
  const nameOf = remembering(people.profiles.nameOf);
  return {
    totals: contents.totals,
    indexes: await indexesIn(contents, query, library),
    calledAt: (index) => calledAt(index, contents, library),
    itemAt(index) {
      const item = contents.items?.[index];
      return item?.adder === undefined ? item : { ...item, addedBy: nameOf(item.adder) };
    },
  };
}
