// Checks the audio on this computer against its hashes.
import type { VerifyJson } from '../../lib/api/recovery.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import type { StoredAudio } from './stored-audio.ts';
import { VerifyJob } from './verify-job.ts';

export interface VerificationOptions {
  readonly audio: StoredAudio;
}

export class Verification {
  readonly #options: VerificationOptions;
  #job: VerifyJob | undefined;

  constructor(options: VerificationOptions) {
    this.#options = options;
  }

  /** The latest run of `verify`. */
  get latest(): VerifyJson | null {
    return this.#job?.progress ?? null;
  }

  /** @param songs undefined for everything @throws PeerError BUSY, NOT_FOUND */
  async verify(songs?: readonly SongId[]): Promise<VerifyJson> {
    const { audio } = this.#options;
    const items = songs && (await audio.ofSongs(songs));
    if (items?.length === 0)
      throw new PeerError('NOT_FOUND', 'this computer has no file or copy of those songs; verify them on one that has');
    if (this.#job?.isRunning)
      throw new PeerError('BUSY', 'files are already being verified; wait for that, or stop it with verify --cancel');
    this.#job = new VerifyJob(audio, items);
    return this.#job.progress;
  }

  async cancel(): Promise<VerifyJson | null> {
    await this.#job?.cancel();
    return this.latest;
  }

  async stop(): Promise<void> {
    await this.cancel();
  }
}
