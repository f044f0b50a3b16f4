// A number that an option takes.
import { PeerError } from '../../lib/errors.ts';

/** @param option its name, as it is typed
 *  @throws PeerError BAD_USAGE */
export function wholeNumber(option: string, typed: string, least: number): number {
  const number = typed.trim() === '' ? Number.NaN : Number(typed);
  if (Number.isSafeInteger(number) && number >= least) return number;
  throw new PeerError('BAD_USAGE', `${option} must be a whole number of at least ${least}, not '${typed}'`);
}
