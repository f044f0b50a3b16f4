// The file calls that a gate (gate.ts) can make, in a form that can be sent to another thread. Each occupies one
// thread.
import * as fs from 'node:fs';
import * as promises from 'node:fs/promises';

const BY_DESCRIPTOR = [
  ...['open', 'close', 'read', 'write', 'fstat', 'fsync', 'fdatasync'],
  ...['ftruncate', 'futimes', 'fchmod', 'fchown'],
] as const;
const DESCRIPTOR_CALLS: ReadonlySet<string> = new Set(BY_DESCRIPTOR);

type Lookup = 'access' | 'lstat' | 'readdir' | 'readFile' | 'readlink' | 'realpath' | 'stat' | 'statfs';
export type PathCall = Lookup | 'link' | 'mkdir' | 'mkdtemp' | 'rename' | 'rmdir' | 'unlink';

export interface Call {
  readonly name: PathCall | (typeof BY_DESCRIPTOR)[number];
  readonly args: readonly unknown[];
  /** Whether it may wait for earlier writes to reach the disk. */
  readonly isFlush?: boolean;
}

type Functions = Record<string, (...args: unknown[]) => unknown>;

/** Makes a call in Node's thread pool. */
export function callInPool({ name, args }: Call): Promise<unknown> {
  if (!DESCRIPTOR_CALLS.has(name)) return (promises as unknown as Functions)[name]!(...args) as Promise<unknown>;
  return new Promise((resolve, reject) => {
    (fs as unknown as Functions)[name]!(...args, (error: unknown, value: unknown) =>
      error ? reject(error) : resolve(value),
    );
  });
}

/** Makes a call that blocks this thread. */
export function callHere({ name, args }: Call): unknown {
  if (name === 'realpath') return Reflect.apply(fs.realpathSync.native, fs, args);
  return (fs as unknown as Functions)[`${name}Sync`]!(...args);
}

const KINDS = ['isFile', 'isDirectory', 'isSymbolicLink', 'isFIFO', 'isSocket', 'isBlockDevice', 'isCharacterDevice'];

/** Stats and folder entries lose their methods between threads, and errors lose their codes. */
export function pack(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(pack);
  if (value instanceof Error) return { ...value, message: value.message };
  if (!(value instanceof Object && 'isFile' in value)) return value;
  const { atime, mtime } = value as fs.Stats;
  return { ...value, atime, mtime, kind: KINDS.find((kind) => (value as unknown as Functions)[kind]!()) };
}

export function unpack(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(unpack);
  if (value instanceof Uint8Array) return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
  if (!(value instanceof Object && 'kind' in value)) return value;
  const methods = Object.fromEntries(KINDS.map((kind) => [kind, () => kind === value.kind]));
  return { ...value, ...methods, ...('name' in value && { name: unpack(value.name) }) };
}
