// Decides which of a disk's songs a restore with `onlyMissing` brings back.
import type { FileId, PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import type { Library } from '../../storage/library/library.ts';

export type Need = (file: { song: string; siblings?: readonly FileId[] }) => 'missing' | 'present' | 'deleted';

/** The files of an offline computer don't count as readable, because it may be dead. */
export function needIn({ holders }: Library, isOnline: (peer: PeerId) => boolean): Need {
  return ({ song, siblings = [] }) => {
    // A song without a label or an index is only known by its payload.
    const ids = [song as SongId, ...holders.audiosOf(song as PayloadId)];
    const originals = ids
      .flatMap((id) => holders.filesOf(id).map((held) => ({ ...held, ...held.description, song: id })))
      .filter(({ forgotten, file }) => !forgotten && !siblings.includes(file));
    if (originals.some((file) => isOnline(file.origin) && !holders.unreadable.has(file.origin, file))) return 'present';
    return originals.length === 0 && ids.some((id) => holders.deletedFilesOf(id).length > 0) ? 'deleted' : 'missing';
  };
}
