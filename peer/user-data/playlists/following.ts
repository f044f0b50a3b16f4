// Makes a playlist's items the same as the entries of its file. Item ids derive from the entries and not from the songs
// that they match, so computers that read the same file write the same items.
import { commandFor, say } from '../../../lib/advice.ts';
import { PeerError } from '../../../lib/errors.ts';
import {
  contentId,
  EPOCH_BYTES,
  type ItemId,
  type PeerId,
  type PlaylistId,
  shortId,
  type SongId,
} from '../../../lib/ids.ts';
import { FOLLOWED_SOURCES_MAX } from '../../../lib/limits.ts';
import type { PlaylistEntry } from '../../../lib/music/playlist-entry.ts';
import type { FileProblem } from '../../../lib/user-data/file-problems.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import type { NamedProfile } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';
import type { Item } from './contents.ts';
import type { Details } from './playlist-details.ts';
import {
  type CalledSong,
  calledSongOf,
  GONE_ITEM_KEY,
  hasFileMark,
  ITEM,
  ITEM_KEY,
  type ItemRecord,
  PLAYLIST_KEY,
  type PlaylistRecord,
  withFileMark,
} from './playlist-records.ts';
import { arrange } from './reorder.ts';
import {
  ANY_FOLDER,
  choiceChange,
  type FileSource,
  type FileStatus,
  type FollowRecords,
  type SavedFollow,
  sourceChange,
  sourceRemoval,
  statusChange,
  type StoredSource,
  UNLISTED,
} from './follow-records.ts';

type NewRecord = Omit<PlaylistRecord, 'born'> & Details;

export interface FollowingOptions {
  readonly writer: Writer;
  readonly data: () => FollowRecords & { readonly playlists: ReadonlyMap<PlaylistId, PlaylistRecord> };
  /** In the order of the list. */
  readonly items: (id: PlaylistId) => readonly Item[];
  readonly isRemoved: (id: PlaylistId, item: ItemId) => boolean;
  readonly newItem: (song: SongId | CalledSong, by: NamedProfile) => Pick<ItemRecord, 'song' | 'rest'>;
  readonly creation: (id: PlaylistId, playlist: NewRecord) => readonly Change[];
}

/** A file that has been read. */
export interface Reading {
  readonly source: FileSource;
  readonly entries: readonly PlaylistEntry[];
  /** Names an entry whose song is missing. */
  readonly describe: (entry: PlaylistEntry) => CalledSong;
  /** The song of each entry. Where there is none, an item keeps the song that it has. */
  readonly songs: readonly (SongId | undefined)[];
}

export interface Start extends Reading {
  readonly owner: NamedProfile;
  /** The playlist to create, if it doesn't exist yet. */
  readonly created: NewRecord | undefined;
  /** Runs in the playlist's turn, so that no edit falls between it and the replacement of the songs. */
  readonly beforeReplacing?: () => Promise<void>;
}

export class Following {
  readonly #options: FollowingOptions;

  constructor(options: FollowingOptions) {
    this.#options = options;
  }

  /** Whether following is turned on, even if no computer has the file at present. Compare `isFollowed`. */
  isOn(id: PlaylistId): boolean {
    const { follows, playlists } = this.#options.data();
    return follows.get(id)?.isOn === true && playlists.has(id);
  }

  /** Whether a file chooses its songs. A restored or orphaned playlist is ordinary until a computer finds its file. */
  isFollowed(id: PlaylistId): boolean {
    return this.isOn(id) && this.#computersOf(id).length > 0 && !this.isOrphaned(id);
  }

  /** Whether every computer that has read its file is forgotten. This is derived, so it ends if one of them returns. */
  isOrphaned(id: PlaylistId): boolean {
    const computers = this.#computersOf(id);
    return computers.length > 0 && computers.every((peer) => this.#isForgotten(peer));
  }

  /** Whether this computer may take an exact copy for the followed file: after a restore, or if the playlist is
   *  orphaned and this computer replaces one that had the file. */
  acceptsCopy(id: PlaylistId): boolean {
    const { writer } = this.#options;
    const computers = this.#computersOf(id);
    if (computers.length === 0) return true;
    return this.isOrphaned(id) && computers.some((peer) => writer.currentComputer(peer) === writer.self);
  }

  /** The computers that have read its file. A source's writer only counts if no status names its computer, because
   *  any computer writes the sources again when it restores the playlist from the trash. */
  #computersOf(id: PlaylistId): PeerId[] {
    const statuses = this.#statusesOf(id);
    return [...(this.#options.data().sources.get(id)?.values() ?? [])].flatMap(({ record: source, writers }) => {
      if (source.isRestored) return [];
      const reporters = statuses.filter(({ record }) => record.reader === source.reader).map(({ peer }) => peer);
      return reporters.length > 0 ? reporters : writers;
    });
  }

  #isForgotten(peer: PeerId): boolean {
    return this.#options.writer.forgottenComputers.includes(peer);
  }

  isFolder(id: PlaylistId): boolean {
    return this.sourcesOf(id)[0]?.name === ANY_FOLDER;
  }

  all(): PlaylistId[] {
    return [...this.#options.data().follows.keys()].filter((id) => this.isOn(id));
  }

  /** The versions of the file that computers have read, the latest first. Detaching the playlist keeps them. */
  sourcesOf(id: PlaylistId): StoredSource[] {
    return [...(this.#options.data().sources.get(id)?.values() ?? [])]
      .sort((a, b) => b.lamport - a.lamport || (a.record.reader < b.record.reader ? -1 : 1))
      .map(({ record }) => record);
  }

  #statusesOf(id: PlaylistId): { readonly peer: PeerId; readonly lamport: number; readonly record: FileStatus }[] {
    const all = Array.from(this.#options.data().fileStatuses.get(id) ?? [], ([peer, status]) => ({
      peer: peer as PeerId,
      ...status,
    }));
    return all.sort((a, b) => a.lamport - b.lamport || (a.peer < b.peer ? -1 : 1));
  }

  /** The latest report counts, unless the file has since been read by release 0.5, which reports nothing. */
  problemOf(id: PlaylistId): FileProblem | undefined {
    const statuses = this.#statusesOf(id);
    const latest = statuses.findLast(({ peer }) => !this.#isForgotten(peer));
    if (!latest?.record.problem || !this.isFollowed(id)) return undefined;
    const sources = [...(this.#options.data().sources.get(id)?.values() ?? [])];
    const unreported = sources.filter(({ writers }) => !statuses.some(({ peer }) => writers.includes(peer)));
    const wasReadSince = unreported.some(({ lamport }) => lamport > latest.lamport);
    return wasReadSince ? undefined : latest.record.problem;
  }

  /** Undefined if that computer never had the file. Under release 0.5, only writing a source showed that it had. */
  statusOn(id: PlaylistId, peer: PeerId): FileStatus | undefined {
    const { fileStatuses, sources } = this.#options.data();
    if (fileStatuses.has(id)) return fileStatuses.get(id)?.get(peer)?.record;
    const own = [...(sources.get(id)?.values() ?? [])].find(({ writers }) => writers.includes(peer))?.record;
    return own && !own.isRestored ? { reader: own.reader, problem: null } : undefined;
  }

  /** Records whether a computer can read the file. A problem is reported once, and any computer that can still read
   *  the file overrules it. */
  report(id: PlaylistId, peer: PeerId, status: FileStatus): Promise<void> {
    const { writer, data } = this.#options;
    return writer.inTurn(PLAYLIST_KEY.of({ playlist: id }), async () => {
      const last = data().fileStatuses.get(id)?.get(peer)?.record;
      const isSame = last?.reader === status.reader && last.problem === status.problem;
      const overrules = status.problem === null && this.problemOf(id) !== undefined;
      if (isSame && !overrules) return;

      const isDetachedOrRestored = !this.isOn(id) || this.#computersOf(id).length === 0;
      if (isDetachedOrRestored) return;

      // After a move, a new file at the old path has nothing to do with this playlist.
      const hasMoved = last && last.reader !== status.reader && data().sources.get(id)?.has(status.reader);
      await writer.write([...(hasMoved ? [sourceRemoval(id, last.reader)] : []), statusChange(id, peer, status)]);
    });
  }

  /** The state of following that a backup keeps. Undefined unless the playlist follows a file and has no edits that
   *  would end this. */
  saved(id: PlaylistId): SavedFollow | undefined {
    if (!this.isOn(id) || this.isOrphaned(id) || !this.#options.items(id).every(hasFileMark)) return undefined;
    const sources = this.sourcesOf(id).slice(0, FOLLOWED_SOURCES_MAX);
    return { round: this.#roundOf(id), sources: sources.map(({ isRestored: _, ...source }) => source) };
  }

  /** The changes that make a playlist from the trash follow its file again, if it did when it was deleted. */
  resumption(deleted: PlaylistId, restored: PlaylistId, items: readonly Item[]): Change[] {
    const choice = this.#options.data().follows.get(deleted);
    if (!choice?.isOn || !items.every(hasFileMark)) return [];
    const sources = this.sourcesOf(deleted).toReversed();
    return [
      ...sources.map((source) => sourceChange(restored, source, source)),
      ...this.#statusesOf(deleted).map(({ peer, record }) => statusChange(restored, peer, record)),
      choiceChange(restored, choice),
    ];
  }

  /** The song that the playlist has for each entry; undefined if it has none, or only its names. */
  songsOf(id: PlaylistId, entries: readonly PlaylistEntry[]): (SongId | undefined)[] {
    const songs = new Map(this.#options.items(id).map((item) => [item.id, calledSongOf(item) ? undefined : item.song]));
    return this.#itemIds(id, entries, this.#roundOf(id)).ids.map((item) => songs.get(item));
  }

  /** Call this before an edit by hand. It turns following off for a restored or orphaned playlist, which ends the
   *  search for its file. @throws PeerError BAD_USAGE if the playlist follows a file */
  async prepareEdit({ id, shownName }: { readonly id: PlaylistId; readonly shownName: string }): Promise<void> {
    if (!this.isOn(id)) return;
    if (!this.isFollowed(id)) return void (await this.#turnOff(id));

    const source = this.isFolder(id) ? 'folder' : 'playlist file';
    const problem = `${shownName} follows a ${source}, so songs cannot be added, moved or removed`;
    const advice = say`change that, or detach it in the web app or with: ${commandFor(`playlist detach ${shortId(id)}`)}`;
    throw new PeerError('BAD_USAGE', say`${problem}; ${advice}`, { reason: 'followsFile' });
  }

  /** Replaces the playlist's songs with those of a file, and keeps them so. */
  start(id: PlaylistId, { owner, created, beforeReplacing, ...reading }: Start): Promise<Acknowledgement> {
    const { writer, creation } = this.#options;
    return writer.inTurn(PLAYLIST_KEY.of({ playlist: id }), async () => {
      await writer.settledRecordings();
      await beforeReplacing?.();

      // Each time that following is turned on starts a new round, whose items get new ids.
      const round = this.#roundOf(id) + (this.isOn(id) ? 0 : 1);
      const { ids } = this.#itemIds(id, reading.entries, round);
      // The choice is written last, so that no computer takes the earlier songs for an edit.
      return writer.write([
        ...(created ? [...creation(id, created), ...writer.introduce(owner)] : []),
        sourceChange(id, reading.source),
        ...this.#itemChanges(id, { ...reading, ids, owner }),
        ...(this.isOn(id) ? [] : [choiceChange(id, { isOn: true, round })]),
      ]);
    });
  }

  /** Whether a computer has yet to report this version of its file. */
  isNews(id: PlaylistId, { reader, content }: FileSource): boolean {
    const known = this.#options.data().sources.get(id)?.get(reader)?.record;
    return known?.content !== content || known.isRestored;
  }

  /** Writes what differs from the file. A computer that still sees an older version than another one writes nothing.
   *  An edit on an older release, or on a computer that was out of reach, detaches the playlist instead.
   *  @param sourcesBefore the playlist's sources before the file was read */
  update(id: PlaylistId, reading: Reading, sourcesBefore?: readonly FileSource[]): Promise<void> {
    const { writer, data, items } = this.#options;
    return writer.inTurn(PLAYLIST_KEY.of({ playlist: id }), async () => {
      await writer.settledRecordings();
      const profile = data().playlists.get(id)?.profile;
      const isNews = this.isNews(id, reading.source);
      if (profile === undefined || !this.isOn(id)) return;

      // A command that follows the file again may have read a newer version in the meantime.
      const ownVersion = (sources: readonly FileSource[]): string | undefined =>
        sources.find(({ reader }) => reader === reading.source.reader)?.content;
      const wasOvertaken = isNews && sourcesBefore && ownVersion(sourcesBefore) !== ownVersion(this.sourcesOf(id));
      if (wasOvertaken) return;

      const isBehindAnotherComputer = !isNews && this.sourcesOf(id)[0]?.content !== reading.source.content;
      if (isBehindAnotherComputer) return;

      const { ids, isAnyRemovedByHand } = this.#itemIds(id, reading.entries, this.#roundOf(id));
      const wasEditedByHand = isAnyRemovedByHand || !items(id).every(hasFileMark);
      if (wasEditedByHand) return void (await this.#turnOff(id));

      const owner = { profile, name: writer.nameOf(profile) };
      // The source is written first, so that no computer puts its own version back while the items arrive.
      const changes = [
        ...(isNews ? [sourceChange(id, reading.source)] : []),
        ...this.#itemChanges(id, { ...reading, ids, owner }),
      ];
      if (changes.length > 0) await writer.write(changes);
    });
  }

  /** Makes it an ordinary playlist with the songs that it has. @throws PeerError BAD_USAGE */
  detach(id: PlaylistId): Promise<Acknowledgement> {
    return this.#options.writer.inTurn(PLAYLIST_KEY.of({ playlist: id }), async () => {
      if (!this.isOn(id)) throw new PeerError('BAD_USAGE', 'this playlist does not follow a file or folder');
      return this.#turnOff(id);
    });
  }

  #turnOff(id: PlaylistId): Promise<Acknowledgement> {
    return this.#options.writer.write([choiceChange(id, { isOn: false, round: this.#roundOf(id) })]);
  }

  #roundOf(id: PlaylistId): number {
    return this.#options.data().follows.get(id)?.round ?? 0;
  }

  /** The item id of each entry. Removing an item is final, so an entry that returns to the file takes the next id of a
   *  sequence, as does an entry that the file repeats. */
  #itemIds(
    playlist: PlaylistId,
    entries: readonly PlaylistEntry[],
    round: number,
  ): { readonly ids: readonly ItemId[]; readonly isAnyRemovedByHand: boolean } {
    const { isRemoved, data } = this.#options;
    const next = new Map<string, number>();
    let isAnyRemovedByHand = false;
    const ids = entries.map(({ path, artist, title, album }) => {
      const key = JSON.stringify([round, path ?? [artist, title, album]]);
      for (let index = next.get(key) ?? 0; ; index += 1) {
        const id = contentId('follow', `${index} ${key}`).slice(0, 2 * EPOCH_BYTES) as ItemId;
        next.set(key, index + 1);
        if (!isRemoved(playlist, id)) return id;
        isAnyRemovedByHand ||= !data().unlisted.has(`${playlist}/${id}`);
      }
    });
    return { ids, isAnyRemovedByHand };
  }

  /** The changes that add, move, replace and remove items until they match the entries. */
  #itemChanges(
    playlist: PlaylistId,
    {
      entries,
      describe,
      songs,
      ids,
      owner,
    }: Reading & { readonly ids: readonly ItemId[]; readonly owner: NamedProfile },
  ): Change[] {
    const { writer, items, newItem } = this.#options;
    const { recordings } = writer;
    const present = items(playlist);
    const byId = new Map(present.map((item) => [item.id, item]));
    const addedAt = new Map(present.map((item) => [recordings.idOf(item.song), item.addedAt]));

    // `arrange` pairs items by their songs, but here their ids must decide.
    const asSong = (id: string): SongId => id as SongId;
    const { moved, added, removed } = arrange(
      present.map((item) => ({ ...item, song: asSong(item.id) })),
      ids.map(asSong),
    );
    const positions = new Map<string, Item['position']>(moved);
    for (const { song, position } of added) positions.set(song, position);

    const written = ids.flatMap((id, i) => {
      const item = byId.get(id);
      const found = songs[i];
      const isSameSong = item && (!found || recordings.idOf(found) === recordings.idOf(item.song));
      const isUpToDate = isSameSong && !positions.has(id) && hasFileMark(item);
      if (isUpToDate) return [];

      const { song, rest } = isSameSong ? item : newItem(found ?? describe(entries[i] ?? {}), owner);
      const position = (positions.get(id) ?? item?.position) as Item['position'];
      const at = item?.addedAt ?? addedAt.get(recordings.idOf(song)) ?? writer.wall();
      return {
        key: ITEM_KEY.of({ playlist, item: id }),
        value: ITEM.encode(withFileMark({ song, position, addedAt: at, rest })),
      };
    });

    const removals = removed.flatMap((item) => [
      { key: GONE_ITEM_KEY.of({ playlist, item }), value: UNLISTED },
      { key: ITEM_KEY.of({ playlist, item }), value: null },
    ]);
    return [...written, ...removals];
  }
}
