// Sends audio to a player: only the range that it asked for, only as fast as it reads, and only until it disconnects.
import type { ServerResponse } from 'node:http';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { PeerError } from '../../lib/errors.ts';
import { unlessAborted } from '../sharing/waiting.ts';
import type { AudioSource } from '../streaming/audio-source.ts';
import type { StreamRequest } from '../streaming/chosen-encodings.ts';
import { addressOf } from './auth/origins.ts';
import { firstByte, wanted } from './range.ts';

/** Bounds the memory that remembering a client takes. */
const APP_NAME_CHARACTERS_MAX = 256;

/** Header with the file name: RFC 8187 for names beyond ASCII, and a plain fallback. */
export const disposition = (kind: 'inline' | 'attachment', name: string): string => {
  const plain = name.replace(/[^\x20-\x7e]|["\\%]/g, '_');
  const encoded = encodeURIComponent(name.replace(/\p{Surrogate}/gu, '_')).replace(/['()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
  return `${kind}; filename="${plain}"; filename*=UTF-8''${encoded}`;
};

/** Signal that aborts when the client disconnects, or has the whole answer. */
export function goneSignal({ raw }: FastifyReply): AbortSignal {
  const gone = new AbortController();
  if (raw.destroyed) gone.abort();
  else raw.once('close', () => gone.abort());
  return gone.signal;
}

/** What a request reveals about the stream that it belongs to. @param app tells apart players at one address */
export function streamOf(request: FastifyRequest, app = request.headers['user-agent'] ?? ''): StreamRequest {
  const { range, 'if-range': ifRange } = request.headers;
  return {
    from: firstByte(range),
    etag: (ifRange as string | undefined)?.trim().replaceAll('"', ''),
    // A HEAD request starts no stream, and must not change what a running one continues with.
    client: request.method === 'HEAD' ? undefined : `${addressOf(request)} ${app.slice(0, APP_NAME_CHARACTERS_MAX)}`,
  };
}

/** @param download whether a browser should save it rather than play it @param gone signal from `goneSignal` */
export async function sendAudio(request: FastifyRequest, reply: FastifyReply, source: AudioSource, { download, gone }: { readonly download: boolean; readonly gone: AbortSignal }): Promise<FastifyReply> {
  const { range, 'if-range': ifRange, 'if-match': ifMatch, 'if-none-match': ifNoneMatch } = request.headers;
  const etag = `"${source.etag}"`;
  // The file behind a song id may change. So a browser has to check the etag before it reuses its copy.
  reply.headers({
    'accept-ranges': 'bytes',
    'cache-control': 'private, no-cache',
    'content-disposition': disposition(download ? 'attachment' : 'inline', source.fileName),
    etag,
  });
  // Range applies only to GET (RFC 9110, section 14.2). HEAD describes the whole file.
  const want = wanted({ range: request.method === 'GET' ? range : undefined, ifRange: ifRange as string | undefined, ifMatch, ifNoneMatch }, { etag, bytes: source.bytes });
  if (want.kind === 'unchanged') return reply.code(304).send();
  if (want.kind === 'changed') {
    reply.removeHeader('content-disposition');
    return reply.code(412).send({ error: { code: 'FILE_CHANGED', message: 'this is no longer the file that If-Match names; request it again from the start' } });
  }
  if (want.kind === 'unsatisfiable') {
    reply.header('content-range', `bytes */${source.bytes}`);
    reply.removeHeader('etag').removeHeader('content-disposition');
    return reply.code(416).send({ error: { code: 'BAD_USAGE', message: `this range is outside the file, which has ${source.bytes} bytes` } });
  }
  const { start, end } = want.kind === 'part' ? want : { start: 0, end: source.bytes };
  const status = want.kind === 'part' ? 206 : 200;
  if (want.kind === 'part') reply.header('content-range', `bytes ${start}-${end - 1}/${source.bytes}`);
  reply.headers({ 'content-type': source.contentType, 'content-length': end - start });
  const { raw } = reply;
  const sendHead = (): void => {
    reply.hijack();
    raw.writeHead(status, reply.getHeaders() as Record<string, string>);
  };
  if (request.method === 'HEAD' || start === end) {
    sendHead();
    raw.end();
    return reply;
  }
  const iterator = source.read(start, end, gone, { isBorrowed: true })[Symbol.asyncIterator]();
  let first: IteratorResult<Uint8Array>;
  try {
    // Read the first bytes before sending the header. If all providers are gone, the client gets an error and no broken file.
    first = await iterator.next();
    if (first.done) throw new PeerError('SONG_UNAVAILABLE', 'no part of this song could be read');
  } catch (error) {
    for (const name of ['content-range', 'content-length', 'content-type', 'content-disposition', 'etag', 'accept-ranges']) reply.removeHeader(name);
    throw error;
  }
  sendHead();
  try {
    await pump(first, iterator, raw, { bytes: end - start, gone });
  } catch {
    // The header is sent, so an error answer is too late. Closing the connection early tells the player that bytes are missing.
    raw.destroy();
  }
  return reply;
}

/** Resolves once the system has taken the bytes, so that their memory may be used again. */
const written = (raw: ServerResponse, bytes: Uint8Array): Promise<void> =>
  new Promise((resolve, reject) => raw.write(bytes, (error) => (error ? reject(error) : resolve())));

async function pump(
  first: IteratorResult<Uint8Array>,
  iterator: AsyncIterator<Uint8Array>,
  raw: ServerResponse,
  { bytes, gone }: { readonly bytes: number; readonly gone: AbortSignal },
): Promise<void> {
  let left = bytes;
  try {
    for (let item = first; !item.done && !gone.aborted; item = await iterator.next()) {
      left -= item.value.byteLength;
      if (left < 0) throw new PeerError('FILE_CHANGED', 'the file has more bytes than expected');
      await unlessAborted(written(raw, item.value), gone);
      if (left === 0) break;
    }
  } finally {
    await iterator.return?.();
  }
  if (left > 0) throw new PeerError('SONG_UNAVAILABLE', 'the song ended early');
  raw.end();
}
