// A folder as music apps get it: its contents, its cover, an archive, and the album or artist that it stands for.
import { inTurns, type Steps } from '../../../lib/async/in-turns.ts';
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import { PeerError } from '../../../lib/errors.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { plainName } from '../../../lib/music/names.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import { inPlayingOrder } from '../../../storage/library/track-order.ts';
import { toAlbumJson, toArtistJson } from '../../library/album-json.ts';
import type { Directory } from '../../library/folders/directories.ts';
import { tracksOn } from '../../library/libraries.ts';
import type { Archive } from '../archive.ts';
import type { Call } from './endpoint.ts';
import {
  directoriesIn,
  type Folder,
  folderAt,
  musicIn,
  openExistingFolder,
  openFolder,
  parentIdOf,
  topIdOf,
  type Tree,
} from './folder-ids.ts';
import { toSubsonicSongId } from './ids.ts';
import type { Content } from './response.ts';
import { marksShown, songEntries, toSubsonicCover, toSubsonicFolders } from './to-subsonic.ts';

/** A few milliseconds of work. */
const FOLDERS_PER_STEP = 256;

/** The id of the artist whom a folder of albums is named after, or else of the album that all its songs are on.
 *  @returns undefined for a folder of mixed music */
export function subjectOf({ view, directory, artists }: Folder): string | undefined {
  if (!directory) return artists[0];

  const first = view.firstTrackOf(directory);
  const artist = first?.albumArtists[0]?.of;
  if (artists.length > 0) return artists.find((id) => id === artist?.id || id === first?.artists[0]?.of.id);
  if (artist && directory.rows.length === 0 && plainName(artist.name) === plainName(directory.name)) return artist.id;

  const album = first?.album?.of;
  const isOnAlbum = (row: number): boolean => view.library.glanceAtRow(row).album?.of === album;
  const directories = directory.parent ? directory.withAllBelow() : [directory];
  return album && directories.every((each) => view.rowsIn(each).every(isOnAlbum)) ? album.id : undefined;
}

/** The id of the album or artist that a folder stands for, or of the first song in a folder of mixed music.
 *  @returns any other id unchanged */
export async function exampleIdOf(call: Call, shown: string): Promise<string> {
  const folder = await openFolder(call, shown);
  const first = folder?.directory && folder.view.firstTrackOf(folder.directory);
  return (folder && subjectOf(folder)) ?? (first ? toSubsonicSongId(first.id) : shown);
}

export async function coverOfFolder(call: Call, shown: string): Promise<string | null> {
  const folder = await openFolder(call, shown);
  if (!folder) return null;

  const { view, directory, artists } = folder;
  if (directory) return view.toJson(directory).cover;
  const artist = view.library.artist(artists[0] as string);
  return artist ? toArtistJson(artist, view.library, view.scope).cover : null;
}

/** The fields that a subfolder has both in the index and in its parent. */
interface Subfolder extends Content {
  readonly id: string;
  readonly name: string;
}

/** A subfolder without anybody's likes and ratings. */
export const subfolderShown = ({ id, name, view }: Folder, directory: Directory): Subfolder => ({
  id,
  name,
  coverArt: toSubsonicCover(view.toJson(directory).cover),
});

async function subfoldersOf({ peer, who }: Call, tree: Tree, directories: readonly Directory[]): Promise<Subfolder[]> {
  const { people } = await peer.session();
  await people.settled();

  function* describeAll(): Steps<Subfolder[]> {
    const subfolders: Subfolder[] = [];
    for (const directory of directories) {
      const folder = folderAt(tree, directory);
      const subject = subjectOf(folder);
      const count = subfolders.push({
        ...subfolderShown(folder, directory),
        ...(subject && marksShown({ people, profile: who.profile }, subject)),
      });
      if (count % FOLDERS_PER_STEP === 0) yield;
    }
    return subfolders;
  }

  return inTurns(describeAll());
}

async function songChildren(call: Call, tracks: readonly LibrarySong[], parent: string): Promise<LazyList<Content>> {
  const songs = call.scope.library.tracksOf(tracks, { withHolders: false });
  return (await songEntries(call, songs)).map((song) => Object.assign(song, { parent }));
}

const folderChildren = (subfolders: readonly Subfolder[], parent: string): LazyList<Content> =>
  LazyList.from(subfolders).map((one): Content => ({ ...one, title: one.name, parent, isDir: true }));

/** The songs that lie directly in shown music folders. */
export const topSongsOf = (call: Call, tree: Tree): Promise<LazyList<Content>> =>
  songChildren(call, tree.view.tracksAt(tree.view.rowsIn(tree.view.top)), topIdOf(tree));

/** The top folders, and then the top songs. */
export async function topChildrenOf(call: Call, tree: Tree): Promise<LazyList<Content>> {
  const subfolders = await subfoldersOf(call, tree, tree.view.foldersIn(tree.view.top));
  return folderChildren(subfolders, topIdOf(tree)).concat(await topSongsOf(call, tree));
}

/** A folder with its subfolders, albums and songs. @throws PeerError NOT_FOUND */
export async function folderDirectory(call: Call, id: string): Promise<Content> {
  const folder = await openExistingFolder(call, id);
  const { albums, songs } = musicIn(folder);
  const albumsJson = albums.map((album) => toAlbumJson(album, folder.view.library, call.scope.limit));

  const subfolders = await subfoldersOf(call, folder, directoriesIn(folder));
  const albumFolders = (await toSubsonicFolders(call, albumsJson)).map((album): Content => ({ ...album, parent: id }));
  const child = folderChildren(subfolders, id)
    .concat(LazyList.from(albumFolders))
    .concat(await songChildren(call, songs, id));
  return { id, name: folder.name, parent: parentIdOf(folder), child };
}

/** @throws PeerError NOT_FOUND, or BAD_USAGE if the folder is too large */
export async function archiveOf(call: Call, id: string): Promise<Archive> {
  const folder = await openExistingFolder(call, id);
  const { view, directory, name } = folder;
  const { albums, songs } = musicIn(folder);

  const onAlbums = albums.flatMap((album) => inPlayingOrder(tracksOn(view.library, call.scope.limit, album)));
  const below = directory?.parent ? view.rowsBelow(directory) : [];
  const rows = [...new Set([...below, ...[...onAlbums, ...songs].map(({ row }) => row)])];
  if (rows.length > PLAYLIST_ITEMS_MAX)
    throw new PeerError('BAD_USAGE', `this folder has more than ${PLAYLIST_ITEMS_MAX} songs; download its subfolders`);

  return { name, songs: await call.scope.library.tracksOf(view.tracksAt(rows)).toArray(), numbering: 'position' };
}
