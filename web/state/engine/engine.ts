// The audio engine: plays songs one after the other. The player tells it what to play and listens to its events.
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

const SLICED = ['mp3', 'aac', 'flac', 'vorbis', 'opus', 'wav'];
/** Containers that have no cutter, whatever their codec. */
const NOT_SLICED = ['oga', 'mka', 'webm'];

class AudioEngine implements Engine {
  readonly #listeners = new Set<Emit>();
  wanted: Wanted = () => undefined;
  /** Time of the music that comes here from another device, until it sounds. */
  #comes: Wanted = () => undefined;
  readonly #reference: Wanted = () => this.wanted() ?? this.#comes();
  readonly #bitrates = new Bitrates();
  #watch: ReturnType<typeof setInterval> | undefined;
  readonly #element = new ElementBackend(
    (event) => this.#hear(event),
    (song, atSeconds) => this.#convert(song, atSeconds),
    this.#reference,
    this.#bitrates,
  );
  readonly #slices: Backend = new WebAudioBackend(
    (event) => this.#hear(event),
    (song, atSeconds) => this.#takeOver(song, atSeconds),
    this.#reference,
    this.#bitrates,
  );
  readonly #silent = new SilentBackend((event) => this.#hear(event));
  /** iPhones and iPads stop Web Audio when they are locked. */
  readonly #always = isIos() ? this.#element : undefined;
  readonly #live: Backend;
  #way: Backend = this.#element;
  #isSilent = false;
  #song: Playable | undefined;
  #next: Playable | undefined;
  #volume = 1;
  #speed = NORMAL_SPEED;
  #isPaused = false;
  #state: State = 'idle';
  /** Counts what the player has started and stopped. */
  #orders = 0;

  constructor(tuner?: Tuner) {
    this.#live = liveBackend((event) => this.#hear(event), this.#element.audio, tuner);
  }

  play(song: Playable, options: PlayOptions = {}): void {
    this.#start(this.#wayOf(song), song, options);
  }

  pause(): void {
    this.#isPaused = true;
    this.#way.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.#way.resume();
  }

  seek(seconds: number): void {
    this.#bitrates.reset();
    this.#way.seek(seconds);
  }

  next(song: Playable | undefined): void {
    this.#next = song;
    this.#way.next(this.#playedToo(song));
  }

  stop(): void {
    this.#orders += 1;
    this.#next = this.#song = undefined;
    this.#way.stop();
    this.#tell({ kind: 'state', state: 'idle' });
  }

  get volume(): number {
    return this.#volume;
  }

  set volume(volume: number) {
    this.#volume = Math.min(1, Math.max(0, volume));
    this.#slices.volume = this.#element.volume = this.#volume;
  }

  get speed(): number {
    return this.#speed;
  }

  set speed(speed: number) {
    if (speed === this.#speed) return;
    this.#speed = speed;

    const song = this.#song;
    if (song === undefined) return;

    if (song.isBook && this.#wayOf(song) !== this.#way) {
      this.#start(this.#wayOf(song), song, { atSeconds: this.position, paused: this.#isPaused, next: this.#next });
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
    return this.#way.conversion ?? (kbps ? { codec: 'mp3', kbps } : undefined);
  }

  get linkKbpsMax(): number | undefined {
    return this.#song && this.#bitrates.of({ ...this.#song, id: '' });
  }

  get isSilent(): boolean {
    return this.#isSilent;
  }

  set isSilent(isSilent: boolean) {
    if (isSilent === this.#isSilent) return;
    const options = { atSeconds: this.position, paused: this.#isPaused, next: this.#next };
    this.#isSilent = isSilent;
    if (this.#song) this.#start(this.#wayOf(this.#song), this.#song, { ...options, isRunning: true });
  }

  keepStep(): number | undefined {
    return this.#way.keepStep();
  }

  get position(): number {
    return this.#way.position;
  }

  get buffered(): number {
    return this.#way.buffered;
  }

  get duration(): number {
    return this.#way.duration;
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

  #wayOf(song: Playable): Backend {
    if (this.#isSilent) return this.#silent;
    if (song.isStation) return this.#live;
    // Web Audio would change the pitch along with the speed.
    if (this.#speedOf(song) !== NORMAL_SPEED) return this.#element;
    if (this.#bitrates.of(song)) return this.#always ?? (canPlayOpus() ? this.#slices : this.#element);
    // The format of another version is unknown until its bytes arrive. If they cannot be cut, the element takes over.
    const isSliced =
      needsConversion(song) ||
      idsToTry(song)[0] !== song.id ||
      (SLICED.includes(song.codec) && !NOT_SLICED.includes(song.suffix ?? ''));
    return this.#always ?? (isSliced ? this.#slices : this.#element);
  }

  /** The song, if the current backend can play it too. Otherwise that backend reports the end of its queue. */
  #playedToo(song: Playable | undefined): Playable | undefined {
    return song && this.#wayOf(song) === this.#way ? song : undefined;
  }

  #start(way: Backend, song: Playable, { next, isRunning, ...options }: PlayOptions): void {
    this.#orders += 1;
    const atSeconds = options.atSeconds ?? 0;
    const since = performance.now();
    const isComing = isRunning === true && options.paused !== true;
    this.#comes = () => (isComing ? atSeconds + (this.#speedOf(song) * (performance.now() - since)) / 1000 : undefined);

    this.#bitrates.reset();
    if (way !== this.#way) this.#way.stop();
    this.#way = way;
    this.#song = song;
    this.#isPaused = options.paused ?? false;
    this.#next = next;

    this.#applySpeed();
    way.play(song, { ...options, next: this.#playedToo(next) });
  }

  /** The element plays what turned out not to be cut. */
  #takeOver(song: Playable, atSeconds: number): void {
    this.#start(this.#element, song, { atSeconds, paused: this.#isPaused, next: this.#next });
  }

  /** Has a computer convert what the element could not decode either. */
  #convert(song: Playable, atSeconds: number): void {
    const converted = { ...song, isConverted: true };
    this.#start(this.#wayOf(converted), converted, { atSeconds, paused: this.#isPaused, next: this.#next });
  }

  /** Lowers the bitrate in mid-song if the connection turns out to be too slow. */
  async #adapt(): Promise<void> {
    if (this.#song === undefined || this.#song.isStation || this.#isSilent || this.#isPaused)
      return this.#bitrates.reset();
    if (!(await this.#bitrates.watch(this.#song, this))) return;
    const song = this.#song;
    if (this.#way === this.#slices && song && this.#wayOf(song) === this.#element) this.#takeOver(song, this.position);
    else this.#way.lower?.();
  }

  #tell(event: EngineEvent): void {
    if (event.kind === 'state') {
      if (event.state === this.#state) return;
      this.#state = event.state;
      if (event.state === 'idle' || event.state === 'paused') {
        clearInterval(this.#watch);
        this.#watch = undefined;
        this.#bitrates.reset();
      } else this.#watch ??= setInterval(() => void this.#adapt(), 1_000);
    }
    for (const listener of this.#listeners) listener(event);
  }

  /** Forwards a backend's events, and starts the next song when one ends. */
  #hear(event: EngineEvent): void {
    const next = this.#next;
    const orders = this.#orders;

    if (event.kind === 'song') {
      [this.#song, this.#next] = [event.song, undefined];
      this.#bitrates.reset();
      this.#applySpeed();
    }
    if (event.kind === 'state' && event.state === 'playing') this.#comes = () => undefined;
    // After a phone call, the system resumes the element by itself.
    if (event.kind === 'state' && event.state === 'playing' && this.#way === this.#element) this.#isPaused = false;
    if (event.kind === 'state' && event.state === 'loading' && this.#way === this.#live) this.#isPaused = false;

    if (event.kind !== 'ended') this.#tell(event);
    // The player may have chosen something else when it heard of the trouble.
    if (event.kind === 'state' || event.kind === 'song' || orders !== this.#orders) return;

    if (next === undefined) {
      this.stop();
      this.#tell({ kind: 'ended' });
    } else {
      this.#start(this.#wayOf(next), next, { paused: this.#isPaused });
      this.#tell({ kind: 'song', song: next });
    }
  }
}

export const openEngine = (tuner?: Tuner): Engine => new AudioEngine(tuner);
