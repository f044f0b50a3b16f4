// Decides which files of a folder are imported, and keeps track of those that are not.
import { resolve } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import type { OmittedFiles } from '../../output/import.ts';

export interface FolderOptions {
  readonly addFile: (path: string) => Promise<void>;
  /** The absolute paths of the files that were given as arguments, which are always read. */
  readonly givenFiles: ReadonlySet<string>;
}

/** Errors that are about the file, rather than the peer or the connection. */
const REFUSALS: readonly string[] = ['BAD_FILE', 'TOO_LARGE', 'UNSUPPORTED'];

/** Adds a folder's files to an import. A table is a file of rows, such as a CSV file, and a plain table is one that
 *  resembles no known export.
 *  @returns the files that were skipped or refused
 *  @throws PeerError UNSUPPORTED if the folder has no exports; the error of a refused file that is not a table */
export async function addFolder(
  folder: { readonly path: string; readonly files: readonly string[] },
  { addFile, givenFiles }: FolderOptions,
): Promise<OmittedFiles> {
  // The readers and their libraries are only loaded when they are needed.
  const { kindOfExport } = await import('../../../peer/features/imports/read-export.ts');
  const files = [];
  for (const path of folder.files) files.push({ path, ...(await kindOfExport({ path, name: path })) });
  const hasServiceExport = files.some(({ isFromService }) => isFromService);

  const omitted: OmittedFiles = { unknown: [], tables: [], refused: [] };
  for (const { path, isTable, isPlainTable } of files) {
    if (givenFiles.has(resolve(path))) continue;
    // A plain table beside the export of a service, such as Spotify, was usually made from that export.
    if (isPlainTable && hasServiceExport) {
      omitted.tables.push(path);
      continue;
    }
    try {
      await addFile(path);
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      if (isTable && REFUSALS.includes(error.code)) omitted.refused.push({ path, error });
      else if (error.code === 'UNSUPPORTED') omitted.unknown.push(path);
      else throw error;
    }
  }
  if (omitted.unknown.length === files.length)
    throw new PeerError('UNSUPPORTED', `${folder.path} contains no exports and is not one of your music folders`);
  return omitted;
}
