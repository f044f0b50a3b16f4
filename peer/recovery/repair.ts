// Finds the good bytes of a damaged original, in this computer's cache and other files or on other computers.
import type { RepairFailure } from '../../lib/api/recovery.ts';
import { codeOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { isFileError } from '../../storage/files/read-hashes.ts';
import type { Original } from '../../storage/files/verify-original.ts';
import type { Originals } from '../verification/originals.ts';
import { type Readers, sourceOf } from './restore-plan.ts';

export interface RepairContext {
  readonly self: PeerId;
  readonly catalog: Pick<Catalog, 'complete' | 'holdingsOf' | 'library'>;
  readonly readers: Readers;
  readonly files: Pick<FileStore, 'pathsOf'>;
  readonly originals: Pick<Originals, 'repair'>;
  readonly signal: AbortSignal;
}

export async function repairOriginal(original: Original, context: RepairContext): Promise<'repaired' | RepairFailure> {
  const { self, catalog, readers, files, originals, signal } = context;
  const { description: file } = original;

  await catalog.complete();
  const source = await sourceOf({ audio: file.song, file: file.file, bytes: 0 }, { files: [], lost: self }, catalog);
  if (!source) return 'no-copy';

  const copiers = (await catalog.library()).holders.copiesOf(file.payload).map(({ peer }) => peer);
  const owners = source.files.flatMap((each) => (each.description.payload === file.payload ? each.providers : []));
  // This computer also counts if it has the audio at a second path, besides the damaged one.
  const holders = [...copiers, ...owners, ...((await files.pathsOf(file.payload)).length > 1 ? [self] : [])];
  if (holders.length === 0) return 'no-copy';

  const isOnline = (peer: PeerId): boolean => readers.sources.reaches(peer);
  if (!holders.some(isOnline)) return 'offline';

  const release = readers.sources.use(source);
  try {
    await originals.repair(
      original,
      readers.files.open({ file, start: 0, end: sizeOf(file), isUncached: true, signal }),
    );
    return 'repaired';
  } catch (error) {
    signal.throwIfAborted();
    if (codeOf(error) === 'SONG_UNAVAILABLE') return holders.every(isOnline) ? 'no-copy' : 'offline';
    if (['ENOSPC', 'EDQUOT'].includes(codeOf(error) ?? '')) return 'disk-full';
    if (isFileError(error)) return 'unwritable';
    throw error;
  } finally {
    release();
  }
}
