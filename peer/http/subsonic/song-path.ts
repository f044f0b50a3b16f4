// The `path` of a song. Music apps save downloads under it, so two songs with one path would play the same file.
import type { SongJson } from '../../../lib/api/songs.ts';
import { shortId, type SongId } from '../../../lib/ids.ts';
import { mix } from '../../../lib/mix.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Library } from '../../../storage/library/library.ts';
import { COLUMN } from '../../../storage/library/table/columns.ts';
import { pathOf } from '../../../storage/library/tag-path.ts';
import { streamedFormat } from '../../streaming/cue/format.ts';

/** The storage of most phones ignores case. */
const asStored = (path: string): string => path.normalize().toLowerCase();

const keyOf = (song: LibrarySong): number => mix(song.titleHash ^ song.cell(COLUMN.track)) >>> 0;

function storedPathOf(song: LibrarySong): string {
  const albumArtists = song.albumArtists.map(({ text }) => ({ name: text }));
  return asStored(pathOf({ ...song.tags, albumArtists, suffix: streamedFormat(song).suffix }));
}

/** A hash table of tracks by title and number. Building it reads no text, and paths are compared only on request. */
class SharedPaths {
  readonly version: number;
  readonly #library: Library;
  readonly #rows: Uint32Array;
  readonly #keys: Uint32Array;
  /** The hash chains, as indexes into `#rows`: the first entry of each bucket, and the next after each. -1 ends one. */
  readonly #first: Int32Array;
  readonly #next: Int32Array;
  readonly #shared = new Map<number, readonly string[]>();

  constructor(library: Library) {
    this.version = library.version;
    this.#library = library;

    const keys: number[] = [];
    // The test is always true. It collects the key of each track, in the order of the rows.
    this.#rows = library.rowsWhere((song) => keys.push(keyOf(song)) > 0);
    this.#keys = Uint32Array.from(keys);

    this.#first = new Int32Array(keys.length).fill(-1);
    this.#next = new Int32Array(keys.length);
    keys.forEach((key, i) => {
      this.#next[i] = this.#first[key % keys.length] as number;
      this.#first[key % keys.length] = i;
    });
  }

  /** The paths that occur more than once among the tracks with this song's title and number. */
  near(song: LibrarySong): readonly string[] | undefined {
    const key = keyOf(song);
    if (this.#shared.has(key)) return this.#shared.get(key);

    const rows: number[] = [];
    for (let i = this.#first[key % this.#first.length] ?? -1; i >= 0; i = this.#next[i] as number)
      if (this.#keys[i] === key) rows.push(this.#rows[i] as number);
    if (rows.length < 2) return undefined;

    const paths = rows
      .flatMap((row) => this.#library.trackAt(row) ?? [])
      .map(storedPathOf)
      .sort();
    const shared = [...new Set(paths.filter((path, i) => path === paths[i + 1]))];
    this.#shared.set(key, shared);
    return shared;
  }
}

const indexes = new WeakMap<Library, SharedPaths>();

/** All songs that share a path get their id added, because a file that an app saved there could be any of them. */
export function uniquePathOf(song: SongJson, library: Library): string {
  let index = indexes.get(library);
  if (index?.version !== library.version) indexes.set(library, (index = new SharedPaths(library)));

  const path = pathOf(song);
  const track = library.song(song.id as SongId);
  const isShared = track && index.near(track)?.includes(asStored(path));
  return isShared ? path.replace(/\.[^.]*$/, ` [${shortId(song.id)}]$&`) : path;
}
