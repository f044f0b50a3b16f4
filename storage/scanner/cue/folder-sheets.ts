// Reads the cue sheets in a folder and works out which audio file each one refers to.
import { basename, extname, join } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { CUE_SHEET_BYTES_MAX, CUE_SHEETS_PER_FOLDER_MAX } from '../../../lib/limits.ts';
import { pathFromBytes, pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { isUnicode } from '../../../lib/text/unicode.ts';
import { readdir, readFile, stat } from '../../gate/fs.ts';
import { type Problem, reasonOf } from '../folders/folder.ts';
import { isAudioExtension } from '../formats/formats.ts';
import { cleanText } from '../tags/clean-text.ts';
import type { DecodeHints } from '../tags/tag-decoder.ts';
import { type CueFile, type CueSheet, dividesFiles, parseCueSheet } from './sheet.ts';
import { FolderAudio, withoutFolders } from './sheet-audio.ts';
import { isSheetName, NO_SHEETS } from './sheet-stamp.ts';
import { sheetTextOf } from './sheet-text.ts';

/** The part of a sheet that refers to one audio file. */
export interface SheetMatch {
  /** The path of the sheet. */
  readonly path: string;
  readonly sheet: CueSheet;
  readonly file: CueFile;
  /** See `SheetAudio.isPresumed`. */
  readonly isPresumed?: boolean;
  /** Whether the sheet's code page is a doubtful guess. */
  readonly isUnsure?: boolean;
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

export function missingAudio(path: string, file: CueFile): Problem {
  const written = cleanText(withoutFolders(file.name));
  const what = written === '' ? 'names no audio file' : `refers to "${written}", which is not in its folder`;
  return { path, reason: `is a cue sheet that ${what}` };
}

const isAudioName = (name: string): boolean => isAudioExtension(extname(name).slice(1));

async function sheetBytesOf(path: string): Promise<Buffer | undefined> {
  const stats = await stat(pathOnDisk(path));
  if (!stats.isFile()) return undefined;
  if (stats.size > CUE_SHEET_BYTES_MAX) throw new PeerError('BAD_FILE', 'it is too large');
  return readFile(pathOnDisk(path));
}

export async function readSheet(path: string, tagEncoding: string | undefined): Promise<CueSheet | undefined> {
  const bytes = await sheetBytesOf(path);
  return bytes && parseCueSheet(sheetTextOf(bytes, { tagEncoding }).text);
}

async function readFolder(folder: string, hints: DecodeHints): Promise<FolderSheets> {
  const entries = await readdir(pathOnDisk(folder), { encoding: 'buffer' }).catch(() => undefined);
  if (entries === undefined) return { ...NONE, isComplete: false };
  const names = entries.map((entry) => pathFromBytes(entry)).sort();
  const sheetNames = names.filter(isSheetName);
  const audio = new FolderAudio(names.filter(isAudioName), sheetNames.length);

  const matches = new Map<string, SheetMatch[]>();
  const problems: Problem[] = [];
  const unsure = new Set<string>();
  let isComplete = true;
  let hasLegacyText = false;

  const read = async (path: string): Promise<CueSheet | undefined> => {
    const bytes = await sheetBytesOf(path);
    if (bytes === undefined) return undefined;
    hasLegacyText ||= !isUnicode(bytes);
    const { text, isUnsure } = sheetTextOf(bytes, hints);
    if (isUnsure) unsure.add(path);
    return parseCueSheet(text);
  };

  const match = (path: string, sheet: CueSheet): void => {
    const namesakes = audio.namesakesOf(basename(path));
    const found = audio.of(sheet, basename(path));
    for (const { file, names: audioNames, isPresumed } of found) {
      for (const name of audioNames) {
        const others = matches.get(name) ?? [];
        const own = { path, sheet, file, isPresumed, isUnsure: unsure.has(path) };
        matches.set(name, namesakes?.includes(name) ? [own, ...others] : [...others, own]);
      }
    }

    // The files of an album that is already split are often renamed, and they play without their sheet.
    const missing = found.find((each) => each.names.length === 0);
    if (missing && (found.length === 1 || dividesFiles(sheet))) problems.push(missingAudio(path, missing.file));
  };

  for (const [i, name] of sheetNames.entries()) {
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

interface SheetOptions extends DecodeHints {
  /** The result of `stampSheets`. Without it, the folder is always read. */
  readonly sheetStamp?: number | undefined;
}

/** Caches the sheets of the last folder, because the files of a folder are scanned one after another. */
export class SheetReader {
  #last: { readonly folder: string; readonly options: SheetOptions; readonly sheets: FolderSheets } | undefined;

  async read(folder: string, { sheetStamp, tagEncoding, earlier }: SheetOptions): Promise<FolderSheets> {
    if (sheetStamp === NO_SHEETS) return NONE;

    const last = this.#last;
    const isCached = last?.folder === folder && last.options.sheetStamp === sheetStamp;
    if (isCached && (!last.sheets.hasLegacyText || last.options.earlier?.text === earlier?.text)) return last.sheets;

    const sheets = await readFolder(folder, { tagEncoding, earlier });
    const isKept = sheetStamp !== undefined && sheets.isComplete;
    this.#last = isKept ? { folder, options: { sheetStamp, earlier }, sheets } : undefined;
    return sheets;
  }
}
