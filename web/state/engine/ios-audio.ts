// Keeps an <audio> element playing on a locked iPhone or iPad.
import { isIos } from '../../components/platform.ts';

/** `timeupdate` fires about four times a second, at any speed. */
const EARLY_SECONDS = 0.3;

/** @param startNext called just before a song ends in the background, because iOS may release the audio session at the end */
export function prepareForIos(audio: HTMLAudioElement, startNext: () => void): void {
  if (!isIos()) return;
  const { audioSession } = navigator as { audioSession?: { type: string } };
  if (audioSession) audioSession.type = 'playback';
  // WebKit permits sound for each element separately, once it has been loaded during a tap.
  addEventListener('click', () => audio.src || audio.load(), { once: true, capture: true });
  audio.addEventListener('timeupdate', () => {
    const secondsLeft = (audio.duration - audio.currentTime) / audio.playbackRate;
    if (document.hidden && !audio.paused && secondsLeft < EARLY_SECONDS) startNext();
  });
}
