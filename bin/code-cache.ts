// Loads a CommonJS bundle with the bytecode of an earlier run. Node's own compile cache lacks the functions that are
// compiled on their first call, which are most of what a start runs.
import { isAscii } from 'node:buffer';
import { closeSync, fstatSync, openSync, readFileSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

const CHECKSUM_BYTES = 4;
const WRITABLE_BY_OTHERS = 0o022;
/** The cache isn't written if the disk has less free space than this, which is left to the database. */
const FREE_BYTES_MIN = 256 * 2 ** 20;
/** The checksum covers the bytecode and the build of Node, because V8 would crash on damaged bytecode, and doesn't
 *  notice every difference between two builds. */
const checksumOf = (bytes: Uint8Array): number => crc32(bytes, crc32(JSON.stringify([process.versions, process.arch])));

/** Returns the bytecode of each script, or nothing if the file is missing or can't be trusted. */
function readCache(path: string): Map<string, Uint8Array> {
  let file: number | undefined;
  try {
    file = openSync(path, 'r');
    const { uid, mode } = fstatSync(file);
    // Anyone who can write the file could run code as this user.
    if (process.geteuid && (uid !== process.geteuid() || mode & WRITABLE_BY_OTHERS)) return new Map();

    const bytes = readFileSync(file);
    const body = bytes.subarray(CHECKSUM_BYTES);
    return bytes.readUInt32BE() === checksumOf(body) ? (deserialize(body) as Map<string, Uint8Array>) : new Map();
  } catch {
    return new Map();
  } finally {
    if (file !== undefined) closeSync(file);
  }
}

export class CodeCache {
  readonly #path: string;
  readonly #saved: Map<string, Uint8Array>;
  readonly #scripts = new Map<string, Script>();
  readonly #modules = new Map<string, { exports: unknown }>();

  constructor(path: string) {
    this.#path = path;
    this.#saved = readCache(path);
  }

  /** Runs a file once and returns its exports. The file holds one function, as scripts/bundle.mjs writes it. */
  load(file: string): unknown {
    const loaded = this.#modules.get(file);
    if (loaded) return loaded.exports;

    const run = this.#compile(file).runInThisContext() as (...parameters: unknown[]) => void;
    const requirePackage = createRequire(file);
    const require = (id: string): unknown =>
      id.startsWith('./') ? this.load(join(dirname(file), id)) : requirePackage(id);

    const module = { exports: {} };
    this.#modules.set(file, module);
    try {
      run(module.exports, require, module, file, (name: string) => import(name));
    } catch (error) {
      this.#modules.delete(file);
      throw error;
    }
    return module.exports;
  }

  #compile(filename: string): Script {
    const source = readFileSync(filename);
    // The key includes a checksum, because V8 accepts the bytecode of any source that has the same length.
    const key = `${filename} ${crc32(source)}`;
    const text = source.toString(isAscii(source) ? 'latin1' : 'utf8');
    const script = new Script(text, { filename, cachedData: this.#saved.get(key) });
    this.#scripts.set(key, script);
    return script;
  }

  /** Saves everything that has been compiled so far, unless the first file came from the cache. Call it once. */
  save(): void {
    this.#saved.clear();
    const [main] = this.#scripts.values();
    if (main?.cachedDataRejected === false) return;

    const body = serialize(new Map([...this.#scripts].map(([key, script]) => [key, script.createCachedData()])));
    const bytes = Buffer.concat([Buffer.alloc(CHECKSUM_BYTES), body]);
    bytes.writeUInt32BE(checksumOf(body));

    try {
      rmSync(this.#path, { force: true });
      const { bavail, bsize } = statfsSync(dirname(this.#path));
      if (bavail * bsize < FREE_BYTES_MIN) return;
      writeFileSync(this.#path, bytes, { flag: 'wx', mode: 0o600 });
    } catch {
      // A missing or partial cache only makes the next start slower.
    }
  }
}
