// "Does this replace old-laptop?": restores an offline computer's music here, and decides when it may be forgotten.
import type { ReplacementJson } from '../../../lib/api/replacement.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { messageOf, PeerError } from '../../../lib/errors.ts';
import { type PeerId, shortId } from '../../../lib/ids.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { type Clock, sleep } from '../../../lib/time.ts';
import { isReachable } from '../../../storage/files/durable.ts';
import type { Original } from '../../../storage/files/verify-original.ts';
import { speakerIdOf } from '../../playback/open-devices.ts';
import { checkRestoredFiles, type RestoredFiles } from '../../recovery/restored-files.ts';
import { isSharedIn, withTypedFolders, writableFolder } from '../../recovery/writable-folder.ts';
import type { Restore } from '../../recovery/restore.ts';
import type { Known } from '../../transport/known-peers.ts';
import type { Session } from '../session/session.ts';
import type { Settings } from '../settings/settings.ts';
import type { ComputerSettings } from './computer-settings.ts';
import type { OwnMusic } from './local-music.ts';
import type { MusicFolders } from './music-folders.ts';

interface ReplacementOptions {
  readonly core: {
    readonly id: PeerId;
    readonly clock: Clock;
    readonly computer: ComputerSettings;
    readonly folders: MusicFolders;
    readonly restore: Restore;
    readonly awake: { hold(): () => void };
    readonly storage: { noticeDisk(): Promise<unknown> };
    session(): Promise<Session>;
    emit(kind: 'members'): void;
  };
  readonly known: Known;
  readonly settings: Settings;
  readonly music: Pick<OwnMusic, 'files' | 'hasChangesToScan' | 'originals' | 'scanSettled'>;
}

type Progress = RestoredFiles & Pick<ReplacementJson, 'state' | 'error'>;

const SCAN_POLL_MS = 250;
const STOPPED: Progress = { state: 'stopped', error: null, verified: 0, pending: 0, missing: [] };

export class Replacement {
  readonly #options: ReplacementOptions;
  readonly #starts = new SerialQueue();
  readonly #verifiedPaths = new Set<string>();
  #progress = STOPPED;
  #running: AbortController | undefined;

  constructor(options: ReplacementOptions) {
    this.#options = options;
  }

  /** The computer that is being replaced, or else one that has been offline ever since this one joined. */
  async subject(): Promise<PeerId | undefined> {
    const { known, settings } = this.#options;
    const { started, answered = [] } = settings.replacement;
    const offline = await this.#offline();
    if (started && offline.includes(started.peer)) return started.peer;
    // A computer with a name but no version counts as one that this one has never met. Names also arrive with the
    // house's data, but a version is only known from a connection.
    return offline.find((peer) => known.nameOf(peer) && !known.versionOf(peer) && !answered.includes(peer));
  }

  async describe(): Promise<ReplacementJson | null> {
    const { core, settings } = this.#options;
    const peer = await this.subject();
    if (!peer) return null;

    const { started } = settings.replacement;
    const { members, people, places } = await core.session();
    return {
      peer,
      name: members.nameOf(peer) || shortId(peer),
      seenAtMs: Math.round(places.seenAt(peer)) || null,
      needsSpeaker: !core.computer.speaker && people.alarms.all().some(({ device }) => device === speakerIdOf(core.id)),
      ...(started?.peer === peer ? { ...this.#progress, to: started.to } : { ...STOPPED, state: 'asking', to: null }),
    };
  }

  /** Also continues a replacement that was interrupted. @throws PeerError BAD_USAGE, BUSY */
  start({ peer, to: typed }: { readonly peer: PeerId; readonly to: string }): Promise<void> {
    const { core, settings } = this.#options;
    return this.#starts.run(async () => {
      await this.#checkOffline(peer);
      if (this.#running)
        throw new PeerError('BUSY', 'a computer is already being replaced; wait for that to finish', {
          reason: 'alreadyReplacing',
        });

      const to = await withTypedFolders([typed], () => writableFolder(typed));
      if (!(await isSharedIn(to, core.folders.paths))) await core.folders.add(to);
      await settings.saveReplacement({ started: { peer, to } });

      this.#running = new AbortController();
      void this.#run(peer, to, this.#running.signal)
        .catch((error: unknown) => (this.#progress = { ...STOPPED, error: messageOf(error) }))
        .finally(() => (this.#running = undefined))
        .finally(core.awake.hold());
    });
  }

  /** Throws unless the old computer may be forgotten. It counts the songs again, because files and copies may have come
   *  or gone since the restore. `missing` is the number of missing songs that the person was shown.
   *  @throws PeerError BAD_USAGE, BUSY */
  async checkComplete({ peer, missing }: { readonly peer: PeerId; readonly missing: number }): Promise<void> {
    await this.#checkOffline(peer);
    if (this.#options.settings.replacement.started?.peer !== peer || this.#progress.state !== 'checked')
      throw new PeerError('BAD_USAGE', "that computer's music has not been restored and verified yet", {
        reason: 'restoreFirst',
      });

    const { replica } = await this.#options.core.session();
    if (replica.behind > 0)
      throw new PeerError('BUSY', 'the library is still syncing; try again in a moment', { reason: 'stillSyncing' });

    const now = await this.#check(
      peer,
      async ({ path, isDamaged }) => !isDamaged && this.#verifiedPaths.has(path) && isReachable(pathOnDisk(path)),
    );
    if (now.pending > 0)
      throw new PeerError('BAD_USAGE', 'some songs can still be restored; restore them first', {
        reason: 'restoreFirst',
      });
    if (now.missing.length !== missing)
      throw new PeerError('BAD_USAGE', 'the number of missing songs is different; review them and try again', {
        reason: 'missingSongsChanged',
      });
  }

  /** Names the computer that takes the place of one that is being forgotten, after the dialog or a restore by hand. */
  async replacementOf(peer: PeerId): Promise<PeerId | undefined> {
    const { core, known, settings } = this.#options;
    const { catalog } = await core.session();
    const { holders } = await catalog.library();
    const { started, answered = [] } = settings.replacement;

    if (catalog.isForgotten(peer)) return catalog.currentComputer(peer);
    if (started?.peer === peer) return core.id;

    // A computer that has met the old one may simply have the same music.
    if (known.versionOf(peer) || answered.includes(peer)) return undefined;
    // A restore by hand is assumed if this computer has the audio of more than half of the old one's files.
    const areHere = Array.from(holders.filesOn(peer), ({ audio }) =>
      holders.filesOf(audio).some(({ origin }) => origin === core.id),
    );
    return areHere.filter(Boolean).length > areHere.length / 2 ? core.id : undefined;
  }

  /** Ends the question about a computer, and any work on it. */
  async close(peer: PeerId): Promise<void> {
    const { core, settings } = this.#options;
    const { started, answered = [] } = settings.replacement;
    const isStarted = started?.peer === peer;
    if (isStarted) await this.stop();

    await settings.saveReplacement({
      answered: [...new Set([...answered, peer])],
      started: isStarted ? undefined : started,
    });
    core.emit('members');
  }

  async stop(): Promise<void> {
    this.#running?.abort();
    if (this.#progress.state === 'restoring') await this.#options.core.restore.cancel();
  }

  async #run(peer: PeerId, to: string, signal: AbortSignal): Promise<void> {
    const { core, music } = this.#options;
    this.#progress = { ...STOPPED, state: 'restoring' };
    this.#verifiedPaths.clear();

    const { holders } = await (await core.session()).catalog.library();
    if (holders.fileCounts().get(peer)) {
      await core.storage.noticeDisk();
      signal.throwIfAborted();
      await core.restore.start({ machine: peer, to, originalNames: true });
      const restore = await core.restore.finished();
      const isRefused = restore?.problems.some(({ reason }) => reason === 'unwritable');
      if (restore?.state !== 'done' || isRefused) return void (this.#progress = STOPPED);
    }

    this.#progress = { ...STOPPED, state: 'verifying' };
    await core.folders.rescan();
    while (music.hasChangesToScan) await sleep(core.clock, SCAN_POLL_MS, signal);
    await music.scanSettled();
    await this.#check(peer, async (file) => {
      const isIntact = (await music.originals.verify(file, () => signal.throwIfAborted())) === 'intact';
      if (isIntact) this.#progress.verified = this.#verifiedPaths.add(file.path).size;
      return isIntact;
    });
  }

  async #check(peer: PeerId, isIntact: (file: Original) => Promise<boolean>): Promise<RestoredFiles> {
    const { core, music } = this.#options;
    const { catalog } = await core.session();
    const result = await checkRestoredFiles(peer, { catalog, files: music.files, isIntact });
    this.#progress = { ...result, state: 'checked', error: null };
    return result;
  }

  /** The house's offline computers that haven't been forgotten. The most recently seen comes first. */
  async #offline(): Promise<PeerId[]> {
    const { replica, members, catalog, places } = await this.#options.core.session();
    return [...replica.origins.keys()]
      .filter((peer) => peer !== replica.self && !members.isOnline(peer) && !catalog.isForgotten(peer))
      .sort((a, b) => places.seenAt(b) - places.seenAt(a));
  }

  async #checkOffline(peer: PeerId): Promise<void> {
    const { catalog } = await this.#options.core.session();
    await catalog.complete();
    if (!(await this.#offline()).includes(peer))
      throw new PeerError('BAD_USAGE', 'only an offline computer of this house can be replaced', {
        reason: 'notReplaceable',
      });
  }
}
