// Reads the bytes of a song from whichever computer answers, as fast as the engine needs them. If a computer fails or
// stops sending, the next one continues at the same byte.
import { ApiError, readApiError, urlOf } from '../../api/client.ts';
import { machines, markUnresponsive } from '../../api/machines.ts';
import { fetchAudio, storedAudioOf } from './conversion.ts';
import { type Bytes, joined } from './cutters/cutter.ts';
import { offline } from '../../api/offline.ts';
import type { Playable } from './types.ts';

/** Thrown if reading can only continue in another file or stream, where the same second lies at another byte. */
export class OtherFile extends Error {}

/** The longest wait for data in the middle of a response, because a pulled cable gives no error. */
const SILENCE_MS = 2_500;
/** Attempts without a byte after which the song is given up. They take five minutes or more, in which a router can
 *  restart, so the music resumes by itself. A time limit wouldn't do: it would run out while a laptop sleeps. */
const ATTEMPTS_MAX = 600;
const PAUSE_MS = 500;
/** Error responses after which a song that has already sent bytes is given up. A computer that has just started may not
 *  know the song yet. */
const REFUSALS_MAX = 20;
/** Bytes that are read and dropped rather than skipped with a new request. */
const SKIP_BYTES = 256 * 1024;

const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

interface SongBytesOptions {
  /** Another reading of the same file, which must not have changed. */
  readonly same?: SongBytes | undefined;
  readonly isConverted?: boolean;
  /** The song whose stored audio is read instead, as soon as the browser has it. */
  readonly of?: Playable;
  /** Reads a transcoded stream instead of a file. Its size is known only at its end, and it cannot be resumed. */
  readonly stream?: { readonly kbps: number; readonly fromMs: number } | undefined;
}

export class SongBytes implements Bytes {
  size = Infinity;
  readonly #song: string;
  readonly #isConverted: boolean;
  readonly #stream: SongBytesOptions['stream'];
  readonly #life = new AbortController();
  readonly #of: Playable | undefined;
  #blob: Blob | undefined;
  #etag: string | null = null;
  /** The id of the file to ask for. It is set once a computer has answered with another file of the same song. */
  #file = '';
  /** Bytes that were read and may be asked for again: from #start to #end. */
  #parts: Uint8Array<ArrayBuffer>[] = [];
  #start = 0;
  #end = 0;
  #body: ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>> | undefined;
  /** Address of the machine that sends it. */
  #sender = '';
  /** Attempts and refusals since the last byte. */
  #attempts = 0;
  #refusals = 0;

  constructor(song: string, { same, isConverted = false, stream, of }: SongBytesOptions = {}) {
    this.#of = of;
    this.#stream = stream;
    this.#song = song;
    this.#isConverted = isConverted;

    if (same === undefined) return;
    this.size = same.size;
    this.#etag = same.#etag;
    this.#file = same.#file;
    this.#blob = same.#blob;
  }

  get isClosed(): boolean {
    return this.#life.signal.aborted;
  }

  close(): void {
    this.#life.abort();
  }

  /** One call at a time. Bytes before `start` are forgotten. */
  async read(start: number, end: number): Promise<Uint8Array<ArrayBuffer>> {
    if (start < this.#start || start > this.#end + SKIP_BYTES) this.#jump(start);
    while (this.#end < Math.min(end, this.size)) await this.#more();

    if (this.#parts.length !== 1) this.#parts = [joined(this.#parts)];
    const [whole] = this.#parts as [Uint8Array<ArrayBuffer>];
    const rest = whole.subarray(Math.min(start, this.#end) - this.#start);
    this.#parts = [rest];
    this.#start = this.#end - rest.length;
    return rest.subarray(0, Math.max(0, end - start));
  }

  #jump(start: number): void {
    void this.#body?.cancel().catch(() => undefined);
    this.#body = undefined;
    this.#parts = [];
    this.#start = this.#end = start;
  }

  /** Reads the next piece from the browser's stored audio, if there is any. Switching to another file than the one
   *  being streamed would be heard, so that waits until the stream breaks off.
   *  @returns false if the piece has to come from a computer */
  async #moreFromStorage(): Promise<boolean> {
    const stored = this.#of && !this.#blob && storedAudioOf(this.#of);
    if (stored) {
      const isSameFile = !this.#stream && (this.#etag === null || this.#etag === stored.etag);
      if (!isSameFile && this.#body) return false;
      if (!isSameFile) throw new OtherFile('the song is stored now');
      void this.#body?.cancel().catch(() => undefined);
      [this.#blob, this.size] = [stored.blob, stored.blob.size];
    }

    if (!this.#blob) return false;
    const part = await this.#blob
      .slice(this.#end, this.#end + SKIP_BYTES)
      .arrayBuffer()
      .catch(() => undefined);
    if (!part?.byteLength && this.#end < this.size) {
      offline.audio.delete(this.#of?.id ?? '');
      throw new OtherFile('the browser has deleted the song');
    }

    this.#parts.push(new Uint8Array(part ?? new ArrayBuffer(0)));
    this.#end += part?.byteLength ?? 0;
    return true;
  }

  /** Reads the next piece of the response, and repeats the request if it was cut off. */
  async #more(): Promise<void> {
    if (await this.#moreFromStorage()) return;

    const isNew = this.#body === undefined;
    let isSilent = false;
    try {
      const body = (this.#body ??= await this.#ask());
      if (body === undefined) return;

      const timer = setTimeout(() => {
        isSilent = true;
        void body.cancel().catch(() => undefined);
      }, SILENCE_MS);
      const { value } = await body.read().finally(() => clearTimeout(timer));

      if (value !== undefined) {
        this.#parts.push(value);
        this.#end += value.length;
        this.#attempts = this.#refusals = 0;
        return;
      }
      if (this.#stream && !isSilent) {
        this.size = this.#end;
        return;
      }
    } catch (error) {
      if (this.#life.signal.aborted || error instanceof OtherFile || error instanceof ApiError) throw error;
    }

    this.#life.signal.throwIfAborted();
    this.#body = undefined;
    this.#attempts += 1;
    if (this.#attempts > ATTEMPTS_MAX) throw new ApiError(0, 'UNREACHABLE', 'No machine of the house answers.');

    if (isSilent) markUnresponsive(this.#sender);
    if (isNew && this.#attempts >= machines.peek().length) await wait(PAUSE_MS);
  }

  /** Requests the song from the byte reached. @returns its body, or undefined if the request has to be repeated */
  async #ask(): Promise<ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>> | undefined> {
    if (this.#stream) return this.#askForStream();

    const path = urlOf('GET /api/songs/:id/audio', {
      params: { id: this.#song },
      query: { file: this.#file || undefined, format: this.#isConverted ? 'wav' : undefined },
    });
    const question = { headers: { range: `bytes=${this.#end}-` }, signal: this.#life.signal };
    const answer = await fetchAudio(path, question).catch((error: unknown) => {
      // In mid-song, the computer with ffmpeg may only be restarting.
      const mayReturn = error instanceof ApiError && this.#etag !== null && ++this.#refusals < REFUSALS_MAX;
      throw mayReturn ? new Error(error.message) : error;
    });
    this.#sender = new URL(answer.url).origin;

    if (!answer.ok) {
      const refusal = await readApiError(answer);
      if (this.#file || (this.#etag !== null && refusal.code === 'FILE_CHANGED')) throw new OtherFile(refusal.message);
      this.#refusals += 1;
      // Another machine may have the song.
      if (this.#refusals >= (this.#etag === null ? machines.peek().length : REFUSALS_MAX)) throw refusal;
      throw new Error(refusal.message);
    }

    const etag = answer.headers.get('etag');
    if (this.#etag !== null && etag !== this.#etag) {
      void answer.body?.cancel();
      if (this.#file) throw new OtherFile('the song has changed');
      this.#file = this.#etag.replaceAll('"', '');
      return undefined;
    }

    if (answer.status !== 206) throw new ApiError(answer.status, 'INTERNAL', 'The machine sends no parts of songs.');
    this.#etag = etag;
    this.size = Number(answer.headers.get('content-range')?.split('/')[1]);
    return answer.body?.getReader();
  }

  async #askForStream(): Promise<ReadableStreamDefaultReader<Uint8Array<ArrayBuffer>> | undefined> {
    if (this.#end > 0) throw new OtherFile('the stream broke off');
    const path = urlOf('GET /api/songs/:id/audio', {
      params: { id: this.#song },
      query: { transcode: 'opus', ...this.#stream },
    });
    const answer = await fetchAudio(path, { signal: this.#life.signal });
    if (!answer.ok) throw await readApiError(answer);
    this.#sender = new URL(answer.url).origin;
    return answer.body?.getReader();
  }
}
