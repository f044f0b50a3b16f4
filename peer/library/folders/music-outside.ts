// The music of a view that is in no shown folder. Music apps reach it through its artists, who are listed beside the
// top folders. An artist who has a top folder's name is not listed again: that folder holds their other music too.
import { plainName } from '../../../lib/music/names.ts';
import type { Album, LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import { oldestFirst } from '../../../storage/library/album-orders.ts';
import { NO_ARTIST, otherSongsIdOf } from '../../../storage/library/other-songs.ts';
import { UNKNOWN_ARTIST } from '../../../storage/library/tag-path.ts';
import { inPlayingOrder } from '../../../storage/library/track-order.ts';
import { selectAlbums } from '../selections.ts';
import type { Directory } from './directories.ts';
import type { FolderView } from './folder-view.ts';

/** The albums that have a track outside, oldest first, and the tracks outside that are on no album. */
export interface ArtistMusic {
  readonly albums: readonly Album[];
  readonly singles: readonly LibrarySong[];
}

interface Placement {
  readonly listed: ReadonlySet<string>;
  readonly partlyShown: ReadonlySet<string>;
  readonly byFolder: ReadonlyMap<Directory, readonly string[]>;
}

/** The ids of the artists whose albums or other songs have this track. */
function ownersOf(track: LibrarySong): string[] {
  const credits = track.album ? track.albumArtists : track.artists.slice(0, 1);
  return credits.length > 0 ? credits.map(({ of }) => of.id) : [track.album?.of.mainArtist?.id ?? NO_ARTIST];
}

export class MusicOutside {
  readonly #view: FolderView;
  /** Has a 1 at the row of each shown track. */
  readonly #isShown: Uint8Array;
  #placement: Placement | undefined;

  constructor(view: FolderView) {
    this.#view = view;
    this.#isShown = new Uint8Array(view.isEmpty ? 0 : view.library.glanceAtRow(0).columns.end);
    if (!view.isEmpty) for (const row of view.rowsBelow(view.top)) this.#isShown[row] = 1;
  }

  /** Whether an artist who has albums or other songs in the view gets an entry of their own. */
  isListed(artist: string): boolean {
    return this.#view.isEmpty || this.#placed.listed.has(artist);
  }

  /** Whether a listed artist also has music in shown folders. */
  isPartlyShown(artist: string): boolean {
    return !this.#view.isEmpty && this.#placed.partlyShown.has(artist);
  }

  /** The ids of the artists whose music a folder holds besides its own. */
  artistsIn(directory: Directory): readonly string[] {
    return (directory.parent === this.#view.top && this.#placed.byFolder.get(directory)) || [];
  }

  musicOf(artists: readonly string[]): ArtistMusic {
    const { library } = this.#view;
    const isOutside = ({ row }: LibrarySong): boolean => this.#isOutside(row);
    const albumsOf = (artist: string): readonly Album[] =>
      artist === NO_ARTIST
        ? selectAlbums(library, 'name', { artist })
        : [...(library.artist(artist)?.albums.keys() ?? [])];
    const singlesOf = (artist: string): readonly LibrarySong[] =>
      inPlayingOrder(library.otherSongs(otherSongsIdOf(artist))?.songs ?? []);

    return {
      albums: [...new Set(artists.flatMap(albumsOf))]
        .filter(({ songs }) => [...songs].some(isOutside))
        .sort(oldestFirst),
      singles: artists.flatMap(singlesOf).filter(isOutside),
    };
  }

  #isOutside(row: number): boolean {
    return !this.#isShown[row] && this.#view.covers(row);
  }

  get #placed(): Placement {
    return (this.#placement ??= this.#place());
  }

  #place(): Placement {
    const view = this.#view;
    const { library } = view;
    const ownersWhere = (isWanted: (row: number) => boolean): Set<string> => {
      const owners = new Set<string>();
      for (const row of library.rowsWhere(({ row }) => isWanted(row)))
        for (const id of ownersOf(library.glanceAtRow(row))) owners.add(id);
      return owners;
    };

    const listed = ownersWhere((row) => this.#isOutside(row));
    const byFolder = new Map<Directory, string[]>();
    if (listed.size === 0) return { listed, partlyShown: listed, byFolder };

    const folders = new Map(view.foldersIn(view.top).map((folder) => [plainName(folder.name), folder]));
    for (const id of listed) {
      const folder = folders.get(plainName(library.artist(id)?.name ?? UNKNOWN_ARTIST));
      if (!folder) continue;
      byFolder.getOrInsert(folder, []).push(id);
      listed.delete(id);
    }
    return { listed, partlyShown: listed.intersection(ownersWhere((row) => this.#isShown[row] === 1)), byFolder };
  }
}

const byView = new WeakMap<FolderView, MusicOutside>();

export const musicOutside = (view: FolderView): MusicOutside =>
  byView.getOrInsertComputed(view, () => new MusicOutside(view));
