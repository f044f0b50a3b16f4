// Reads the cue sheets in a folder and works out which audio file each one refers to.
import { basename, extname, join } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { CUE_SHEET_BYTES_MAX, CUE_SHEETS_PER_FOLDER_MAX } from '../../../lib/limits.ts';
import { pathFromBytes, pathOnDisk, displayPath } from '../../../lib/system/path-bytes.ts';
import type { CodePage } from '../../../lib/text/code-pages.ts';
import { type DecodeHints, type EarlierReading, readText } from '../../../lib/text/decode.ts';
import { isUnicode } from '../../../lib/text/unicode.ts';
import { readdir, readFile, stat } from '../../gate/fs.ts';
import { type Problem, reasonOf } from '../folders/folder.ts';
import { isAudioExtension } from '../formats/formats.ts';
import { cleanText } from '../tags/clean-text.ts';
import { type CueFile, type CueSheet, dividesFiles, parseCueSheet } from './sheet.ts';
import { isSheetName, NO_SHEETS } from './sheet-stamp.ts';

/** The part of a sheet that refers to one audio file. */
export interface SheetMatch {
  /** The path of the sheet. */
  readonly path: string;
  readonly sheet: CueSheet;
  readonly file: CueFile;
}

export interface FolderSheets {
  /** By the name of the audio file. A sheet that is named after the file comes first. */
  readonly matches: ReadonlyMap<string, readonly SheetMatch[]>;
  readonly problems: readonly Problem[];
  /** False if the disk refused a read, which may succeed later. */
  readonly isComplete: boolean;
  /** Whether a sheet is not Unicode. */
  readonly hasLegacyText?: boolean;
}

const NONE: FolderSheets = { matches: new Map(), problems: [], isComplete: true };

export const unusableSheet = (path: string, why: string): Problem => ({
  path,
  reason: `is a cue sheet that cannot be used: ${why}`,
});

const fold = (name: string): string => displayPath(name).normalize('NFC').toLowerCase();
const stemOf = (name: string): string => name.slice(0, name.length - extname(name).length);
export const withoutFolders = (name: string): string => name.split(/[\\/]/).at(-1) ?? '';

/** Looks up audio files by name, ignoring letter case and Unicode normalisation. */
export class AudioNames {
  readonly #byName = new Map<string, string[]>();
  readonly #byStem = new Map<string, string[]>();

  constructor(names: readonly string[]) {
    for (const name of names) {
      const key = fold(name);
      this.#byName.set(key, [...(this.#byName.get(key) ?? []), name]);
      this.#byStem.set(stemOf(key), [...(this.#byStem.get(stemOf(key)) ?? []), name]);
    }
  }

  /** Falls back on other extensions, because a ripped WAV is usually compressed after its sheet was written. */
  find(name: string): readonly string[] | undefined {
    const key = fold(name);
    const named = this.#byName.get(key);
    if (named) return named.includes(name) ? [name] : named;
    const hasExtension = isAudioExtension(extname(key).slice(1));
    return this.#byStem.get(key) ?? (hasExtension ? this.#byStem.get(stemOf(key)) : undefined);
  }
}

async function sheetBytesOf(path: string): Promise<Buffer | undefined> {
  const stats = await stat(pathOnDisk(path));
  if (!stats.isFile()) return undefined;
  if (stats.size > CUE_SHEET_BYTES_MAX) throw new PeerError('BAD_FILE', 'it is too large');
  return readFile(pathOnDisk(path));
}

export async function readSheet(path: string, tagEncoding: CodePage | undefined): Promise<CueSheet | undefined> {
  const bytes = await sheetBytesOf(path);
  return bytes && parseCueSheet(readText(bytes, { named: tagEncoding }));
}

async function readFolder(folder: string, hints: DecodeHints): Promise<FolderSheets> {
  const entries = await readdir(pathOnDisk(folder), { encoding: 'buffer' }).catch(() => undefined);
  if (entries === undefined) return { ...NONE, isComplete: false };
  const names = entries.map((entry) => pathFromBytes(entry)).sort();
  const audio = new AudioNames(names.filter((name) => isAudioExtension(extname(name).slice(1))));
  const matches = new Map<string, SheetMatch[]>();
  const problems: Problem[] = [];
  let isComplete = true;
  let hasLegacyText = false;

  const read = async (path: string): Promise<CueSheet | undefined> => {
    const bytes = await sheetBytesOf(path);
    hasLegacyText ||= bytes !== undefined && !isUnicode(bytes);
    return bytes && parseCueSheet(readText(bytes, hints));
  };

  const match = (path: string, sheet: CueSheet): void => {
    const namesakes = audio.find(stemOf(basename(path)));
    // A sheet for a single file (a CD image) falls back on the audio file that has the sheet's own name.
    const isImage = sheet.files.length === 1;
    const missing: string[] = [];
    for (const file of sheet.files) {
      const written = withoutFolders(file.name);
      const found = audio.find(written) ?? (isImage ? namesakes : undefined);
      if (found === undefined) missing.push(cleanText(written));
      for (const name of dividesFiles(sheet) ? (found ?? []) : []) {
        const others = matches.get(name) ?? [];
        const own = { path, sheet, file };
        matches.set(name, namesakes?.includes(name) ? [own, ...others] : [...others, own]);
      }
    }
    // The files of an album that is already split are often renamed, and nothing depends on their sheet.
    if (missing.length === 0 || !(isImage || dividesFiles(sheet))) return;
    const what = missing[0] === '' ? 'names no audio file' : `refers to "${missing[0]}", which is not in its folder`;
    problems.push({ path, reason: `is a cue sheet that ${what}` });
  };

  for (const [i, name] of names.filter(isSheetName).entries()) {
    const path = join(folder, name);
    if (i === CUE_SHEETS_PER_FOLDER_MAX) {
      problems.push(unusableSheet(path, `only the first ${CUE_SHEETS_PER_FOLDER_MAX} sheets in a folder are read`));
      break;
    }
    const sheet = await read(path).catch((error: unknown) => {
      const isBroken = error instanceof PeerError;
      problems.push(isBroken ? unusableSheet(path, error.message) : { path, reason: reasonOf(error) });
      isComplete &&= isBroken;
    });
    if (sheet) match(path, sheet);
  }
  return { matches, problems, isComplete, hasLegacyText };
}

interface SheetOptions {
  /** The result of `stampSheets`. Without it, the folder is always read. */
  readonly sheetStamp?: number | undefined;
  readonly tagEncoding?: CodePage | undefined;
  readonly earlier?: EarlierReading | undefined;
}

/** Caches the sheets of the last folder, because the files of a folder are scanned one after another. */
export class SheetReader {
  #last: { readonly folder: string; readonly options: SheetOptions; readonly sheets: FolderSheets } | undefined;

  async read(folder: string, { sheetStamp, tagEncoding, earlier }: SheetOptions): Promise<FolderSheets> {
    if (sheetStamp === NO_SHEETS) return NONE;

    const last = this.#last;
    const isCached = last?.folder === folder && last.options.sheetStamp === sheetStamp;
    if (isCached && (!last.sheets.hasLegacyText || last.options.earlier?.text === earlier?.text)) return last.sheets;

    const sheets = await readFolder(folder, { named: tagEncoding, earlier });
    const isKept = sheetStamp !== undefined && sheets.isComplete;
    this.#last = isKept ? { folder, options: { sheetStamp, earlier }, sheets } : undefined;
    return sheets;
  }
}
