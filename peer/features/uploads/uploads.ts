// Uploads as the API sees them: chooses an inbox (a computer's music folder for uploads), and passes each request to
// that computer.
import { homedir } from 'node:os';
import { join, sep } from 'node:path';
import { runHere, say } from '../../../lib/advice.ts';
import { UPLOADS_KEPT_MAX } from '../../../lib/api/upload-limits.ts';
import type { ChosenFile, InboxSettingJson, OfferedFile, UploadJson, UploadsJson } from '../../../lib/api/uploads.ts';
import { PeerError } from '../../../lib/errors.ts';
import { ID_BYTES, type PeerId } from '../../../lib/ids.ts';
import { PIECE_BYTES_MAX } from '../../../lib/limits.ts';
import { hasBackupName } from '../../../storage/disks/backup-root.ts';
import { containsFolder } from '../../../storage/gate/contains-folder.ts';
import { mkdir, realpath } from '../../../storage/gate/fs.ts';
import { LongRequests } from '../../recovery/long-requests.ts';
import { type Outcome, shownName, stopped, stoppedBy } from '../../recovery/outcome.ts';
import {
  fullPathOf,
  isSharedIn,
  isWithin,
  musicFolderOf,
  withTypedFolders,
  writableFolder,
} from '../../recovery/writable-folder.ts';
import { STAGING } from './disk.ts';
import type { UploadContext } from './context.ts';
import { Inbox } from './inbox.ts';
import { isMusicDiskThere } from './music-disk.ts';
import { LocalReceiver } from './receiver.ts';
import {
  type Action,
  handlersOf,
  inboxOffline,
  type Receiver,
  remoteReceiver,
  type Undoer,
  type UploadRef,
} from './requests.ts';
import { TrashedUploads } from './trashed.ts';
import { UndoneUploads } from './undone.ts';

/** The most pieces that may be on their way to the inbox's disk at once. A megabyte fills a 100 Mbit/s link with a
 *  round trip of 80 ms. */
const PIECES_UNDER_WAY_MAX = 8;

/** Regroups a body into pieces that fit a frame. If the body is cut, the bytes before the cut are still passed on. */
async function* piecesOf(body: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let piece = Buffer.allocUnsafe(PIECE_BYTES_MAX);
  let filled = 0;
  try {
    for await (const bytes of body) {
      for (let at = 0; at < bytes.length;) {
        const copied = bytes.copy(piece, filled, at);
        at += copied;
        if ((filled += copied) < piece.length) continue;
        yield piece;
        [piece, filled] = [Buffer.allocUnsafe(PIECE_BYTES_MAX), 0];
      }
    }
  } catch {
    // The client will ask where to continue.
  }
  yield piece.subarray(0, filled);
}

export class MusicUploads {
  /** The deleted files and undone uploads that this computer keeps. */
  readonly undone: UndoneUploads;
  /** Those on all computers. */
  readonly trashed: TrashedUploads;
  readonly #undoing = new LongRequests();
  readonly #context: UploadContext;
  readonly #inbox: Inbox;
  readonly #local: LocalReceiver;
  readonly #stop = new AbortController();
  #loaded: Promise<Inbox> | undefined;

  constructor(context: UploadContext) {
    this.#context = context;
    const onFilesChanged = (): void => {
      if (this.#stop.signal.aborted) return;
      context.music.rescan();
      this.#announce();
    };
    this.#inbox = new Inbox({
      ...context,
      library: async () => {
        const { catalog, members } = await context.core.session();
        return {
          catalog,
          isOnline: members.isOnline,
          tagEncoding: context.tagEncoding,
          verify: (file) => this.#local.verify(file),
        };
      },
      isDiskThere: (inbox) => isMusicDiskThere(inbox, context),
      onStored: onFilesChanged,
    });
    const shared = { context, inbox: () => this.#load(), signal: this.#stop.signal };
    this.undone = new UndoneUploads({ ...shared, onChange: onFilesChanged });
    this.trashed = new TrashedUploads(context, (peer) => this.#receiverOf(peer));
    this.#local = new LocalReceiver({
      ...shared,
      undone: this.undone,
      knownElsewhere: async (person, sinceMs) =>
        (await this.#askAll(async (one) => (one === this.#local ? [] : one.knownSongs(person, sinceMs)))).flat(),
      onChanged: () => {
        this.trashed.refresh();
        context.core.emit('catalog');
      },
    });
  }

  start(): void {
    const report = (error: unknown): void => void (this.#stop.signal.aborted || this.#context.onError(error));
    void this.undone.sweep().then(() => {
      if (this.#stop.signal.aborted) return;
      this.trashed.refresh();
      this.undone.confirmRemovals().catch(report);
    });
    // Emptying the trash is announced as a change of the cache.
    this.#context.core.onEvent(({ kind }) => void (kind === 'cache' && this.undone.dropOverdue().catch(report)));
  }

  stop(): Promise<void> {
    this.#stop.abort();
    return this.#inbox.stop();
  }

  handlers(): ReturnType<typeof handlersOf> {
    return handlersOf(this.#local, this.#context.core);
  }

  async setting(): Promise<InboxSettingJson> {
    const { usedBytes, isMissing } = await (await this.#load()).space();
    const { path, quotaBytes } = this.#inbox.setting;
    const music = this.#context.musicFolders().find((folder) => !folder.split(sep).some(hasBackupName));
    const suggestedPath = path ?? join(music ?? join(homedir(), 'Music'), 'Uploads');
    const isOn = isMissing || (await this.#local.accepts());
    const musicFolder = path !== null && !isMissing && (await musicFolderOf(path, this.#context.musicFolders()));
    return {
      path: isOn ? path : null,
      suggestedPath,
      quotaBytes,
      usedBytes,
      isMissing,
      ...(musicFolder && { musicFolder }),
    };
  }

  /** @throws PeerError BAD_USAGE */
  async change(typed: string | null, quotaBytes: number | undefined): Promise<InboxSettingJson> {
    const inbox = await this.#load();
    const path = typed === null ? null : await withTypedFolders([typed], () => this.#prepare(typed));
    if (path !== null && !(await isSharedIn(path, this.#context.musicFolders())))
      await this.#context.core.folders.add(path);
    await inbox.change({ path, quotaBytes: quotaBytes ?? inbox.setting.quotaBytes });
    this.#announce();
    return this.setting();
  }

  /** Checks the folder that someone has chosen as the inbox, and creates its folder for unfinished uploads.
   *  @returns the real path */
  async #prepare(typed: string): Promise<string> {
    const backups = (await this.#context.core.session()).backupDisks.connected.map(({ root }) => root);
    if (await isWithin(typed, backups))
      throw new PeerError('BAD_USAGE', 'that folder is inside a backup; choose another folder', {
        reason: 'insideBackup',
      });
    await this.#context.core.folders.checkOutsideData(fullPathOf(typed));

    const folder = await writableFolder(typed);
    if (await containsFolder(folder, { inner: homedir() }))
      throw new PeerError('BAD_USAGE', 'that would share your whole home folder; choose a folder inside it', {
        reason: 'wholeHome',
      });
    await mkdir(join(folder, STAGING), { recursive: true });
    return realpath(folder);
  }

  async list(): Promise<UploadsJson> {
    const lists = await this.#askAll((receiver) => receiver.list());
    return {
      inboxes: lists.flatMap(({ inboxes }) => inboxes).sort((a, b) => b.freeBytes - a.freeBytes),
      recent: lists
        .flatMap(({ recent }) => recent)
        .sort((a, b) => b.atMs - a.atMs)
        .slice(0, UPLOADS_KEPT_MAX),
    };
  }

  async create(person: string, files: readonly OfferedFile[], chosen: PeerId | undefined): Promise<UploadJson> {
    const found = await this.#askAll((receiver) => receiver.offer(person, files, false));
    const unfinished = found.find((upload) => upload && upload.inbox.id === (chosen ?? upload.inbox.id));
    if (unfinished) return unfinished;
    const inbox = (await this.list()).inboxes.find(({ id }) => id === (chosen ?? id));
    const upload = inbox && (await (await this.#receiverOf(inbox.id)).offer(person, files, true));
    if (upload) return upload;
    const why = chosen ? 'that computer is offline or accepts no uploads' : 'no online computer accepts uploads';
    throw new PeerError('NO_INBOX', say`${why}; to choose a music folder for uploads, ${runHere('folders inbox DIR')}`);
  }

  async act(upload: UploadRef, action: Action): Promise<UploadJson> {
    return (await this.#receiverOf(upload.id)).act(upload, action);
  }

  /** @throws PeerError FORBIDDEN, NOT_FOUND */
  undo(id: string, undoer: Undoer): Promise<Outcome> {
    return this.#undoing.run([id, undoer], async () => {
      const { core } = this.#context;
      const { members } = await core.session();
      const peer = id.slice(0, 2 * ID_BYTES) as PeerId;
      return this.#receiverOf(id)
        .then((receiver) => receiver.undo(id, undoer))
        .catch((error: unknown) => stoppedBy(error, shownName(members, peer)))
        .finally(() => this.trashed.refresh());
    });
  }

  /** @param computer is named because a page may have failed over to another one, which has the same paths
   *  @throws PeerError FORBIDDEN */
  deleteFiles(computer: PeerId, files: readonly ChosenFile[]): Promise<Outcome> {
    return this.#undoing.run([computer, files], async () => {
      const { core } = this.#context;
      if (computer === core.id)
        return this.undone.deleteFiles(files).catch((error: unknown) => stoppedBy(error, core.name));

      const { members } = await core.session();
      const name = shownName(members, computer);
      if (!members.isOnline(computer)) return stopped('offline', name);
      throw new PeerError('FORBIDDEN', `those files are on ${name}; open the app on that computer to delete them`);
    });
  }

  /** @returns how much of the file the inbox has */
  async append(
    upload: UploadRef,
    { index, offset }: { readonly index: number; readonly offset: number },
    body: AsyncIterable<Buffer>,
  ): Promise<number> {
    const receiver = await this.#receiverOf(upload.id);
    const underWay: Promise<number>[] = [];
    for await (const bytes of piecesOf(body)) {
      if (underWay.length === PIECES_UNDER_WAY_MAX) await underWay.shift();
      const written = receiver.append(upload, { index, offset, bytes });
      written.catch(() => undefined); // awaited in its turn
      underWay.push(written);
      offset += bytes.length;
    }
    return Math.max(...(await Promise.all(underWay)));
  }

  #load(): Promise<Inbox> {
    return (this.#loaded ??= this.#inbox.load().then(() => this.#inbox));
  }

  /** @param id of a computer, or of an upload, which starts with that of its computer */
  async #receiverOf(id: string): Promise<Receiver> {
    const { core } = this.#context;
    const peer = id.slice(0, 2 * ID_BYTES) as PeerId;
    if (this.#stop.signal.aborted) throw inboxOffline();
    if (peer === core.id) return this.#local;
    const { members, neighbours } = await core.session();
    if (members.isOnline(peer)) return remoteReceiver(peer, neighbours.paths);
    throw members.knows(peer) ? inboxOffline() : new PeerError('NOT_FOUND', 'there is no such upload');
  }

  /** Leaves out computers that don't answer. */
  async #askAll<T>(ask: (receiver: Receiver) => Promise<T>): Promise<T[]> {
    const { core } = this.#context;
    const peers = new Set([core.id, ...(await core.session()).members.online()]);
    const answers = await Promise.allSettled([...peers].map((peer) => this.#receiverOf(peer).then(ask)));
    return answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
  }

  /** Tells the online computers, including this one, that this computer's inbox or uploads have changed. */
  #announce(): void {
    this.#askAll((receiver) => receiver.changed()).catch(this.#context.onError);
  }
}
