// The buttons of the lock screen and of headphones.
import { isIos } from '../../components/platform.ts';

const STEP_SECONDS = 10;

interface Controls {
  readonly play: () => unknown;
  readonly pause: () => unknown;
  readonly next: () => unknown;
  readonly previous: () => unknown;
  readonly seek: (seconds: number) => unknown;
  readonly seekBy: (seconds: number) => unknown;
}

export function setMediaActions(
  { play, pause, next, previous, seek, seekBy }: Controls,
  isAudiobook: boolean,
  isLive = false,
): void {
  // On iOS, these two replace Next and Previous.
  const step = (sign: number): MediaSessionActionHandler | null =>
    isIos() && !isAudiobook ? null : ({ seekOffset = STEP_SECONDS }) => seekBy(sign * seekOffset);
  const actions: readonly [MediaSessionAction, MediaSessionActionHandler | null][] = [
    ['play', play],
    ['pause', pause],
    ['nexttrack', next],
    ['previoustrack', previous],
    ['seekbackward', step(-1)],
    ['seekforward', step(1)],
    ['seekto', ({ seekTime = 0 }) => seek(seekTime)],
  ];
  for (const [action, act] of actions) {
    try {
      navigator.mediaSession.setActionHandler(action, isLive && action.startsWith('seek') ? null : act);
    } catch {
      // The browser doesn't know the action.
    }
  }
}
