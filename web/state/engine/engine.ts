// The audio engine: plays songs one after the other. The player tells it what to play and listens to its events.
// Each song goes to one of four backends: Web Audio (gapless), an <audio> element, a live station, or a silent clock
// while the music plays on another device.
import { NORMAL_SPEED } from '../../../lib/playback/speed.ts';
import { Bitrates } from './bitrates.ts';
import { needsConversion, storedAudioOf } from './conversion.ts';
import { ElementBackend } from './element.ts';
import type { Wanted } from './in-step.ts';
import { liveBackend, type Tuner } from './live.ts';
import type { Quality } from './quality.ts';
import { WebAudioBackend } from './schedule.ts';
import { SilentBackend } from './silent.ts';
import { canPlayOpus } from './transcoded.ts';
import type { Conversion, Emit, Engine, EngineEvent, Playable, PlayOptions, State, Backend } from './types.ts';
import { idsToTry } from './versions.ts';
import { isIos } from '../../components/platform.ts';

/** The codecs that a cutter can divide into slices for Web Audio. */
const SLICED_CODECS = ['mp3', 'aac', 'flac', 'vorbis', 'opus', 'wav'];
/** Containers that have no cutter, whatever their codec. */
const UNSLICED_CONTAINERS = ['oga', 'mka', 'webm'];

class AudioEngine implements Engine {
  readonly #listeners = new Set<Emit>();
  wanted: Wanted = () => undefined;
  /** The position of music that keeps running while it loads here, as after a move from another device. */
  #incomingPosition: Wanted = () => undefined;
  readonly #syncTarget: Wanted = () => this.wanted() ?? this.#incomingPosition();
  readonly #bitrates = new Bitrates();
  #bitrateTimer: ReturnType<typeof setInterval> | undefined;
  readonly #element = new ElementBackend(
    (event) => this.#onBackendEvent(event),
    (song, atSeconds) => this.#convert(song, atSeconds),
    this.#syncTarget,
    this.#bitrates,
  );
  readonly #webAudio: Backend = new WebAudioBackend(
    (event) => this.#onBackendEvent(event),
    (song, atSeconds) => this.#switchToElement(song, atSeconds),
    this.#syncTarget,
    this.#bitrates,
  );
  readonly #silent = new SilentBackend((event) => this.#onBackendEvent(event));
  /** iPhones and iPads stop Web Audio when they are locked. */
  readonly #forcedBackend = isIos() ? this.#element : undefined;
  readonly #live: Backend;
  #backend: Backend = this.#element;
  #isSilent = false;
  #song: Playable | undefined;
  #next: Playable | undefined;
  #volume = 1;
  #speed = NORMAL_SPEED;
  #isPaused = false;
  #state: State = 'idle';
  /** Counts starts and stops, to detect that a listener of an event has caused one. */
  #commandCount = 0;

  constructor(tuner?: Tuner) {
    this.#live = liveBackend((event) => this.#onBackendEvent(event), this.#element.audio, tuner);
  }

  play(song: Playable, options: PlayOptions = {}): void {
    this.#start(this.#backendFor(song), song, options);
  }

  pause(): void {
    this.#isPaused = true;
    this.#backend.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.#backend.resume();
  }

  seek(seconds: number): void {
    this.#bitrates.reset();
    this.#backend.seek(seconds);
  }

  next(song: Playable | undefined): void {
    this.#next = song;
    this.#backend.next(this.#ifSameBackend(song));
  }

  stop(): void {
    this.#commandCount += 1;
    this.#next = this.#song = undefined;
    this.#backend.stop();
    this.#emit({ kind: 'state', state: 'idle' });
  }

  get volume(): number {
    return this.#volume;
  }

  set volume(volume: number) {
    this.#volume = Math.min(1, Math.max(0, volume));
    this.#webAudio.volume = this.#element.volume = this.#volume;
  }

  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    if (speed === this.#speed) return;
    this.#speed = speed;

    const song = this.#song;
    if (song === undefined) return;

    if (song.isBook && this.#backendFor(song) !== this.#backend) {
      this.#start(this.#backendFor(song), song, { atSeconds: this.position, paused: this.#isPaused, next: this.#next });
    } else {
      this.#applySpeed();
      // The next song may need another backend now.
      this.next(this.#next);
    }
  }

  get quality(): Quality {
    return this.#bitrates.quality;
  }

  set quality(quality: Quality) {
    this.#bitrates.quality = quality;
  }

  get conversion(): Conversion | undefined {
    const kbps = this.#song && !this.#isSilent && storedAudioOf(this.#song)?.kbps;
    return this.#backend.conversion ?? (kbps ? { codec: 'mp3', kbps } : undefined);
  }

  get linkKbpsMax(): number | undefined {
    // The empty id makes this ignore whether the current song is stored, or has failed to transcode.
    return this.#song && this.#bitrates.of({ ...this.#song, id: '' });
  }

  get isSilent(): boolean {
    return this.#isSilent;
  }

  set isSilent(isSilent: boolean) {
    if (isSilent === this.#isSilent) return;
    const options = { atSeconds: this.position, paused: this.#isPaused, next: this.#next };
    this.#isSilent = isSilent;
    if (this.#song) this.#start(this.#backendFor(this.#song), this.#song, { ...options, isRunning: true });
  }

  keepStep(): number | undefined {
    return this.#backend.keepStep();
  }

  get position(): number {
    return this.#backend.position;
  }

  get buffered(): number {
    return this.#backend.buffered;
  }

  get duration(): number {
    return this.#backend.duration;
  }

  on(listener: Emit): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #speedOf(song: Playable | undefined): number {
    return song?.isBook ? this.#speed : NORMAL_SPEED;
  }

  #applySpeed(): void {
    this.#element.speed = this.#silent.speed = this.#speedOf(this.#song);
  }

  #backendFor(song: Playable): Backend {
    if (this.#isSilent) return this.#silent;
    if (song.isStation) return this.#live;
    // Web Audio would change the pitch along with the speed.
    if (this.#speedOf(song) !== NORMAL_SPEED) return this.#element;
    if (this.#bitrates.of(song)) return this.#forcedBackend ?? (canPlayOpus() ? this.#webAudio : this.#element);
    // The format of another version is unknown until its bytes arrive. If they cannot be cut, the element takes over.
    const isSliced =
      needsConversion(song) ||
      idsToTry(song)[0] !== song.id ||
      (SLICED_CODECS.includes(song.codec) && !UNSLICED_CONTAINERS.includes(song.suffix ?? ''));
    return this.#forcedBackend ?? (isSliced ? this.#webAudio : this.#element);
  }

  /** The song, if the current backend can play it too. Otherwise that backend reports the end of its queue. */
  #ifSameBackend(song: Playable | undefined): Playable | undefined {
    return song && this.#backendFor(song) === this.#backend ? song : undefined;
  }

  #start(backend: Backend, song: Playable, { next, isRunning, ...options }: PlayOptions): void {
    this.#commandCount += 1;
    const atSeconds = options.atSeconds ?? 0;
    const since = performance.now();
    const isIncoming = isRunning === true && options.paused !== true;
    this.#incomingPosition = () =>
      isIncoming ? atSeconds + (this.#speedOf(song) * (performance.now() - since)) / 1000 : undefined;

    this.#bitrates.reset();
    if (backend !== this.#backend) this.#backend.stop();
    this.#backend = backend;
    this.#song = song;
    this.#isPaused = options.paused ?? false;
    this.#next = next;

    this.#applySpeed();
    backend.play(song, { ...options, next: this.#ifSameBackend(next) });
  }

  /** Continues in the element with a song that Web Audio can't play after all. */
  #switchToElement(song: Playable, atSeconds: number): void {
    this.#start(this.#element, song, { atSeconds, paused: this.#isPaused, next: this.#next });
  }

  /** Has a computer convert what the element could not decode either. */
  #convert(song: Playable, atSeconds: number): void {
    const converted = { ...song, isConverted: true };
    this.#start(this.#backendFor(converted), converted, { atSeconds, paused: this.#isPaused, next: this.#next });
  }

  /** Lowers the bitrate in mid-song if the connection turns out to be too slow. */
  async #adaptBitrate(): Promise<void> {
    if (this.#song === undefined || this.#song.isStation || this.#isSilent || this.#isPaused)
      return this.#bitrates.reset();
    if (!(await this.#bitrates.watch(this.#song, this))) return;
    const song = this.#song;
    if (this.#backend === this.#webAudio && song && this.#backendFor(song) === this.#element)
      this.#switchToElement(song, this.position);
    else this.#backend.lower?.();
  }

  #emit(event: EngineEvent): void {
    if (event.kind === 'state') {
      if (event.state === this.#state) return;
      this.#state = event.state;
      if (event.state === 'idle' || event.state === 'paused') {
        clearInterval(this.#bitrateTimer);
        this.#bitrateTimer = undefined;
        this.#bitrates.reset();
      } else this.#bitrateTimer ??= setInterval(() => void this.#adaptBitrate(), 1_000);
    }
    for (const listener of this.#listeners) listener(event);
  }

  /** Forwards a backend's events, and starts the next song when one ends. */
  #onBackendEvent(event: EngineEvent): void {
    const next = this.#next;
    const commandCount = this.#commandCount;

    if (event.kind === 'song') {
      this.#song = event.song;
      this.#next = undefined;
      this.#bitrates.reset();
      this.#applySpeed();
    }
    if (event.kind === 'state' && event.state === 'playing') this.#incomingPosition = () => undefined;
    // After a phone call, the system resumes the element by itself.
    if (event.kind === 'state' && event.state === 'playing' && this.#backend === this.#element) this.#isPaused = false;
    if (event.kind === 'state' && event.state === 'loading' && this.#backend === this.#live) this.#isPaused = false;

    if (event.kind !== 'ended') this.#emit(event);
    // Only an ended or failed song leads to the next, unless the player has reacted by starting or stopping one.
    if (event.kind === 'state' || event.kind === 'song' || commandCount !== this.#commandCount) return;

    if (next === undefined) {
      this.stop();
      this.#emit({ kind: 'ended' });
    } else {
      this.#start(this.#backendFor(next), next, { paused: this.#isPaused });
      this.#emit({ kind: 'song', song: next });
    }
  }
}

export const openEngine = (tuner?: Tuner): Engine => new AudioEngine(tuner);
