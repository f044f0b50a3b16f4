// Uploads files and folders to an inbox (a music folder that accepts uploads), and waits until they are verified in two
// places.
import { createReadStream } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { UploadError, uploadFiles, type UploadTransport } from '../../../lib/api/upload-client.ts';
import { UPLOAD_FILES_MAX } from '../../../lib/api/upload-limits.ts';
import type { OfferedFile, UploadJson } from '../../../lib/api/uploads.ts';
import { codeOf, type ErrorCode, messageOf, PeerError } from '../../../lib/errors.ts';
import { FOLDERS_BELOW_SHELF_MAX, fromShelf } from '../../../storage/library/spoken/shelves.ts';
import { Client } from '../../client.ts';
import { dataFolder } from '../../options/data-folder.ts';
import type { ProfileOptions } from '../../options/profile.ts';
import { print } from '../../output/print.ts';
import { progressLine } from '../../output/progress-line.ts';
import { formatBytes, printable } from '../../output/text.ts';
import { resultLines, safetyLines } from '../../output/upload.ts';
import { profileOf } from '../../resolve/person.ts';
import { listUploads, undo } from './recent-uploads.ts';

const POLL_MS = 500;
/** How long an upload keeps trying to reconnect before it fails. */
const PATIENCE_MS = 120_000;

interface UploadOptions extends ProfileOptions {
  readonly json?: boolean;
  readonly wait: boolean;
  readonly to?: string;
  readonly list?: boolean;
  readonly undo?: string;
}

interface LocalFile extends OfferedFile {
  readonly onDisk: string;
}

/** The folders that are sent along with a path. Those from a nearby Audiobooks or Podcasts on may be a book's only sign. */
function foldersAbove(path: string, areNeighbours: boolean): string[] {
  const folders = dirname(path).split(sep);
  const shelved = fromShelf(folders.slice(-FOLDERS_BELOW_SHELF_MAX - 1));
  // Files from different folders are kept apart, so that each album gets its own cover.
  return shelved.length > 0 || areNeighbours ? shelved : [basename(dirname(path))];
}

/** Lists the given files and those in the given folders. A file that links lead to twice is listed once. */
async function filesOf(typed: readonly string[]): Promise<LocalFile[]> {
  if (typed.includes('')) throw new PeerError('BAD_USAGE', 'a path is empty; check that any variable you used is set');

  const files: LocalFile[] = [];
  const seen = new Set<string>();

  async function add(onDisk: string, path: string): Promise<void> {
    try {
      const real = await realpath(onDisk);
      const stats = await stat(onDisk);
      if (seen.has(real) || files.length > UPLOAD_FILES_MAX) return;
      seen.add(real);
      if (stats.isFile()) files.push({ onDisk, path, bytes: stats.size, modifiedMs: stats.mtimeMs });
      if (stats.isDirectory())
        for (const name of (await readdir(onDisk)).sort()) await add(join(onDisk, name), `${path}/${name}`);
    } catch (error) {
      if (error instanceof PeerError) throw error;
      if (codeOf(error) === 'ENOENT') throw new PeerError('NOT_FOUND', `${printable(onDisk)} does not exist`);
      throw new PeerError('UNREADABLE', `cannot read ${printable(onDisk)} (${codeOf(error)})`);
    }
  }

  const paths = typed.map((path) => resolve(path));
  const areNeighbours = new Set(paths.map(dirname)).size === 1;
  for (const path of paths) await add(path, [...foldersAbove(path, areNeighbours), basename(path)].join('/'));
  if (files.length === 0) throw new PeerError('NOT_FOUND', 'there are no files to upload');
  return files;
}

/** Sends the requests of an upload. Sending a piece of a file fails if the file has changed since it was listed. */
const transportOf =
  (client: Client): UploadTransport<LocalFile> =>
  async ({ method, path, json, piece }) => {
    if (!piece) return client.exchange({ method, path }, json);
    const { file, start, end } = piece;
    const stream = createReadStream(file.onDisk, { start, end: end - 1 });
    const response = await client
      .exchange({ method, path }, stream)
      .catch((error: unknown) => {
        throw stream.errored ? new UploadError('UNREADABLE', `cannot read ${file.onDisk} (${codeOf(error)})`) : error;
      })
      .finally(() => stream.destroy());

    const now = await stat(file.onDisk).catch(() => undefined);
    if (now?.size === file.bytes && now.mtimeMs === file.modifiedMs) return response;
    throw new UploadError('FILE_CHANGED', `${file.onDisk} changed during the upload; upload it again`);
  };

async function inboxNamed(client: Client, name: string): Promise<string> {
  const { inboxes } = await client.api('GET /api/uploads');
  const [inbox, other] = inboxes.filter((one) => one.name.toLowerCase() === name.toLowerCase() || one.id === name);
  if (other) throw new PeerError('BAD_USAGE', `several computers have that name; use an ID such as ${other.id}`);
  if (inbox) return inbox.id;
  throw new PeerError('NOT_FOUND', `no online computer called ${printable(name)} accepts uploads`);
}

export async function upload(typed: readonly string[], options: UploadOptions): Promise<void> {
  if ([typed.length > 0, options.list, options.undo !== undefined].filter(Boolean).length !== 1)
    throw new PeerError('BAD_USAGE', 'specify either the files to upload, --list or --undo ID');
  if (options.to !== undefined && typed.length === 0) throw new PeerError('BAD_USAGE', '--to only works with files');
  if (options.list) return listUploads(options);
  if (options.undo !== undefined) return undo(options.undo, options);

  const files = await filesOf(typed);
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);

  const progress = progressLine(process.stderr);
  const report = (lines: readonly string[]): void => {
    progress.clear();
    if (!options.json) for (const line of lines) print(printable(line));
  };

  let result: UploadJson;
  let lostAt: number | undefined;
  try {
    result = await uploadFiles({
      profile,
      files,
      inbox: options.to === undefined ? undefined : await inboxNamed(client, options.to),
      send: transportOf(client),
      onProgress: ({ state, sentBytes, totalBytes }) => {
        lostAt = state === 'waiting' ? (lostAt ?? performance.now()) : undefined;
        if (lostAt !== undefined && performance.now() - lostAt > PATIENCE_MS)
          throw new PeerError(
            'NO_PEER',
            'the computer that stores the upload is not responding; run the same command later to continue',
          );
        const doing = { sending: 'Uploading', waiting: 'Reconnecting', checking: 'Checking' }[state];
        progress.show(`${doing}: ${formatBytes(sentBytes)} of ${formatBytes(totalBytes)}`);
      },
    });
    report(resultLines(result));

    while (options.wait && result.isCopying) {
      progress.show('Waiting for a second computer to verify its copy. Press Ctrl+C to stop waiting.');
      await sleep(POLL_MS);
      result = await client.api('GET /api/uploads/:id', { params: { id: result.id } });
    }
  } catch (error) {
    progress.clear();
    if (!(error instanceof UploadError)) throw error;
    // The API's message for a full disk speaks of "this computer".
    const message = error.code === 'DISK_FULL' ? 'the disk for uploads is full; free up space on it' : messageOf(error);
    throw new PeerError(error.code as ErrorCode, printable(message));
  }

  report(safetyLines(result));
  if (options.json) process.stdout.write(`${JSON.stringify(result)}\n`);
  if (result.songs === 0)
    throw new PeerError('NOT_AUDIO', 'nothing was added, because none of the files is playable music');
  if (result.results.some(({ reason }) => reason === 'bad-audio'))
    throw new PeerError('BAD_FILE', 'some audio files were skipped; replace or convert them, and upload them again');
}
