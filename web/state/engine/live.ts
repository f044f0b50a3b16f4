// The backend for internet radio stations. Pausing drops the connection, so resuming rejoins the live broadcast.
import { silenceUrl } from './audio-focus.ts';
import type { Backend, Emit, Playable, PlayOptions, State } from './types.ts';

export interface Tuning {
  readonly id: string;
  readonly audio: HTMLAudioElement;
  readonly signal: AbortSignal;
  readonly onState: (state: State) => void;
  /** Called when the system pauses the element, for example for a phone call. It aborts the signal. */
  readonly onInterrupt: () => void;
}

/** Plays a station until the signal aborts. It is passed in, because it loads after the first screen. */
export type Tuner = (tuning: Tuning) => Promise<void>;

export function liveBackend(emit: Emit, audio: HTMLAudioElement, tuneIn?: Tuner): Backend {
  let id = '';
  let connection: AbortController | undefined;
  /** Whether the system has paused the element. Loading it now would keep the system from resuming it. */
  let isInterrupted = false;
  const onState = (state: State): void => emit({ kind: 'state', state });

  function disconnect(): void {
    connection?.abort();
    connection = undefined;
  }

  function unload(replacement?: string): void {
    disconnect();
    isInterrupted = false;
    URL.revokeObjectURL(audio.src);
    if (replacement) audio.src = replacement;
    else audio.removeAttribute('src');
    audio.load();
  }

  function stop(): void {
    if (connection || isInterrupted) unload();
  }

  function pause(): void {
    // An empty element would lose its Play button on the lock screen.
    if (connection) unload(silenceUrl());
    onState('paused');
  }

  function onInterrupt(): void {
    disconnect();
    isInterrupted = true;
    onState('paused');
  }

  function resume(): void {
    if (connection) return;
    const { signal } = (connection = new AbortController());
    isInterrupted = false;
    onState('loading');
    void tuneIn?.({ id, audio, signal, onState, onInterrupt })
      .catch(console.warn)
      .then(() => signal.aborted || pause());
  }

  audio.addEventListener('play', () => isInterrupted && !audio.paused && resume());

  function play(station: Playable, { paused }: PlayOptions = {}): void {
    if (station.id !== id) stop();
    id = station.id;
    (paused ? pause : resume)();
  }

  const ignore = (): undefined => undefined;
  const timeless = { seek: ignore, next: ignore, keepStep: ignore, position: 0, buffered: 0, duration: 0 };
  return { ...timeless, play, pause, resume, stop, volume: 1 };
}
