// The register in which a computer names the backups that contain one of its music folders. It is below `holding/`,
// which older releases pass on and don't log.
//
//     holding/shared-backups   [[[the backup's id, when its id file was created], …]]
import { checker } from '../check.ts';
import { decodeTuple, encode } from '../codec.ts';
import type { Value } from './operation.ts';

export const SHARED_BACKUPS_KEY = 'holding/shared-backups';

export interface SharedBackup {
  readonly id: string;
  /** Tells a backup from a copy of it, which has the same id. 0 if the file system doesn't record it. */
  readonly birthMs: number;
}

const check = checker('BAD_OPERATION');

export const encodeSharedBackups = (backups: readonly SharedBackup[]): Value =>
  encode([backups.map(({ id, birthMs }) => [id, birthMs])]);

/** @throws PeerError BAD_OPERATION */
export function decodeSharedBackups(value: Value): SharedBackup[] {
  const [backups] = decodeTuple(value, 1);
  return check.list(backups).map((backup) => {
    const [id, birthMs] = check.list(backup, 2);
    return { id: String(id), birthMs: check.count(birthMs) };
  });
}
