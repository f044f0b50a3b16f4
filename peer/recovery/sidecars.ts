// Lists the files that lay beside a song: its cover, its artist's picture, its lyrics and its cue sheet.
import { basename, extname } from 'node:path';
import { sidecarIdsOf, lyricsId as textId } from '../../lib/music/sidecars.ts';
import type { ArtistPicture } from '../../lib/music/file-details.ts';
import type { FileName, SidecarName } from '../../storage/cache/file-name.ts';
import { parseLyrics } from '../../storage/scanner/tags/lyrics.ts';
import { readPlainText } from '../../storage/scanner/tags/plain-text.ts';
import { pictureTypeOf, PICTURE_EXTENSIONS } from '../../lib/pictures/picture-type.ts';
import { cueSheetOf } from './cue-sheet.ts';
import type { Source } from './restore-plan.ts';

export interface Sidecar {
  /** The id that `isCompanion` checks. */
  readonly content: string;
  /** The path without its extension. */
  readonly stem: string;
  /** The usual one first. */
  readonly extensions: readonly string[];
  readonly read: () => Promise<Uint8Array>;
  readonly extensionOf?: (bytes: Uint8Array) => string | undefined;
}

export interface SidecarFacts extends Pick<Source, 'cueTracks'> {
  /** Empty if there is none. */
  readonly coverId: string;
  readonly lyricsId: string;
  readonly artistPicture?: ArtistPicture | null;
  readonly name?: FileName | undefined;
}

type ReadCompanion = (id: string) => Promise<Uint8Array>;

export function sidecarFactsOf({ planned, cueTracks }: Pick<Source, 'planned' | 'cueTracks'>): SidecarFacts {
  const { cover, lyrics } = sidecarIdsOf(planned.details);
  return { coverId: cover, lyricsId: lyrics, artistPicture: planned.details.artistPicture, cueTracks };
}

const stemOf = (path: string): string => path.slice(0, -extname(path).length);

/** A sidecar under the name that was stored for it. */
const exactly = ({ path, content }: SidecarName, read: ReadCompanion): Sidecar => ({
  content,
  stem: stemOf(path),
  extensions: [extname(path).slice(1)],
  read: () => read(content),
});

/** A cue sheet has no id of its own, and is text like lyrics. */
const cueSheet = (path: string, bytes: Uint8Array): Sidecar =>
  exactly({ path, content: textId(bytes) }, async () => bytes);

const folderOf = (path: string): string => path.slice(0, -basename(path).length);

const picture = (stem: string, content: string, read: ReadCompanion): Sidecar => ({
  content,
  stem,
  extensions: PICTURE_EXTENSIONS,
  read: () => read(content),
  extensionOf: (bytes) => PICTURE_EXTENSIONS.find((each) => pictureTypeOf(bytes) === `image/${each}`),
});

/** Matches a folder such as `CD2/`, which a path from tags may have below the album if the song's disc isn't tagged. */
const DISC_FOLDER = /(?<=\/[^/]+\/)CD\d+\/$/;

function* artistPictureOf(
  path: string,
  { artistPicture, name }: SidecarFacts,
  read: ReadCompanion,
): Generator<Sidecar> {
  const stored = name?.artistPicture;
  if (stored) yield exactly(stored, read);
  if (stored !== undefined || !artistPicture || artistPicture.place === 'tags') return;

  // A path from tags is "Artist/Album/Song", whereas the folders above a stored path could be anyone's.
  const isAbove = !name && artistPicture.place === 'artist folder';
  const folder = isAbove ? folderOf(folderOf(path).replace(DISC_FOLDER, '').slice(0, -1)) : folderOf(path);
  yield picture(`${folder}artist`, artistPicture.id, read);
}

function* sidecarsOf(
  path: string,
  { coverId, lyricsId, cueTracks, name }: SidecarFacts,
  read: ReadCompanion,
): Generator<Sidecar> {
  // If the song had to take another name, its sidecars' own names would no longer match it.
  const { cover, lyrics, sheet }: Partial<FileName> = name?.path === path ? name : {};
  const stem = stemOf(path);
  const [first, ...others] = cueTracks;

  // Null means that the song had no such file. Undefined means unknown, and the sidecar then gets a usual name.
  if (cover) yield exactly(cover, read);
  if (cover === undefined && coverId !== '') yield picture(`${folderOf(path)}cover`, coverId, read);

  if (lyrics) yield exactly(lyrics, read);
  if (lyrics === undefined && lyricsId !== '')
    yield {
      content: lyricsId,
      stem,
      extensions: ['lrc', 'txt'],
      read: () => read(lyricsId),
      extensionOf: (bytes) => (parseLyrics(readPlainText(bytes))?.synced ? 'lrc' : 'txt'),
    };

  if (sheet) yield cueSheet(sheet.path, Buffer.from(sheet.content, 'base64'));
  if (sheet === undefined && first) yield cueSheet(`${stem}.cue`, cueSheetOf(basename(path), [first, ...others]));
}

export const sidecarsBeside = (path: string, facts: SidecarFacts, read: ReadCompanion): Sidecar[] => [
  ...sidecarsOf(path, facts, read),
  ...artistPictureOf(path, facts, read),
];
