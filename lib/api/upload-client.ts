// The resumable upload client of the command line and the web app. It uses nothing from Node or the DOM.
import { UPLOAD_FILES_MAX } from './upload-limits.ts';
import type { OfferedFile, UploadJson } from './uploads.ts';

/** A file is sent in pieces, one for each request. Pieces shrink if a reverse proxy refuses them. */
const PIECE_BYTES = { max: 16 * 2 ** 20, min: 2 ** 18 };
/** Pieces grow again after this many have been accepted, because a lost link looks like a refusal. */
const PIECES_BEFORE_GROWING = 32;
const RETRY_MS = { first: 250, max: 5_000 };
const POLL_MS = 200;
const TEMPORARY_STATUSES = [408, 429, 502, 503, 504];

export interface UploadRequest<File> {
  readonly method: 'GET' | 'POST';
  /** Path and query. */
  readonly path: string;
  /** A body to send as application/json. */
  readonly json?: string;
  /** A body to send as application/octet-stream. `end` is exclusive, and calling `onSent` is optional. */
  readonly piece?: { file: File; start: number; end: number; onSent(bytes: number): void };
  readonly signal?: AbortSignal | undefined;
}

/** Resolves with any HTTP response. A rejection counts as a lost link and is retried, unless it is an UploadError. */
export type UploadTransport<File> = (request: UploadRequest<File>) => Promise<{ status: number; text: string }>;

export interface UploadProgress {
  /** `waiting`: the connection, or the computer that stores the upload, is down. */
  readonly state: 'sending' | 'waiting' | 'checking';
  readonly sentBytes: number;
  readonly totalBytes: number;
}

export interface UploadOptions<File> {
  readonly profile: string;
  /** Their paths are relative, with `/` between folders. */
  readonly files: readonly File[];
  /** The ID of the computer that should store the upload, if not the default one. */
  readonly inbox?: string | undefined;
  readonly send: UploadTransport<File>;
  /** Aborting cancels the upload, and deletes what has arrived. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: (progress: UploadProgress) => void;
}

/** `code` is CANCELLED or an error code of the API. */
export class UploadError extends Error {
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

function errorOf(status: number, text: string): UploadError {
  try {
    const { code, message } = JSON.parse(text).error;
    return new UploadError(code, message);
  } catch {
    return new UploadError(status === 413 ? 'TOO_LARGE' : 'INTERNAL', `the server responded with status ${status}`);
  }
}

/** Resolves when the files are stored. `GET /api/uploads/:id` then shows their copies. @throws UploadError */
export async function uploadFiles<File extends OfferedFile>(options: UploadOptions<File>): Promise<UploadJson> {
  const { profile, files, inbox, send, signal, onProgress } = options;
  if (files.length > UPLOAD_FILES_MAX)
    throw new UploadError('TOO_LARGE', `an upload can have at most ${UPLOAD_FILES_MAX} files; send them in parts`);

  const totalBytes = files.reduce((sum, { bytes }) => sum + bytes, 0);
  let sentBytes = 0;
  let pieceBytes = PIECE_BYTES.max;
  let retryMs = RETRY_MS.first;
  let url = '';
  const report = (state: UploadProgress['state'], underWay = 0): void =>
    onProgress?.({ state, sentBytes: sentBytes + underWay, totalBytes });

  /** @throws UploadError if the failure is permanent. Any other error is worth a retry. */
  async function call<T = UploadJson>(request: UploadRequest<File>): Promise<T> {
    if (signal?.aborted) throw new Error('cancelled');
    const { status, text } = await send({ ...request, signal });
    if (status === 200) return JSON.parse(text) as T;

    const error = errorOf(status, text);
    const mayShrink = status === 413 && request.piece && pieceBytes > PIECE_BYTES.min;
    const isTemporary = mayShrink || TEMPORARY_STATUSES.includes(status) || error.code === 'INBOX_OFFLINE';
    throw isTemporary ? new Error(error.message) : error;
  }

  /** Sends each file in pieces, from the first byte that the server lacks. */
  async function sendRest(upload: UploadJson): Promise<void> {
    let passed = 0;
    for (const [index, file] of files.entries()) {
      for (let start = upload.files[index]?.receivedBytes ?? 0; start < file.bytes;) {
        report('sending');
        const end = Math.min(file.bytes, start + pieceBytes);
        const { receivedBytes } = await call<{ receivedBytes: number }>({
          method: 'POST',
          path: `${url}/files/${index}?offset=${start}`,
          piece: { file, start, end, onSent: (bytes) => report('sending', bytes) },
        }).catch((error: unknown) => {
          // Some proxies refuse a large body by closing the connection.
          pieceBytes = Math.max(PIECE_BYTES.min, pieceBytes / 4);
          throw error;
        });

        sentBytes += receivedBytes - start;
        start = receivedBytes;
        if (++passed % PIECES_BEFORE_GROWING === 0) pieceBytes = Math.min(PIECE_BYTES.max, pieceBytes * 4);
        retryMs = RETRY_MS.first;
      }
    }
  }

  const offered = files.map(({ path, bytes, modifiedMs }) => ({
    path,
    bytes,
    modifiedMs: modifiedMs && Math.max(0, Math.round(modifiedMs)),
  }));
  const json = JSON.stringify({ profile, inbox, files: offered });

  // The first round starts the upload. Later rounds ask what has arrived, so an interrupted upload resumes there.
  for (;;) {
    try {
      const upload = await call(url ? { method: 'GET', path: url } : { method: 'POST', path: '/api/uploads', json });
      url = `/api/uploads/${upload.id}`;
      if (upload.error) throw new UploadError(upload.error.code, upload.error.message);
      if (upload.state === 'done') return upload;

      sentBytes = upload.files.reduce((sum, { receivedBytes }) => sum + receivedBytes, 0);
      if (upload.state === 'receiving') {
        await sendRest(upload);
        await call({ method: 'POST', path: `${url}/finish`, json: '{}' });
      }
      report('checking');
      await pause(POLL_MS);
    } catch (error) {
      if (signal?.aborted || error instanceof UploadError) {
        if (url) await send({ method: 'POST', path: `${url}/cancel`, json: '{}' }).catch(() => undefined);
        throw signal?.aborted ? new UploadError('CANCELLED', 'the upload was cancelled') : error;
      }

      report('waiting');
      await pause(retryMs);
      retryMs = Math.min(RETRY_MS.max, retryMs * 2);
    }
  }
}
