// A person's places in books, episodes and long recordings, for playback in a terminal: asks where a song starts, and
// saves how far it was heard. The rules are in lib/playback.
import type { SongJson } from '../../lib/api/songs.ts';
import { messageOf } from '../../lib/errors.ts';
import { knownProgress, marksById, recordingOfSong } from '../../lib/playback/known-progress.ts';
import { latenessOf } from '../../lib/playback/playhead.ts';
import type { Place } from '../../lib/playback/progress.ts';
import { areOneBook, hasPlace } from '../../lib/playback/resumable.ts';
import { type Arrival, startOf } from '../../lib/playback/start.ts';
import { type Millis, systemClock, type WallClock } from '../../lib/time.ts';
import type { Client } from '../client.ts';
import { ANSWER_MS_MAX } from './record-plays.ts';

export interface SongStart {
  readonly positionMs: Millis;
  /** Set if the person's place is in another file: the songs to play instead of this one and all that follow it. */
  readonly instead?: readonly SongJson[];
}

export class Places {
  readonly #client: Client;
  readonly #profile: string;
  readonly #books = new Map<string, readonly SongJson[]>();
  #list: readonly SongJson[];
  #saving: Promise<unknown> = Promise.resolve();
  #failure: unknown;

  /** @param list the songs to play; empty if they are only chosen on the way, as a radio's are */
  constructor(client: Client, profile: string, list: readonly SongJson[]) {
    this.#client = client;
    this.#profile = profile;
    this.#list = list;
  }

  /** The marks are fetched each time, because the person may have listened elsewhere in the meantime. */
  async startOf(song: SongJson, arrival: Arrival): Promise<SongStart> {
    const recording = recordingOfSong(song);
    if (!hasPlace(recording)) return { positionMs: 0 };

    await this.#saving;
    const files = await this.#filesOf(recording.book);
    const { bookmarks, finished } = await this.#client.api('GET /api/bookmarks', { query: { profile: this.#profile } });
    const parts = files.map((file) => recordingOfSong(file));
    const progress = knownProgress(marksById(bookmarks, finished), parts, systemClock.wall());

    const songs = this.#list.includes(song) ? this.#list : [song];
    const entries = songs.map((one, id) => ({ id, isAdded: false, song: one }));
    const index = songs.indexOf(song);
    const start = startOf({ entries, index }, arrival, { progress, recordingOf: (one) => recordingOfSong(one.song) });

    const { positionMs, elsewhere } = start;
    if (elsewhere) {
      const rest = files.slice(parts.indexOf(elsewhere.parts[0] ?? recording));
      const later = songs.slice(index).filter((one) => !areOneBook(recording, recordingOfSong(one)));
      return { positionMs: elsewhere.positionMs, instead: [...rest, ...later] };
    }
    return start.index === index ? { positionMs } : { positionMs, instead: songs.slice(start.index) };
  }

  /** Call this when playback goes on with a start's `instead`. */
  follow(songs: readonly SongJson[]): void {
    if (!songs.every((song) => this.#list.includes(song))) this.#list = songs;
  }

  async #filesOf(book: string | undefined): Promise<readonly SongJson[]> {
    if (book === undefined) return [];

    const files =
      this.#books.get(book) ?? (await this.#client.api('GET /api/albums/:id', { params: { id: book } })).tracks;
    this.#books.set(book, files);
    return files;
  }

  /** Places are sent in order, and playback doesn't wait for them. @returns whether this one was saved */
  save({ recording, positionMs, isOver }: Place, heardAt: WallClock): Promise<boolean> {
    const send = async (): Promise<boolean> => {
      const sentAt = Math.round(systemClock.wall());
      const isLate = latenessOf({ positionMs, placeAtMs: heardAt }, sentAt) !== undefined;
      const place = {
        song: recording.id,
        positionMs: Math.round(isOver ? recording.durationMs : positionMs),
        ...(isLate && { at: Math.round(heardAt) }),
      };
      try {
        const body = { profile: this.#profile, places: [place], sentAt };
        await this.#client.api('POST /api/bookmarks', { body, signal: AbortSignal.timeout(ANSWER_MS_MAX) });
        this.#failure = undefined;
      } catch (error) {
        this.#failure = error;
      }
      return this.#failure === undefined;
    };

    const saved = this.#saving.then(send);
    this.#saving = saved;
    return saved;
  }

  /** Waits for the last place to be saved. */
  async end(): Promise<void> {
    await this.#saving;
    if (this.#failure)
      process.stderr.write(
        `spotify-peer: the place where you stopped couldn't be saved: ${messageOf(this.#failure)}\n`,
      );
  }
}
