// Makes the browser's storage match what one person wants in it: fetches what is missing, and deletes the rest.
// Every tab reads the store, but only the player's tab downloads. #advance decides what to do next.
import { batch, computed, effect, signal } from '@preact/signals';
import type { SongJson } from '../../../lib/api/songs.ts';
import { ApiError, isNotFound } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { localChange } from '../../api/local-change.ts';
import { downloaded } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { status } from '../../api/status.ts';
import { store as remember, stored } from '../../api/stored.ts';
import { isPlayerTab } from '../../api/this-device.ts';
import { type Download, isReadable, type StoredAudio } from '../../storage/downloads.ts';
import { isConnectionLost, isQuotaError } from '../../storage/reopening.ts';
import { BITRATES } from '../engine/quality.ts';
import { current, isPlaying } from '../player/now.ts';
import { playsHere } from '../player/shared-queue.ts';
import { isStreamHungry, songsAhead } from './ahead.ts';
import { storeMissingChapters } from './chapters.ts';
import { withStoredTracks } from './cue-tracks.ts';
import { picturesOf, storeSong, type Wanted } from './fetch-song.ts';
import { withChanges } from './library/playlists.ts';
import { asGone, currentList, currentLists, rememberListener } from './lists.ts';
import { withRoomMade } from './moved-lists.ts';
import { isAtHome, type Owner } from './owner.ts';
import { fetchPendingLyrics } from './pending-lyrics.ts';
import { listCovers, storeListCovers } from './list-covers.ts';
import { followRestore } from './restored-playlists.ts';

/** One song arrives while another is being written. */
const TRANSFERS = 2;
const RETRY_MS = 60_000;
/** The pause after giving way to the music, so that a slow connection doesn't carry the same bytes again and again. */
const REST_MS = 15_000;
const TICK_MS = 1_000;
/** Checking stored songs without a pause would slow down the app's start and the first searches. */
const CHECKS_PER_TICK = 25;

export const DOWNLOAD_QUALITIES = ['original', 'high', 'normal', 'low'] as const;
export const downloadQuality = signal(DOWNLOAD_QUALITIES.find((each) => each === stored('download-quality')) ?? 'high');
downloadQuality.subscribe((chosen) => remember('download-quality', chosen));

/** The player deletes a song from this map when its bytes turn out to be gone, and the icons have to follow. */
class AudioMap extends Map<string, StoredAudio> {
  readonly version = signal(0);

  override delete(id: string): boolean {
    const wasStored = super.delete(id);
    if (wasStored) this.version.value = this.version.peek() + 1;
    return wasStored;
  }
}

/** The store's lists and song ids. They are read well before the audio, and so before the songs can play. */
interface Contents {
  readonly lists: readonly Download[];
  readonly audioIds: ReadonlySet<string>;
}

export class Downloader {
  /** Stands in for `lists` and `audio` while the store is being read. */
  readonly contents = signal<Contents | undefined>(undefined);
  /** Undefined until the store has been read. */
  readonly lists = signal<readonly Download[] | undefined>(undefined);
  /** Undefined until the lists have been read. */
  readonly hasLists = computed(() => {
    const lists = this.lists.value ?? this.contents.value?.lists;
    return lists && lists.length > 0;
  });
  readonly audio = new AudioMap();
  /** When each song last failed. */
  readonly failed = new Map<string, number>();
  /** Incremented when `audio` or `failed` changes. */
  readonly version = this.audio.version;
  /** How much has arrived of each song that is being fetched, from 0 to 0.99. */
  readonly arriving = signal<Readonly<Record<string, number>>>({});
  readonly isFull = signal(false);
  /** Whether the browser's storage fails even after it was reopened. */
  readonly isBroken = signal(false);
  /** Resolves once the lists are known. */
  readonly listed: Promise<void>;
  /** Resolves once the songs can play. */
  readonly ready: Promise<void>;
  readonly owner: Owner;
  readonly #transfers = new Map<string, AbortController>();
  /** Tells the other tabs that the store has changed. */
  readonly #tabs: BroadcastChannel;
  /** Without downloads, only a playing queue has songs to fetch. */
  readonly #mayFetch = computed(() => Boolean(this.lists.value?.length) || isPlaying.value);
  readonly #stopTicking = effect(() => (this.#mayFetch.value ? this.#startTicking() : this.#tidyAfterChange()));
  /** No transfer starts before this time. See `REST_MS`. */
  #restUntil = 0;
  #lyricsDueAt = 0;
  #areListsStale = true;
  /** Whether the computer that answers is known to belong to this store's network and person. */
  #isOwnerConfirmed = false;
  #isClosed = false;

  constructor(owner: Owner) {
    this.owner = owner;
    this.#tabs = new BroadcastChannel(`downloads/${owner.store.name}`);
    this.#tabs.onmessage = this.#reload;
    this.listed = this.#readContents().catch(console.warn);
    this.ready = this.listed.then(() => this.#readAudio()).catch(this.#reload);
  }

  close(): void {
    this.#isClosed = true;
    this.#stopTicking();
    this.#tabs.onmessage = null;
    for (const transfer of this.#transfers.values()) transfer.abort();
  }

  /** Whether a song counts as downloaded. A copy that was transcoded only for the queue doesn't. */
  has(id: string): boolean {
    const audio = this.audio.get(id);
    return audio !== undefined && !(audio.isAhead && audio.kbps);
  }

  readonly add = localChange(async ({ href, name }: Omit<Download, 'songs'>): Promise<void> => {
    const list = await currentList({ href, name, songs: [] }, await rememberListener(this.owner));
    await this.save(list);
    // The next refresh of the lists tries again.
    await storeListCovers([list], this.owner.store).catch(() => this.invalidate());
  });

  async save(list: Download): Promise<void> {
    await this.owner.store.set('list', list.href, list);
    await this.#listsChanged();
    this.retry();
  }

  readonly remove = localChange(async (href: string): Promise<void> => {
    const { store } = this.owner;
    const songs = this.#songsOf((this.lists.peek() ?? []).filter((list) => list.href === href));
    await store.delete('list', [href]);
    await this.#listsChanged();

    // The queue's songs are usually kept, but a book may stay paused in the player for months.
    const unlisted = new Set(this.clearable());
    await this.clear(songs.map(({ id }) => id).filter((id) => unlisted.has(id)));

    if (isPlayerTab.peek()) await this.#deleteUnwanted();
    this.retry();
  });

  /** The stored songs that no download needs. There are none during playback, which would store them again. */
  clearable(): string[] {
    if (isPlaying.value && playsHere.value) return [];
    const listed = new Set(this.#songsOf(this.lists.value).map(({ id }) => id));
    return [...this.audio.keys()].filter((id) => !listed.has(id));
  }

  readonly clear = localChange(async (ids: readonly string[]): Promise<void> => {
    await this.owner.store.delete('audio', ids);
    batch(() => ids.forEach((id) => this.audio.delete(id)));
    this.#tabs.postMessage('');
  });

  retry(): void {
    this.failed.clear();
    this.#lyricsDueAt = 0;
    this.isBroken.value = false;
    this.isFull.value = false;
    this.version.value += 1;
    this.#advance();
  }

  /** Marks the lists for a refresh. Call it when the songs of a list may have changed. */
  invalidate(): void {
    this.#areListsStale = true;
  }

  reconnected(): void {
    this.#isOwnerConfirmed = false;
    this.failed.clear();
  }

  /** Reads the store again, after another tab has changed it or the first read has failed. */
  readonly #reload = oneAtATime(async () => {
    const { store } = this.owner;
    const ids = new Set(await store.ids('audio'));
    this.#forgetAudioExcept(ids);
    for (const id of ids) {
      const audio = !this.has(id) && (await store.audio(id));
      if (audio) this.audio.set(id, audio);
    }

    this.lists.value = await store.lists();
    this.version.value += 1;
  });

  async #readContents(): Promise<void> {
    const { store } = this.owner;
    const [lists, ids] = await Promise.all([store.lists(), store.ids('audio')]);
    this.contents.value = { lists, audioIds: new Set(ids) };
  }

  /** Reads all records at once. Checking each song's bytes takes too long to hold up the first screen. */
  async #readAudio(): Promise<void> {
    const { store } = this.owner;
    const lists = this.contents.peek()?.lists ?? (await store.lists());
    const audio = await store.all('audio');
    for (const [id, one] of audio) this.audio.set(id, one);
    this.lists.value ??= lists;
    void this.#dropUnreadable(audio);
  }

  async #dropUnreadable(audio: ReadonlyMap<string, StoredAudio>): Promise<void> {
    let checked = 0;
    for (const [id, one] of audio) {
      if (++checked % CHECKS_PER_TICK === 0) await new Promise((resolve) => setTimeout(resolve, TICK_MS));
      if (this.#isClosed) return;
      if (!(await isReadable(one)) && this.audio.get(id) === one) this.audio.delete(id);
    }
  }

  #forgetAudioExcept(ids: ReadonlySet<unknown>): void {
    batch(() => {
      for (const id of this.audio.keys()) if (!ids.has(id)) this.audio.delete(id);
    });
  }

  async #listsChanged(): Promise<void> {
    this.lists.value = await this.owner.store.lists();
    this.#tabs.postMessage('');
  }

  /** Fetches the current songs of each downloaded list, and then their covers and chapters.
   *  A list that can't be fetched keeps its songs, even if it was deleted: they are only removed by hand. */
  readonly #refreshLists = oneAtATime(async () => {
    const { store } = this.owner;
    if (!this.#areListsStale) return;
    this.#areListsStale = false;
    if (!this.lists.peek()?.length) return;

    const hidden = await rememberListener(this.owner);
    const remembered = await store.get('remembered', '');
    const moves = new Map<string, readonly Download[]>();
    const unchecked: Download[] = [];
    for (const list of this.lists.peek() ?? []) {
      if (list.playlist && this.owner.outbox.isUnsaved(list.playlist.id)) continue;
      const latest = await currentLists(followRestore(list, remembered?.playlists), hidden).then(
        (lists) => lists.map((one) => withStoredTracks(one, list, (id) => this.has(id))),
        (error: Error) =>
          error instanceof ApiError && error.route?.startsWith('GET') && isNotFound(error) ? [asGone(list)] : [list],
      );
      if (latest[0] === list) unchecked.push(list);
      if (JSON.stringify(latest) === JSON.stringify([list])) continue;

      // The list must not be replaced with another network's, nor brought back if it was removed meanwhile.
      if (!(await isAtHome(this.owner))) return;
      if (latest.some(({ href }) => href !== list.href)) moves.set(list.href, latest);
      else if (await store.get('list', list.href)) for (const one of latest) await store.set('list', one.href, one);
    }

    if (moves.size > 0) await store.moveLists(withRoomMade(moves, unchecked));
    await this.#listsChanged();
    await storeListCovers(this.lists.peek(), store).catch(console.warn);
    await storeMissingChapters(this.lists.peek()?.flatMap(({ songs }) => songs) ?? [], store);
  });

  readonly #confirmOwner = oneAtATime(async () => {
    this.#isOwnerConfirmed ||= await isAtHome(this.owner);
    if (this.#isOwnerConfirmed) this.#advance();
  });

  readonly #fetchLyrics = oneAtATime(async () => {
    this.#lyricsDueAt = Infinity;
    // Songs that are only stored for the queue aren't looked up.
    const isWanted = (id: string): boolean => !this.#isClosed && downloaded.peek().songs.has(id);
    await fetchPendingLyrics(this.owner.store, isWanted).catch(() => (this.#lyricsDueAt = Date.now() + RETRY_MS));
  });

  /** @returns a function that stops it */
  #startTicking(): () => void {
    const timer = setInterval(() => this.#advance(), TICK_MS);
    return () => clearInterval(timer);
  }

  /** Reads the signals that can leave stored songs to delete, so that its effect runs again when they change.
   *  @returns a function that cancels it */
  #tidyAfterChange(): () => void {
    void [songsAhead(), current.value, this.lists.value, isPlayerTab.value, isConnected.value];
    const timer = setTimeout(() => this.#advance(), TICK_MS);
    return () => clearTimeout(timer);
  }

  /** The songs that these lists need, including those that were added offline. */
  #songsOf(lists: readonly Download[] = []): SongJson[] {
    const additions = this.owner.outbox.playlistChanges().filter(({ kind }) => kind === 'addition');
    return lists.flatMap((list) => [...withChanges(list, additions).songs, ...(list.incoming ?? [])]);
  }

  /** The songs to store: those of the downloaded lists, and those coming up in the queue. */
  #wanted(): Map<string, Wanted> {
    const chosen = downloadQuality.peek();
    const kbpsMax = chosen === 'original' ? undefined : BITRATES[chosen];
    const wanted = new Map(songsAhead().map((one) => [one.song.id, one]));
    for (const song of this.#songsOf(this.lists.peek())) wanted.set(song.id, { song, kbpsMax, isAhead: false });
    return wanted;
  }

  /** Cancels unwanted transfers, deletes unwanted songs, refreshes lists and lyrics, and starts new transfers. */
  #advance(): void {
    const lists = this.lists.peek();
    if (this.#isClosed || !lists || !isPlayerTab.peek() || !isConnected.peek()) return;

    const wanted = this.#wanted();
    // Downloads give way to a streamed song whose buffer is running low.
    const mustYield = isStreamHungry() && !this.audio.has(current.peek()?.id ?? '');
    if (mustYield && this.#transfers.size > 0) this.#restUntil = Date.now() + REST_MS;
    for (const [id, transfer] of this.#transfers) if (mustYield || !wanted.has(id)) transfer.abort('unwanted');

    // Upcoming songs are fetched only during playback, and any stored bitrate will do for them.
    const missing = [...wanted.values()].filter(({ song: { id }, isAhead }) =>
      isAhead ? isPlaying.peek() && !this.audio.has(id) : !this.has(id),
    );
    const isUnwanted = (id: string): boolean => !wanted.has(id) && id !== current.peek()?.id;
    if (this.#transfers.size === 0 && [...this.audio.keys()].some(isUnwanted))
      this.#deleteUnwanted().catch(console.warn);

    if (lists.length + missing.length === 0) return;
    if (!this.#isOwnerConfirmed) return this.#confirmOwner();
    if (this.#areListsStale) this.#refreshLists();
    if (status.peek()?.lookup && this.#transfers.size === 0 && Date.now() >= this.#lyricsDueAt) this.#fetchLyrics();

    const isOnHold = mustYield || Date.now() < this.#restUntil || this.isFull.peek();
    if (!isOnHold) this.#startTransfers(missing);
  }

  #startTransfers(missing: readonly Wanted[]): void {
    for (const wanted of missing) {
      if (this.#transfers.size >= (wanted.isAhead ? 1 : TRANSFERS)) break;
      const { id } = wanted.song;
      const isRetryDue = Date.now() - (this.failed.get(id) ?? 0) > RETRY_MS;
      if (!this.#transfers.has(id) && isRetryDue) void this.#transfer(wanted);
    }
  }

  async #transfer(wanted: Wanted): Promise<void> {
    const { id } = wanted.song;
    const cancel = new AbortController();
    this.#transfers.set(id, cancel);
    const onProgress = (share: number): void => {
      const rounded = Math.min(99, Math.floor(100 * share)) / 100;
      if (rounded !== this.arriving.peek()[id]) this.arriving.value = { ...this.arriving.peek(), [id]: rounded };
    };

    try {
      this.audio.set(id, await storeSong(wanted, this.owner.store, { cancel, onProgress }));
      this.failed.delete(id);
      if (!wanted.isAhead) this.#lyricsDueAt = 0;
      if (this.lists.peek()?.some(({ incoming }) => incoming?.some((song) => song.id === id))) this.invalidate();
      this.#tabs.postMessage('');
    } catch (error) {
      if (isConnectionLost(error)) this.isBroken.value = true;
      if (isQuotaError(error)) this.isFull.value = true;
      else if (cancel.signal.reason !== 'unwanted') this.failed.set(id, Date.now());
      cancel.abort();
    }

    this.#transfers.delete(id);
    const { [id]: _, ...others } = this.arriving.peek();
    this.arriving.value = others;
    this.version.value += 1;
    this.#advance();
  }

  async #deleteUnwanted(): Promise<void> {
    const { store } = this.owner;
    for (const kind of ['audio', 'lyrics', 'chapters', 'covers'] as const) {
      const ids = await store.ids(kind);
      const songs = [current.peek(), ...Array.from(this.#wanted().values(), ({ song }) => song)];
      const kept = new Set(songs.flatMap((song) => (song ? [song.id, ...picturesOf(song)] : [])));
      for (const id of listCovers(this.lists.peek())) kept.add(id);
      if (kind === 'audio') this.#forgetAudioExcept(kept);
      await store.delete(
        kind,
        ids.filter((id) => !kept.has(id)),
      );
    }

    this.isFull.value = false;
    this.version.value += 1;
    this.#tabs.postMessage('');
  }
}
