// Transcodes songs into the format and bit rate that a music app asks for. Listeners of a whole song share one job,
// whose result is kept beside the cache. If there is no room for it, each listener gets an ffmpeg process of their own.
import { contentId, type SongId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import type { TranscodedSongs } from '../../../storage/cache/transcoded-songs.ts';
import { isStalled, skipIfSlow } from '../../../storage/files/first-to-read.ts';
import type { AudioSource } from '../audio-source.ts';
import { Ffmpeg } from '../ffmpeg/ffmpeg.ts';
import {
  estimatedBytes,
  ffmpegArguments,
  type FormatName,
  FORMATS,
  type Output,
  type Target,
  transcoded,
} from '../ffmpeg/formats.ts';
import type { Demand } from '../ffmpeg/schedule.ts';
import { TranscodeJob } from './transcode-job.ts';
import { fileWithHeader, streamWithHeader } from './with-header.ts';

/** Where the original comes from. */
export interface Original {
  /** Names the source audio rather than the track: results made from different encodings are different files. */
  readonly song: SongId;
  readonly durationMs: Millis;
  /** Makes the URL from which ffmpeg reads the song. ffmpeg has to seek: some files have their index at the end. */
  readonly url: () => string;
  /** Waits until it can be read, so that songs on a hung disk don't occupy the few ffmpeg processes. */
  readonly ready?: (signal: AbortSignal) => Promise<void>;
}

/** The client behind a request, which determines the request's priority. */
export interface Requester {
  /** Tells players apart. */
  readonly client?: string | undefined;
  /** Whether the song is being stored for later rather than played. */
  readonly isDownload?: boolean;
  /** Aborts when the client disconnects. */
  readonly signal: AbortSignal;
}

interface Excerpt {
  readonly fromSeconds: number;
  readonly output: Output;
}

const demandOf = ({ client, isDownload }: Requester, kind: 'stream' | 'file'): Demand => ({
  client,
  kind: isDownload ? 'download' : kind,
});

export class Transcoder {
  readonly #kept: TranscodedSongs;
  readonly #ffmpeg: Ffmpeg;
  readonly #jobs = new Map<string, TranscodeJob>();
  #isClosed = false;

  constructor(kept: TranscodedSongs, ffmpeg = new Ffmpeg()) {
    this.#kept = kept;
    this.#ffmpeg = ffmpeg;
  }

  /** Formats that this machine can make; none without ffmpeg. */
  formats(): Promise<ReadonlySet<FormatName>> {
    return this.#ffmpeg.formats();
  }

  /** The transcoded song as a file, if it is cached. */
  file(song: SongId, target: Target): AudioSource | undefined {
    const audio = this.#cachedAudio(song, target);
    return audio && fileWithHeader(transcoded(target).header, audio);
  }

  #cachedAudio(song: SongId, target: Target): AudioSource | undefined {
    const name = nameOf(song, target);
    const bytes = this.#kept.bytesOf(name);
    if (bytes === undefined || isStalled(this.#kept.folder)) return undefined;
    return {
      bytes,
      contentType: FORMATS[target.format].contentType,
      etag: name,
      fileName: `${name}.${target.format}`,
      read: (start, end) => this.#kept.read(name, start, end),
    };
  }

  /** Streams a whole song while it is being transcoded. @throws PeerError BUSY, UNREADABLE */
  stream(original: Original, target: Target, requester: Requester): AsyncGenerator<Uint8Array, void> {
    return streamWithHeader(transcoded(target).header, this.#streamAudio(original, target, requester));
  }

  async *#streamAudio(original: Original, target: Target, requester: Requester): AsyncGenerator<Uint8Array, void> {
    const { signal } = requester;
    const demand = demandOf(requester, 'stream');
    const job = await this.#startJob(original, target, demand);

    let given = 0;
    if (job) {
      for await (const part of job.read(demand, signal)) {
        given += part.byteLength;
        yield part;
      }
      if (signal.aborted) return;

      const outcome = await job.outcome.catch((error: unknown) => {
        if (this.#isClosed) return 'noRoom';
        throw error;
      });
      if (outcome !== 'noRoom' && given === job.bytes) return;
      const file = outcome === 'kept' ? this.#cachedAudio(original.song, target) : undefined;
      if (file) return yield* file.read(given, file.bytes, signal);
    }

    // The cache can't supply the rest. A new run produces the same bytes, so those that were already sent are skipped.
    for await (const part of this.#run(original, { fromSeconds: 0, output: transcoded(target) }, [demand], signal)) {
      if (given < part.byteLength) yield part.subarray(given);
      given = Math.max(0, given - part.byteLength);
    }
  }

  /** A whole song as a file, transcoded first if need be. @returns undefined if it couldn't be cached
   *  @throws PeerError BUSY, UNREADABLE */
  async whole(original: Original, target: Target, requester: Requester): Promise<AudioSource | undefined> {
    const { signal } = requester;
    const demand = demandOf(requester, 'file');
    const job = await this.#startJob(original, target, demand);
    for await (const _ of job?.read(demand, signal) ?? []) signal.throwIfAborted();
    await job?.outcome;
    return this.file(original.song, target);
  }

  /** Streams a song from a given position, for one listener. @throws PeerError BUSY, UNREADABLE */
  async *part(
    original: Pick<Original, 'url' | 'ready'>,
    from: Excerpt,
    requester: Requester,
  ): AsyncGenerator<Uint8Array, void> {
    const audio = this.#run(original, from, [demandOf(requester, 'stream')], requester.signal);
    yield* streamWithHeader(from.output.header, audio);
  }

  async *#run(
    { url, ready }: Pick<Original, 'url' | 'ready'>,
    from: Excerpt,
    demands: Iterable<Demand>,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array, Millis> {
    if (!this.#isClosed) await ready?.(signal);
    const options = ffmpegArguments({ input: url(), ...from });
    return yield* this.#ffmpeg.run(options, { demands, kbps: from.output.kbps, signal });
  }

  /** @returns null if the cache has no room, or its disk stalls */
  async #create(name: string, bytes: number): ReturnType<TranscodedSongs['create']> {
    const creating = this.#kept.create(name, bytes);
    const file = await skipIfSlow(this.#kept.folder, creating);
    if (!file) creating.then((late) => late?.close()).catch(() => undefined);
    return file;
  }

  /** @returns undefined where there is no room to keep the result */
  async #startJob(
    { song, durationMs, ...input }: Original,
    target: Target,
    demand: Demand,
  ): Promise<TranscodeJob | undefined> {
    const name = nameOf(song, target);
    const expectedBytes = estimatedBytes(target, durationMs);

    const open = (): TranscodeJob | undefined => (this.#jobs.get(name)?.isOpen ? this.#jobs.get(name) : undefined);
    const file = open() || this.#isClosed ? null : await this.#create(name, expectedBytes);
    // Another request may have started the same job while the file was being created.
    const other = open();
    if (other || file === null || this.#isClosed) {
      await file?.close();
      return other;
    }

    const run = (demands: Iterable<Demand>, signal: AbortSignal): AsyncGenerator<Uint8Array, Millis> =>
      this.#run(input, { fromSeconds: 0, output: transcoded(target) }, demands, signal);
    const job = new TranscodeJob({ file, folder: this.#kept.folder, durationMs, expectedBytes, demand, run });
    this.#jobs.set(name, job);

    const forget = (): void => {
      if (this.#jobs.get(name) === job) this.#jobs.delete(name);
    };
    job.outcome.then(forget, forget);
    return job;
  }

  /** Stops writing to the cache. Streams continue without it, because their ffmpeg outlives the session. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#jobs.values()].map((job) => job.close()));
  }
}

/** ffmpeg's options are part of the name, because retagging can change them without changing the song's id. */
function nameOf(song: SongId, target: Target): string {
  const options = contentId('options', JSON.stringify(transcoded(target).options));
  return `${song}.${target.format}-${target.kbps}-${options.slice(0, 8)}`;
}
