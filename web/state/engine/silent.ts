// A backend that plays nothing and only tracks the position, so that the same player can control other devices.
import type { Emit, Playable, PlayOptions, Backend } from './types.ts';

export class SilentBackend implements Backend {
  readonly #emit: Emit;
  #song: Playable | undefined;
  #next: Playable | undefined;
  /** Whether the song is playing, as opposed to paused or stopped. */
  #isWanted = false;
  /** Second of the song at the last change, and the time of that change. */
  #at = 0;
  #since = 0;
  #end: ReturnType<typeof setTimeout> | undefined;
  #speed = 1;
  volume = 1;

  constructor(emit: Emit) {
    this.#emit = emit;
  }

  play(song: Playable, { atSeconds = 0, next, paused = false }: PlayOptions = {}): void {
    this.#song = song;
    this.#next = next;
    this.#go(atSeconds, !paused);
  }

  pause(): void {
    if (this.#song) this.#go(this.position, false);
  }

  resume(): void {
    if (this.#song) this.#go(this.position, true);
  }

  seek(seconds: number): void {
    if (this.#song) this.#go(seconds, this.#isWanted);
  }

  next(song: Playable | undefined): void {
    this.#next = song;
  }

  keepStep(): undefined {}

  stop(): void {
    clearTimeout(this.#end);
    this.#song = this.#next = undefined;
    this.#isWanted = false;
  }

  set speed(speed: number) {
    if (speed === this.#speed) return;

    const at = this.position;
    this.#speed = speed;
    if (this.#song) this.#countFrom(at);
  }

  get position(): number {
    if (this.#song?.isStation) return 0;
    const passed = this.#isWanted ? (performance.now() - this.#since) / 1000 : 0;
    return Math.min(this.#at + passed * this.#speed, this.duration || Infinity);
  }

  /** Nothing is loaded, so the seek bar shows no buffer. */
  get buffered(): number {
    return 0;
  }

  get duration(): number {
    return (this.#song?.durationMs ?? 0) / 1000;
  }

  #go(at: number, isWanted: boolean): void {
    this.#isWanted = isWanted;
    this.#countFrom(at);
    this.#emit({ kind: 'state', state: isWanted ? 'playing' : 'paused' });
  }

  #countFrom(at: number): void {
    clearTimeout(this.#end);
    this.#at = at;
    this.#since = performance.now();
    if (this.#isWanted && !this.#song?.isStation)
      this.#end = setTimeout(() => this.#over(), (Math.max(0, this.duration - at) * 1000) / this.#speed);
  }

  #over(): void {
    const next = this.#next;
    if (next === undefined) {
      this.stop();
      return this.#emit({ kind: 'ended' });
    }
    this.play(next);
    this.#emit({ kind: 'song', song: next });
  }
}
