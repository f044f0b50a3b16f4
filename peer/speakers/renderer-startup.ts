// Takes a renderer from any state to playing one URL. A command's reply proves nothing: devices drop a URL while they
// are stopping, refuse Play while they are loading, and report STOPPED while they wake up. So each step waits for the
// state that shows its effect, and is repeated if that doesn't come.
import { codeOf } from '../../lib/errors.ts';
import { RENDERER_BUFFER_MS_MAX, RENDERER_COMMAND_TIMEOUT_MS, RENDERER_START_MS_MAX } from '../../lib/limits.ts';
import { type Clock, type Millis, sleep } from '../../lib/time.ts';
import { NOT_REQUESTED, NOT_STARTED, type Problem, problemOf } from './problem.ts';
import type { Media, Renderer, RendererStatus } from './renderer.ts';

export interface SongMedia extends Media {
  /** The position in the song at which the stream starts. */
  readonly startSeconds: number;
  /** Whether a request for the URL has arrived from the device. */
  wasRequested(): boolean;
  /** Whether the device is taking in a station's audio, which only arrives as fast as it plays. */
  isFlowing?(): boolean;
  /** Whether a station has had a dropout. Some devices stay silent after one, although they say that they play. */
  hasDropout?(): boolean;
}

/** The reason that a device can no longer be controlled. `taken` means that something else is playing on it. */
export type Loss = { readonly kind: 'taken'; readonly url: string } | ({ readonly kind: 'failed' } & Problem);

type Outcome =
  | { readonly kind: 'playing'; readonly status: RendererStatus }
  | { readonly kind: 'cancelled' }
  | ({ readonly kind: 'badSong' } & Problem)
  | Loss;

interface StartupOptions {
  readonly renderer: Renderer;
  readonly media: SongMedia;
  readonly clock: Clock;
  /** The URLs that the device may go on reporting for a while. Startup adds the one that it finds there. */
  readonly replacedUrls: Set<string>;
  readonly isCancelled: () => boolean;
}

const POLL_MS: Millis = 150;
/** A device may still report its former track or state for this long after a command. */
export const SETTLE_MS: Millis = 3_000;
/** The time that each attempt allows for the URL to appear. Some devices only report it once they are playing. */
const ATTEMPTS_MS: readonly Millis[] = [SETTLE_MS, 10_000, 10_000, RENDERER_START_MS_MAX];
/** The interval at which a command is repeated. For Play, it doubles each time that the device accepts a repeat,
 *  because another Play may restart the device's buffering. */
const REPEAT_MS: Millis = 400;
const REPEAT_MS_MAX: Millis = 8_000;
/** A device that has requested a song, and refuses it for this long without saying that it is busy, can't play it. */
const REFUSING_MS_MAX: Millis = 10_000;
const CANCELLED: Outcome = { kind: 'cancelled' };

/** Devices rewrite the scheme or append parameters, but keep the path. */
export const isUrlOf = (media: Media | undefined, url: string): boolean =>
  media !== undefined && url.includes(new URL(media.url).pathname);

/** Whether a silent device is still filling its buffer, which loading the stream again would empty. */
export const isBuffering = (media: SongMedia, silentMs: Millis): boolean =>
  silentMs < RENDERER_BUFFER_MS_MAX && media.isFlowing?.() === true;

export class Startup {
  readonly #options: StartupOptions;
  #answeredAt: Millis;

  constructor(options: StartupOptions) {
    this.#options = options;
    this.#answeredAt = options.clock.now();
  }

  /** @throws the renderer's errors, except for refusals and passing timeouts */
  async run(): Promise<Outcome> {
    const { renderer, isCancelled } = this.#options;
    // The former next track would otherwise follow this one. Devices without gapless playback refuse the request.
    await this.#send(() => renderer.loadNext(undefined));
    for (const [attempt, patienceMs] of ATTEMPTS_MS.entries()) {
      await this.#stop({ isFirst: attempt === 0 });
      const outcome = (await this.#load()) ?? (await this.#play(patienceMs));
      if (isCancelled()) return CANCELLED;
      if (outcome) return outcome;
    }
    return this.#notStarted();
  }

  async #stop({ isFirst }: { readonly isFirst: boolean }): Promise<void> {
    const { renderer, clock, replacedUrls, isCancelled } = this.#options;
    await this.#send(() => renderer.stop());
    for (const since = clock.now(); ; await sleep(clock, POLL_MS)) {
      const { state, url } = await this.#status();
      if (isFirst) replacedUrls.add(url);
      if (state === 'stopped' || clock.now() - since > SETTLE_MS || isCancelled()) return;
    }
  }

  /** @returns undefined unless the device keeps refusing the URL */
  async #load(): Promise<Outcome | undefined> {
    const { renderer, media, clock } = this.#options;
    for (const since = clock.now(); ; await sleep(clock, REPEAT_MS)) {
      const refusedMs = clock.now() - since;
      const refusal = await this.#send(() => renderer.load(media));
      const outcome = refusal && this.#giveUpAfter(refusal, refusedMs);
      if (!refusal || outcome) return outcome;
      const { state, url } = await this.#status();
      if (state === 'playing' && this.#isForeign(url)) return { kind: 'taken', url };
    }
  }

  /** @returns undefined if the device has dropped the URL */
  async #play(patienceMs: Millis): Promise<Outcome | undefined> {
    const { renderer, media, clock, isCancelled } = this.#options;
    let refusal = await this.#send(() => renderer.play());
    let since = clock.now();
    let playedAt = clock.now();
    let repeatMs = REPEAT_MS;
    let wasAccepted = !refusal;

    for (; !isCancelled(); await sleep(clock, POLL_MS)) {
      const status = await this.#status();
      const { state, url } = status;
      const waitedMs = clock.now() - since;
      if (this.#isForeign(url)) {
        if (waitedMs > SETTLE_MS) return { kind: 'taken', url };
        continue;
      }

      // Some devices report no URL. They count as loaded if they aren't stopped, or have requested the song.
      const isLoaded = isUrlOf(media, url) || (url === '' && (state !== 'stopped' || media.wasRequested()));
      if (isLoaded && state === 'playing') return { kind: 'playing', status };

      const isOverdue = (limitMs: Millis): boolean => waitedMs > limitMs && !isBuffering(media, waitedMs);
      if (!isLoaded && isOverdue(patienceMs)) return undefined;
      const outcome = refusal && this.#giveUpAfter(refusal, playedAt - since);
      if (outcome) return outcome;
      const isIdle = state === 'stopped' || state === 'paused';
      if (isOverdue(RENDERER_START_MS_MAX) && !(refusal && isIdle)) return this.#notStarted();

      if (!isIdle || clock.now() - playedAt < repeatMs) continue;
      playedAt = clock.now();
      refusal = await this.#send(() => renderer.play());
      if (refusal) continue;

      [playedAt, repeatMs] = [clock.now(), Math.min(2 * repeatMs, REPEAT_MS_MAX)];
      if (!wasAccepted) since = playedAt;
      wasAccepted = true;
    }
    return CANCELLED;
  }

  /** Whether the device reports a URL that is neither this song's nor one that this song replaces. */
  #isForeign(url: string): boolean {
    return url !== '' && !isUrlOf(this.#options.media, url) && !this.#options.replacedUrls.has(url);
  }

  /** @returns the outcome if the device's refusal counts as final, or undefined if the command is worth repeating */
  #giveUpAfter(refusal: Problem, refusedMs: Millis): Outcome | undefined {
    if (refusal.code === 'format') return { kind: 'badSong', ...refusal };
    if (refusal.code === 'refused' && refusedMs > REFUSING_MS_MAX && this.#options.media.wasRequested())
      return { kind: 'badSong', ...refusal };
    return refusedMs > RENDERER_START_MS_MAX ? { kind: 'failed', ...refusal } : undefined;
  }

  /** A song can only be at fault if the device has asked for it. */
  #notStarted(): Outcome {
    if (this.#options.media.wasRequested()) return { kind: 'badSong', ...NOT_STARTED };
    return { kind: 'failed', ...NOT_REQUESTED };
  }

  /** A command that times out may still take effect, which the next status shows. @returns the refusal, if any */
  async #send(command: () => Promise<void>): Promise<Problem | undefined> {
    if (this.#options.isCancelled()) return undefined;

    let refusal: Problem | undefined;
    try {
      await command();
    } catch (error) {
      if (codeOf(error) === 'TIMED_OUT') await this.#status();
      else if (codeOf(error) === 'UNSUPPORTED') refusal = problemOf(error);
      else throw error;
    }

    this.#answeredAt = this.#options.clock.now();
    return refusal;
  }

  /** A device that is still working on a command may not answer polls. */
  async #status(): Promise<RendererStatus> {
    const { renderer, clock, isCancelled } = this.#options;
    for (; ; await sleep(clock, POLL_MS)) {
      try {
        const status = await renderer.status();
        this.#answeredAt = clock.now();
        return status;
      } catch (error) {
        const isOverdue = clock.now() - this.#answeredAt > RENDERER_COMMAND_TIMEOUT_MS;
        if (codeOf(error) !== 'TIMED_OUT' || isOverdue || isCancelled()) throw error;
      }
    }
  }
}
