// Temporary addresses at which one player can play one song. The address that a player opens shows in `ps` and in logs, so
// it must not hold the machine's token. A player also opens it several times, to seek. So an address is random, plays one
// song and nothing else, belongs to the first client that uses it, and expires. A renderer's address belongs to that
// renderer from the start, and also gives the song's cover.
import { randomBytes } from 'node:crypto';
import { LRUCache } from 'lru-cache';
import { type FileId, hex, type SongId } from '../../lib/ids.ts';
import { PLAY_URL_LIFE_MS, PLAY_URLS_MAX } from '../../lib/limits.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { RendererFormat } from './renderer-format.ts';
import type { Transcoding } from './ffmpeg/formats.ts';

export interface Playable {
  readonly song: SongId;
  readonly file?: FileId;
  readonly original: boolean;
  readonly format?: 'wav' | undefined;
  readonly basicWav?: { readonly fromMs: Millis };
  readonly transcoding?: Transcoding | undefined;
  /** Never plays another encoding of the song. */
  readonly exact?: boolean;
  /** The id that queues know the song by, if `song` names one of its encodings. */
  readonly requested?: SongId;
  readonly next?: SongId;
  readonly renderer?: { readonly format: RendererFormat; readonly cover: string | null };
  /** Login of the person who asked for the address, which ends with it. */
  readonly login?: string;
  /** Whether that person may still hear the song, since they may have been limited meanwhile. */
  readonly isAllowed?: () => Promise<boolean>;
  /** Whether it was given out without a login, so that it only works while the house is open to its client. */
  readonly isAnonymous?: boolean;
}

interface Entry {
  readonly playable: Playable;
  client: string | undefined;
  wasUsed?: true;
  /** The time at which the client last took a piece of a station's audio. */
  flowedAt?: Millis;
}

/** An HLS station sends its audio in segments of up to about ten seconds. */
const FLOW_GAP_MS: Millis = 15_000;

export class PlayUrls {
  readonly #entries: LRUCache<string, Entry>;
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#entries = new LRUCache({ max: PLAY_URLS_MAX, ttl: PLAY_URL_LIFE_MS, perf: clock, ttlResolution: 0 });
  }

  /** @param client the only IP address that may use the URL; by default, the first one that does */
  create(playable: Playable, client?: string): { readonly url: string; readonly expiresMs: Millis } {
    const key = hex(randomBytes(24));
    this.#entries.set(key, { playable, client });
    return { url: `/play/${key}`, expiresMs: PLAY_URL_LIFE_MS };
  }

  /** @param name a key, or a renderer's key with the suffix of its format
   *  @returns undefined if the address is unknown, has expired or belongs to another client */
  use(name: string, client: string): Playable | undefined {
    const [key, suffix] = name.split('.') as [string, string?];
    const entry = this.#entries.get(key);
    if (entry === undefined) return undefined;
    if (suffix !== undefined && suffix !== entry.playable.renderer?.format.suffix) return undefined;
    entry.client ??= client;
    if (entry.client !== client) return undefined;
    entry.wasUsed = true;
    return entry.playable;
  }

  /** Whether the client has requested the audio at this path. */
  wasUsed(path: string): boolean {
    return this.#entryAt(path)?.wasUsed === true;
  }

  /** Records that the client has taken a piece of the station at this path. */
  noteFlow(path: string): void {
    const entry = this.#entryAt(path);
    if (entry) entry.flowedAt = this.#clock.now();
  }

  isFlowing(path: string): boolean {
    return this.#clock.now() - (this.#entryAt(path)?.flowedAt ?? -Infinity) < FLOW_GAP_MS;
  }

  /** The id of the cover that this client may get with a key, if any. */
  coverOf(key: string, client: string): string | null {
    const entry = this.#entries.get(key);
    return entry?.client === client ? (entry.playable.renderer?.cover ?? null) : null;
  }

  #entryAt(path: string): Entry | undefined {
    return this.#entries.peek(/^\/play\/(\w+)/.exec(path)?.[1] ?? '');
  }
}
