// Reads a file that a command sends inside a request.
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { PeerError } from '../lib/errors.ts';
import { printable } from './output/text.ts';

/** Stops reading at the limit, because a pipe doesn't tell its size. @param bytesMax a whole number of megabytes
 *  @throws PeerError TOO_LARGE, or the file system's error */
export async function base64Of(path: string, bytesMax: number): Promise<string> {
  // `end` is inclusive, so a larger file gives one byte more.
  const content = await buffer(createReadStream(path, { end: bytesMax }));
  if (content.length <= bytesMax) return content.toString('base64');
  throw new PeerError('TOO_LARGE', `${printable(path)} is larger than ${bytesMax / 1024 / 1024} MB`);
}
