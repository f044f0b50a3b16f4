// Lets a song play from a copy that missed a retagging. Such a copy still has the song's audio, so it plays when no
// current file can be reached. Its computer is not listed among the song's `copiers`, which is what makes it fetch the
// new tags once it can.
import type { PayloadId, PeerId } from '../../lib/ids.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { type Copy, type Holders, machinesOf, type Song, type SongFile } from './song-view.ts';

/** Adds the earlier files of which some computer has a whole copy.
 *  @param recorded the song's deleted and retagged files */
export function withOutdatedCopies<File extends Pick<FileDescription, 'file' | 'payload'>>(
  song: Song<File>,
  recorded: readonly File[],
  copiesOf: (payload: PayloadId) => readonly Copy[],
): Song<File> {
  if (recorded.length === 0) return song;
  const byFile = new Map(recorded.map((description) => [description.file, description]));
  for (const { description } of song.files) byFile.delete(description.file);
  const earlier = [...byFile.values()].flatMap((description) => {
    const copies = copiesOf(description.payload).filter(({ files }) => files.includes(description.file));
    return copies.length > 0 ? { description, owners: [], providers: copies.map(({ peer }) => peer) } : [];
  });
  if (earlier.length === 0) return song;
  const current = machinesOf(song);
  const outdated = [...new Set(earlier.flatMap(({ providers }) => providers)).difference(current)];
  return { ...song, earlier, ...(outdated.length > 0 && { outdated }) };
}

/** The computers from which a song plays, with its current tags or earlier ones. */
export const playersOf = ({ owners, copiers, outdated = [] }: Holders): PeerId[] =>
  owners.concat(
    copiers.filter((peer) => !owners.includes(peer)),
    outdated,
  );

/** Every file that a player may be reading, the current ones first. */
export const playableFiles = ({ files, earlier }: Pick<Song, 'files' | 'earlier'>): readonly SongFile[] =>
  earlier ? [...files, ...earlier] : files;
