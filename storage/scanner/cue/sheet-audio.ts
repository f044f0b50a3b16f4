// Decides which audio files in a folder a cue sheet refers to, for scans and uploads alike.
import { extname } from 'node:path';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { isAudioExtension } from '../formats/formats.ts';
import { type CueFile, type CueSheet, dividesFiles } from './sheet.ts';
import { isHiddenName } from './sheet-stamp.ts';

const fold = (name: string): string => displayPath(name).normalize('NFC').toLowerCase();
const stemOf = (name: string): string => name.slice(0, name.length - extname(name).length);
export const withoutFolders = (name: string): string => name.split(/[\\/]/).at(-1) ?? '';

/** The audio for one `FILE` line of a sheet. */
export interface SheetAudio {
  readonly file: CueFile;
  /** Empty if the folder has no such file. There are several if it is there in several formats. */
  readonly names: readonly string[];
  /** No name agrees, but the folder has no other sheet and no other audio file. */
  readonly isPresumed: boolean;
}

/** Looks up a folder's audio files by name, ignoring letter case and Unicode normalisation. */
export class FolderAudio {
  readonly #byName = new Map<string, string[]>();
  readonly #byStem = new Map<string, string[]>();
  /** The name of the audio file, if the folder has one audio file and one sheet. */
  readonly #only: string | undefined;

  constructor(names: readonly string[], sheetCount: number) {
    for (const name of names) {
      const key = fold(name);
      this.#byName.set(key, [...(this.#byName.get(key) ?? []), name]);
      this.#byStem.set(stemOf(key), [...(this.#byStem.get(stemOf(key)) ?? []), name]);
    }

    const [first, second] = names.filter((name) => !isHiddenName(name));
    this.#only = sheetCount === 1 && second === undefined ? first : undefined;
  }

  /** The audio files that are named like a sheet. */
  namesakesOf(sheetName: string): readonly string[] | undefined {
    return this.#find(stemOf(sheetName));
  }

  /** A sheet for a single file (a CD image) falls back on its namesakes, and then on the folder's only audio file. */
  of(sheet: CueSheet, sheetName: string): SheetAudio[] {
    const isImage = sheet.files.length === 1;
    return sheet.files.map((file) => {
      const names = this.#find(withoutFolders(file.name)) ?? (isImage ? this.namesakesOf(sheetName) : undefined);
      if (names === undefined && isImage && dividesFiles(sheet) && this.#only !== undefined)
        return { file, names: [this.#only], isPresumed: true };
      return { file, names: names ?? [], isPresumed: false };
    });
  }

  /** Falls back on other extensions, because a ripped WAV is usually compressed after its sheet was written. */
  #find(name: string): readonly string[] | undefined {
    const key = fold(name);
    const named = this.#byName.get(key);
    if (named) return named.includes(name) ? [name] : named;
    const hasExtension = isAudioExtension(extname(key).slice(1));
    return this.#byStem.get(key) ?? (hasExtension ? this.#byStem.get(stemOf(key)) : undefined);
  }
}
