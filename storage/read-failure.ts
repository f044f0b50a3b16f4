// Decides whether a failed read says anything about the file.
import { NotResponding } from './gate/gate.ts';
import { isDiskFault, isPresent } from './gate/presence.ts';

/** Whether the file's whole disk or share has failed. Whether a missing file was deleted is left to the scanner. */
export const isAway = async (path: string, error: unknown): Promise<boolean> =>
  error instanceof NotResponding || (isDiskFault(error) && !(await isPresent(path)));
