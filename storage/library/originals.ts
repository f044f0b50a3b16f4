// Finds the music whose originals, the files in music folders, are on a given computer. Cached copies never count,
// while offline computers and disks do.
import { LRUCache } from 'lru-cache';
import type { PeerId, SongId } from '../../lib/ids.ts';
import { type Album, type Artist, type LibrarySong, withVersions } from './album-artist-genre.ts';
import type { Library } from './library.ts';
import { cellOf } from './table/cells.ts';
import { COLUMN } from './table/columns.ts';

function ownersOf(library: Library, entry: LibrarySong): readonly PeerId[] {
  const { owners, unreadable } = entry.holders;
  const all = unreadable ? [...owners, ...unreadable] : owners;
  if (all.length < 2) return all;
  // Holders belong to the audio, which one computer may have on an album and another on a compilation.
  const elsewhere = library
    .entriesOf(entry.audio)
    .map((other) => other.cell(COLUMN.shownFile))
    .filter((file) => file !== entry.cell(COLUMN.shownFile));
  if (elsewhere.length === 0) return all;
  const files = library.holders.filesOf(entry.audio).filter((one) => !elsewhere.includes(cellOf(one.description.file)));
  return all.filter((peer) => files.some(({ origin }) => origin === peer));
}

/** Lists the computers that have a track in their music folders, in any encoding. */
export function originalsOf(library: Library, track: LibrarySong): readonly PeerId[] {
  if (!track.versions?.length) return ownersOf(library, track);
  return [...new Set(withVersions(track).flatMap((entry) => ownersOf(library, entry)))];
}

class ComputerMusic {
  readonly #library: Library;
  readonly #tracks: Uint32Array;
  readonly #albumsAndArtists = new Set<Album | Artist>();
  readonly #filtered = new WeakMap<object, readonly (Album | Artist)[]>();

  constructor(library: Library, computer: PeerId) {
    this.#library = library;
    this.#tracks = library.rowsWhere((track) => {
      if (!originalsOf(library, track).includes(computer)) return false;
      const { album, artists, albumArtists } = track;
      if (album) this.#albumsAndArtists.add(album.of);
      for (const { of } of artists) this.#albumsAndArtists.add(of);
      for (const { of } of albumArtists) this.#albumsAndArtists.add(of);
      return true;
    });
  }

  *songIds(): Generator<SongId> {
    for (const row of this.#tracks) yield this.#library.idAt(row);
  }

  /** Keeps the albums or artists of which the computer has at least one song. */
  filter<T extends Album | Artist>(list: readonly T[]): readonly T[] {
    const filtered = this.#filtered.getOrInsertComputed(list, () =>
      list.filter((each) => this.#albumsAndArtists.has(each)),
    );
    return filtered as readonly T[];
  }
}

/** Computer ids come from requests, so the cache has a limit. */
const CACHED_MAX = 8;
const caches = new WeakMap<Library, LRUCache<PeerId, { readonly state: string; readonly music: ComputerMusic }>>();

/** The result is valid until the library changes. */
export function musicOn(library: Library, computer: PeerId): ComputerMusic {
  const cache = caches.getOrInsertComputed(library, () => new LRUCache({ max: CACHED_MAX }));
  const state = `${library.version} ${library.filesVersion}`;
  let known = cache.get(computer);
  if (known?.state !== state) cache.set(computer, (known = { state, music: new ComputerMusic(library, computer) }));
  return known.music;
}
