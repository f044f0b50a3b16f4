// The player's commands. Its state is in now.ts.
import type { SongJson } from '../../../lib/api/songs.ts';
import { QUEUE_SOURCE_HREF_CHARACTERS_MAX } from '../../../lib/limits.ts';
import {
  type EntryId,
  indexOfEntry,
  jumpedWithAdded,
  newEntryId,
  nextInQueue,
  started,
} from '../../../lib/music/queue-edits.ts';
import { device, becomePlayerTab } from '../../api/this-device.ts';
import { showError } from '../../components/toast.tsx';
import { withAllowed } from './explicit.ts';
import { resumeSeconds } from './bookmarks.ts';
import {
  begin,
  current,
  engine,
  heard,
  isPlaying,
  keep,
  position,
  queue,
  queueSync,
  quietly,
  repeat,
  sleep,
  standAt,
  state,
} from './now.ts';
import * as queues from './queue.ts';
import type { Update } from './queue-updates.ts';
import { onlineDevices, isMine, shown, activeDevices } from './shared-queue.ts';
import { unlessInUse } from './takeover.ts';

function jumpTo(index: number | undefined): void {
  const target = queue.value.entries[index ?? -1];
  if (index === undefined || target === undefined) return;
  const keepAdded = nextInQueue(queue.value).length > 0 && index !== queue.value.index + 1;
  queue.value = { ...queue.value, ...(keepAdded ? jumpedWithAdded(queue.value, index) : { index }) };
  heard.begin(current.value, true);
  begin(current.value && resumeSeconds(current.value));
  keep({ isJump: true }, keepAdded ? { entry: target.id, song: target.song.id, keepAdded } : undefined);
}

/** Music that somebody begins sounds where the player says so. If nothing is on there, that is here. */
function soundWhereShown(): void {
  const isOn = (id: string): boolean => id === device || onlineDevices.peek()?.includes(id) !== false;
  if (!activeDevices.peek().some(isOn)) activeDevices.value = [device];
  if (activeDevices.peek().includes(device)) becomePlayerTab();
}

/** Counts what people chose to play. */
let choices = 0;

export interface Start {
  /** Index of the first song to play. Default: the first one, or any one if the list is shuffled. */
  readonly at?: number | undefined;
  readonly source?: queues.Source | undefined;
  /** Default: as the last list. */
  readonly isShuffled?: boolean;
  /** The starting position in that song. Default: the listener's bookmark. */
  readonly seconds?: number;
  /** Fetches the ids of the songs that follow, for a list that is too long to wait for. */
  readonly rest?: () => Promise<readonly string[]>;
}

export type SourceUpdate = NonNullable<Update['source']>;

export const fitted = (source: SourceUpdate): SourceUpdate => ({
  ...source,
  href: source.href.length > QUEUE_SOURCE_HREF_CHARACTERS_MAX ? source.href.replace(/\?.*/, '') : source.href,
});

/** Plays a list from one of its songs on. */
export function playSongs(songs: readonly SongJson[], start: Start & { readonly source?: SourceUpdate } = {}): void {
  if (songs.length === 0) return;
  const choice = (choices += 1);
  withAllowed(songs, start.at, (allowed, at) => {
    if (choice === choices) playAllowed(allowed, { ...start, at }, choice);
  });
}

function playAllowed(songs: readonly SongJson[], start: Start, choice: number): void {
  const requested = start.at === undefined ? songs : songs.slice(start.at, start.at + 1);
  unlessInUse({ devices: queueSync.ownDevices(), requested }, () => {
    const firstEntry = startList(songs, start);
    start.rest?.().then((rest) => {
      if (choice !== choices || rest.length === 0) return;
      void queueSync.update({
        insert: { songs: rest, firstEntry: firstEntry + songs.length, place: 'end', isAdded: false },
      });
    }, showError);
  });
}

/** @returns the id of the first song's entry */
function startList(songs: readonly SongJson[], start: Start): EntryId {
  const before = isMine(shown.peek()) ? queue.peek() : queues.EMPTY;
  const { isShuffled = before.source.isShuffled, source } = start;
  const { at: index = start.isShuffled ? Math.floor(Math.random() * songs.length) : 0 } = start;
  const firstEntry = newEntryId();
  const entries = queues.entriesOf(songs, firstEntry, false);
  // The peer does the shuffling. Until it has answered, only the first song is known.
  const list = isShuffled ? { entries: entries.slice(index, index + 1), index: 0 } : { entries, index };
  const { name = '', href = '' } = source ?? {};
  queue.value = {
    ...queues.EMPTY,
    ...started(before, list),
    source: { ...queues.EMPTY.source, name, href, isShuffled },
  };
  heard.begin(current.value, true);
  quietly(() => {
    queueSync.showOwn();
    soundWhereShown();
    begin(start.seconds ?? (current.value && resumeSeconds(current.value)));
  });
  const ids = songs.map(({ id }) => id);
  const update = { songs: ids, firstEntry, index, keepAdded: true, shuffle: isShuffled, repeat: repeat.peek() };
  keep({ devices: activeDevices.value, isJump: true }, { ...update, ...(source && { source: fitted(source) }) });
  return firstEntry;
}

/** Starts a radio, or a shuffle of the whole library. The peer chooses the songs.
 *  @param onStarted called once it is playing */
export function playEndless(source: SourceUpdate, onStarted?: () => void): void {
  const choice = (choices += 1);
  const start = async (): Promise<void> => {
    queueSync.showOwn();
    soundWhereShown();
    await queueSync.update({
      songs: [],
      keepAdded: true,
      source: fitted(source),
      playing: true,
      devices: activeDevices.peek(),
    });
    await queueSync.fetchShown();
    if (choice === choices && queue.peek().source.name !== '') onStarted?.();
  };
  unlessInUse({ devices: queueSync.ownDevices() }, () => void start().catch(showError));
}

export interface PlayRequest extends Start {
  readonly songs: readonly SongJson[];
}

/** Plays a list once it has loaded, unless the listener has chosen something else by then. */
export async function playWhenLoaded(coming: Promise<PlayRequest>): Promise<void> {
  const choice = (choices += 1);
  const { songs, ...start } = await coming;
  if (choice === choices) playSongs(songs, start);
}

export function toggle(): void {
  if (current.value === undefined) return;
  if (isPlaying.value) {
    engine.pause();
    return keep({ isToggle: true });
  }
  soundWhereShown();
  if (state.value === 'idle') begin(position.value);
  else engine.resume();
  keep({ devices: activeDevices.value, isJump: true, isToggle: true });
  // All devices begin together.
  if (engine.wanted() !== undefined) engine.seek(engine.position);
}

export const next = (): void => jumpTo(queues.indexAfter(queue.value, repeat.value, true));

/** Seconds after which "back" means the start of this song. */
const RESTART_SECONDS = 3;

export function previous(): void {
  if (engine.position > RESTART_SECONDS || queue.value.index === 0) seek(0);
  else jumpTo(queue.value.index - 1);
}

export function seek(seconds: number): void {
  const wanted = Math.min(Math.max(0, seconds), (current.value?.durationMs ?? 0) / 1000);
  engine.seek(wanted);
  standAt(wanted);
  keep({ isJump: true });
}

export const seekBy = (seconds: number): void => seek(engine.position + seconds);

/** Plays an entry of the queue. */
export function jump(id: EntryId): void {
  const index = indexOfEntry(queue.value.entries, id);
  if (index >= 0) jumpTo(index);
}

export function setShuffled(isShuffled: boolean): void {
  queue.value = { ...queue.value, source: { ...queue.value.source, isShuffled } };
  void queueSync.update({ shuffle: isShuffled });
}

export function setRepeat(wanted: queues.Repeat): void {
  repeat.value = wanted;
  void queueSync.update({ repeat: wanted });
}

/** @param timer an empty one turns it off */
export function setSleep(timer: NonNullable<Update['sleep']>): void {
  // The song may be about to end, and the next one must not begin.
  if (timer.afterSong) sleep.value = { atMs: null };
  void queueSync.update({ sleep: timer });
}

/** Moves the music to other devices. It continues there at the same second. */
export function transferPlayback(devices: readonly string[]): void {
  if (devices.includes(device)) becomePlayerTab();
  // With nothing playing yet, this chooses where the next music will play.
  if (current.peek() === undefined) activeDevices.value = devices;
  keep({ devices });
}
