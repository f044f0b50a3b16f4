// Checks the audio on this computer against its hashes, on request, after new damage and once a month.
import type { VerifyJson } from '../../lib/api/recovery.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { type DamageCheckOptions, startDamageCheck } from './damage-check.ts';
import { MonthlyCheck } from './monthly-check.ts';
import type { StoredAudio } from './stored-audio.ts';
import { VerifyJob, type VerifyTask } from './verify-job.ts';

export interface VerificationOptions extends DamageCheckOptions {
  readonly audio: StoredAudio;
}

export class Verification {
  readonly #options: VerificationOptions;
  readonly #monthly: MonthlyCheck;
  #job: VerifyJob | undefined;

  constructor(options: VerificationOptions) {
    this.#options = options;
    // The monthly check pauses for a `verify` job as it does for a scan.
    this.#monthly = new MonthlyCheck({
      ...options,
      busyWith: () => (this.#job?.isRunning ? 'scan' : options.busyWith()),
    });
  }

  async start(): Promise<void> {
    const { suspicion, ready, onError } = this.#options;
    await Promise.all([this.#monthly.load().catch(onError), suspicion.load().catch(onError)]);
    startDamageCheck({ ...this.#options, ready: () => ready().then(() => this.#job?.ended) });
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
    const { audio, suspicion, onError } = this.#options;
    const items = songs === 'damaged' ? await audio.damaged() : songs && (await audio.ofSongs(songs));
    if (items?.length === 0 && songs !== 'damaged')
      throw new PeerError('NOT_FOUND', 'this computer has no file or copy of those songs; verify them on one that has');
    if (this.#job?.isRunning)
      throw new PeerError('BUSY', 'files are already being verified; wait for that, or stop it with verify --cancel');
    this.#job = new VerifyJob(audio, { items, action }, async ({ skipped, unreadable }) => {
      // A job that has verified everything counts as the monthly check, and as the check after new damage.
      if (!items) await Promise.all([this.#monthly.finish(skipped + unreadable), suspicion.clear()]).catch(onError);
    });
    return this.#job.progress;
  }

  async cancel(): Promise<VerifyJson | null> {
    await this.#job?.cancel();
    return this.latest;
  }
}
