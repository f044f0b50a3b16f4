// Makes an <audio> element louder than its file, which its own volume can't.
import { isIos, isWebKit } from '../../api/platform.ts';

/** An element that plays through Web Audio can never leave it again, so it only goes there for a song that needs it.
 *  It never does in WebKit, which stops Web Audio when the screen is locked. */
export class Amplifier {
  readonly #audio: HTMLAudioElement;
  #node: GainNode | undefined;

  constructor(audio: HTMLAudioElement) {
    this.#audio = audio;
  }

  /** @param factor 1 or more */
  set(factor: number): void {
    if (factor > 1 && !isIos() && !isWebKit()) this.#node ??= this.#open();
    if (this.#node) this.#node.gain.value = factor;
  }

  #open(): GainNode {
    const audio = this.#audio;
    const context = new AudioContext();
    const node = context.createGain();
    // A context that the browser doesn't allow to run would silence the element.
    context
      .resume()
      .then(() => {
        context.createMediaElementSource(audio).connect(node).connect(context.destination);
        audio.addEventListener('pause', () => audio.paused && void context.suspend());
      })
      .catch(console.warn);
    audio.addEventListener('play', () => void context.resume());
    return node;
  }
}
