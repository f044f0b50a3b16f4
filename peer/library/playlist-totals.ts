// The totals that a list of playlists shows for each one. Adding them up means sorting and looking up every entry, so
// they are kept until the playlist's songs or the library change. Each read checks that, so no edit has to report here.
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { PLAYLIST_COVERS } from '../../lib/api/playlists.ts';
import type { PlaylistId, SongId } from '../../lib/ids.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { PlaylistContents, ShownItem } from '../user-data/playlists/contents.ts';
import type { Playlist } from '../user-data/playlists/playlist.ts';
import type { SmartLists } from './smart-lists.ts';
import type { People } from '../user-data/user-data.ts';
import { type LibraryScope, scopeKey } from './libraries.ts';
import { songWithin } from './scope.ts';

/** Within a limit, totals count only the songs that the person can play. */
export interface Totals {
  /** The tracks in order, including those that are not in the library. */
  readonly songs: readonly SongId[];
  /** The number of the playlist's songs that are not in the library. */
  readonly missing: number;
  readonly durationMs: Millis;
  readonly covers: readonly string[];
  /** The people who added songs. They are profiles rather than names, so a rename changes nothing here. */
  readonly adders: readonly Profile[];
  /** 0 without items. */
  readonly lastAddedAt: WallClock;
  /** Set if the playlist has songs, but none within the limit. */
  readonly isOutsideLimit?: boolean;
}

export interface PlaylistTotalsOptions {
  readonly people: Pick<People, 'playlists' | 'settled'>;
  readonly catalog: Pick<Catalog, 'settled' | 'soFar'>;
  readonly smartLists: Pick<SmartLists, 'songs'>;
}

/** A playlist's cached totals, and the state that they were counted from. */
interface Kept {
  totals: Totals;
  /** The songs that a smart playlist's rules had selected. */
  selected: readonly SongId[] | undefined;
  /** The version of the library's links between songs. Adding a song that is related to no other leaves it as it is. */
  readonly linksVersion: number;
  /** Changes when a late song, an entry that was stored by name, matches another song. 0 if the playlist has none. */
  readonly lateVersion: number;
  /** The version of the library that `totals` was last checked against. */
  version: number;
  /** The songs that were not in the library. */
  readonly absent: readonly SongId[];
}

interface Sources {
  readonly library: Library;
  readonly contents: PlaylistContents;
}

/** Some 10 ms of work. */
const SONGS_PER_TURN = 4_096;
const NO_SONGS: readonly SongId[] = [];

export class PlaylistTotals {
  readonly #options: PlaylistTotalsOptions;
  /** By the revision of a playlist, so an edit or a deletion also frees the entry. */
  readonly #kept = new WeakMap<object, Kept>();
  readonly #recordings = new WeakMap<readonly SongId[], ReadonlySet<SongId>>();
  /** By the whole totals, and then by the limit. */
  readonly #limited = new WeakMap<Totals, Map<string, { readonly version: number; readonly totals: Totals }>>();
  #counted = 0;

  constructor(options: PlaylistTotalsOptions) {
    this.#options = options;
  }

  /** The totals of each playlist. An unchanged playlist gets the same object as before. */
  of(playlists: readonly Playlist[], limit?: LibraryScope): Promise<ReadonlyMap<PlaylistId, Totals>> {
    return this.#totalsOf(playlists, limit, () => this.#options.people.playlists.contentsSoFar(playlists));
  }

  /** Unlike a list of playlists, this waits for the whole library. */
  async ofOne(playlist: Playlist, limit?: LibraryScope): Promise<Totals> {
    const { people, catalog } = this.#options;
    await catalog.settled();
    const totals = await this.#totalsOf([playlist], limit, () => people.playlists.contents([playlist]));
    return totals.get(playlist.id) as Totals;
  }

  async #totalsOf(
    playlists: readonly Playlist[],
    limit: LibraryScope | undefined,
    read: () => Promise<PlaylistContents>,
  ): Promise<ReadonlyMap<PlaylistId, Totals>> {
    const { people, catalog, smartLists } = this.#options;
    const selected = new Map(
      await Promise.all(
        playlists
          .filter(({ rules }) => rules !== null)
          // Rules of a newer version find nothing here; opening the playlist shows the reason.
          .map(async ({ id }) => [id, await smartLists.songs(id).catch(() => NO_SONGS)] as const),
      ),
    );

    const library = await catalog.soFar();
    await people.settled();
    const contents = await read();

    const totals = new Map<PlaylistId, Totals>();
    for (const { id } of playlists) {
      const whole = this.#current(id, selected.get(id), { library, contents });
      totals.set(id, limit ? this.#within(whole, limit, library) : whole);
      if (this.#counted < SONGS_PER_TURN) continue;
      this.#counted = 0;
      await setImmediate();
    }
    return totals;
  }

  /** The recordings of a playlist's songs, by the ids that stand for them. */
  recordingsOf({ songs }: Totals, { recordings }: Library): ReadonlySet<SongId> {
    return this.#recordings.getOrInsertComputed(songs, () => new Set(songs.map((song) => recordings.idOf(song))));
  }

  #within(whole: Totals, limit: LibraryScope, library: Library): Totals {
    const byLimit = this.#limited.getOrInsertComputed(whole, () => new Map());
    const kept = byLimit.get(scopeKey(limit));
    if (kept?.version === library.version) return kept.totals;

    const songs = whole.songs.flatMap((song) => songWithin(library, limit, song) ?? []);
    const totals = {
      ...whole,
      songs,
      missing: 0,
      durationMs: songs.reduce((sum, song) => sum + (library.song(song)?.durationMs ?? 0), 0),
      covers: coversOf(songs, library),
      isOutsideLimit: songs.length === 0 && whole.songs.length > 0,
    };
    this.#counted += whole.songs.length;
    byLimit.set(scopeKey(limit), { version: library.version, totals });
    return totals;
  }

  #current(id: PlaylistId, selected: readonly SongId[] | undefined, sources: Sources): Totals {
    const { playlists } = this.#options.people;
    const { library, contents } = sources;
    const revision = playlists.revisionOf(id);
    const lateVersion = playlists.hasLateSongs(id) ? contents.lateVersion : 0;

    const kept = this.#kept.get(revision);
    if (kept?.lateVersion === lateVersion && isDeepStrictEqual(kept.selected, selected) && catchUp(kept, library)) {
      // The next comparison is then one of identity.
      kept.selected = selected;
      return kept.totals;
    }

    const counted = this.#count(id, selected, sources);
    this.#kept.set(revision, { ...counted, lateVersion });
    return counted.totals;
  }

  #count(
    id: PlaylistId,
    selected: readonly SongId[] | undefined,
    { library, contents }: Sources,
  ): Omit<Kept, 'lateVersion'> {
    const songs: SongId[] = [];
    const absent: SongId[] = [];
    const adders = new Set<Profile>();
    let durationMs = 0;
    let lastAddedAt = 0;

    const add = (track: SongId, item?: ShownItem): void => {
      const song = library.song(track);
      songs.push(track);
      durationMs += song?.durationMs ?? 0;
      if (!song) absent.push(track);
      if (item?.adder !== undefined) adders.add(item.adder);
      lastAddedAt = Math.max(lastAddedAt, item?.addedAt ?? 0);
    };

    if (selected) for (const track of selected) add(track);
    else for (const item of contents.items(id)) add(item.track, item);
    this.#counted += songs.length;

    const covers = coversOf(songs, library);
    const totals = { songs, missing: absent.length, durationMs, covers, adders: [...adders], lastAddedAt };
    return { totals, selected, absent, version: library.version, linksVersion: library.recordings.linksVersion };
  }
}

/** Brings cached totals up to date with the library. Editing, deleting or regrouping a song changes the library's
 *  links. Adding one may not, but then it only matters if the playlist was missing it, or if it gives its album a
 *  cover.
 *  @returns false if the playlist has to be counted again */
function catchUp(kept: Kept, library: Library): boolean {
  if (kept.linksVersion !== library.recordings.linksVersion) return false;
  if (kept.version === library.version) return true;
  if (kept.absent.some((song) => library.song(song))) return false;

  const covers = coversOf(kept.totals.songs, library);
  if (covers.join() !== kept.totals.covers.join()) kept.totals = { ...kept.totals, covers };
  kept.version = library.version;
  return true;
}

/** Ids of the first few different covers of some songs. */
export function coversOf(songs: readonly SongId[], library: Library, count = PLAYLIST_COVERS): string[] {
  const covers = new Set<string>();
  for (const id of songs) {
    const song = library.song(id);
    const cover = song?.cover || song?.album?.of.cover;
    if (cover) covers.add(cover);
    if (covers.size === count) break;
  }
  return [...covers];
}
