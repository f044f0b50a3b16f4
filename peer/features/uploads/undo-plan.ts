// Decides which of an upload's files go when it is undone.
import { join, posix } from 'node:path';
import type { FileId } from '../../../lib/ids.ts';
import { hashOfFile } from '../../../storage/files/read-hashes.ts';
import { realpath } from '../../../storage/gate/fs.ts';
import { statsOf } from './disk.ts';
import type { Result, TrashFile, UploadRecord } from './records.ts';

const pathOf = ({ json }: TrashFile): string => json.storedAs ?? '';
const stemOf = (result: TrashFile): string => pathOf(result).replace(/\.[^./]*$/, '');

/** Whether the upload added this file, and it has not been undone since. */
export const isAdded = ({ json, undone }: Result): boolean => json.outcome === 'added' && !undone;
export const hasSongs = ({ results }: UploadRecord): boolean => results.some((each) => each.audio && isAdded(each));

/** A file named after a song belongs to that song. Any other file belongs to the songs in or below its folder. */
export function belongsTo(
  file: TrashFile,
  songs: readonly TrashFile[],
  { results }: { readonly results: readonly TrashFile[] },
): boolean {
  const isNamesake = (song: TrashFile): boolean => song.audio !== undefined && stemOf(song) === stemOf(file);
  if (results.some(isNamesake)) return songs.some(isNamesake);
  return songs.some((song) => pathOf(song).startsWith(`${posix.dirname(pathOf(file))}/`));
}

/** A symbolic link in the path counts as a change, because it may lead out of the music folder. */
export async function isUnchanged(root: string, file: TrashFile): Promise<boolean> {
  const path = join(root, pathOf(file));
  if (!(await statsOf(path))?.isFile() || (await realpath(path)) !== join(await realpath(root), pathOf(file)))
    return false;
  return (await hashOfFile(path)) === file.sha256;
}

/** The uploads that may rely on the files of an upload by `person`. That person's own uploads only count if they added
 *  songs, because sending the same files again only checks their copies. */
export const othersAmong = (records: readonly UploadRecord[], person: string): UploadRecord[] =>
  records.filter(
    (other) => hasSongs(other) || (other.person !== person && other.results.every(({ undone }) => !undone)),
  );

/** The songs that these uploads didn't store, because the library had them already. */
export const knownSongsOf = (records: readonly UploadRecord[]): FileId[] =>
  records.flatMap(({ results }) =>
    results.flatMap(({ json, audio }) => (audio && json.outcome === 'known' ? audio.file : [])),
  );

/** A file stays if it has changed, if a later upload relies on it, or if it is a cover or the like of a song that
 *  stays.
 *  @param knownElsewhere the songs that uploads to other computers rely on */
export async function filesToRemove(
  record: UploadRecord & { readonly root: string },
  { records, knownElsewhere }: { readonly records: readonly UploadRecord[]; readonly knownElsewhere: FileId[] },
): Promise<Result[]> {
  const { id, root, atMs, person } = record;
  const others = othersAmong(records, person).filter((other) => other.id !== id);
  const known = new Set([...knownSongsOf(others.filter((other) => other.atMs >= atMs)), ...knownElsewhere]);
  const later = others
    .filter((other) => other.root === root && other.atMs >= atMs)
    .flatMap(({ results }) => results.filter(({ json, undone }) => json.storedAs !== null && !undone));
  const needed = new Set(later.map(pathOf));

  const free: Result[] = [];
  const staying: Result[] = later.filter(({ audio }) => audio);
  for (const file of record.results.filter(isAdded)) {
    const isNeeded = needed.has(pathOf(file)) || (file.audio !== undefined && known.has(file.audio.file));
    if (!isNeeded && (await isUnchanged(root, file))) free.push(file);
    else if (file.audio && (await statsOf(join(root, pathOf(file))))) staying.push(file);
  }
  return free.filter((file) => file.audio || !belongsTo(file, staying, record));
}
