// Detects changes to a folder's cue sheets without reading them.
import { createHash } from 'node:crypto';
import type { Stats } from 'node:fs';
import { join } from 'node:path';

/** A name that starts with several dots, such as "...And More.cue", isn't hidden. */
export const isHiddenName = (name: string): boolean => /^\.(?!\.)/.test(name);

export const isSheetName = (name: string): boolean => /\.cue$/i.test(name) && !isHiddenName(name);

/** The stamp of a folder without sheets. */
export const NO_SHEETS = 0;
/** No folder has this stamp, so a file that is stored with it is read again at the next scan. */
export const UNREAD_SHEETS = -1;

/**
 * A number that changes whenever a sheet is added, edited or deleted. It also covers the names of the audio files,
 * because they decide which file a sheet refers to.
 */
export async function stampSheets(
  folder: string,
  names: { readonly sheets: readonly string[]; readonly audio: readonly string[] },
  statOf: (path: string) => Promise<Stats>,
): Promise<number> {
  if (names.sheets.length === 0) return NO_SHEETS;
  const hash = createHash('sha256').update(names.audio.toSorted().join('\0'));
  for (const name of names.sheets.toSorted()) {
    const stats = await statOf(join(folder, name)).catch(() => undefined);
    hash.update(`\0${name}\0${stats?.size} ${stats?.mtimeMs} ${stats?.ctimeMs}`);
  }
  return hash.digest().readUIntBE(0, 6) + 1;
}
