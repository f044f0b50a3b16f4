// Finds the artist pictures of one song by listing its folders. This is for callers outside a scan of the music
// folders, which would hand the pictures down from folder to folder (artist-files.ts).
import { basename, dirname, join } from 'node:path';
import { ARTIST_FOLDER_LEVELS_MAX } from '../../../lib/limits.ts';
import { plainName } from '../../../lib/music/names.ts';
import { PICTURE } from '../../../lib/pictures/picture-type.ts';
import { albumOfFile } from '../covers/album-of-file.ts';
import { artistsOfFolder } from '../covers/picture-names.ts';
import { namesIn } from '../tags/beside-music.ts';
import { type ArtistFile, artistFilesIn } from './artist-files.ts';
import { statOf } from './folder.ts';

type IsShared = (folder: string) => boolean;

function foldersAbove(song: string, isShared: IsShared): string[] {
  const folders = [dirname(song)];
  for (let at = dirname(song); folders.length <= ARTIST_FOLDER_LEVELS_MAX; at = dirname(at)) {
    if (dirname(at) === at || !isShared(dirname(at))) break;
    folders.push(dirname(at));
  }
  return folders;
}

const filesIn = async (folder: string): Promise<ArtistFile[]> => artistFilesIn(folder, await namesIn(folder), statOf);

/** Lazy, and nearest first. @param isShared whether a folder above may be listed */
export async function* artistFilesNear(song: string, isShared: IsShared): AsyncGenerator<ArtistFile> {
  for (const [level, folder] of foldersAbove(song, isShared).entries())
    for (const file of await filesIn(folder)) yield { ...file, level };
}

/** The pictures beside a song, and those in nearby folders that may be named after one of its artists. */
export async function* namedFilesNear(song: string, isShared: IsShared): AsyncGenerator<Pick<ArtistFile, 'path'>> {
  for (const name of await namesIn(dirname(song))) if (PICTURE.test(name)) yield { path: join(dirname(song), name) };
  const credits = `${(await albumOfFile(song))?.credits ?? ''} ${plainName(basename(song))}`;
  for (const folder of foldersAbove(song, isShared))
    for (const name of await namesIn(folder))
      if (artistsOfFolder(name).some((artist) => credits.includes(artist))) yield* await filesIn(join(folder, name));
}
