// Finds the pictures of artists in a song's folder and in those above it. A look at the music folders hands them
// down from folder to folder, so finding them costs no extra listing.
import { createHash } from 'node:crypto';
import { basename, dirname, extname, join } from 'node:path';
import { ARTIST_FOLDER_LEVELS_MAX, COVER_SAMPLE_FILES } from '../../../lib/limits.ts';
import { ARTIST_PICTURE, artistsOfFolder, FOLDER_PICTURE } from '../covers/picture-names.ts';
import { isAudioExtension } from '../formats/formats.ts';
import { DISC } from '../tags/path-words.ts';

export interface ArtistFile {
  readonly path: string;
  /** How far above the songs' folder it is; 0 for that folder itself. */
  readonly level: number;
  /** Changes whenever the file does. */
  readonly version: string;
}

type StatOf = (path: string) => Promise<{ readonly size: number; readonly mtimeMs: number; readonly ctimeMs: number }>;

const isPartOfAlbum = (name: string): boolean => DISC.test(name) || isAudioExtension(extname(name).slice(1));

const stampOf = (state: readonly unknown[]): number =>
  createHash('sha256').update(state.join('\0')).digest().readUIntBE(0, 6);

export async function artistFilesIn(folder: string, names: readonly string[], statOf: StatOf): Promise<ArtistFile[]> {
  const files: ArtistFile[] = [];
  const pictures = names.filter((name) => ARTIST_PICTURE.test(name)).sort();
  // Beside songs or discs, a picture such as folder.jpg is the album's cover.
  if (!names.some(isPartOfAlbum)) pictures.push(...names.filter((name) => FOLDER_PICTURE.test(name)).sort());
  for (const name of pictures) {
    const path = join(folder, name);
    const stats = await statOf(path).catch(() => undefined);
    if (stats) files.push({ path, level: 0, version: `${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}` });
  }
  return files;
}

/** The files of a folder, followed by those that it inherits from its parent. */
export const withInherited = (own: readonly ArtistFile[], ofParent: readonly ArtistFile[]): ArtistFile[] => [
  ...own,
  ...ofParent.flatMap((file) => (file.level < ARTIST_FOLDER_LEVELS_MAX ? { ...file, level: file.level + 1 } : [])),
];

/** Hands a folder's songs its artist pictures. The pictures go into each song's `companionStamp` and not its ctime,
 *  so no song is hashed again when they change. */
export function withArtistFiles<Song extends { readonly companionStamp?: number | undefined }>(
  songs: readonly Song[],
  artistFiles: readonly ArtistFile[],
): readonly Song[] {
  if (artistFiles.length === 0 || songs.length === 0) return songs;
  const state = [
    songs[0]?.companionStamp,
    // While a compilation is being copied, its first songs may pass for the album of one artist.
    Math.min(songs.length, COVER_SAMPLE_FILES),
    ...artistFiles.map(({ path, level, version }) => `${level} ${basename(path)} ${version}`),
  ];
  const companionStamp = stampOf(state);
  return songs.map((song) => ({ ...song, companionStamp, artistFiles }));
}

/** The pictures in folders without music, which are for artists who only appear on other people's albums. */
export interface GuestFiles {
  /** Changes whenever one of the files does. */
  readonly stamp: number;
  readonly byArtist: ReadonlyMap<string, readonly ArtistFile[]>;
}

export function guestFilesOf(files: readonly ArtistFile[]): GuestFiles | undefined {
  if (files.length === 0) return undefined;
  const byArtist = new Map<string, ArtistFile[]>();
  for (const file of files)
    for (const artist of new Set(artistsOfFolder(basename(dirname(file.path)))))
      byArtist.set(artist, [...(byArtist.get(artist) ?? []), file]);
  return { stamp: stampOf(files.map(({ path, version }) => `${path} ${version}`).sort()), byArtist };
}
