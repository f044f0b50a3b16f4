// An audio backend for the web app's engine (web/state/engine/types.ts), on a simulated sound card.
import { songWith } from './music.ts';
import { Sound, type SoundOptions } from './sound.ts';

interface Playable {
  readonly id: string;
}

interface PlayOptions {
  readonly atSeconds?: number;
  readonly next?: Playable;
  readonly paused?: boolean;
}

/** @param sounds receives the sound of each backend that the page creates */
export const backendFor = (options: Omit<SoundOptions, 'onOver'>, sounds: Sound[]) =>
  class SimulatedBackend {
    readonly audio = new EventTarget();
    readonly #emit: (event: object) => void;
    readonly #sound = new Sound({ ...options, onOver: (hasNext) => this.#onOver(hasNext) });
    #next: Playable | undefined;

    constructor(emit: (event: object) => void) {
      this.#emit = emit;
      sounds.push(this.#sound);
    }

    get position(): number {
      return this.#sound.positionMs / 1_000;
    }

    get duration(): number {
      return (this.#sound.song?.durationMs ?? 0) / 1_000;
    }

    get buffered(): number {
      return this.duration;
    }

    play({ id }: Playable, { atSeconds = 0, next, paused }: PlayOptions = {}): void {
      this.next(next);
      this.#set({ song: songWith(id), positionMs: atSeconds * 1_000, isPlaying: !paused });
    }

    next(song: Playable | undefined): void {
      this.#next = song;
      this.#sound.next = song && songWith(song.id);
    }

    pause(): void {
      this.#set({ isPlaying: false });
    }

    resume(): void {
      this.#set({ isPlaying: true });
    }

    seek(seconds: number): void {
      this.#set({ positionMs: seconds * 1_000 });
    }

    stop(): void {
      this.#sound.stop('stopped');
      this.#sound.song = undefined;
    }

    keepStep(): undefined {}

    #set(state: Partial<Sound>): void {
      this.#sound.set(state);
      if (this.#sound.song) this.#emit({ kind: 'state', state: this.#sound.isPlaying ? 'playing' : 'paused' });
    }

    #onOver(hasNext: boolean): void {
      this.#emit(hasNext ? { kind: 'song', song: this.#next } : { kind: 'ended' });
    }
  };
