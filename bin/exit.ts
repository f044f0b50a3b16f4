// How a command ends when it fails: one clear line on stderr, and a code for scripts.
import { codeOf, sentenceOf, unwrapped } from '../lib/errors.ts';
import { printable } from '../lib/text/printable.ts';
import { messageText } from './output/advice.ts';

export const FAILED = 1;
export const USAGE = 2;
export const NO_PEER = 3;
export const NOT_FOUND = 4;
/** The process was asked to stop twice. */
export const INTERRUPTED = 130;
/** The last line of a process that was asked to stop and can't exit with a code. */
export const STOPPED_ANYWAY = "Stopped without waiting for a disk that isn't responding.\n";

const CODES: Readonly<Record<string, number>> = { BAD_USAGE: USAGE, ADDRESS_INVALID: USAGE, BAD_CODE: USAGE, NO_PEER, NOT_FOUND };

export function fail(thrown: unknown, { debug }: { readonly debug: boolean }): void {
  const error = unwrapped(thrown);
  const message = messageText(sentenceOf(error)).split('\n').map(printable).join('\n');
  process.stderr.write(debug && error instanceof Error ? `${error.stack}\n` : `spotify-peer: ${message}\n`);
  for (let cause = (error as Error).cause; debug && cause; cause = (cause as Error).cause) process.stderr.write(`caused by ${(cause as Error).stack ?? cause}\n`);
  process.exitCode = CODES[codeOf(error) ?? ''] ?? FAILED;
}
