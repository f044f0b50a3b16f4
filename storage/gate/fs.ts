// Stands in for node:fs/promises. A call on a path behind a gate (gate.ts), such as that of a music folder or backup
// disk, passes through that gate, which gives it a deadline, so it may also fail with NotResponding. Other paths go
// straight to Node. This file also hides the ways in which Windows differs.
import type { MakeDirectoryOptions, PathLike, Stats } from 'node:fs';
import * as direct from 'node:fs/promises';
import { sep } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import { callHere, callInPool, type PathCall } from './calls.ts';
import type { Gate } from './gate.ts';
import { type FileHandle, GatedFile } from './gated-file.ts';
import { gateOf } from './gates.ts';
import { outlastingLocks, RENAME_LOCKED } from './locks.ts';

export type { FileHandle };
export { constants } from 'node:fs/promises';

/** A buffer holds a name that isn't valid UTF-8. */
type Path = string | Buffer;
type Piece = string | Uint8Array;

const BLOCK_BYTES = 256 * 1024;
export const BLOCK_BYTES_MAX = 1024 * 1024;
const SPARE_BUFFERS_MAX = 4;
/** A new buffer for each block would cause a full garbage collection every few megabytes. */
const spareBuffers: Buffer[] = [];

let routeOf: (path: PathLike) => Pick<Gate, 'run'> | undefined = gateOf;

/** Tests use this to follow another system's rules. */
export function routeCalls(route: typeof routeOf): void {
  routeOf = route;
}

/** Makes every call block this thread. Workers have no gates, and share Node's pool with the main thread. */
export function useBlockingCalls(): void {
  routeOf = () => ({ run: async (call) => callHere(call) });
}

/** Wraps a call so that it uses the gate of its path. With `hasTarget`, the gate of the second path is preferred. */
function gated<Name extends PathCall>(name: Name, { hasTarget = false } = {}): (typeof direct)[Name] {
  const call = (...args: PathLike[]): Promise<unknown> => {
    const gate = (hasTarget && routeOf(args[1]!)) || routeOf(args[0]!);
    return gate ? gate.run({ name, args }) : callInPool({ name, args });
  };
  return call as (typeof direct)[Name];
}

export const access = gated('access');
export const link = outlastingLocks(gated('link', { hasTarget: true }));
export const lstat = gated('lstat');
export const mkdtemp = gated('mkdtemp');
export const readdir = gated('readdir');
export const readFile = outlastingLocks(gated('readFile'));
export const realpath = gated('realpath');
export const renameAtOnce = gated('rename', { hasTarget: true });
export const rename = outlastingLocks(renameAtOnce, RENAME_LOCKED);
export const rmdir = gated('rmdir');
export const stat = gated('stat');
export const statfs = gated('statfs');
export const unlink = outlastingLocks(gated('unlink'));

/** `lstat` through the gate of the entry's folder. A link's own gate is that of the disk that it leads to. */
export function lstatIn(folder: Path, entry: Path): Promise<Stats> {
  const call = { name: 'lstat', args: [entry] } as const;
  return (routeOf(folder)?.run(call) ?? callInPool(call)) as Promise<Stats>;
}

/** Fails with EEXIST for every folder that exists. Windows has other codes for a drive's root, and on some shares. */
export async function mkdir(path: PathLike, options: MakeDirectoryOptions = {}): Promise<unknown> {
  try {
    return await gated('mkdir')(path, options);
  } catch (error) {
    if (!['EACCES', 'EINVAL', 'EISDIR', 'EPERM', 'UNKNOWN'].includes(codeOf(error) ?? '')) throw error;
    if (!(await stat(path).catch(() => undefined))?.isDirectory()) throw error;
    if (options.recursive) return undefined;
    throw Object.assign(error as Error, { code: 'EEXIST' });
  }
}

export const open = outlastingLocks(openAtOnce);

async function openAtOnce(path: PathLike, flags: string | number = 'r', mode = 0o666): Promise<FileHandle> {
  const gate = routeOf(path);
  if (!gate) return direct.open(path, flags, mode);
  return new GatedFile(gate, (await gate.run({ name: 'open', args: [path, flags, mode] })) as number);
}

/** Reads a whole file in blocks. Each is only valid until the next is requested, so copy any that you keep. */
export async function* blocksOf(path: Path, blockBytes = BLOCK_BYTES): AsyncGenerator<Buffer> {
  await using file = await open(path);
  const buffer = spareBuffers.pop() ?? Buffer.allocUnsafe(BLOCK_BYTES_MAX);
  for (;;) {
    const { bytesRead } = await file.read(buffer, 0, blockBytes, null);
    if (bytesRead === 0) break;
    yield buffer.subarray(0, bytesRead);
  }
  // A failure skips this, because a read or write that timed out may still be using the buffer.
  if (spareBuffers.length < SPARE_BUFFERS_MAX) spareBuffers.push(buffer);
}

export async function writeFile(
  path: Path,
  contents: Piece | Iterable<Piece> | AsyncIterable<Piece>,
  options: { readonly flag?: string; readonly mode?: number } = {},
): Promise<void> {
  await using file = await open(path, options.flag ?? 'w', options.mode);
  const isOnePiece = typeof contents === 'string' || contents instanceof Uint8Array;
  for await (const piece of isOnePiece ? [contents] : contents) await file.appendFile(piece);
}

/** Node's own `rm` works on all entries of a folder at once, which could block every thread. */
export async function rm(path: Path, { force = false, recursive = false } = {}): Promise<void> {
  if (!routeOf(path)) return outlastingLocks(direct.rm)(path, { force, recursive });
  try {
    if (!(await lstat(path)).isDirectory() || !recursive) return await unlink(path);
    for (const name of await readdir(path, 'buffer'))
      await rm(Buffer.concat([Buffer.from(path), Buffer.from(sep), name]), { force: true, recursive });
    await rmdir(path);
  } catch (error) {
    if (!force || codeOf(error) !== 'ENOENT') throw error;
  }
}
