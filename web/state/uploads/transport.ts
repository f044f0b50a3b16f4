// Sends the upload client's requests from a browser. Pieces use XMLHttpRequest, because fetch reports no progress.
import { UploadError, type UploadTransport } from '../../../lib/api/upload-client.ts';
import { accessToken, fetchWithFailover, machines, standIn } from '../../api/machines.ts';
import type { ChosenFile } from './files.ts';

/** A connection that has died without a reset would otherwise hang for minutes. */
const STALL_MS = 30_000;

export const sendFromBrowser: UploadTransport<ChosenFile> = async ({ method, path, json, piece, signal }) => {
  if (!piece) {
    const content = json !== undefined && { headers: { 'content-type': 'application/json' }, body: json };
    const response = await fetchWithFailover(path, { method, signal, ...content });
    return { status: response.status, text: await response.text() };
  }

  const body = piece.file.content.slice(piece.start, piece.end);
  // Browsers report a changed or deleted file as a network error, which would be retried forever.
  try {
    await body.slice(0, 1).arrayBuffer();
  } catch {
    throw new UploadError('UNREADABLE', piece.file.path);
  }
  signal?.throwIfAborted();

  // After a failed piece, the client asks for the upload's state, and that request fails over.
  const url = standIn.peek() ?? machines.peek()[0]?.url ?? location.origin;
  const request = new XMLHttpRequest();
  request.open(method, url + path);
  request.setRequestHeader('content-type', 'application/octet-stream');
  if (url !== location.origin && accessToken.peek() !== null)
    request.setRequestHeader('authorization', `Bearer ${accessToken.peek()}`);

  const abort = (): void => request.abort();
  let stall = setTimeout(abort, STALL_MS);
  request.upload.onprogress = ({ loaded }) => {
    clearTimeout(stall);
    stall = setTimeout(abort, STALL_MS);
    piece.onSent(loaded);
  };
  signal?.addEventListener('abort', abort);

  await new Promise((resolve) => {
    request.onloadend = resolve;
    request.send(body);
  });
  clearTimeout(stall);
  signal?.removeEventListener('abort', abort);

  if (request.status === 0) throw new Error('the connection was lost');
  return { status: request.status, text: request.responseText };
};
