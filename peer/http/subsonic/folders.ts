// Shown folders as music apps see them. Only `getIndexes` takes a music folder, so a folder's id ends with the library
// that the app has chosen, and its subfolders pass that on.
import { inTurns, type Steps } from '../../../lib/async/in-turns.ts';
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import { PeerError } from '../../../lib/errors.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { plainName } from '../../../lib/music/names.ts';
import type { Album, Artist } from '../../../storage/library/album-artist-genre.ts';
import type { Directory } from '../../library/folders/directories.ts';
import type { FolderView } from '../../library/folders/folder-view.ts';
import { scopeOf } from '../../library/scope.ts';
import type { Archive } from './archive.ts';
import type { Call } from './endpoint.ts';
import { toSubsonicSongId } from './ids.ts';
import { FOLDER } from './music-folders.ts';
import type { Content } from './response.ts';
import { marksShown, songEntries, toSubsonicCover } from './to-subsonic.ts';

const FOLDER_ID = /^(fo-[0-9a-f]{32})(?:-([1-9]\d{0,9}))?$/;
/** A few milliseconds of work. */
const FOLDERS_PER_STEP = 256;

export const isFolderId = (id: string): boolean => FOLDER_ID.test(id);

export interface OpenFolder {
  readonly view: FolderView;
  readonly directory: Directory;
  /** The library that the app has chosen, if any. */
  readonly library: number | undefined;
}

/** @param library narrows the tree, within the libraries that the person may use */
export async function openTop({ peer, who }: Call, library: number | undefined): Promise<OpenFolder> {
  const scope = await peer.people(
    (people) => scopeOf(people, who.profile, library === undefined ? undefined : [library]).listed,
  );
  const view = await (await peer.session()).folderTree.view(scope);
  return { view, directory: view.top, library };
}

/** The top of the music folders that a call names. Ids can only pass one of them on. */
export async function openNamedTop(call: Call): Promise<OpenFolder> {
  const scope = call.scope.listed;
  const view = await (await call.peer.session()).folderTree.view(scope);
  const [named, ...more] = call.parameters.texts('musicFolderId');
  return { view, directory: view.top, library: (more.length === 0 && Number(named)) || undefined };
}

async function open(call: Call, shown: string): Promise<OpenFolder | undefined> {
  const [, id, library] = FOLDER_ID.exec(shown) ?? [];
  if (id === undefined) return undefined;

  const top = await openTop(call, library === undefined ? undefined : Number(library));
  const directory = top.view.find(id);
  return directory && directory !== top.directory ? { ...top, directory } : undefined;
}

/** @throws PeerError NOT_FOUND */
async function openExisting(call: Call, shown: string): Promise<OpenFolder> {
  const folder = await open(call, shown);
  if (!folder) throw new PeerError('NOT_FOUND', 'there is no such folder');
  return folder;
}

/** The top folder is the music folder itself, whose id is that of the library. */
function idOf({ directory, library }: OpenFolder): string {
  if (!directory.parent) return String(library ?? FOLDER.id);
  return library === undefined ? directory.id : `${directory.id}-${library}`;
}

/** The artist whom a folder of albums is named after, or else the album that all its songs are on. */
function subjectOf({ view, directory }: OpenFolder): Album | Artist | undefined {
  const first = view.firstTrackOf(directory);
  const artist = first?.albumArtists[0]?.of;
  if (artist && directory.rows.length === 0 && plainName(artist.name) === plainName(directory.name)) return artist;

  const album = first?.album?.of;
  const isOnAlbum = (row: number): boolean => view.library.glanceAtRow(row).album?.of === album;
  return album && directory.withAllBelow().every((each) => view.rowsIn(each).every(isOnAlbum)) ? album : undefined;
}

/** Apps star and rate a folder as if it were an album or an artist. @returns any other id unchanged */
export async function subjectIdOf(call: Call, shown: string): Promise<string> {
  const folder = await open(call, shown);
  return (folder && subjectOf(folder)?.id) ?? shown;
}

/** Like `subjectIdOf`, for calls in which the first song can speak for a folder of mixed music. */
export async function exampleIdOf(call: Call, shown: string): Promise<string> {
  const folder = await open(call, shown);
  const first = folder?.view.firstTrackOf(folder.directory);
  return folder && first ? (subjectOf(folder)?.id ?? toSubsonicSongId(first.id)) : shown;
}

export async function coverOfFolder(call: Call, shown: string): Promise<string | null> {
  const folder = await open(call, shown);
  return folder ? folder.view.toJson(folder.directory).cover : null;
}

/** The fields that a subfolder has both in the index and in its parent. */
export interface Subfolder extends Content {
  readonly id: string;
  readonly name: string;
}

export async function subfoldersOf({ peer, who }: Call, parent: OpenFolder): Promise<Subfolder[]> {
  const { people } = await peer.session();
  await people.settled();
  const { view } = parent;

  function* describeAll(): Steps<Subfolder[]> {
    const subfolders: Subfolder[] = [];
    for (const directory of view.foldersIn(parent.directory)) {
      const folder = { ...parent, directory };
      const subject = subjectOf(folder);
      const count = subfolders.push({
        id: idOf(folder),
        name: directory.name,
        coverArt: toSubsonicCover(view.toJson(directory).cover),
        ...(subject && marksShown({ people, profile: who.profile }, subject.id)),
      });
      if (count % FOLDERS_PER_STEP === 0) yield;
    }
    return subfolders;
  }

  return inTurns(describeAll());
}

export async function ownSongsOf(call: Call, folder: OpenFolder): Promise<LazyList<Content>> {
  const { view, directory } = folder;
  const { library } = await call.peer.session();
  const songs = library.tracksOf(view.tracksAt(view.rowsIn(directory)), { withHolders: false });
  const parent = idOf(folder);
  return (await songEntries(call, songs)).map((song) => Object.assign(song, { parent }));
}

/** A folder's subfolders, and then its songs. */
export async function childrenOf(call: Call, folder: OpenFolder): Promise<LazyList<Content>> {
  const parent = idOf(folder);
  return LazyList.from(await subfoldersOf(call, folder))
    .map((subfolder): Content => ({ ...subfolder, title: subfolder.name, parent, isDir: true }))
    .concat(await ownSongsOf(call, folder));
}

/** @throws PeerError NOT_FOUND */
export async function shownDirectory(call: Call, id: string): Promise<Content> {
  const folder = await openExisting(call, id);
  const { name, parent } = folder.directory;
  return { id, name, parent: parent && idOf({ ...folder, directory: parent }), child: await childrenOf(call, folder) };
}

/** @throws PeerError NOT_FOUND, or BAD_USAGE if the folder is too large */
export async function archiveOf(call: Call, id: string): Promise<Archive> {
  const { view, directory } = await openExisting(call, id);
  const rows = view.rowsBelow(directory);
  if (rows.length > PLAYLIST_ITEMS_MAX)
    throw new PeerError('BAD_USAGE', `this folder has more than ${PLAYLIST_ITEMS_MAX} songs; download its subfolders`);

  const { library } = await call.peer.session();
  return { name: directory.name, songs: await library.tracksOf(view.tracksAt(rows)).toArray(), numbering: 'position' };
}
