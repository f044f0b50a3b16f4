// Reads companions, which are the pictures and lyrics that belong to a song. They come from beside a local file, from
// the cache, or else from a computer that has the song. The catalog doesn't have their size, so pieces are requested
// until one is short, and the whole is then verified against its id.
import { LRUCache } from 'lru-cache';
import { PeerError } from '../../lib/errors.ts';
import type { FileId, PeerId } from '../../lib/ids.ts';
import { PIECE_BYTES_MAX, PIECES_IN_FLIGHT_MAX, REQUEST_TIMEOUT_MS, PICTURE_BYTES_MAX } from '../../lib/limits.ts';
import { companionsOf, isCompanion } from '../../lib/music/sidecars.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { type Clock, type Millis, systemClock } from '../../lib/time.ts';
import type { CompanionStore } from '../../storage/cache/companion-store.ts';
import type { CompanionFiles } from '../../storage/files/companion-files.ts';
import { firstToRead, diskSource, type Race, skipIfSlow } from '../../storage/files/first-to-read.ts';
import type { ChunkLink } from '../transport/paths.ts';
import { askInTurn } from './ask-in-turn.ts';
import { ANYWHERE, type Reach } from './reach.ts';
import { COMPANION_METHOD, companionParams, parseCompanionParams, type Providers } from './requests.ts';
import type { ByteHandler } from './server.ts';
import { hereOrFetched, unlessAborted } from './waiting.ts';

/** The wait for a computer that has the companion. It is short, because a page without a picture is better than a late
 *  one. */
const PATIENCE_MS: Millis = 300;
/** Companions stay in memory for this long, because other computers ask for them piece by piece. */
const KEPT_MS: Millis = 30_000;
/** Backups, copies and restores pass through every cover, but only need that of the current album again. */
export const READ_KEPT_MAX = 8;
/** Another computer may be fetching a whole page of covers at once. */
const SERVED_KEPT_MAX = 64;
const IN_MEMORY = {
  maxSize: PICTURE_BYTES_MAX + 1,
  sizeCalculation: (bytes: Uint8Array): number => bytes.byteLength + 1,
  ttl: KEPT_MS,
  ttlAutopurge: true,
};

export interface CompanionReaderOptions {
  readonly files: Pick<CompanionFiles, 'read'>;
  readonly store: Pick<CompanionStore, 'keep' | 'keeps' | 'read'>;
  readonly storeFolder?: string;
  readonly providers: Pick<Providers, 'holdersOf'>;
  /** Called when a peer sends a companion that fails verification. */
  readonly onLiar: (peer: PeerId, file: FileId) => void;
  readonly onSent: (bytes: number) => void;
  readonly clock?: Clock;
}

export class CompanionReader {
  readonly #options: CompanionReaderOptions;
  readonly #lately = new LRUCache<string, Uint8Array>({ ...IN_MEMORY, max: READ_KEPT_MAX });
  readonly #served = new LRUCache<string, Uint8Array>({ ...IN_MEMORY, max: SERVED_KEPT_MAX });

  constructor(options: CompanionReaderOptions) {
    this.#options = options;
  }

  /**
   * @param file a song's file that the companion belongs to
   * @returns the whole verified companion
   * @throws PeerError SONG_UNAVAILABLE, CANCELLED
   */
  async read(id: string, file: FileDescription, signal: AbortSignal, reach?: Reach): Promise<Uint8Array> {
    const bytes = await this.readOnce(id, file, signal, reach);
    this.#lately.set(id, bytes);
    return bytes;
  }

  /** Like `read`, but leaves nothing in memory: a page shows many covers, and reads each of them once. */
  async readOnce(
    id: string,
    description: FileDescription,
    signal: AbortSignal,
    reach: Reach = ANYWHERE,
  ): Promise<Uint8Array> {
    const { file } = description;
    const bytes = await hereOrFetched(
      (race) => this.#readHere(id, file, race),
      (stop) => this.#fetch(id, file, stop, reach),
      signal,
    );
    // If the song is in this computer's cache, its companion is stored too, because the computer that has it may not
    // return.
    await skipIfSlow(this.#options.storeFolder, this.#options.store.keep(description, id, bytes));
    return bytes;
  }

  /** Fetches and stores the companions of a song that was copied. Any that are unavailable now are stored when they are
   *  next read. */
  async bring(file: FileDescription, signal: AbortSignal, reach?: Reach): Promise<void> {
    for (const id of companionsOf(file.details)) await this.read(id, file, signal, reach).catch(() => undefined);
  }

  /** Whether the cache lacks any companion of a copied file. */
  lacks({ payload, details }: FileDescription): boolean {
    return companionsOf(details).some((id) => !this.#options.store.keeps(payload, id));
  }

  async #readHere(id: string, file: FileId, outer?: Race): Promise<Uint8Array | null> {
    const { files, store, storeFolder } = this.#options;
    const stored = diskSource(storeFolder, () => store.read(id));
    const kept = this.#lately.get(id) ?? this.#served.get(id);
    return kept ?? firstToRead([(race) => files.read(id, file, race), stored], outer);
  }

  async #fetch(id: string, file: FileId, signal: AbortSignal, reach: Reach): Promise<Uint8Array> {
    if (reach.pause) await reach.pause(signal);
    const { providers, onLiar, clock = systemClock } = this.#options;
    return askInTurn({
      links: () => reach.links(providers.holdersOf(file)),
      clock,
      patienceMs: PATIENCE_MS,
      signal,
      ask: async (link, stop, heard) => {
        const bytes = await whole(link, { id, file, signal: stop, heard });
        if (isCompanion(id, bytes)) return bytes;
        onLiar(link.peer, file);
        return undefined;
      },
    });
  }

  /** Answers another computer's request for one piece of a companion. */
  readonly handle: ByteHandler = async (params, { signal }) => {
    const { companion, file, offset } = parseCompanionParams(params);
    const whole = await unlessAborted(this.#readHere(companion, file), signal);
    if (whole === null) throw new PeerError('NOT_FOUND', 'that cover or lyrics file is not on this computer');
    this.#served.set(companion, whole);
    const bytes = whole.subarray(offset, offset + PIECE_BYTES_MAX);
    return { bytes, sent: (failure) => void (failure || this.#options.onSent(bytes.byteLength)) };
  };
}

interface Asked {
  readonly id: string;
  readonly file: FileId;
  readonly signal: AbortSignal;
  readonly heard: () => void;
}

/** Fetches the pieces of a companion from one computer, and joins them without verifying them. */
async function whole(link: ChunkLink, { id, file, signal, heard }: Asked): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [];
  const ask = async (offset: number): Promise<Uint8Array> => {
    const piece = await link.requestBytes(COMPANION_METHOD, companionParams(id, file, offset), {
      signal,
      timeoutMs: REQUEST_TIMEOUT_MS,
    });
    heard();
    return piece;
  };
  // Most lyrics and many covers are one piece.
  let atOnce = 1;
  for (let offset = 0; offset <= PICTURE_BYTES_MAX; offset += atOnce * PIECE_BYTES_MAX) {
    if (offset > 0) atOnce = PIECES_IN_FLIGHT_MAX;
    const some = await Promise.all(Array.from({ length: atOnce }, (_, i) => ask(offset + i * PIECE_BYTES_MAX)));
    pieces.push(...some);
    if (some.some(({ byteLength }) => byteLength < PIECE_BYTES_MAX)) break;
  }
  return Buffer.concat(pieces);
}
