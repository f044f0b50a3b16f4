// Chrome for Android shows lock-screen controls only while an <audio> element plays a file of at least five seconds,
// because Web Audio does not request audio focus (https://developer.chrome.com/blog/media-session, "Implementation
// notes"). So a silent element loops next to the music, which stays in Web Audio for gapless playback and failover.
import { wavFile } from './cutters/wav.ts';

const SECONDS = 10;
const RATE = 8_000;
/** The `fmt ` chunk of 8-bit mono PCM at that rate. */
const FORMAT = Uint8Array.of(1, 0, 1, 0, RATE & 0xff, RATE >> 8, 0, 0, RATE & 0xff, RATE >> 8, 0, 0, 1, 0, 8, 0);
const SILENT_SAMPLE = 128;

export const silenceUrl = (): string =>
  URL.createObjectURL(
    new Blob([wavFile(FORMAT, new Uint8Array(SECONDS * RATE).fill(SILENT_SAMPLE))], { type: 'audio/wav' }),
  );

export class AudioFocus {
  readonly #audio = new Audio();
  readonly #silence = silenceUrl();
  #isHeld = false;

  /** @param onChange is called when the system pauses or resumes the element, for example around a phone call */
  constructor(onChange: (isPlaying: boolean) => void) {
    const audio = this.#audio;
    audio.loop = true;
    audio.onpause = () => this.#isHeld && audio.paused && onChange(false);
    audio.onplay = () => !this.#isHeld && !audio.paused && onChange(true);
  }

  /** `paused` keeps the controls on the lock screen, and `none` removes them. */
  set(state: MediaSessionPlaybackState): void {
    const audio = this.#audio;
    this.#isHeld = state === 'playing';
    if (state === 'playing') {
      if (!audio.src) audio.src = this.#silence;
      // If the browser refuses, the music still plays, without the controls.
      audio.play().catch(() => undefined);
    } else if (state === 'paused') audio.pause();
    else {
      audio.removeAttribute('src');
      audio.load();
    }
  }
}
