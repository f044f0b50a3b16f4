// Decides whether a failed read says anything about the file.
import { codeOf, unwrapped } from '../../lib/errors.ts';
import { NotResponding } from '../gate/gate.ts';
import { gateOf } from '../gate/gates.ts';
import { isDiskFault, isPresent } from '../gate/presence.ts';

/** Whether the file's whole disk or share has failed. */
export async function isDiskToBlame(path: string, error: unknown): Promise<boolean> {
  if (unwrapped(error) instanceof NotResponding) return true;
  // A FAT32 disk that was pulled reports its files as missing.
  const mayBePulled = codeOf(error) === 'ENOENT' && gateOf(path) !== undefined;
  return (mayBePulled || isDiskFault(error)) && !(await isPresent(path));
}
