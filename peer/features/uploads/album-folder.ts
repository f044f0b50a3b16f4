// Chooses the folder for an uploaded album. Songs that are added later join their album, but another album with the
// same name gets a numbered folder, so that it keeps its own cover and can be tagged on its own.
import { PICTURE } from '../../../lib/pictures/picture-type.ts';
import type { Shelf } from '../../../storage/library/spoken/shelves.ts';
import { isAudioName } from '../../../storage/scanner/folders/folder.ts';
import { isAudioExtension } from '../../../storage/scanner/formats/formats.ts';
import { nameNumbersOf } from '../../../storage/scanner/tags/name-numbers.ts';
import { type AlbumPath, hasRivalPart } from './book-folder.ts';
import type { Examined, Song } from './examine.ts';
import { type FileName, fileNameOf, nameKey, numbered } from './names.ts';
import type { Places } from './places.ts';

export interface AlbumSong {
  readonly song: Song;
  readonly folders: AlbumPath;
  readonly shelf: Shelf | undefined;
  readonly name: FileName;
}

/** The disc and track number at the start of a name. */
const POSITION = /^(?:\d+-)?\d+ /;

/** Numbers the album's folder: "Artist/Album (2)/CD1". The number 1 adds nothing. */
export const withAlbumNumber = ({ album, disc }: AlbumPath, number: number): string[] =>
  [...album, ...disc].map((name, i) => (i === album.length - 1 ? numbered(name, number) : name));

const titleKey = (stem: string): string => nameKey(stem.replace(/(?: \(\d+\))+$/, ''));

/** Whether the folder has the song's track number, but only for other titles. */
function isPositionTaken({ song, name }: AlbumSong, names: readonly string[]): boolean {
  const { tags } = song.audio.description;
  const position = POSITION.exec(name.stem)?.[0];
  if (tags.album === '' || tags.track === 0 || position === undefined) return false;

  // A song that keeps its uploaded name may begin with another number, such as a year, which many songs share.
  if (nameNumbersOf(name.stem + name.extension, tags).length > 0) return false;

  const rivals = names
    .filter((other) => other.startsWith(position))
    .map(fileNameOf)
    .filter(({ extension }) => isAudioExtension(extension.slice(1)));
  return rivals.length > 0 && rivals.every(({ stem }) => titleKey(stem) !== titleKey(name.stem));
}

async function hasOtherCover(folder: string, covers: readonly Examined[], places: Places): Promise<boolean> {
  const names = (await places.names(folder)).filter((name) => /^cover\b/i.test(name) && PICTURE.test(name));
  for (const name of names) for (const cover of covers) if (await places.find(folder, name, cover)) return false;
  return names.length > 0 && covers.length > 0;
}

/** Whether a book's folder holds another reading: it has this part already, or is divided into subfolders while the
 *  upload isn't, or the other way round. */
async function hasOtherReading(each: AlbumSong, album: string, folder: string, places: Places): Promise<boolean> {
  const isDivided = !(await places.names(album)).some(isAudioName);
  if (isDivided !== each.folders.disc.length > 0) return true;
  return hasRivalPart(each.song, each.name.stem + each.name.extension, await places.names(folder));
}

/** Prefers a folder that has one of these very files, then the first that shows no sign of being another album, and
 *  then an unused one.
 *  @param covers the uploaded pictures that these songs show
 *  @returns the number for `withAlbumNumber` */
export async function albumNumberOf(
  songs: readonly AlbumSong[],
  covers: readonly Examined[],
  places: Places,
): Promise<number> {
  const [first] = songs;
  // A show grows for years, in which its cover changes and its numbers start again.
  if (!first || first.shelf === 'Podcasts') return 1;

  let firstFitting: number | undefined;
  for (let number = 1; ; number++) {
    const album = await places.folder(withAlbumNumber({ ...first.folders, disc: [] }, number));
    if ((await places.names(album)).length === 0) return firstFitting ?? number;
    let isOther = await hasOtherCover(album, covers, places);
    let takenNames = 0;
    for (const each of songs) {
      const folder = await places.folder(withAlbumNumber(each.folders, number));
      const place = await places.find(folder, each.name.stem + each.name.extension, each.song);
      if (place?.exists) return number;
      if (place === undefined) takenNames += 1;
      isOther ||= each.shelf
        ? await hasOtherReading(each, album, folder, places)
        : isPositionTaken(each, await places.names(folder));
    }
    // A single name clash means another version of a song. Several mean another edition or an unrecognised CD.
    if (!isOther && takenNames < 2) firstFitting ??= number;
  }
}
