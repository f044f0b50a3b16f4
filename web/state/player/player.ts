// The player's commands. Its state is in now.ts.
import type { SongJson } from '../../../lib/api/songs.ts';
import { QUEUE_SOURCE_HREF_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { type EntryId, indexOfEntry, newEntryId } from '../../../lib/music/queue-edits.ts';
import { songsToShuffle } from '../../../lib/playback/hidden-in-shuffle.ts';
import { firstIndex, songsToQueue } from '../../../lib/playback/next.ts';
import { NOT_HEARD_NOW } from '../../../lib/playback/playhead.ts';
import { areOneBook } from '../../../lib/playback/resumable.ts';
import { shuffledSongs } from '../../../lib/playback/shuffle-list.ts';
import { hasVersion, withVersionOfSongs } from '../../../lib/playback/source-version.ts';
import { isConnected } from '../../api/connection.ts';
import { device, becomePlayerTab } from '../../api/this-device.ts';
import { showError, showToast } from '../../components/toast.tsx';
import { common } from '../../locales/texts.ts';
import { isAbandoned } from './abandoned.ts';
import { knownAdded } from './known-added.ts';
import { canPlay, hasDownloads, isSkipped, sayNotDownloaded } from './playable.ts';
import './engine-events.ts';
import './sound-settings.ts';
import { withAllowed } from './explicit.ts';
import { hidden, isAmong, isHidden, isLeftOutOfShuffle } from './hidden-songs.ts';
import { isAudiobook, isResumable, savePlaces, toRecording } from './bookmarks.ts';
import { isFrom } from './list-version.ts';
import { noteHeard, reportPosition, moveInQueue, queueSync } from './moves.ts';
import {
  begin,
  current,
  engine,
  playTracker,
  isPlaying,
  queue,
  quietly,
  repeat,
  secondsNow,
  sleep,
  showPosition,
  state,
} from './now.ts';
import * as queues from './queue.ts';
import type { Update } from './queue-updates.ts';
import { isMine, playsHere, shown, activeDevices } from './shared-queue.ts';
import { chooseSpeed, restoreSpeed } from './speed.ts';
import { unlessInUse } from './takeover.ts';
import { offerUndoOfJumps } from './undo-jump.ts';
import { snapshotOf } from '../../../lib/playback/homecoming.ts';

/** Music that is already playing may wait for a computer, but a song that needs one doesn't start without it. */
const isRefused = (song: SongJson): boolean => isSkipped(song) || (state.peek() === 'idle' && !canPlay(song));

/** A second in an entry of the queue. */
export interface PlaceInQueue {
  readonly entry: queues.Entry;
  readonly seconds: number;
}

/** Plays another entry, from where the person would continue it. */
export function jumpTo(index: number | undefined, cause: 'next' | 'pick' = 'pick'): void {
  const target = queue.value.entries[index ?? -1];
  if (index === undefined || target === undefined) return;
  if (isRefused(target.song)) return sayNotDownloaded();

  const opensBook = isAudiobook(target.song) && !isAudiobook(current.peek());
  // The songs that were added by hand stay next in line, unless the jump goes to the next song anyway.
  const keepAdded =
    cause === 'pick' &&
    queue.value.entries.some(({ isAdded }) => isAdded) &&
    index !== queues.indexAfter(queue.value, 'off', { isSkipped });

  // A jump starts paused music as Play does, so it must not leave that to devices that are gone. Music that is playing
  // stays where it is, because one slow answer from its computer is enough for a speaker to seem offline.
  const takesOver = !isPlaying.peek() && activeDevices.peek().every(isAbandoned);

  const left = current.peek();
  const seconds = moveInQueue(cause, { list: queues.withUpdate(queue.value, { index, keepAdded }), playing: true });
  playTracker.begin(current.value, true);
  quietly(() => {
    if (takesOver) chooseDevices();
    begin(seconds);
  });

  // Next plays a book's following file from its start. Another book is loaded and then resumed, as in `startList`.
  const recording = toRecording(target.song);
  const isChosen = cause === 'next' && areOneBook(left && toRecording(left), recording);
  const isPicked = cause === 'pick' || recording.kind !== 'part';
  const which = { entry: target.id, song: target.song.id, ...(keepAdded && { keepAdded }) };
  if (!isChosen && !isPicked) void queueSync.update({ ...which, positionMs: 0, playing: false, ...NOT_HEARD_NOW });

  reportPosition({ isJump: true, isPicked, isChosen, ...(takesOver && { devices: [device] }) }, which);
  if (opensBook && repeat.peek() === 'one') setRepeat('off');
}

/** Goes to a place that the listener chose, without starting or pausing playback. */
export function jumpToPlace({ entry, seconds }: PlaceInQueue): void {
  const list = queue.peek();
  const index = indexOfEntry(list.entries, entry.id);
  const isSameEntry = index === list.index;
  // Previous at the start of a paused file chooses nothing.
  if (isSameEntry && !isPlaying.peek() && seconds === secondsNow()) return;

  moveInQueue('none', { list: isSameEntry ? list : { ...list, index }, positionMs: seconds * 1000 });

  if (isSameEntry) {
    engine.seek(seconds);
    showPosition(seconds);
  } else {
    playTracker.begin(current.peek(), false);
    quietly(() => begin(seconds, { paused: !isPlaying.peek() }));
  }
  reportPosition({ isJump: true, isChosen: true });
}

offerUndoOfJumps(({ song, positionMs }, isLoaded) => {
  if (!isLoaded) return savePlaces([{ song: song.id, positionMs }], [song]);

  const { entries, index, before } = queue.peek();
  const entry = entries.find((one) => isAmong(one.song, new Set([song.id])));
  if (entry) return jumpToPlace({ entry, seconds: positionMs / 1000 });
  // The page only holds a part of a long queue.
  return queueSync.update({ index: before + index, song: song.id, positionMs });
});

/** New music plays on the devices that the player shows. It plays on this one instead if each of those is offline, or
 *  is a browser that has long been paused. */
function chooseDevices(): void {
  queueSync.finishHandoff();
  if (activeDevices.peek().every(isAbandoned)) activeDevices.value = [device];
  if (activeDevices.peek().includes(device)) becomePlayerTab();
}

/** Counts the requests to play something, so that a slow one can tell that a later one has replaced it. */
let choices = 0;
export const latestChoice = (): number => choices;

export interface Start {
  /** The song that the listener chose. Default: the first, any in a shuffled list, or where a book continues. */
  readonly at?: number | undefined;
  readonly source?: SourceUpdate | undefined;
  /** Default: as the last list, except that a book plays in order. */
  readonly isShuffled?: boolean;
  /** The starting position in that song. Default: the listener's bookmark. */
  readonly seconds?: number | undefined;
  /** Fetches the ids of the songs that follow, for a list that is too long to wait for. */
  readonly rest?: () => Promise<readonly string[]>;
}

export type SourceUpdate = NonNullable<Update['source']>;

/** Drops the query from a source's address if that is too long for a queue. */
export const withShortHref = (source: SourceUpdate): SourceUpdate => ({
  ...source,
  href: source.href.length > QUEUE_SOURCE_HREF_CHARACTERS_MAX ? source.href.replace(/\?.*/, '') : source.href,
});

/** A shuffled list loses the songs of hidden albums and genres, apart from the one that the listener picked. */
function withoutLeftOut(songs: readonly SongJson[], start: Start): [readonly SongJson[], Start] {
  const { at, rest, source, isShuffled = isMine(shown.peek()) && queue.peek().source.isShuffled } = start;
  if (!isShuffled) return [songs, start];

  const wanted = new Set(songsToShuffle(songs, ({ id }) => isLeftOutOfShuffle(id), source?.href));
  const kept = [...songs.entries()].filter(([i, song]) => i === at || wanted.has(song));
  const wantedRest = async (): Promise<readonly string[]> => {
    const ids = (await rest?.()) ?? [];
    const all = new Set(songsToShuffle([...songs.map(({ id }) => id), ...ids], isLeftOutOfShuffle, source?.href));
    return ids.filter((id) => all.has(id));
  };

  const keptAt = at === undefined ? undefined : kept.findIndex(([i]) => i === at);
  return [kept.map(([, song]) => song), { ...start, at: keptAt, ...(rest && { rest: wantedRest }) }];
}

/** The Play button of a list. It pauses or resumes that list, unless the list may have changed since it was started.
 *  @param play ends in `playSongs`, which knows the songs, and resumes after all if they are the same */
export function playOrPause(source: queues.Source, play: () => unknown): unknown {
  const isLoaded = isFrom(queue.peek(), source) && (isPlaying.peek() || !hasVersion(queue.peek().source));
  return isLoaded ? toggle() : play();
}

/** Plays a list from one of its songs on. */
export function playSongs(all: readonly SongJson[], asked: Start = {}): void {
  if (all.length === 0) return;
  const source = asked.source && withVersionOfSongs(asked.source, all);
  const isUnchanged = source && hasVersion(source) && isFrom(queue.peek(), source);
  if (isUnchanged && !isPlaying.peek() && asked.at === undefined && asked.isShuffled === false) return toggle();

  const { songs: list, at: picked } = songsToQueue(all, isHidden, asked.at);
  const requested = { ...asked, source, at: picked };
  const isInOrder = requested.isShuffled === undefined && isAudiobook(list[requested.at ?? 0]);
  const [songs, start] = withoutLeftOut(list, isInOrder ? { ...requested, isShuffled: false } : requested);
  const choice = (choices += 1);
  withAllowed(songs, start.at, (allowed, at) => {
    if (choice === choices) playAllowed(allowed, { ...start, at }, choice);
  });
}

function playAllowed(songs: readonly SongJson[], start: Start, choice: number): void {
  const requested = start.at === undefined ? songs : songs.slice(start.at, start.at + 1);
  if (!requested.some(canPlay)) return sayNotDownloaded();
  unlessInUse({ devices: queueSync.ownDevices(), requested }, () => {
    const firstEntry = startList(songs, start);
    start.rest?.().then((ids) => {
      const rest = songs.every(isHidden) ? ids : ids.filter((id) => !hidden.peek().has(id));
      if (choice !== choices || rest.length === 0) return;
      void queueSync.update({
        insert: { songs: rest, firstEntry: firstEntry + songs.length, place: 'end', isAdded: false },
      });
    }, showError);
  });
}

/** Replaces the queue with a list, starts playing it, and sends it to the peers.
 *  @returns the id of the first song's entry */
function startList(songs: readonly SongJson[], start: Start): EntryId {
  const before = isMine(shown.peek()) ? queue.peek() : queues.EMPTY;
  const { isShuffled = before.source.isShuffled, source } = start;
  const entries = songs.map((song, id) => ({ id, song, isAdded: false }));
  const shuffleBy = start.isShuffled ? ({ song }: queues.Entry): SongJson => song : undefined;
  const { at: index = firstIndex(entries, { isAvailable: ({ song }) => canPlay(song) }, shuffleBy) } = start;
  // Repeat was meant for the music before the book, or before the shuffle that has no end.
  if (isAudiobook(songs[index]) || source?.isLibrary) repeat.value = 'off';

  const firstEntry = newEntryId();
  const ids = songs.map(({ id }) => id);
  const update = { songs: ids, firstEntry, index, keepAdded: true, shuffle: isShuffled, repeat: repeat.peek() };
  // A browser that is offline or has downloads shuffles the list itself, so that it can play on without a peer.
  // Otherwise a peer shuffles it, and only the first song is known until that has answered.
  const shufflesHere = isShuffled && (hasDownloads() || !isConnected.peek());
  const firstOnly = { songs: ids.slice(index, index + 1), firstEntry: firstEntry + index, keepAdded: true };
  const list = queues.withUpdate(before, isShuffled && !shufflesHere ? firstOnly : update, songs);

  const { name = '', href = '', isLibrary = false } = source ? withShortHref(source) : {};
  const isChosen = start.seconds !== undefined;
  const isPicked = isChosen || isShuffled || start.at !== undefined;
  const seconds = moveInQueue(isPicked ? 'pick in list' : 'list', {
    list: {
      ...queues.EMPTY,
      entries: list.entries,
      index: list.index,
      source: { ...queues.EMPTY.source, name, href, isShuffled, isLibrary },
    },
    positionMs: start.seconds === undefined ? undefined : start.seconds * 1000,
    playing: true,
  });

  playTracker.begin(current.value, true);
  quietly(() => {
    queueSync.showOwn();
    chooseDevices();
    restoreSpeed(current.peek());
    begin(seconds);
  });

  const how = { devices: activeDevices.value, isJump: true, isChosen, isPicked };
  if (shufflesHere) {
    const snapshot = snapshotOf(queue.peek(), knownAdded, queues.areInOneBook);
    for (const update of snapshot.updates) void queueSync.update(update);
    reportPosition(how, { index: snapshot.index, repeat: repeat.peek() });
    return firstEntry;
  }

  const whole = { ...update, ...(source && { source: withShortHref(source) }) };
  const first = queues.currentOf(queue.peek());
  // A book is loaded and then resumed, which leaves it to the peers where it continues.
  if (!isPicked && first && isResumable(first.song))
    void queueSync.update({ ...whole, index: Math.max(0, ids.indexOf(first.song.id)), playing: false });
  reportPosition(how, whole);
  return firstEntry;
}

/** Starts a radio, or a shuffle of the whole library. The peer chooses the songs.
 *  @param onStarted called once it is playing */
export function playEndless(source: SourceUpdate, onStarted?: () => void): void {
  if (!isConnected.peek()) return showToast(common.needsComputer);
  const choice = (choices += 1);
  const start = async (): Promise<void> => {
    queueSync.showOwn();
    chooseDevices();
    const isAccepted = await queueSync.start({
      songs: [],
      keepAdded: true,
      source: withShortHref(source),
      playing: true,
      devices: activeDevices.peek(),
    });
    if (isAccepted && choice === choices && isConnected.peek() && queue.peek().source.name !== '') onStarted?.();
  };
  unlessInUse({ devices: queueSync.ownDevices() }, () => void start().catch(showError));
}

export interface PlayRequest extends Start {
  readonly songs: readonly SongJson[];
}

/** A list that has no order of its own, such as a genre. It doesn't turn Shuffle on, which would stay on afterwards. */
export const inRandomOrder = (songs: readonly SongJson[], source?: SourceUpdate): PlayRequest => ({
  songs: shuffledSongs(songsToShuffle(songs, ({ id }) => isLeftOutOfShuffle(id), source?.href)),
  source,
});

/** Plays a list once it has loaded, unless the listener has chosen something else by then. */
export async function playWhenLoaded(request: Promise<PlayRequest>): Promise<void> {
  const choice = (choices += 1);
  const { songs, ...start } = await request;
  if (choice === choices) playSongs(songs, start);
}

export function toggle(): void {
  if (current.value === undefined) return;
  if (isPlaying.value) {
    quietly(() => engine.pause());
    noteHeard();
    return reportPosition({ isToggle: true });
  }

  // If the song can't start, as when it isn't downloaded, Play goes to the next one that can.
  if (state.value === 'idle' && !canPlay(current.value))
    return jumpTo(queues.indexAfter(queue.value, repeat.value, { isSkipped }) ?? queue.value.index);

  chooseDevices();
  const paused = { song: current.peek(), seconds: secondsNow() };
  const seconds = moveInQueue('none', { playing: true });
  const hasMoved = current.peek() !== paused.song || Math.abs(seconds - paused.seconds) >= 1;
  if (current.peek() !== paused.song) playTracker.begin(current.peek(), false);
  quietly(() => (state.peek() === 'idle' || hasMoved ? begin(seconds) : engine.resume()));
  reportPosition({ devices: activeDevices.value, isJump: true, isToggle: true });
  // In a group, the seek makes this device start in sync with the others.
  if (engine.wanted() !== undefined) engine.seek(engine.position);
}

export const next = (): void =>
  jumpTo(queues.indexAfter(queue.value, repeat.value, { isAsked: true, isSkipped }), 'next');

export function seek(seconds: number): void {
  const entry = queues.currentOf(queue.peek());
  if (entry) jumpToPlace({ entry, seconds: Math.min(Math.max(0, seconds), entry.song.durationMs / 1000) });
}

/** Plays an entry of the queue. */
export function jump(id: EntryId): void {
  const index = indexOfEntry(queue.value.entries, id);
  if (index >= 0) jumpTo(index);
}

export function setShuffled(isShuffled: boolean): void {
  queue.value = { ...queue.value, source: { ...queue.value.source, isShuffled } };
  // Songs that autoplay has lined up must not be mixed into the listener's own list.
  const remove = queues.autoplayed(queue.value).map(({ id }) => id);
  queue.value = queues.withUpdate(queue.value, { remove });
  void queueSync.update({ shuffle: isShuffled, ...(remove.length > 0 && { remove }) });
}

export function setRepeat(wanted: queues.Repeat): void {
  repeat.value = wanted;
  void queueSync.update({ repeat: wanted });
}

/** Sets the speed of the book that is playing, and of the books that this browser starts later. */
export function setSpeed(speed: number): void {
  chooseSpeed(speed, isMine(shown.peek()) ? current.peek() : undefined);

  void queueSync.update({ speed });
  // A remote control leaves the position to the device that is playing.
  if (playsHere.peek()) reportPosition();
}

/** @param timer an empty one turns it off */
export function setSleep(timer: NonNullable<Update['sleep']>): void {
  // The song may be about to end, and the next one must not begin.
  if (timer.afterSong || timer.afterChapter) sleep.value = { atMs: null, afterChapter: timer.afterChapter === true };
  void queueSync.update({ sleep: timer });
}

/** Moves the music to other devices. It continues there at the same second. */
export function transferPlayback(devices: readonly string[]): void {
  if (devices.includes(device)) becomePlayerTab();
  // While music is starting, a position from this page would be that of the earlier song, or a guess.
  if (queueSync.isStarting || current.peek() === undefined) queueSync.setDevices(devices);
  else reportPosition({ devices });
}
