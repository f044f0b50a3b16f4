// Knows whether this computer's database is damaged or has lost changes, and which daily backup can help.
import { join } from 'node:path';
import type { DatabaseJson } from '../../lib/api/status.ts';
import { sentenceOf } from '../../lib/errors.ts';
import type { Log } from '../../lib/log.ts';
import type { Clock, Millis, WallClock } from '../../lib/time.ts';
import { latestCommits } from '../../storage/commit-log.ts';
import { watchForDamage } from '../../storage/stores/database-damage.ts';
import { damaged, type Database } from '../../storage/database.ts';
import { type CommitNumbers, type Loss, readLastStop, writeLastStop } from '../../storage/stores/last-stop.ts';
import { hasLostManifest, LOST_MANIFEST } from '../../storage/stores/lost-manifest.ts';
import { backupsFolder, backupsIn } from './backup/automatic.ts';

/** Nothing can show that a person has made the lost changes again, so the notice ends by itself. */
const LOSS_SHOWN_MS: Millis = 7 * 86_400_000;

export interface DatabaseHealthOptions {
  readonly data: string;
  readonly database: Database;
  readonly clock: Pick<Clock, 'wall'>;
  readonly log: Log;
}

const latestBackup = async (data: string): Promise<string | null> => (await backupsIn(backupsFolder(data)))[0] ?? null;

export class DatabaseHealth {
  readonly #options: DatabaseHealthOptions;
  #commits: CommitNumbers = {};
  #loss: Loss | null = null;
  #damage: string | undefined;
  #isStarted = false;

  private constructor(options: DatabaseHealthOptions) {
    this.#options = options;
  }

  /** Call this before anything is committed, because new commits would hide a loss. */
  static async check(options: DatabaseHealthOptions): Promise<DatabaseHealth> {
    const { database } = options;
    const health = new DatabaseHealth(options);
    watchForDamage(database, (damage) => health.#damaged(damage));
    const [before, commits] = await Promise.all([readLastStop(database), latestCommits(database)]);
    [health.#commits, health.#loss] = [commits, before.loss];
    // A commit number below the one at the last clean stop means that commits were lost.
    if (Object.entries(before.commits).some(([state, number]) => (commits[state] ?? 0) < number))
      await health.recordLoss();
    return health;
  }

  /** A description of the damage, if a read or write has failed because of it. */
  get damage(): string | undefined {
    return this.#damage;
  }

  /** A loss of changes in the past week. */
  get loss(): Loss | null {
    const loss = this.#loss;
    return loss && Math.abs(this.#options.clock.wall() - loss.noticedAtMs) < LOSS_SHOWN_MS ? loss : null;
  }

  /** Logs what has been found so far. Damage isn't logged before this call, because a start that fails reports it in
   *  its own error. */
  start(): void {
    this.#isStarted = true;
    this.#logLoss();
    if (this.#damage !== undefined) this.#logDamage(this.#damage);
  }

  async recordLoss(): Promise<void> {
    const { data, clock } = this.#options;
    this.#loss = { noticedAtMs: Math.round(clock.wall()), backup: await latestBackup(data) };
    if (this.#isStarted) this.#logLoss();
    await this.#save();
  }

  /** Ends the notice of a loss if the restored backup predates it. The last good backups are still kept. */
  async recordRestore(backupCreatedAtMs: WallClock): Promise<void> {
    if (!this.#loss || backupCreatedAtMs > this.#loss.noticedAtMs) return;
    this.#loss = { ...this.#loss, isRestored: true };
    await this.#save();
  }

  async toJson(): Promise<DatabaseJson> {
    // No read fails without the manifest, but the next start would, and then the app can't offer the recovery.
    if (await hasLostManifest(this.#options.database.location)) this.#damaged(LOST_MANIFEST);

    const isDamaged = this.#damage !== undefined;
    const loss = this.loss?.isRestored ? null : this.loss;
    const backup = isDamaged ? await latestBackup(this.#options.data) : (loss?.backup ?? null);
    return { damaged: isDamaged, lossNoticedAtMs: loss?.noticedAtMs ?? null, backup };
  }

  /** Call this after the last commit, while the database is still open. Never rejects. */
  async close(): Promise<void> {
    this.#commits = await latestCommits(this.#options.database).catch(() => this.#commits);
    await this.#save();
  }

  /** A full disk must not prevent a start or a stop. The earlier record then stays, and is still true. */
  async #save(): Promise<void> {
    await writeLastStop(this.#options.database, { commits: this.#commits, loss: this.#loss }).catch(() => undefined);
  }

  #damaged(damage: string): void {
    if (this.#damage !== undefined) return;
    this.#damage = damage;
    if (this.#isStarted) this.#logDamage(damage);
  }

  #logDamage(damage: string): void {
    this.#options.log('trouble', { what: sentenceOf(damaged(damage)) });
  }

  #logLoss(): void {
    const { data, log } = this.#options;
    const { loss } = this;
    if (loss && !loss.isRestored)
      log('changes-lost', { ...loss, backup: loss.backup && join(backupsFolder(data), loss.backup) });
  }
}
