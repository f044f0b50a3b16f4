// The web app, as Vite built it into build/web. Everybody gets the same files, on a closed network too: they hold no
// secret, and the app shows the login. All of them are read when somebody opens the first page. So an update of the
// program does not change them under a page that is open.
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, extname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { FastifyInstance } from 'fastify';
import { PeerError } from '../../../lib/errors.ts';
import { LAUNCHER_ADDRESSES } from '../../../lib/second-address.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';

/** Scripts and styles come from here alone. Music, covers and answers also come from other machines of the house.
 *  Machines have any address and port, and more of them join while a page is open, so a list would be too short. */
const ELSEWHERE = ['connect-src', 'img-src', 'media-src'].map((kind) => `${kind} 'self' blob: http:`).join('; ');

export const SECURITY_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy':
    `default-src 'self'; ${ELSEWHERE}; ` +
    "base-uri 'none'; form-action 'self'; frame-ancestors 'none'; object-src 'none'",
  // An open network answers everybody. This header keeps pages of other sites from embedding the answers.
  'cross-origin-resource-policy': 'same-origin',
  'cross-origin-opener-policy': 'same-origin',
  'referrer-policy': 'no-referrer',
  // Browsers would otherwise look up the hosts of links, such as the wishlist's shops, before anyone follows them.
  'x-dns-prefetch-control': 'off',
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
};

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.webmanifest': 'application/manifest+json',
};

const APP = '/index.html';
/** Opens the app or the downloads, whichever is within reach (web/offline/launcher.ts). */
const LAUNCHER = '/launcher.html';
/** Vite puts a hash of the content into the names of these files. */
const HASHED = '/assets/';
/** Addresses that no page of the app has. A script that is missing must not be answered with the app either. */
const NO_PAGE = /^\/(api|assets|play|rest)(\/|$)/;

interface File {
  readonly type: string;
  readonly etag: string;
  readonly bytes: Buffer;
  readonly zipped: Buffer;
}

/** The package's build/web folder. Throws NOT_FOUND. */
function webFolder(): string {
  for (let folder = dirname(fileURLToPath(import.meta.url)); folder !== dirname(folder); folder = dirname(folder)) {
    const web = join(folder, 'build', 'web');
    if (existsSync(join(folder, 'package.json')) && existsSync(join(web, 'index.html'))) return web;
  }
  throw new PeerError('NOT_FOUND', 'the web app is missing from this installation; in a clone, build it with `npm run build`');
}

async function filesBelow(folder: string): Promise<string[]> {
  const paths: string[] = [];
  for (const entry of await entriesOf(folder)) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) paths.push(...(await filesBelow(path)));
    else if (entry.isFile()) paths.push(path);
  }
  return paths;
}

async function readFiles(folder: string): Promise<ReadonlyMap<string, File>> {
  const files = (await filesBelow(folder)).map(async (path): Promise<[string, File]> => {
    const bytes = await readFile(path);
    const etag = `W/"${createHash('sha256').update(bytes).digest('base64url').slice(0, 22)}"`;
    const zipped = await promisify(gzip)(bytes, { level: 9 });
    const type = TYPES[extname(path)] ?? 'application/octet-stream';
    return [`/${relative(folder, path).split(sep).join('/')}`, { type, etag, bytes, zipped }];
  });
  return new Map(await Promise.all(files));
}

/** The launcher has its script inline, and runs the app from the browser's storage. The app may load it in a frame. */
function launcherHeaders({ bytes }: File): Record<string, string> {
  const [, script = ''] = /<script type="module">(.*)<\/script>/s.exec(String(bytes)) ?? [];
  const sources = `script-src 'sha256-${createHash('sha256').update(script).digest('base64')}' blob:; style-src blob:`;
  return {
    'cache-control': 'private, max-age=31536000',
    'content-security-policy': `${SECURITY_HEADERS['content-security-policy']}; ${sources}`.replace("ancestors 'none'", "ancestors 'self'"),
    'x-frame-options': 'SAMEORIGIN',
  };
}

/** Serves the files, and the app at every address that is none of them and no API. */
export function registerPage(app: FastifyInstance): void {
  let reading: Promise<ReadonlyMap<string, File>> | undefined;
  const read = async (): Promise<ReadonlyMap<string, File>> => {
    reading ??= readFiles(webFolder());
    // After a failure the next visitor has them read anew.
    reading.catch(() => (reading = undefined));
    return reading;
  };
  app.get('/*', async (request, reply) => {
    const path = `/${(request.params as { readonly '*': string })['*']}`;
    const files = await read();
    // `Vary` leaves these headers out on purpose: the browser's cache is meant to open the launcher in place of the app.
    const { 'x-launcher': isAsked = request.headers.cookie?.includes('spotify-peer-launcher=') } = request.headers;
    const launcher = LAUNCHER_ADDRESSES.includes(request.url) && isAsked ? files.get(LAUNCHER) : undefined;
    if (launcher) return reply.headers(launcherHeaders(launcher)).type(launcher.type).send(launcher.bytes);
    const file = files.get(path) ?? (NO_PAGE.test(path) ? undefined : files.get(APP));
    if (file === undefined) return reply.callNotFound();
    const { type, etag, bytes, zipped } = file;
    const cache = path.startsWith(HASHED) ? 'public, max-age=31536000, immutable' : 'no-cache';
    reply.headers({ 'cache-control': cache, etag, vary: 'Accept-Encoding' });
    if (request.headers['if-none-match']?.includes(etag)) return reply.code(304).send();
    reply.type(type);
    if (!/\bgzip\b/.test(request.headers['accept-encoding'] ?? '')) return reply.send(bytes);
    return reply.header('content-encoding', 'gzip').send(zipped);
  });
}
