// Lists the sidecars that a restore or backup writes beside a song: cover, lyrics, cue sheet and artist's picture.
//
// The original paths of a song and its sidecars may have been stored (`FileName`). Each sidecar has three cases:
// - Its path was stored, and it gets that path.
// - Null was stored, because the song had no such file, and none is written.
// - Nothing is known (undefined), and it gets a usual name such as "cover.jpg".
import { basename, extname } from 'node:path';
import { sidecarIdsOf, lyricsId as textId } from '../../lib/music/sidecars.ts';
import type { ArtistPicture } from '../../lib/music/file-details.ts';
import type { FileName, SidecarName } from '../../storage/cache/file-name.ts';
import { parseLyrics } from '../../storage/scanner/tags/lyrics.ts';
import { pictureTypeOf, PICTURE_EXTENSIONS } from '../../lib/pictures/picture-type.ts';
import { readUnicode } from '../../lib/text/unicode.ts';
import { cueSheetOf } from './cue-sheet.ts';
import type { Source } from './restore-plan.ts';

export interface Sidecar {
  /** The id of its contents, which is a hash of the bytes. */
  readonly content: string;
  /** The path without its extension. */
  readonly stem: string;
  /** The extensions that it may have, the usual one first. */
  readonly extensions: readonly string[];
  readonly read: () => Promise<Uint8Array>;
  readonly extensionOf?: (bytes: Uint8Array) => string | undefined;
}

export interface SidecarFacts extends Pick<Source, 'cueTracks'> {
  /** Empty if there is none. */
  readonly coverId: string;
  readonly lyricsId: string;
  readonly artistPicture?: ArtistPicture | null;
  /** The original paths of the song and its sidecars. Without them, the song's path is made from its tags. */
  readonly name?: FileName | undefined;
}

type StoredPath = SidecarName | null | undefined;
type ReadById = (id: string) => Promise<Uint8Array>;

export function sidecarFactsOf({ planned, cueTracks }: Pick<Source, 'planned' | 'cueTracks'>): SidecarFacts {
  const { cover, lyrics } = sidecarIdsOf(planned.details);
  return { coverId: cover, lyricsId: lyrics, artistPicture: planned.details.artistPicture, cueTracks };
}

const stemOf = (path: string): string => path.slice(0, -extname(path).length);

const withStoredPath = ({ path, content }: SidecarName, read: ReadById): Sidecar => ({
  content,
  stem: stemOf(path),
  extensions: [extname(path).slice(1)],
  read: () => read(content),
});

/** A cue sheet has no id of its own, and is text like lyrics. */
const cueSheet = (path: string, bytes: Uint8Array): Sidecar =>
  withStoredPath({ path, content: textId(bytes) }, async () => bytes);

const folderOf = (path: string): string => path.slice(0, -basename(path).length);

const picture = (stem: string, content: string, read: ReadById): Sidecar => ({
  content,
  stem,
  extensions: PICTURE_EXTENSIONS,
  read: () => read(content),
  extensionOf: (bytes) => PICTURE_EXTENSIONS.find((each) => pictureTypeOf(bytes) === `image/${each}`),
});

/** Matches the `CD2/` in "Artist/Album/CD2/", which numbered-names.ts adds if the disc was guessed from a folder. */
const DISC_FOLDER = /(?<=\/[^/]+\/)CD\d+\/$/;

/** The "Artist/" of a path that was made from tags: "Artist/Album/Song.mp3" or "Artist/Album/CD2/Song.mp3". */
function artistFolderOf(path: string): string {
  const albumFolder = folderOf(path).replace(DISC_FOLDER, '');
  const withoutLastSlash = albumFolder.slice(0, -1);
  return folderOf(withoutLastSlash);
}

function coverOf(path: string, stored: StoredPath, id: string, read: ReadById): Sidecar | undefined {
  if (stored) return withStoredPath(stored, read);
  if (stored === null || id === '') return undefined;
  return picture(`${folderOf(path)}cover`, id, read);
}

function lyricsOf(path: string, stored: StoredPath, id: string, read: ReadById): Sidecar | undefined {
  if (stored) return withStoredPath(stored, read);
  if (stored === null || id === '') return undefined;
  return {
    content: id,
    stem: stemOf(path),
    extensions: ['lrc', 'txt'],
    read: () => read(id),
    extensionOf: (bytes) => (parseLyrics(readUnicode(bytes))?.synced ? 'lrc' : 'txt'),
  };
}

function sheetOf(path: string, stored: StoredPath, [first, ...others]: Source['cueTracks']): Sidecar | undefined {
  // Unlike the other sidecars, a cue sheet is stored whole, in Base64, rather than by its id.
  if (stored) return cueSheet(stored.path, Buffer.from(stored.content, 'base64'));
  if (stored === null || !first) return undefined;
  return cueSheet(`${stemOf(path)}.cue`, cueSheetOf(basename(path), [first, ...others]));
}

function artistPictureOf(path: string, { artistPicture, name }: SidecarFacts, read: ReadById): Sidecar | undefined {
  const stored = name?.artistPicture;
  if (stored) return withStoredPath(stored, read);
  if (stored === null || !artistPicture) return undefined;
  // A picture in the song's tags needs no file.
  if (artistPicture.place === 'tags') return undefined;

  // Only a path made from tags is sure to have an artist's folder. Folders above an original path could be anyone's.
  const isPathFromTags = !name;
  const folder = isPathFromTags && artistPicture.place === 'artist folder' ? artistFolderOf(path) : folderOf(path);
  return picture(`${folder}artist`, artistPicture.id, read);
}

/** @param path the path that the song is written to */
export function sidecarsBeside(path: string, facts: SidecarFacts, read: ReadById): Sidecar[] {
  // If the song had to take another path, the original paths of these three would not match it, and count as unknown.
  const { cover, lyrics, sheet }: Partial<FileName> = facts.name?.path === path ? facts.name : {};

  return [
    coverOf(path, cover, facts.coverId, read),
    lyricsOf(path, lyrics, facts.lyricsId, read),
    sheetOf(path, sheet, facts.cueTracks),
    artistPictureOf(path, facts, read),
  ].filter((sidecar) => sidecar !== undefined);
}
