// Windows reads the end of "E:\" as an escaped quote, and then takes the rest of the line for part of the path.
import { PeerError } from '../../lib/errors.ts';

/** @throws PeerError BAD_USAGE */
export function checkQuotes(args: readonly string[]): void {
  const path = args.map((arg) => /^(?:[a-z]:|\.*)(?:\\[^"]*)?(?="(?: |$))/i.exec(arg)?.[0]).find(Boolean);
  if (path) throw new PeerError('BAD_USAGE', `Windows misreads a backslash before a quote; type "${path}/" instead`);
}
