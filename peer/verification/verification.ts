// Checks the audio on this computer against its hashes, on request and once a month.
import type { VerifyJson } from '../../lib/api/recovery.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { MonthlyCheck, type MonthlyCheckOptions } from './monthly-check.ts';
import type { StoredAudio } from './stored-audio.ts';
import { VerifyJob, type VerifyTask } from './verify-job.ts';

export interface VerificationOptions extends MonthlyCheckOptions {
  readonly audio: StoredAudio;
}

export class Verification {
  readonly #options: VerificationOptions;
  readonly #monthly: MonthlyCheck;
  #job: VerifyJob | undefined;

  constructor(options: VerificationOptions) {
    this.#options = options;
    this.#monthly = new MonthlyCheck({
      ...options,
      busyWith: () => (this.#job?.isRunning ? 'scan' : options.busyWith()),
    });
  }

  async start(): Promise<void> {
    await this.#monthly.load().catch(this.#options.onError);
    this.#monthly.start();
  }

  /** Call this after the monthly check has been turned on or off. */
  async settingChanged(): Promise<void> {
    await this.#monthly.stop();
    this.#monthly.start();
  }

  get monthly(): Pick<MonthlyCheck, 'finished' | 'state'> {
    return this.#monthly;
  }

  /** The latest run of `verify`. */
  get latest(): VerifyJson | null {
    return this.#job?.progress ?? null;
  }

  /** @param songs undefined for everything @throws PeerError BUSY, NOT_FOUND */
  async verify(songs?: readonly SongId[] | 'damaged', action?: VerifyTask['action']): Promise<VerifyJson> {
    const { audio, onError } = this.#options;
    const items = songs === 'damaged' ? await audio.damaged() : songs && (await audio.ofSongs(songs));
    if (items?.length === 0 && songs !== 'damaged')
      throw new PeerError('NOT_FOUND', 'this computer has no file or copy of those songs; verify them on one that has');
    if (this.#job?.isRunning)
      throw new PeerError('BUSY', 'files are already being verified; wait for that, or stop it with verify --cancel');
    this.#job = new VerifyJob(audio, { items, action }, async ({ skipped, unreadable }) => {
      if (!items) await this.#monthly.finish(skipped + unreadable).catch(onError);
    });
    return this.#job.progress;
  }

  async cancel(): Promise<VerifyJson | null> {
    await this.#job?.cancel();
    return this.latest;
  }
}
