// Tells the latest version of a file on a backup disk from the earlier ones with its name.
import { groupBy } from '../../../lib/collections/group-by.ts';
import type { DiskFile } from './disk-file.ts';

/** A file's claim to a place, which is a name on one computer. The claim with the latest time wins. */
interface Claim {
  readonly file: DiskFile;
  readonly place: string;
  readonly timeMs: number;
}

/** The files whose place another file claims with a later time. */
function outdated(claims: readonly Claim[]): DiskFile[] {
  return [...groupBy(claims, ({ place }) => place).values()].flatMap((rivals) => {
    const latestMs = rivals.reduce((latest, { timeMs }) => Math.max(latest, timeMs), 0);
    return rivals.filter(({ timeMs }) => timeMs < latestMs).map(({ file }) => file);
  });
}

/** The time until which a file was current: Infinity if it still is, and 0 if it was deleted at an unknown time. */
const endOf = ({ untilMs, isDeleted }: DiskFile): number => untilMs ?? (isDeleted ? 0 : Infinity);

/** A file has a place on each computer that has shared it. */
function claimsByEnd(file: DiskFile): Claim[] {
  const computers = file.names.length > 0 ? file.names.map(({ computer }) => computer) : ['unknown'];
  return computers.map((computer) => ({ file, place: `${computer} ${file.name}`, timeMs: endOf(file) }));
}

/** A disk that was unplugged while it was being updated lists both versions as current. Only the same path in the same
 *  music folder tells them from different songs with one name. */
function claimsByChange(file: DiskFile): Claim[] {
  const [first] = file.names;
  if (!first || endOf(file) !== Infinity) return [];
  return [{ file, place: `${first.computer} ${first.folderId} ${file.name}`, timeMs: file.changedMs }];
}

/** The files that a later version with the same name has replaced. */
export const earlierVersions = (files: readonly DiskFile[]): Set<DiskFile> =>
  new Set([...outdated(files.flatMap(claimsByEnd)), ...outdated(files.flatMap(claimsByChange))]);
