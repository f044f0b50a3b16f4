// A log in the data folder that never grows beyond two files of a fixed size.
import { appendFileSync, mkdirSync, renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf, PeerError } from '../../lib/errors.ts';

/** About 10,000 lines, which covers weeks of normal use. */
export const LOG_BYTES_MAX = 1_000_000;

export const logFolder = (data: string): string => join(data, 'logs');
export const logFile = (data: string): string => join(logFolder(data), 'spotify-peer.log');

/** @throws PeerError DATA_FOLDER_UNUSABLE */
export function makeLogFolder(data: string): void {
  try {
    mkdirSync(logFolder(data), { recursive: true, mode: 0o700 });
  } catch (cause) {
    const why = `cannot store data in ${data} (${messageOf(cause)}); choose another folder with --data`;
    throw new PeerError('DATA_FOLDER_UNUSABLE', why, { cause });
  }
}

export function appendToLog(data: string, text: string | Uint8Array): void {
  const file = logFile(data);
  try {
    const size = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
    if (size + Buffer.byteLength(text) > LOG_BYTES_MAX && size > 0) renameSync(file, `${file}.1`);
    appendFileSync(file, text, { mode: 0o600 });
  } catch {
    // A full disk must not stop the music, and there is nowhere else to report it.
  }
}
