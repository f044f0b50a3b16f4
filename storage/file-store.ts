// What this machine knows of its own files: the scanner's memory, and where the parts of a song lie on this disk.
//   files      path -> [size, mtime, inode, problem, [song, file, description], ctime, how its tags were read, disk,
//              stamp of the folder's cue sheets, whether it has a row in `cues`, whether it is damaged]
//   cues       path -> [[description of a cue track, ...], [[path, problem], ...]]; separate, because released versions
//              cannot read long rows in `files`
//   places     `payload-or-file-id \0 path` -> nothing: which paths hold it
//   manifests  payload -> chunk hashes
//   damaged    path -> nothing: the files that are damaged
// Local and never replicated. Written unsynced: whatever a power cut takes, the next scan finds again. The same goes for a row
// that cannot be read any more: it is dropped, and its file is read anew.
import { sep } from 'node:path';
import { LRUCache } from 'lru-cache';
import { checker } from '../lib/check.ts';
import { decode, encode } from '../lib/codec.ts';
import { PeerError } from '../lib/errors.ts';
import { type FileId, idToBytes, type PayloadId, type SongId } from '../lib/ids.ts';
import { CUE_SHEETS_PER_FOLDER_MAX, CUE_TRACKS_MAX, VALUE_BYTES_MAX } from '../lib/limits.ts';
import { decodeHolding, encodeHolding, type FileDescription } from '../lib/music/song.ts';
import { type Database, type Section, section, written } from './database.ts';
import type { LocalIndex, StoredFile } from './local-files.ts';
import type { CueTracks } from './scanner/cue/cue-tracks.ts';
import type { FileStore as ScannerFiles, KnownFile } from './scanner/known-files.ts';

const check = checker('BAD_FILE');
const ROW_BYTES_MAX = VALUE_BYTES_MAX + 8_192;
const CUE_ROW_BYTES_MAX = (CUE_TRACKS_MAX + CUE_SHEETS_PER_FOLDER_MAX) * ROW_BYTES_MAX;
const NOTHING = new Uint8Array();
const READ_AT_ONCE = 512;
const LOOKUPS_KEPT = 1_024;

const encodeFile = ({ sizeBytes, mtimeMs, ctimeMs, inode, problem, description, ...file }: KnownFile): Buffer =>
  encode([
    sizeBytes,
    mtimeMs,
    inode,
    problem,
    description && [idToBytes(description.song), idToBytes(description.file), encodeHolding(description)],
    ctimeMs,
    file.readAs,
    file.disk,
    file.sheetStamp ?? null,
    file.cue !== undefined,
    file.isDamaged === true,
  ]);

const encodeCue = ({ tracks, problems }: CueTracks): Buffer =>
  encode([tracks.map(encodeHolding), problems.map(({ path, reason }) => [Buffer.from(path, 'utf16le'), reason])]);

function decodeCue(whole: FileDescription, row: Uint8Array): CueTracks {
  const [tracks, problems] = check.list(decode(row, { bytesMax: CUE_ROW_BYTES_MAX, code: 'BAD_FILE' }), 2);
  return {
    tracks: check.list(tracks).map((value) => decodeHolding(whole, check.bytes(value, { atMost: VALUE_BYTES_MAX }))),
    problems: check.list(problems).map((problem) => {
      const [path, reason] = check.list(problem, 2);
      // UTF-16 preserves the lone surrogates that stand for the bytes of a name that is not UTF-8.
      const name = Buffer.from(check.bytes(path, { atMost: ROW_BYTES_MAX })).toString('utf16le');
      return { path: name, reason: String(reason) };
    }),
  };
}

interface FileRow {
  readonly file: KnownFile;
  readonly hasCue: boolean;
}

function decodeFile(path: string, row: Uint8Array): FileRow {
  const [sizeBytes, mtimeMs, inode, problem, described, ctimeMs = 0, readAs = '', disk = '', ...later] =
    check.list(decode(row, { bytesMax: ROW_BYTES_MAX, code: 'BAD_FILE' }), 5);
  const [sheetStamp, hasCue, isDamaged] = later;
  const description = described === null ? null : decodeDescription(described);
  const file = {
    path,
    sizeBytes: check.count(sizeBytes),
    mtimeMs: Number(mtimeMs),
    ctimeMs: Number(ctimeMs),
    inode: Number(inode),
    readAs: String(readAs),
    disk: String(disk),
    problem: description ? null : String(problem),
    description,
    ...(typeof sheetStamp === 'number' && { sheetStamp }),
    ...(isDamaged === true && { isDamaged }),
  };
  return { file, hasCue: hasCue === true };
}

function decodeDescription(described: unknown): FileDescription {
  const [song, file, value] = check.list(described, 3);
  return decodeHolding({ song: check.id<SongId>(song), file: check.id<FileId>(file) }, check.bytes(value, { atMost: VALUE_BYTES_MAX }));
}

/** @returns undefined for a row that a damaged disk or another version wrote */
function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof PeerError) return undefined;
    throw error;
  }
}

export class FileStore implements ScannerFiles, LocalIndex {
  readonly #database: Database;
  readonly #files: Section;
  readonly #cues: Section;
  readonly #places: Section;
  readonly #manifests: Section;
  readonly #damaged: Section;
  readonly #damageListeners = new Set<() => void>();
  /** Looked up lately: every chunk of a song asks again. */
  readonly #kept = new LRUCache<PayloadId | FileId, readonly StoredFile[]>({ max: LOOKUPS_KEPT });
  /** Counts changes. */
  #version = 0;

  constructor(database: Database) {
    this.#database = database;
    this.#files = section(database, 'files');
    this.#cues = section(database, 'cues');
    this.#places = section(database, 'places');
    this.#manifests = section(database, 'manifests');
    this.#damaged = section(database, 'damaged');
  }

  /** Drops the rows that cannot be read: whoever asks for all files then reads those anew. */
  async *all(): AsyncGenerator<KnownFile> {
    const unreadable = new Set<string>();
    const rows = this.#files.iterator();
    try {
      for (let some = await rows.nextv(READ_AT_ONCE); some.length > 0; some = await rows.nextv(READ_AT_ONCE)) {
        for (const [path, row] of some) {
          const found = ifReadable(() => decodeFile(path, row));
          if (found) yield found.hasCue ? await this.#withCue(found.file) : found.file;
          else unreadable.add(path);
        }
      }
    } finally {
      await rows.close();
    }
    if (unreadable.size > 0) await this.#drop(unreadable);
  }

  /** Paths of all files, some at a time. Their rows are not read, which takes ten times as long. */
  async *paths(): AsyncGenerator<string[]> {
    const keys = this.#files.keys();
    try {
      for (let some = await keys.nextv(READ_AT_ONCE); some.length > 0; some = await keys.nextv(READ_AT_ONCE)) yield some;
    } finally {
      await keys.close();
    }
  }

  /** The next paths in order. Unlike `paths`, this holds no snapshot of the database during a long pass. */
  pathsAfter(path: string, limit: number): Promise<string[]> {
    return this.#files.keys({ gt: path, limit }).all();
  }

  damagedPaths(): Promise<string[]> {
    return this.#damaged.keys().all();
  }

  /** Calls the listener when a file becomes damaged, and when a damaged one changes or goes. */
  onDamageChange(listener: () => void): () => void {
    this.#damageListeners.add(listener);
    return () => void this.#damageListeners.delete(listener);
  }

  /** Whether any known file is in this folder or below it. */
  async hasFilesIn(folder: string): Promise<boolean> {
    const prefix = folder.endsWith(sep) ? folder : folder + sep;
    const [first] = await this.#files.keys({ gte: prefix, limit: 1 }).all();
    return first?.startsWith(prefix) ?? false;
  }

  async get(path: string): Promise<KnownFile | undefined> {
    const row = await this.#files.get(path);
    const found = row && ifReadable(() => decodeFile(path, row));
    return found?.hasCue ? this.#withCue(found.file) : found?.file;
  }

  /** If the cue tracks cannot be decoded, the file is marked so that its tags and sheets are read again. */
  async #withCue(file: KnownFile): Promise<KnownFile> {
    const { path, description } = file;
    const row = await this.#cues.get(path);
    const cue = row && description && ifReadable(() => decodeCue(description, row));
    return cue ? { ...file, cue } : { ...file, readAs: '' };
  }

  async put(file: KnownFile, manifest: Uint8Array | null): Promise<void> {
    const before = await this.get(file.path);
    const orphan = await this.#orphanOf(before, file.description?.payload);
    const batch = this.#database.batch();
    this.#unplace(batch, before);
    if (orphan) batch.del(orphan, { sublevel: this.#manifests });
    if (file.description) {
      const { payload, file: id } = file.description;
      batch.put(place(payload, file.path), NOTHING, { sublevel: this.#places });
      batch.put(place(id, file.path), NOTHING, { sublevel: this.#places });
      if (manifest) batch.put(payload, manifest, { sublevel: this.#manifests });
    }
    if (file.cue) batch.put(file.path, encodeCue(file.cue), { sublevel: this.#cues });
    if (file.isDamaged) batch.put(file.path, NOTHING, { sublevel: this.#damaged });
    batch.put(file.path, encodeFile(file), { sublevel: this.#files });
    await written(this.#database, () => batch.write());
    this.#forget(before?.description, file.description);
    if (before?.isDamaged || file.isDamaged) for (const listener of this.#damageListeners) listener();
  }

  async delete(path: string): Promise<void> {
    const before = await this.get(path);
    if (!before) return;
    const orphan = await this.#orphanOf(before);
    const batch = this.#database.batch();
    this.#unplace(batch, before);
    if (orphan) batch.del(orphan, { sublevel: this.#manifests });
    batch.del(path, { sublevel: this.#files });
    await written(this.#database, () => batch.write());
    this.#forget(before.description);
    if (before.isDamaged) for (const listener of this.#damageListeners) listener();
  }

  /** The files of this disk that hold a payload. */
  async pathsOf(payload: PayloadId): Promise<readonly StoredFile[]> {
    return this.#stored(payload);
  }

  async pathsOfFile(file: FileId): Promise<readonly StoredFile[]> {
    return this.#stored(file);
  }

  /** Every path of this disk that has these bytes. Their names and cue sheets can describe them differently. */
  async copiesOf(file: FileId): Promise<KnownFile[]> {
    const copies: KnownFile[] = [];
    for (const { path } of await this.#stored(file)) {
      const known = await this.get(path);
      if (known?.description?.file === file) copies.push(known);
    }
    return copies;
  }

  async manifestOf(payload: PayloadId): Promise<Uint8Array | null> {
    return (await this.#manifests.get(payload)) ?? null;
  }

  async #stored(id: PayloadId | FileId): Promise<readonly StoredFile[]> {
    const known = this.#kept.get(id);
    if (known) return known;
    const version = this.#version;
    const files = await this.#read(id);
    // what changed while it was read is read again the next time
    if (version === this.#version) this.#kept.set(id, files);
    return files;
  }

  async #read(id: PayloadId | FileId): Promise<readonly StoredFile[]> {
    const files: StoredFile[] = [];
    for await (const row of this.#places.keys({ gte: `${id}\0`, lt: `${id}\x01` })) {
      const file = await this.get(row.slice(id.length + 1));
      // a place may outlive what it speaks of, where a row could not be read
      if (!file?.description || (file.description.payload !== id && file.description.file !== id)) continue;
      const { path, sizeBytes, mtimeMs, inode, description } = file;
      const { prefixBytes, payloadBytes, suffixBytes, prefixHash: prefix, suffixHash: suffix } = description;
      const edgeHashes = { prefix, suffix };
      files.push({ path, sizeBytes, mtimeMs, inode, prefixBytes, payloadBytes, suffixBytes, edgeHashes });
    }
    return files;
  }

  #forget(...descriptions: readonly (FileDescription | null | undefined)[]): void {
    this.#version += 1;
    for (const description of descriptions) {
      if (!description) continue;
      this.#kept.delete(description.payload);
      this.#kept.delete(description.file);
    }
  }

  #unplace(batch: Batch, file: KnownFile | undefined): void {
    if (!file?.description) return;
    if (file.cue) batch.del(file.path, { sublevel: this.#cues });
    if (file.isDamaged) batch.del(file.path, { sublevel: this.#damaged });
    batch.del(place(file.description.payload, file.path), { sublevel: this.#places });
    batch.del(place(file.description.file, file.path), { sublevel: this.#places });
  }

  /** @returns the payload of a file that goes or becomes `next`, if no other path holds it: nobody needs its manifest then */
  async #orphanOf(file: KnownFile | undefined, next?: PayloadId): Promise<PayloadId | undefined> {
    if (!file?.description || file.description.payload === next) return undefined;
    const { payload } = file.description;
    const others = (await this.#read(payload)).filter(({ path }) => path !== file.path);
    return others.length === 0 ? payload : undefined;
  }

  /** What an unreadable row said is not known, so all places are gone through for its path; this hardly ever happens. */
  async #drop(paths: ReadonlySet<string>): Promise<void> {
    const batch = this.#database.batch();
    for await (const row of this.#places.keys()) {
      if (paths.has(row.slice(row.indexOf('\0') + 1))) batch.del(row, { sublevel: this.#places });
    }
    for (const path of paths) {
      for (const sublevel of [this.#files, this.#cues, this.#damaged]) batch.del(path, { sublevel });
    }
    // a disk that takes no writes keeps the rows, and they are passed over again
    await written(this.#database, () => batch.write()).catch(() => undefined);
    this.#version += 1;
    this.#kept.clear();
  }
}

type Batch = ReturnType<Database['batch']>;

const place = (id: PayloadId | FileId, path: string): string => `${id}\0${path}`;
