// One class of error for everything the world does to us. A code is for programs, the message is one line for a person
// and says what to do, the cause is for `--debug`. Our own bugs are not PeerErrors: they are assertions, and they crash.
import type { Message, Sentence } from './advice.ts';
import type { Explanation } from './error-reasons.ts';

export type ErrorCode =
  | 'ADDRESS_INVALID'
  | 'BAD_CODE'
  | 'BAD_FILE'
  | 'BAD_FRAME'
  | 'BAD_ID'
  | 'BAD_MESSAGE'
  | 'BAD_OPERATION'
  | 'BAD_PROOF'
  | 'BAD_USAGE'
  | 'BAD_ZIP'
  | 'BUSY'
  | 'CANCELLED'
  | 'CHUNK_UNAVAILABLE'
  | 'CHUNK_WRONG'
  | 'CLONE'
  | 'CLOSED'
  | 'CONNECTION_LOST'
  | 'CONNECTION_REFUSED'
  | 'DATA_FOLDER_IN_USE'
  | 'DATA_FOLDER_UNUSABLE'
  | 'DISK_FULL'
  | 'EXISTS'
  | 'FILE_CHANGED'
  | 'FORBIDDEN'
  | 'HANDSHAKE_FAILED'
  | 'INBOX_FULL'
  | 'INBOX_MISSING'
  | 'INBOX_OFFLINE'
  | 'INTERNAL'
  /** A server outside the house failed. */
  | 'INTERNET_FAILED'
  | 'LOCAL_ADDRESS'
  | 'NEEDS_FFMPEG'
  | 'NO_INBOX'
  | 'NO_PEER'
  | 'NO_PLAYER'
  | 'NOT_AUDIO'
  | 'NOT_FOUND'
  /** Lyrics might be found online, but a private listener has to ask for that. */
  | 'NOT_LOOKED_UP'
  | 'OTHER_NETWORK'
  | 'PORT_TAKEN'
  /** Whoever is to decide this cannot just now. Another try, here or where the role has gone, may succeed; the one that failed may
   *  have been carried out. */
  | 'ROLE_UNAVAILABLE'
  | 'SELF'
  | 'SONG_UNAVAILABLE'
  | 'SPEAKER_FAILED'
  | 'STALE_DELTA'
  | 'TIMED_OUT'
  | 'TOO_LARGE'
  | 'UNREADABLE'
  | 'UNSUPPORTED'
  | 'WRONG_PEER'
  | 'ZIP_TOO_LARGE';

export class PeerError extends Error {
  override readonly name = 'PeerError';
  readonly code: ErrorCode;
  readonly reason: Explanation['reason'];
  readonly values: Explanation['values'];
  /** The message with its commands as data, if it was written with `say`. */
  readonly sentence: Sentence | undefined;

  constructor(code: ErrorCode, message: Message, options?: ErrorOptions & Explanation) {
    super(String(message), options);
    this.sentence = typeof message === 'string' ? undefined : message;
    this.code = code;
    this.reason = options?.reason;
    this.values = options?.values;
  }
}

/** Message of SONG_UNAVAILABLE for a song whose machines are all off. `play` and the API say the same. */
export const NO_MACHINE_HAS_IT = 'no computer that has it is online';
/** Message of SONG_UNAVAILABLE for a song whose disk hangs or has gone, and that has no copy within reach. */
export const DISK_IS_AWAY = 'the disk or network share that has it is not responding; check its power and connection';

/** When both the work and the closing of a `using` resource fail, the two errors arrive in a SuppressedError, which has no code or
 *  message of its own. This returns the later one, which is what `finally` would throw. Safari lacks the class, hence the name. */
export const unwrapped = (error: unknown): unknown =>
  error instanceof Error && error.name === 'SuppressedError' && 'error' in error ? unwrapped(error.error) : error;

/** The code of an error of ours or of the operating system ('ENOENT'), or undefined. */
export const codeOf = (error: unknown): string | undefined => {
  const code = (unwrapped(error) as { code?: unknown } | null)?.code;
  return typeof code === 'string' ? code : undefined;
};

/** The system call that failed ('read'), or undefined if the error isn't the operating system's. */
export const syscallOf = (error: unknown): string | undefined =>
  (unwrapped(error) as { syscall?: string } | null)?.syscall;

/** What a person is told of any error: its first line, never a stack. */
export const messageOf = (thrown: unknown): string => {
  const error = unwrapped(thrown);
  return (error instanceof Error ? error.message : String(error)).split('\n', 1)[0] as string;
};

/** Like `messageOf`, but advice stays data, for a terminal to complete. */
export const sentenceOf = (error: unknown): Message =>
  (unwrapped(error) as Partial<PeerError> | null)?.sentence ?? messageOf(error);
