// Turns errors into HTTP answers: a status, a code for programs and one line for people. Bugs of ours are answered without details.
import { type Message, say, THIS_COMPUTER } from '../../lib/advice.ts';
import type { ErrorJson } from '../../lib/api/fields.ts';
import { codeOf, type ErrorCode, messageOf, PeerError, sentenceOf } from '../../lib/errors.ts';
import { DiskError, reasonOf } from '../../storage/disks/disk-error.ts';

const STATUS: Partial<Record<ErrorCode, number>> = {
  BAD_CODE: 400,
  BAD_FILE: 400,
  BAD_ID: 400,
  BAD_USAGE: 400,
  BAD_ZIP: 400,
  BUSY: 429,
  CHUNK_UNAVAILABLE: 503,
  CLONE: 503,
  CLOSED: 503,
  DATA_FOLDER_UNUSABLE: 507,
  DISK_FULL: 507,
  EXISTS: 409,
  FILE_CHANGED: 503,
  FORBIDDEN: 403,
  INBOX_FULL: 409,
  INBOX_MISSING: 409,
  INBOX_OFFLINE: 424,
  // Clients take a 5xx status for a failure of this computer.
  INTERNET_FAILED: 424,
  LOCAL_ADDRESS: 400,
  NEEDS_FFMPEG: 503,
  SPEAKER_FAILED: 409,
  NO_INBOX: 409,
  NO_PEER: 503,
  NO_PLAYER: 409,
  NOT_FOUND: 404,
  NOT_LOOKED_UP: 404,
  ROLE_UNAVAILABLE: 503,
  SONG_UNAVAILABLE: 503,
  TIMED_OUT: 503,
  TOO_LARGE: 413,
  UNSUPPORTED: 415,
  ZIP_TOO_LARGE: 400,
};

/** The data folder's errors name paths on this computer, which not every caller may see. */
function publicMessageOf(error: PeerError): Message {
  if (error.code !== 'DISK_FULL' && error.code !== 'DATA_FOLDER_UNUSABLE') return sentenceOf(error);
  const reason = reasonOf(error.cause);
  if (error.code === 'DISK_FULL' && (!reason || codeOf(error.cause) === 'ENOSPC'))
    return say`${THIS_COMPUTER}'s disk is full; free up space on it and try again`;
  const why = reason ? ` (${reason})` : '';
  return say`${THIS_COMPUTER} cannot write to its data folder${why}; check its disk, and restart spotify-peer on it`;
}

/** Requests that fastify itself refuses, by status: a bad URL, or a body that is too large, not JSON or of another type. */
const REFUSED: ReadonlyMap<number, readonly [code: string, message: string]> = new Map([
  [400, ['BAD_USAGE', 'malformed request']],
  [413, ['TOO_LARGE', 'the request body is too large']],
  [414, ['TOO_LARGE', 'the URL is too long']],
  [415, ['UNSUPPORTED', 'the body must be application/json']],
] as const);

export interface HttpError {
  readonly status: number;
  readonly body: ErrorJson;
}

const httpError = (status: number, code: string, message: string): HttpError => ({ status, body: { error: { code, message } } });

export const NOTHING_HERE: HttpError = httpError(404, 'NOT_FOUND', 'not found');

export function httpErrorOf(error: unknown): HttpError {
  if (error instanceof PeerError) {
    const { code, reason, values } = error;
    const isAboutDisk = error instanceof DiskError;
    if (STATUS[code] === undefined && !isAboutDisk) return httpError(500, code, 'the request failed on the server');
    const message = isAboutDisk ? messageOf(error) : publicMessageOf(error);
    const details = { ...(reason && { reason, values }), ...(typeof message !== 'string' && { parts: message.parts }) };
    return { status: STATUS[code] ?? 500, body: { error: { code, message: String(message), ...details } } };
  }
  const status = (error as { statusCode?: unknown } | null)?.statusCode;
  const refused = typeof status === 'number' && codeOf(error)?.startsWith('FST_') ? REFUSED.get(status) : undefined;
  if (refused !== undefined) return httpError(status as number, ...refused);
  return httpError(500, 'INTERNAL', 'something went wrong on the server');
}
