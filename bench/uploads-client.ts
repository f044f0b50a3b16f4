// Sends a folder's files for uploads.ts, and prints the time. Arguments: plain or upload, address, folder.
import { createReadStream, readdirSync, statSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { uploadFiles, type UploadTransport } from '../lib/api/upload-client.ts';
import type { OfferedFile } from '../lib/api/uploads.ts';

export interface Timing {
  readonly sentMs: number;
  /** Until the songs are in the library. */
  readonly doneMs: number;
  readonly songs: number;
}

const [how, url, folder] = process.argv.slice(2) as [string, string, string];
const files = readdirSync(folder).map((path) => ({ path, bytes: statSync(join(folder, path)).size }));

const send: UploadTransport<OfferedFile> = ({ method, path, json, piece }) =>
  new Promise((resolve, reject) => {
    const headers = piece
      ? { 'content-type': 'application/octet-stream', 'content-length': piece.end - piece.start }
      : { 'content-type': 'application/json' };
    const sent = request(url + path, { method, headers }, (response) =>
      resolve(text(response).then((body) => ({ status: response.statusCode ?? 0, text: body }))),
    ).on('error', reject);
    if (piece) createReadStream(join(folder, piece.file.path), { start: piece.start, end: piece.end - 1 }).pipe(sent);
    else sent.end(json);
  });

const startMs = performance.now();
let sentMs: number | undefined;
let songs = files.length;
if (how === 'plain') {
  for (const file of files)
    await send({ method: 'POST', path: '/', piece: { file, start: 0, end: file.bytes, onSent: () => undefined } });
} else {
  const { results } = await uploadFiles({
    profile: 'Anna',
    files,
    send,
    onProgress({ state }) {
      if (state === 'checking') sentMs ??= performance.now() - startMs;
    },
  });
  songs = results.filter(({ outcome }) => outcome === 'added').length;
}
const doneMs = performance.now() - startMs;
console.log(JSON.stringify({ sentMs: sentMs ?? doneMs, doneMs, songs } satisfies Timing));
