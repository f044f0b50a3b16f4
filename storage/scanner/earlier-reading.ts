// Collects the text that earlier scans stored, so that old tags and cue sheets are decoded the same way again.
import { pagesNamedIn } from '../../lib/text/code-pages.ts';
import type { KnownFile } from './known-file.ts';
import type { EarlierReading } from './tags/tag-decoder.ts';

export type StoredFile = Pick<KnownFile, 'description' | 'cue' | 'readAs'>;

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** Before this version of the tag reader, which release 0.11 has, a named page often lost to the detector's guess. */
const OBEYING_VERSION = 11;

/** An option that wasn't obeyed differs from any that is set now, so the names that it didn't cure are read again. */
function tagEncodingOf({ readAs }: StoredFile): string {
  const [version, pages = ''] = readAs.split(' ');
  return Number(version) < OBEYING_VERSION && !['', 'utf-8'].includes(pages) ? readAs : pagesNamedIn(pages).join();
}

/**
 * @param files if they were read with different values of `--tag-encoding`, that of the first counts
 * @returns undefined if their text is all ASCII
 */
export function earlierReadingOf(files: readonly (StoredFile | undefined)[]): EarlierReading | undefined {
  // Release 0.1 recorded no `readAs`, and took all old tags for Latin-1.
  const songs = files.filter((file) => file !== undefined).filter(({ description, readAs }) => description && readAs);
  const named = songs[0] && tagEncodingOf(songs[0]);

  const texts = songs
    .filter((song) => tagEncodingOf(song) === named)
    .flatMap(({ description, cue }) => [description, ...(cue?.tracks ?? [])])
    .flatMap((song) => stringsIn([song?.tags, song?.details]))
    .filter((text) => /[^\0-\x7f]/.test(text));
  if (texts.length === 0) return undefined;
  return { text: [...new Set(texts)].join('\n').normalize(), tagEncoding: named ?? '' };
}
