// Finds files on this disk whose paths end like those in a playlist. So a playlist from another computer works here:
// `C:\Users\Ann\Music\Nora Feld\Blue Hour\01 Boats.mp3` is `/home/ann/Music/Nora Feld/Blue Hour/01 Boats.flac`. Case,
// accents, signs and the file's format do not count, since disks and programs change them.
import { FOLDER_DEPTH_MAX } from '../../../../lib/limits.ts';
import { keyOf } from '../../../../lib/music/fold.ts';
import { displayPath } from '../../../../lib/system/path-bytes.ts';
import { isTrackNumber } from '../../../../storage/scanner/tags/guess-tags.ts';
import { DISC } from '../../../../storage/scanner/tags/path-words.ts';
import { unescaped } from './location.ts';

/** Files kept for each end of a path. If more files share an end, their tags cannot tell them apart either. */
const ALIKE_MAX = 16;

/** The longest file name that file systems allow. */
const NAME_CHARACTERS_MAX = 255;

/** The last folders of a path, and its file. */
export function partsOf(path: string): string[] {
  const parts: string[] = [];
  for (const part of path.split(/[\\/]/)) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part.slice(0, NAME_CHARACTERS_MAX));
  }
  return parts.slice(-FOLDER_DEPTH_MAX);
}

export const withoutEnding = (file: string): string => file.replace(/(?<=.)\.[^. ]*$/, '');

/** All ends of a path: the file, the file with its folder, then with the folder above, …. The folder of a disc ("CD 1")
 *  says no more than a track number, so it counts as a part of the file's name. */
function* endsOf(path: string): Generator<string> {
  const [file = '', ...folders] = partsOf(path).reverse();
  let end = keyOf(unescaped(withoutEnding(file)));
  if (DISC.test(folders[0] ?? '')) end = `${keyOf(folders.shift() as string)}/${end}`;
  yield end;
  for (const folder of folders) yield (end = `${keyOf(unescaped(folder))}/${end}`);
}

/** Whether a file's name tells which song it is. "Track 01" and "07" do not. */
function isTelling(path: string): boolean {
  const name = withoutEnding(partsOf(path).at(-1) ?? '');
  return /\p{L}/u.test(name) && !isTrackNumber(name);
}

export class PathEnds {
  /** The files on this disk that were found for each wanted end of a path. */
  readonly #files = new Map<string, string[]>();

  get isWanted(): boolean {
    return this.#files.size > 0;
  }

  /** Adds a path of the playlist, for which `add` then finds files. */
  want(path: string): void {
    for (const end of endsOf(path)) this.#files.set(end, []);
  }

  /** Offers a file. All wanted paths have to be known before. @param path of a file on this disk */
  add(path: string): void {
    for (const end of endsOf(displayPath(path))) {
      const files = this.#files.get(end);
      if (files === undefined) return;
      if (files.length < ALIKE_MAX) files.push(path);
    }
  }

  /** Files that share the longest end with a path of the playlist. The end has at least a folder and the file's name.
   *  The name alone is enough when only one file has it. Files with exactly this name come first. */
  alike(wanted: string): { readonly paths: readonly string[]; readonly isNameAlone: boolean } {
    const ends = [...endsOf(wanted)];
    const longest = ends.findLastIndex((end) => this.#files.get(end)?.length);
    const paths = this.#files.get(ends[longest] ?? '') ?? [];
    const isNameAlone = longest === 0;
    if (isNameAlone && (paths.length > 1 || !isTelling(wanted))) return { paths: [], isNameAlone };
    const isSame = (path: string): number => Number(partsOf(path).at(-1) === partsOf(wanted).at(-1));
    return { paths: paths.toSorted((a, b) => isSame(b) - isSame(a)), isNameAlone };
  }
}
