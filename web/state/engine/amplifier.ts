// Equalises an <audio> element and makes it louder than its file, neither of which it can do by itself.
import { canProcessAudio } from '../../components/platform.ts';
import { connectEqualised, isFlat } from './equaliser.ts';

/** An element that is routed through Web Audio can't be taken out again, so that waits until a song needs it. */
export class Amplifier {
  readonly #audio: HTMLAudioElement;
  #node: GainNode | undefined;

  constructor(audio: HTMLAudioElement) {
    this.#audio = audio;
    const equalise = (): void => {
      if (!isFlat.peek() && !audio.paused && canProcessAudio()) this.#node ??= this.#open();
    };
    audio.addEventListener('play', equalise);
    isFlat.subscribe(equalise);
  }

  /** @param factor 1 or more */
  set(factor: number): void {
    if (factor > 1 && canProcessAudio()) this.#node ??= this.#open();
    if (this.#node) this.#node.gain.value = factor;
  }

  #open(): GainNode {
    const audio = this.#audio;
    const context = new AudioContext();
    const node = context.createGain();
    connectEqualised(node);
    // A context that the browser doesn't allow to run would silence the element.
    context
      .resume()
      .then(() => {
        context.createMediaElementSource(audio).connect(node);
        audio.addEventListener('pause', () => audio.paused && void context.suspend());
      })
      .catch(console.warn);
    audio.addEventListener('play', () => void context.resume());
    return node;
  }
}
