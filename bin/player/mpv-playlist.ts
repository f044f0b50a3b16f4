// Keeps the next song in mpv's playlist, so that mpv moves on to it without a gap. Whenever that is not possible, mpv
// simply exits after the current song, and the caller reports what went wrong or starts another mpv.
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Millis } from '../../lib/time.ts';
import { printable } from '../output/text.ts';
import type { MpvNews, MpvSocket } from '../../peer/speakers/mpv/mpv-socket.ts';

export interface NextSong {
  readonly url: string;
  readonly title: string;
  /** mpv's options that level the song and say where it starts. They change when it is measured, or is heard on
   *  another device. Never rejects. */
  options(): Promise<Record<string, string>>;
  /** Called when mpv moves on to this song. */
  onStart(): void;
}

/** Returns the song after the current one, or undefined if there is none that can be played. Never rejects. */
export type FindNext = () => Promise<NextSong | undefined>;

/** mpv's own exit code for a file that it could not play. */
const UNPLAYABLE = 2;
/** The interval at which the next song's options are checked. */
const OPTIONS_CHECK_MS: Millis = 3_000;
/** Replacing the next song later than this before the end of the current one could be heard. */
const REPLACE_SECONDS = 3;

export class MpvPlaylist {
  readonly #socket: MpvSocket;
  readonly #findNext: FindNext;
  #hasAsked = false;
  #isFirstSong = true;
  #queued: { readonly song: NextSong; readonly id: number | undefined } | undefined;

  constructor(socket: MpvSocket, findNext: FindNext) {
    this.#socket = socket;
    this.#findNext = findNext;
    // Otherwise mpv opens the next song only when its output buffer is about to run dry.
    socket.send(['set_property', 'prefetch-playlist', true]);
  }

  follow({ event, name, data, reason, playlist_entry_id: id }: MpvNews): void {
    // The first song may have started before we connected.
    const isUnderWay = this.#isFirstSong && name === 'core-idle' && data === false;
    // The next song is only queued once the current one makes sound. A song that fails to start is then the last in the
    // playlist, so mpv exits with an error.
    if (event === 'playback-restart' || isUnderWay) void this.#queueNext();
    else if (event === 'start-file' && this.#queued && this.#queued.id === id) this.#moveOn(this.#queued.song);
    else if (event === 'end-file' && reason === 'error' && this.#queued) {
      this.#queued = undefined;
      this.#socket.send(['quit', UNPLAYABLE]);
    }
  }

  /** Appends the next song, and replaces that entry whenever its options change, until the current one nearly ends. */
  async #queueNext(): Promise<void> {
    if (this.#hasAsked) return;
    this.#hasAsked = true;
    const song = await this.#findNext();
    if (!song) return;
    let options = await song.options();
    this.#append(song, options);
    for (;;) {
      await pause(OPTIONS_CHECK_MS, undefined, { ref: false });
      if (this.#queued?.song !== song) return;
      const newest = await song.options();
      const secondsLeft = await new Promise((resolve) =>
        this.#socket.send(['get_property', 'time-remaining'], resolve),
      );
      if (this.#queued?.song !== song || !(Number(secondsLeft) > REPLACE_SECONDS)) return;
      if (isDeepStrictEqual(newest, options)) continue;
      this.#socket.send(['playlist-clear']);
      this.#append(song, (options = newest));
    }
  }

  #append(song: NextSong, own: Record<string, string>): void {
    const options = { 'force-media-title': printable(song.title), ...own };
    this.#socket.send({ name: 'loadfile', url: song.url, flags: 'append', options }, (answer) => {
      this.#queued = { song, id: (answer as { playlist_entry_id?: number } | undefined)?.playlist_entry_id };
    });
  }

  #moveOn(song: NextSong): void {
    this.#queued = undefined;
    this.#hasAsked = this.#isFirstSong = false;
    // Removes the previous song, so that mpv's keys cannot go back to it behind our back.
    this.#socket.send(['playlist-clear']);
    song.onStart();
  }
}
