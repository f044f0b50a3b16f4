// The backend for internet radio stations. Pausing drops the connection, so resuming rejoins the live broadcast.
import type { Backend, Emit, Playable, PlayOptions, State } from './types.ts';

export interface Tuning {
  readonly id: string;
  readonly audio: HTMLAudioElement;
  /** Its reason is the state that follows. */
  readonly signal: AbortSignal;
  readonly onState: (state: State) => void;
}

/** Plays a station until the signal aborts. It is passed in, because it loads after the first screen. */
export type Tuner = (tuning: Tuning) => Promise<void>;

export function liveBackend(emit: Emit, audio: HTMLAudioElement, tuneIn?: Tuner): Backend {
  let id = '';
  let connection: AbortController | undefined;
  const onState = (state: State): void => emit({ kind: 'state', state });
  function stop(state: State = 'idle'): void {
    connection?.abort(state);
    connection = undefined;
  }
  function pause(): void {
    stop('paused');
    onState('paused');
  }
  function resume(): void {
    if (connection) return;
    const { signal } = (connection = new AbortController());
    onState('loading');
    void tuneIn?.({ id, audio, signal, onState })
      .catch(console.warn)
      .then(() => signal.aborted || pause());
  }
  function play(station: Playable, { paused }: PlayOptions = {}): void {
    if (station.id !== id) stop();
    id = station.id;
    (paused ? pause : resume)();
  }
  const ignore = (): undefined => undefined;
  const timeless = { seek: ignore, next: ignore, keepStep: ignore, position: 0, buffered: 0, duration: 0 };
  return { ...timeless, play, pause, resume, stop, volume: 1 };
}
