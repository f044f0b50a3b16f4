// The deltas that are arriving in parts, one file for each origin (delta-file.ts). A complete one is merged in key
// order, because LevelDB rewrites its tables many times over when keys arrive at random.
import { join } from 'node:path';
import { PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import { covers } from '../../lib/protocol/vector.ts';
import { appendDownload, type Download, inKeyOrder, readDownload, type SavedDownload } from './delta-file.ts';
import { readdir, rm, stat } from '../gate/fs.ts';
import type { Merging } from '../operation-batch.ts';

/** A piece is merged in one batch. This must not change, because an interrupted merge resumes by its piece number. */
const OPERATIONS_PER_PIECE = 2_048;
/** A transfer that hasn't advanced for a month is unlikely to be resumed. */
const KEPT_MS = 30 * 24 * 3_600_000;
const PREFIX = 'parts-';

/** The name of an origin's file, as `Merging.aside` holds it. */
export const downloadName = (origin: PeerId): string => PREFIX + origin;
export const isDownload = (aside: string): boolean => aside.startsWith(PREFIX);
export const piecesOf = ({ operations }: SavedDownload): number => Math.ceil(operations / OPERATIONS_PER_PIECE);

interface Reading {
  readonly origin: PeerId;
  readonly source: AsyncGenerator<Operation[]>;
  readonly waiting: Operation[];
  nextPiece: number;
}

export class Downloads {
  readonly #folder: string;
  /** Avoids reading a whole file again after each lost connection. */
  readonly #saved = new Map<PeerId, SavedDownload>();
  #reading: Reading | undefined;

  constructor(folder: string) {
    this.#folder = folder;
  }

  async saved(origin: PeerId): Promise<SavedDownload | undefined> {
    const saved = this.#saved.get(origin) ?? (await readDownload(this.#path(origin)));
    if (saved) this.#saved.set(origin, saved);
    return saved;
  }

  async append(origin: PeerId, download: Download, operations: readonly Operation[]): Promise<SavedDownload> {
    const saved = await appendDownload(this.#path(origin), await this.saved(origin), download, operations);
    this.#saved.set(origin, saved);
    return saved;
  }

  /** Reads the file again, and returns whether it still holds the whole delta that the merge expects. */
  async isWhole({ origin, pieces, vector }: Pick<Merging, 'origin' | 'pieces' | 'vector'>): Promise<boolean> {
    this.#saved.delete(origin);
    const saved = await this.saved(origin).catch(() => undefined);
    return saved !== undefined && piecesOf(saved) === pieces && covers(saved.reached, vector);
  }

  /** Fastest when the pieces are read in order. @throws PeerError BAD_FILE */
  async piece(origin: PeerId, index: number): Promise<Operation[]> {
    if (this.#reading?.origin !== origin || this.#reading.nextPiece > index) {
      await this.close();
      const saved = await this.saved(origin);
      if (!saved) throw new PeerError('BAD_FILE', 'a temporarily stored delta is missing');
      this.#reading = { origin, source: inKeyOrder(this.#path(origin), origin, saved), waiting: [], nextPiece: 0 };
    }
    const reading = this.#reading;
    for (;;) {
      while (reading.waiting.length < OPERATIONS_PER_PIECE) {
        const next = await reading.source.next();
        if (next.done) break;
        for (const operation of next.value) reading.waiting.push(operation);
      }
      const piece = reading.waiting.splice(0, OPERATIONS_PER_PIECE);
      if (reading.nextPiece++ === index) return piece;
    }
  }

  async remove(origin: PeerId): Promise<void> {
    if (this.#reading?.origin === origin) await this.close();
    this.#saved.delete(origin);
    await rm(this.#path(origin), { force: true });
  }

  /** @param kept the name of the file that is being merged */
  async removeAbandoned(kept: string | undefined): Promise<void> {
    for (const name of await readdir(this.#folder).catch(() => [])) {
      const path = join(this.#folder, name);
      if (name !== kept && Date.now() - (await stat(path)).mtimeMs > KEPT_MS) await rm(path, { force: true });
    }
  }

  async close(): Promise<void> {
    await this.#reading?.source.return(undefined);
    this.#reading = undefined;
  }

  #path(origin: PeerId): string {
    return join(this.#folder, downloadName(origin));
  }
}
