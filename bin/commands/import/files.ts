// Finds and opens the files that `import` uploads.
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { codeOf, messageOf, PeerError } from '../../../lib/errors.ts';
import { IMPORT_FILE_BYTES_MAX, IMPORT_FOLDER_FILES_MAX } from '../../../lib/limits.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';
import { formatBytes, plural } from '../../output/text.ts';

/** A file's format is detected from its contents. The extension only keeps out music, pictures and documents. */
const MAY_BE_EXPORT = /\.(?:csv|json|jsonl|log|m3u8?|ndjson|pls|tsv|txt|wpl|xml|xspf|zip|zpl)$/i;
/** Hidden names are skipped, except for Rockbox's `.scrobbler.log`, which is the only export that has one. */
const HIDDEN = /^(?:\.(?!scrobbler\.log$)|__MACOSX$)/;

export function unreadable(path: string, cause: unknown): PeerError {
  if (codeOf(cause) === 'ENOENT') return new PeerError('NOT_FOUND', `${path} doesn't exist`, { cause });
  return new PeerError('BAD_FILE', `cannot read ${path} (${messageOf(cause)})`, { cause });
}

/** The files in an unpacked export that are worth uploading. @throws PeerError BAD_FILE, TOO_LARGE */
export async function exportsIn(top: string): Promise<string[]> {
  const found: string[] = [];
  const folders = [top];
  for (const folder of folders) {
    const entries = await entriesOf(folder).catch((cause: unknown) => {
      throw unreadable(folder, cause);
    });
    for (const entry of entries.filter(({ name }) => !HIDDEN.test(name))) {
      if (entry.isDirectory()) folders.push(join(folder, entry.name));
      else if (entry.isFile() && MAY_BE_EXPORT.test(entry.name)) found.push(join(folder, entry.name));
    }
    if (found.length > IMPORT_FOLDER_FILES_MAX) {
      const most = plural(IMPORT_FOLDER_FILES_MAX, 'file');
      throw new PeerError('TOO_LARGE', `${top} contains more than ${most}; name the folder of the export itself`);
    }
  }
  return found.sort();
}

/** @throws PeerError BAD_FILE, NOT_FOUND, TOO_LARGE */
export async function openExport(path: string): Promise<Readable> {
  const file = await open(pathOnDisk(path)).catch((cause: unknown) => {
    throw unreadable(path, cause);
  });
  if ((await file.stat()).size <= IMPORT_FILE_BYTES_MAX) return file.createReadStream();
  await file.close();
  throw new PeerError('TOO_LARGE', `${path} is larger than ${formatBytes(IMPORT_FILE_BYTES_MAX)}`);
}
