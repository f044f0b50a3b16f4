// Collects a restore's problems, and holds its one rule for errors: a file that fails is reported, and only the
// failure of a whole disk stops the restore.
import type { RestoreProblemJson } from '../../lib/api/recovery.ts';
import { codeOf, messageOf } from '../../lib/errors.ts';
import { displayPath } from '../../lib/system/path-bytes.ts';
import { reasonOf } from '../../storage/disks/disk-error.ts';
import { isReachable } from '../../storage/files/durable.ts';
import { isFileError } from '../../storage/files/read-hashes.ts';
import { isDiskFault } from '../../storage/gate/presence.ts';

type Reason = RestoreProblemJson['reason'];

const isFatal = (error: unknown): boolean =>
  isDiskFault(error) || ['EDQUOT', 'ENOSPC', 'EROFS'].includes(codeOf(error) ?? '');

export class Problems {
  readonly #problems = new Map<string, RestoreProblemJson>();

  get sorted(): RestoreProblemJson[] {
    return [...this.#problems.values()].sort((a, b) => (a.path < b.path ? -1 : 1));
  }

  add(path: string, reason: Reason, details: Partial<RestoreProblemJson> = {}): void {
    this.#problems.set(`${reason} ${path}`, { path: displayPath(path), reason, computers: [], ...details });
  }

  delete(path: string, reason: Reason): void {
    this.#problems.delete(`${reason} ${path}`);
  }

  /** Reports a file that the target folder refused. @throws any other error */
  async addUnwritable(path: string, error: unknown, root: string): Promise<undefined> {
    const isOneFile = codeOf(error) === 'EXISTS' || (isFileError(error) && !isFatal(error));
    if (!isOneFile || !(await isReachable(root))) throw error;
    this.add(path, 'unwritable', { detail: reasonOf(error) ?? messageOf(error) });
  }
}
