// Sends plays and skips to the peer, which records them. Playback never waits for these requests, and failures are
// reported in one line when it ends.
import { randomUUID } from 'node:crypto';
import { messageOf } from '../../lib/errors.ts';
import type { Millis } from '../../lib/time.ts';
import type { Client } from '../client.ts';
import type { Listened } from '../../lib/music/play-time.ts';

/** A peer answers within half a second. One that doesn't is frozen, and must not keep the command from exiting. */
export const ANSWER_MS_MAX: Millis = 3_000;

export class PlayRecorder {
  readonly #client: Client;
  readonly #profile: string;
  /** An ID that distinguishes this command from other players. */
  readonly #player = randomUUID();
  readonly #asked: Promise<void>[] = [];
  #failure: unknown;

  constructor(client: Client, profile: string) {
    this.#client = client;
    this.#profile = profile;
  }

  record(kind: 'plays' | 'skips', song: string, listened: Listened): void {
    const answer = this.#client.api(`POST /api/${kind}`, {
      body: { profile: this.#profile, song, ...listened },
      signal: AbortSignal.timeout(ANSWER_MS_MAX),
    });
    this.#asked.push(
      answer.then(
        () => undefined,
        (error) => void (this.#failure ??= error),
      ),
    );
  }

  /** Reports what this person is playing, for others to see. Errors are ignored, so that the music plays on. */
  tell(song: string, state: 'playing' | 'stopped'): void {
    const answer = this.#client.api('POST /api/playing', {
      body: { player: this.#player, profile: this.#profile, song, state, positionMs: 0 },
      signal: AbortSignal.timeout(ANSWER_MS_MAX),
    });
    this.#asked.push(
      answer.then(
        () => undefined,
        () => undefined,
      ),
    );
  }

  /** Waits for the last answers. */
  async end(): Promise<void> {
    await Promise.all(this.#asked);
    if (this.#failure)
      process.stderr.write(
        `spotify-peer: some plays couldn't be saved to your listening history: ${messageOf(this.#failure)}\n`,
      );
  }
}
