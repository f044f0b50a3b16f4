// Drives one long-lived mpv, which makes this machine a speaker. mpv's playlist holds the current track and the next
// one. mpv decodes ahead of the sound, so its events about a track arrive before that track is heard.
import { systemClock } from '../../../lib/time.ts';
import type { SoundSource } from '../../playback/open-devices.ts';
import { mpvVolumeFilter, supportedOptions } from './mpv-options.ts';
import type { MpvNews, MpvSocket } from './mpv-socket.ts';
import { type MpvProcess, startMpv } from './mpv-process.ts';
import { isSystemMuted, type SoundOutput, unmuteSystem } from './system-mute.ts';
import type { Mixer, Output, OutputEvent, Place } from '../output.ts';

export interface Track {
  /** A URL on this peer, which serves any format. */
  readonly url: string;
  readonly gainDb: number;
  /** A pause ends a live stream, which would otherwise go on downloading. */
  readonly isLive?: boolean | undefined;
}

const OPTIONS = [
  '--no-config', // a user's options for films, such as starting paused, would break the speaker
  '--no-video', // mpv would show cover art as video
  '--access-references=no', // a playlist disguised as a song must not open other files
  '--idle=yes',
  // The sound card stays open if all songs have the same format. A change of format would cause a gap.
  '--gapless-audio=yes',
  '--audio-samplerate=48000',
  '--audio-channels=stereo',
  '--prefetch-playlist=yes',
  // MP3 and Opus need earlier frames to decode one. Without them a seek begins with up to 0.2 s of silence.
  '--hr-seek-demuxer-offset=0.3',
  '--audio-pitch-correction=no', // switching its filter clicks, and a 1% change in pitch is inaudible
  // These buffers hold whole songs and still suit small machines. By default, mpv would use 200 MiB.
  '--demuxer-max-bytes=32MiB',
  '--demuxer-max-back-bytes=32MiB',
] as const;
/** Only builds with scripting support have these. */
const SCRIPT_OPTIONS = ['--ytdl=no', '--load-scripts=no'];

const NO_SOUND_CARD = 'audio output initialization failed';
/** mpv also reports this error when a track is started past its end. */
const NOTHING_PLAYED = 'no audio or video data played';
/** A track that begins within this time counts as started. */
const SOON_SECONDS = 0.005;
const GET_POSITION = ['get_property', 'audio-pts'] as const;

/** mpv's own switch, and the system's for mpv's sound. The latter only exists while a sound card is open. */
const MUTE_PROPERTIES = ['mute', 'ao-mute'] as const;

/** A track in mpv's playlist, where the current one is first and the next one second. */
interface Entry {
  readonly track: Track;
  readonly isFromStart: boolean;
  /** mpv's id for the entry, which arrives with the answer to `loadfile`. */
  id?: number | undefined;
}

export class Mpv implements Output<Track>, SoundSource {
  /** The tolerance is longer than a message takes to arrive. */
  readonly toleranceSeconds: number = 0.3;
  readonly mixer: Mixer = this;
  readonly #process: MpvProcess;
  readonly #socket: MpvSocket;
  readonly #onEvent: (event: OutputEvent) => void;
  /** The track that is audible. */
  #current: Entry | undefined;
  #next: Entry | undefined;
  /** The track that mpv is decoding. It starts on the next one while the current one is still playing. */
  #decoding: Entry | undefined;
  /** The latest track that mpv has decoded to its end. */
  #fullyDecoded: Entry | undefined;
  /** Fires when the next track becomes audible. */
  #transitionTimer: NodeJS.Timeout | undefined;
  #isPaused = false;
  #speed = 1;
  #tempo = 1;
  #gain: number | undefined;

  private constructor(started: MpvProcess, onEvent: (event: OutputEvent) => void) {
    this.#process = started;
    this.#socket = started.socket;
    this.#onEvent = onEvent;
  }

  /** Starts mpv, silent.
   *  @param options.program path of mpv
   *  @param options.arguments further options, such as `--audio-device`
   *  @throws PeerError NO_PLAYER */
  static async open(options: {
    readonly program: string;
    readonly onEvent: (event: OutputEvent) => void;
    readonly arguments?: readonly string[];
    readonly platform?: NodeJS.Platform;
  }): Promise<Mpv> {
    const { program, onEvent, platform = process.platform } = options;
    let mpv: Mpv | undefined = undefined;
    const started = await startMpv({
      program,
      arguments: [...OPTIONS, ...(await supportedOptions(program, SCRIPT_OPTIONS)), ...(options.arguments ?? [])],
      platform,
      onNews: (news) => mpv && mpv.#onMpvEvent(news),
      onExit: (why) => onEvent({ kind: 'gone', why }),
    });
    mpv = new Mpv(started, onEvent);
    return mpv;
  }

  /** Plays this instead of whatever is playing. */
  play(
    track: Track,
    start: { readonly atSeconds: number; readonly paused: boolean; readonly next?: Track | undefined },
  ): void {
    this.#isPaused = start.paused;
    if (start.paused) this.#set('pause', true);
    this.#next = undefined;
    this.#current = this.#load(track, 'replace', start.atSeconds);
    this.next(start.next);
  }

  /** Sets the track that follows without a gap. A change during the last 0.3 s of a track cuts off its end. */
  next(track: Track | undefined): void {
    if (!this.#current) return;
    const former = this.#next;
    this.#next = track && this.#load(track, 'append', 0);
    if (former) this.#socket.send(['playlist-remove', 1]);
  }

  pause(): void {
    if (this.#current?.track.isLive) this.stop();
    this.#isPaused = true;
    this.#set('pause', true);
  }

  resume(): void {
    this.#isPaused = false;
    // A track that mpv has not begun yet starts by itself. Unpausing before that would play the previous one.
    if (!this.#decoding || (this.#decoding !== this.#current && this.#decoding !== this.#next)) return;
    this.#set('pause', false);
    this.#reportPlayback();
  }

  seek(seconds: number): void {
    if (!this.#current) return;
    // mpv can only seek in the track that it is still decoding. Any other has to be loaded again.
    const canSeek = this.#decoding === this.#current && this.#fullyDecoded !== this.#current;
    if (canSeek) this.#socket.send(['seek', Math.max(0, seconds), 'absolute+exact']);
    else this.play(this.#current.track, { atSeconds: seconds, paused: this.#isPaused, next: this.#next?.track });
  }

  stop(): void {
    this.#current = this.#next = undefined;
    this.#socket.send(['stop']);
  }

  /** Linear gain from 0 to 1, as in the web player. Raising it unmutes mpv, but not the computer, which its user
   *  may have silenced on purpose. */
  set volume(gain: number) {
    this.#set('volume', 100 * Math.cbrt(gain));
    if (gain > (this.#gain ?? gain)) this.#unmutePlayer();
    this.#gain = gain;
  }

  async isPlaying(): Promise<boolean> {
    return (await this.#get('core-idle')) === false;
  }

  async isMuted(): Promise<boolean> {
    const switches = await Promise.all(MUTE_PROPERTIES.map((property) => this.#get(property)));
    return switches.includes(true) || isSystemMuted(await this.#soundOutput());
  }

  async unmute(): Promise<void> {
    this.#unmutePlayer();
    await unmuteSystem(await this.#soundOutput());
  }

  /** Changes the speed and the pitch together. mpv does so without a click between 0.99 and 1.01. */
  set speed(speed: number) {
    if (speed === this.#speed) return;
    this.#speed = speed;
    this.#set('speed', speed);
  }

  /** mpv reads the pitch option when the speed changes, and inserts or removes its filter then. */
  set tempo(tempo: number) {
    if (tempo === this.#tempo) return;
    this.#tempo = tempo;
    this.#speed = 1;

    this.#set('audio-pitch-correction', tempo !== 1);
    this.#set('speed', tempo);
  }

  /** The position in the current track. Undefined while mpv is loading or seeking, and for a moment between two
   *  tracks. Before a track's first sound, the position may be 0.1 s too early. */
  async place(): Promise<Place | undefined> {
    const askedMs = systemClock.now();
    const seconds = await new Promise((resolve) => this.#socket.send(GET_POSITION, resolve));
    if (typeof seconds !== 'number' || !this.#current || this.#decoding !== this.#current) return undefined;
    return { seconds, atMs: (askedMs + systemClock.now()) / 2 };
  }

  close(): Promise<void> {
    return this.#process.close();
  }

  #unmutePlayer(): void {
    for (const property of MUTE_PROPERTIES) this.#set(property, false);
  }

  async #soundOutput(): Promise<SoundOutput> {
    return { driver: await this.#get('current-ao'), device: await this.#get('audio-device') };
  }

  #get(property: string): Promise<unknown> {
    return new Promise((resolve) => this.#socket.send(['get_property', property], resolve));
  }

  #set(property: string, value: unknown): void {
    this.#socket.send(['set_property', property, value]);
  }

  #load(track: Track, flags: 'replace' | 'append', atSeconds: number): Entry {
    const entry: Entry = { track, isFromStart: atSeconds <= 0 };
    const options = {
      // A start at 0 would be a seek, which cuts off the end of the former track.
      ...(atSeconds > 0 && { start: atSeconds.toFixed(3) }),
      ...(track.gainDb !== 0 && { af: mpvVolumeFilter(track.gainDb) }),
    };
    this.#socket.send({ name: 'loadfile', url: track.url, flags, options }, (answer) => {
      entry.id = (answer as { playlist_entry_id: number } | undefined)?.playlist_entry_id;
    });
    return entry;
  }

  #onMpvEvent({ event, playlist_entry_id: id, reason, file_error: why }: MpvNews): void {
    // A late event about a replaced track matches no entry.
    const entry = id === undefined ? undefined : [this.#current, this.#next].find((known) => known?.id === id);
    if (event === 'playback-restart') this.#reportPlayback();
    if (event === 'idle' && this.#current && this.#fullyDecoded === this.#current) this.#onIdle();
    if (!entry) return;
    if (event === 'start-file') {
      this.#decoding = entry;
      this.#set('pause', this.#isPaused);
    } else if (event === 'end-file') {
      this.#fullyDecoded = entry;
      if (reason === 'error') this.#fail(entry, why ?? "mpv couldn't play it");
    }
  }

  /** Reports which track is audible after mpv has started, finished a seek or moved on. */
  #reportPlayback(): void {
    const entry = this.#decoding;
    clearTimeout(this.#transitionTimer);
    this.#socket.send(GET_POSITION, (seconds) => {
      if (typeof seconds !== 'number' || !entry || entry !== this.#decoding || this.#isPaused) return;
      if (entry === this.#current) this.#onEvent({ kind: 'playing' });
      else if (entry === this.#next) {
        // The next track's position is negative while the end of the current one is still playing.
        if (seconds < -SOON_SECONDS)
          this.#transitionTimer = setTimeout(() => this.#reportPlayback(), (-1_000 * seconds) / this.#tempo);
        else this.#advance();
      }
    });
  }

  #advance(): void {
    this.#current = this.#next;
    this.#next = undefined;
    this.#socket.send(['playlist-remove', 0]);
    this.#onEvent({ kind: 'next' });
  }

  #fail(entry: Entry, why: string): void {
    if (why === NO_SOUND_CARD) {
      this.stop();
      this.#onEvent({ kind: 'mute' });
      return;
    }
    if (why === NOTHING_PLAYED && !entry.isFromStart) return;
    if (entry === this.#next) this.#advance();
    this.#onEvent({ kind: 'trouble', why });
  }

  /** mpv has nothing more to play. */
  #onIdle(): void {
    const next = this.#next;
    this.#current = undefined;
    // The next track was added too late for mpv to continue with it.
    if (next) {
      this.play(next.track, { atSeconds: 0, paused: this.#isPaused });
      this.#onEvent({ kind: 'next' });
    } else this.#onEvent({ kind: 'ended' });
  }
}
