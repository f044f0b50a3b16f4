// Compresses large JSON and XML responses. Audio, pictures and event streams are neither one text nor a `TextStream`, so
// they don't qualify, and the web app's own files are compressed ahead of time (page.ts).
import { pipeline } from 'node:stream';
import { createGzip, gzip } from 'node:zlib';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { TextStream } from '../body/body.ts';

/** Shorter responses cross a LAN in about the time that it takes to compress them. */
const CHARACTERS_MIN = 16 * 1024;
/** The fastest level already shrinks lists of songs to a sixth. Large chunks mean few trips to the thread pool. */
const GZIP = { level: 1, chunkSize: 64 * 1024 } as const;

/** The routes under /api that list music and user data. The length of a compressed response helps an eavesdropper to
 *  guess a secret in it (BREACH), so never add one that returns a password, a login, a join code or an invitation. */
const WITHOUT_SECRETS: ReadonlySet<string | undefined> = new Set([
  ...['albums', 'artists', 'genres', 'search', 'songs', 'files', 'openapi.json'],
  ...['corrections', 'hidden', 'log', 'playlists', 'plays', 'queues', 'ratings', 'stars'],
  ...['bookmarks', 'charts', 'mixes', 'playback-sessions', 'radio'],
]);

/** Under /rest, a browser never logs in by itself, so another website cannot cause a response worth measuring. */
function isCompressible(route = ''): boolean {
  const [, root, subject] = route.split('/');
  return root === 'rest' || (root === 'api' && WITHOUT_SECRETS.has(subject));
}

/** Whether an Accept-Encoding header allows gzip. A weight of zero refuses a coding. */
export function acceptsGzip(header = ''): boolean {
  const codings = header.toLowerCase().replaceAll(/\s/g, '').split(',');
  const named = (name: string): string | undefined => codings.find((coding) => coding.split(';')[0] === name);
  const coding = named('gzip') ?? named('*');
  return coding !== undefined && !/;q=0(\.0*)?$/.test(coding);
}

const TEXT_TYPE = /^(application\/json|text\/(xml|javascript))/;

const isText = (payload: unknown, reply: FastifyReply): payload is string | Buffer =>
  typeof payload === 'string' || (Buffer.isBuffer(payload) && TEXT_TYPE.test(String(reply.getHeader('content-type'))));

/** Fastify's `onSend` hook. zlib works in the thread pool, so other requests go on meanwhile. */
export function compressResponse(
  request: FastifyRequest,
  reply: FastifyReply,
  payload: unknown,
  done: (error: null, payload: unknown) => void,
): void {
  const isLarge = payload instanceof TextStream || (isText(payload, reply) && payload.length >= CHARACTERS_MIN);
  if (!isLarge || !isCompressible(request.routeOptions.url)) return done(null, payload);
  reply.header('vary', [reply.getHeader('vary') ?? [], 'Accept-Encoding'].flat().join(', '));
  if (request.method === 'HEAD' || !acceptsGzip(request.headers['accept-encoding'])) return done(null, payload);

  if (payload instanceof TextStream) {
    reply.header('content-encoding', 'gzip');
    // Fastify watches the last stream, and destroys it if the client leaves.
    const compressed = pipeline(payload, createGzip(GZIP), () => undefined);
    return done(null, compressed);
  }
  gzip(payload, GZIP, (error, compressed) => {
    if (!error) reply.header('content-encoding', 'gzip');
    done(null, error ? payload : compressed);
  });
}
