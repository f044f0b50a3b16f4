// Chooses the folder for an uploaded album. Songs that are added later join their album, but another album with the
// same name gets a numbered folder, so that it keeps its own cover and can be tagged on its own.
import { PICTURE } from '../../../lib/pictures/picture-type.ts';
import { isAudioExtension } from '../../../storage/scanner/formats/formats.ts';
import { nameNumbersOf } from '../../../storage/scanner/tags/name-numbers.ts';
import type { Examined, Song } from './examine.ts';
import { type FileName, fileNameOf, nameKey, numbered } from './names.ts';
import type { Places } from './places.ts';

export interface AlbumSong {
  readonly song: Song;
  /** The artist, the album and perhaps the disc. */
  readonly folders: readonly string[];
  readonly name: FileName;
}

/** The disc and track number at the start of a name. */
const POSITION = /^(?:\d+-)?\d+ /;

/** Numbers the album's folder, which is the second in the path: "Artist/Album (2)". The number 1 adds nothing. */
export const withAlbumNumber = (folders: readonly string[], number: number): string[] =>
  folders.map((name, i) => (i === 1 ? numbered(name, number) : name));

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

/** Prefers a folder that has one of these very files, then the first that shows no sign of being another album, and
 *  then an unused one.
 *  @param covers the uploaded pictures that these songs show
 *  @returns the number for `withAlbumNumber` */
export async function albumNumberOf(
  songs: readonly AlbumSong[],
  covers: readonly Examined[],
  places: Places,
): Promise<number> {
  let firstFitting: number | undefined;
  for (let number = 1; ; number++) {
    const album = await places.folder(withAlbumNumber(songs[0]?.folders.slice(0, 2) ?? [], number));
    if ((await places.names(album)).length === 0) return firstFitting ?? number;
    let isOther = await hasOtherCover(album, covers, places);
    let takenNames = 0;
    for (const each of songs) {
      const folder = await places.folder(withAlbumNumber(each.folders, number));
      const place = await places.find(folder, each.name.stem + each.name.extension, each.song);
      if (place?.exists) return number;
      if (place === undefined) takenNames += 1;
      isOther ||= isPositionTaken(each, await places.names(folder));
    }
    // A single name clash means another version of a song. Several mean another edition or an unrecognised CD.
    if (!isOther && takenNames < 2) firstFitting ??= number;
  }
}
