// Opens the folders that music apps browse. Only `getIndexes` takes music folders, so a folder's id ends with the
// libraries that the app has chosen, and its subfolders pass them on. There are three kinds:
//
// - `fo-…` is a shown folder.
// - The id of the top of the tree is a folder for the songs that lie there, because many apps ignore songs in an index.
// - `ar-…-N` is the part of an artist that is in the chosen libraries and in no shown folder. N is 0 if none is chosen.
//   An entry that would hold all of its artist has the artist's own id instead.
import { PeerError } from '../../../lib/errors.ts';
import type { Album, LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import { NO_ARTIST, OTHER_SONGS } from '../../../storage/library/other-songs.ts';
import { UNKNOWN_ARTIST } from '../../../storage/library/tag-path.ts';
import type { Directory } from '../../library/folders/directories.ts';
import type { FolderView } from '../../library/folders/folder-view.ts';
import { musicOutside } from '../../library/folders/music-outside.ts';
import { hasWholeArtist } from '../../library/libraries.ts';
import { openScope } from '../auth/request-scope.ts';
import type { Call } from './endpoint.ts';
import { FOLDER } from './music-folders.ts';

const FOLDER_ID = /^(fo-[0-9a-f]{32}|ar-[0-9a-f]{32}(?=-))((?:-\d{1,10})*)$/;

export const isFolderId = (id: string): boolean => FOLDER_ID.test(id);

/** The folders of the libraries that an app has chosen. */
export interface Tree {
  readonly view: FolderView;
  /** Empty if the app has chosen none. */
  readonly chosen: readonly number[];
}

export interface Folder extends Tree {
  readonly id: string;
  readonly name: string;
  /** Undefined for an artist's entry. */
  readonly directory: Directory | undefined;
  /** The ids of the artists whose music outside shown folders it holds. */
  readonly artists: readonly string[];
}

/** @param chosen default: the music folders that the call names */
export async function openTree({ peer, who, scope }: Call, chosen?: readonly number[]): Promise<Tree> {
  const { listed, limit } = chosen?.length ? await openScope(peer, who.profile, chosen) : scope;
  const view = await (await peer.session()).folderTree.view(listed);
  return { view, chosen: chosen ?? ((listed !== limit && listed?.ids) || []) };
}

/** The id of the music folder that the top folders and artists are in. */
export const topIdOf = ({ chosen }: Tree): string => String(chosen.length === 1 ? chosen[0] : FOLDER.id);

/** The suffix of an artist's id, if their entry holds only a part of their music. */
export const partSuffixOf = ({ chosen }: Tree): string => `-${chosen.join('-') || FOLDER.id}`;

/** Whether a listed artist's entry holds less than their own id opens. */
export function isPartOf({ view, chosen }: Tree, id: string): boolean {
  if (musicOutside(view).isPartlyShown(id)) return true;
  if (chosen.length === 0) return false;

  const artist = view.library.artist(id);
  return !artist || !hasWholeArtist(view.library, view.scope, artist);
}

export function folderAt({ view, chosen }: Tree, directory: Directory): Folder {
  const id = chosen.length === 0 ? directory.id : [directory.id, ...chosen].join('-');
  const name = directory.parent ? directory.name : OTHER_SONGS;
  return { view, chosen, id, name, directory, artists: musicOutside(view).artistsIn(directory) };
}

export const parentIdOf = (folder: Folder): string =>
  folder.directory?.parent?.parent ? folderAt(folder, folder.directory.parent).id : topIdOf(folder);

/** The directories directly in a folder. The top's are in the index instead. */
export const directoriesIn = ({ view, directory }: Folder): Directory[] =>
  directory?.parent ? view.foldersIn(directory) : [];

/** The albums and songs directly in a folder. */
export function musicIn({ view, directory, artists }: Folder): { albums: readonly Album[]; songs: LibrarySong[] } {
  const { albums, singles } = musicOutside(view).musicOf(artists);
  return { albums, songs: [...view.tracksAt(directory ? view.rowsIn(directory) : []), ...singles] };
}

/** @returns undefined if the id is not a folder's, or the folder holds nothing for this person */
export async function openFolder(call: Call, shown: string): Promise<Folder | undefined> {
  const [, id, suffix = ''] = FOLDER_ID.exec(shown) ?? [];
  if (id === undefined) return undefined;

  const chosen = suffix.split('-').map(Number).filter(Boolean);
  const tree = await openTree(call, chosen);
  const { view } = tree;
  if (id.startsWith('fo-')) {
    const directory = view.find(id);
    return directory && (directory.parent || view.rowsIn(directory).length > 0) ? folderAt(tree, directory) : undefined;
  }

  // The id may be one that the artist had before their tags were corrected.
  const artist = id === NO_ARTIST ? { id, name: UNKNOWN_ARTIST } : view.library.artist(id);
  if (!artist) return undefined;

  const folder = { ...tree, id: shown, name: artist.name, directory: undefined, artists: [artist.id] };
  const { albums, songs } = musicIn(folder);
  return albums.length + songs.length > 0 ? folder : undefined;
}

/** @throws PeerError NOT_FOUND */
export async function openExistingFolder(call: Call, shown: string): Promise<Folder> {
  const folder = await openFolder(call, shown);
  if (!folder) throw new PeerError('NOT_FOUND', 'there is no such folder');
  return folder;
}
