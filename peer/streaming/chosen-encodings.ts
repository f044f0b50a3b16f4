// Which encoding of a song a player gets. A new stream gets the best one that is reachable. A request that continues a
// stream gets the encoding that the stream began with or an error, because any other bytes would be noise.
import { LRUCache } from 'lru-cache';
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { CHOSEN_FILES_MAX, PLAY_URLS_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';
import { playableFiles } from '../../storage/library/earlier-files.ts';
import type { Song } from '../../storage/library/song-view.ts';
import type { AudioSource } from './audio-source.ts';
import { audioIdOf } from './cue/format.ts';

/** What a request reveals about the stream that it belongs to. */
export interface StreamRequest {
  /** The first byte wanted. Anything but 0 continues a stream. */
  readonly from?: number | undefined;
  /** The ETag in If-Range, without quotes. */
  readonly etag?: string | undefined;
  /** Tells players apart. Without it, the choice is not remembered. */
  readonly client?: string | undefined;
  /** All requests of this client are one stream, even those that return to byte 0. */
  readonly isOneStream?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface ChosenEncodingsOptions {
  /** Whether an encoding would have to come from another LAN. A worse format on this LAN is preferred to it. */
  readonly isDistant?: (song: Song) => boolean;
  /** Whether an encoding would have to come from computers whose heartbeats are all overdue. */
  readonly isOverdue?: (song: Song) => boolean;
  /** The encodings of a song, such as its FLAC and its MP3, in order of preference. */
  readonly encodingsOf: (song: Song) => Promise<readonly Song[]>;
  /** Whether it is on this computer or a connected one, and can be decoded here. */
  readonly isPlayable: (encoding: Song) => Promise<boolean>;
  /** Reads the first byte of its audio. Rejects if that fails, or when the signal aborts. */
  readonly probe: (encoding: Song, signal: AbortSignal) => Promise<void>;
}

/** How long an encoding may take to answer while another could be played. The web app waits 2.5 s for a response. */
const PATIENCE_MS: Millis = 1_500;
/** An overdue computer is probably gone, but a heartbeat that was merely lost shouldn't cost the better format. */
const OVERDUE_PATIENCE_MS: Millis = 100;
/** How long an encoding that failed comes last, so that a player that starts again does not get it again. */
const AVOIDED_MS: Millis = 30_000;

const audioOf = ({ shown }: Song): SongId => audioIdOf(shown.description);

/** Whether a file id or an ETag belongs to this encoding. A transcoded song's ETag starts with the id of its audio. */
function isNamed(encoding: Song, name: string): boolean {
  const [id] = name.split('.');
  if (id === audioOf(encoding)) return true;
  return playableFiles(encoding).some(({ description: { file, payload } }) => id === file || id === payload);
}

const versionGone = (cause?: unknown): PeerError =>
  new PeerError(
    'FILE_CHANGED',
    'the requested version of this song is unavailable; play the song from the start to get another',
    {
      cause,
    },
  );

export class ChosenEncodings {
  readonly #options: ChosenEncodingsOptions;
  /** The audio that each client's stream of a song began with. */
  readonly #began = new LRUCache<string, SongId>({ max: PLAY_URLS_MAX });
  readonly #failed = new LRUCache<SongId, true>({ max: CHOSEN_FILES_MAX, ttl: AVOIDED_MS });

  constructor(options: ChosenEncodingsOptions) {
    this.#options = options;
  }

  /** The encoding that a file id or an ETag belongs to. */
  async named(song: Song, name: string): Promise<Song | undefined> {
    return [song, ...(await this.#options.encodingsOf(song))].find((encoding) => isNamed(encoding, name));
  }

  /** The encodings that could be played now, the preferred one first. */
  async playable(song: Song): Promise<Song[]> {
    const playable: Song[] = [];
    for (const encoding of await this.#options.encodingsOf(song))
      if (await this.#options.isPlayable(encoding)) playable.push(encoding);
    const hasFailed = (encoding: Song): number => Number(this.#failed.has(audioOf(encoding)));
    if (playable.length < 2) return playable;
    const isDistant = (encoding: Song): number => Number(this.#options.isDistant?.(encoding) === true);
    return playable.sort((a, b) => hasFailed(a) - hasFailed(b) || isDistant(a) - isDistant(b));
  }

  /** @throws PeerError FILE_CHANGED if the stream began with an encoding that has since been deleted */
  async choose(song: Song, { from = 0, etag, client, isOneStream, signal }: StreamRequest): Promise<Song> {
    const key = `${song.id} ${client}`;
    // An ETag that names nothing gets the whole file, as HTTP requires, so that request starts a new stream.
    const tagged = from > 0 && etag !== undefined ? await this.named(song, etag) : undefined;
    if (tagged) return tagged;

    const continues = (from > 0 && etag === undefined) || isOneStream;
    const began = continues ? this.#began.get(key) : undefined;
    if (began !== undefined) {
      const same = await this.named(song, began);
      if (!same) throw versionGone();
      return same;
    }

    const chosen = await (from > 0 && continues ? this.#own(song) : this.#firstToAnswer(song, signal));
    if (client !== undefined) this.#began.set(key, audioOf(chosen));
    return chosen;
  }

  /** The same audio, but a failure to read it tells the player whether starting again would help. */
  watch(source: AudioSource, { song, encoding }: { readonly song: Song; readonly encoding: Song }): AudioSource {
    const read: AudioSource['read'] = (start, end, signal, options) =>
      this.#read((stop) => source.read(start, end, stop, options), { song, encoding, signal });
    return { ...source, read };
  }

  async *#read(
    read: (signal: AbortSignal) => AsyncIterable<Uint8Array>,
    { song, encoding, signal }: { readonly song: Song; readonly encoding: Song; readonly signal: AbortSignal },
  ): AsyncGenerator<Uint8Array, void> {
    const hasOther = async (): Promise<boolean> =>
      (await this.playable(song)).some((other) => audioOf(other) !== audioOf(encoding));

    // What is cached of an offline encoding still plays, but there is no point in waiting for the rest.
    const isOffline = !(await this.#options.isPlayable(encoding)) && (await hasOther());
    const late = new AbortController();
    const timer = isOffline ? setTimeout(() => late.abort(), PATIENCE_MS) : undefined;

    try {
      for await (const part of read(AbortSignal.any([signal, late.signal]))) {
        clearTimeout(timer);
        yield part;
      }
    } catch (error) {
      const isUnreadable = late.signal.aborted || ['SONG_UNAVAILABLE', 'BAD_FILE'].includes(codeOf(error) ?? '');
      if (signal.aborted || !isUnreadable) throw error;
      // An offline encoding is passed over anyway, and should be preferred again as soon as it is back.
      if (await this.#options.isPlayable(encoding)) this.#failed.set(audioOf(encoding), true);
      throw late.signal.aborted || (await hasOther()) ? versionGone(error) : error;
    } finally {
      clearTimeout(timer);
    }
  }

  /** Chooses the song's own encoding, for a stream that continues although its beginning isn't remembered. This fails
   *  for a deleted file, whose id resolves to a replacement that the stream didn't begin with. */
  async #own(song: Song): Promise<Song> {
    const [first] = await this.#options.encodingsOf(song);
    if (first?.id !== song.id) throw versionGone();
    return song;
  }

  /** Probes the playable encodings in order, if there are several, and chooses the first that answers in time. A
   *  computer can be connected and still not deliver: it has frozen, or its disk was unplugged. */
  async #firstToAnswer(song: Song, signal?: AbortSignal): Promise<Song> {
    const playable = await this.playable(song);
    for (const encoding of playable.length > 1 ? playable : []) {
      const late = new AbortController();
      const patienceMs = this.#options.isOverdue?.(encoding) ? OVERDUE_PATIENCE_MS : PATIENCE_MS;
      const timer = setTimeout(() => late.abort(), patienceMs);
      try {
        await this.#options.probe(encoding, signal ? AbortSignal.any([signal, late.signal]) : late.signal);
        return encoding;
      } catch (error) {
        if (signal?.aborted || !(error instanceof PeerError)) throw error;
        this.#failed.set(audioOf(encoding), true);
      } finally {
        clearTimeout(timer);
      }
    }
    return playable[0] ?? song;
  }
}
