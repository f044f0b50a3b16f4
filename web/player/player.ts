// Buttons of the player. Pages call these functions, and show the signals of now.ts.
import type { SongJson } from '../../lib/api/songs.ts';
import { device, soundInThisTab } from '../api/this-device.ts';
import { changeParty, isAtParty } from '../party/party.ts';
import { tell } from '../components/toast.tsx';
import { begin, current, engine, heard, isPlaying, keep, position, queue, repeat, standAt, state } from './now.ts';
import * as queues from './queue.ts';
import { devicesOn, showOwn, sounding } from './shared-queue.ts';

function jumpTo(index: number | undefined): void {
  if (index === undefined) return;
  queue.value = { ...queue.value, index };
  heard.begin(current.value, true);
  begin();
  keep({ isJump: true });
}

/** Music that somebody begins sounds where the player says so. If nothing is on there, that is here. */
function soundWhereShown(): void {
  const isOn = (id: string): boolean => id === device || devicesOn.peek()?.includes(id) !== false;
  if (!sounding.peek().some(isOn)) sounding.value = [device];
  if (sounding.peek().includes(device)) soundInThisTab();
}

/** Counts what people chose to play. */
let choices = 0;

/** Plays a list from one of its songs on. */
export function playSongs(songs: readonly SongJson[], start: queues.Start = {}): void {
  if (songs.length === 0) return;
  choices += 1;
  queue.value = queues.started(queue.value, songs, start);
  heard.begin(current.value, true);
  showOwn();
  soundWhereShown();
  begin(start.seconds);
  keep({ devices: sounding.value, isJump: true });
}

export interface Wish extends queues.Start {
  readonly songs: readonly SongJson[];
}

/** Plays a list that has to come first. Whoever chooses something else meanwhile hears only that. */
export async function playWhenHere(coming: Promise<Wish>): Promise<void> {
  const choice = (choices += 1);
  const { songs, ...start } = await coming;
  if (choice === choices) playSongs(songs, start);
}

/** Adds more songs of the list that is playing, for lists that come page by page. */
export function extendQueue(songs: readonly SongJson[]): void {
  queue.value = queues.extended(queue.value, songs);
  keep();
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
  keep({ devices: sounding.value, isJump: true, isToggle: true });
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
export const jump = (key: number): void => jumpTo(queue.value.entries.findIndex((entry) => entry.key === key));

/** Takes another queue. The song that plays goes on if it is still the current one. */
function replaceQueue(now: queues.Queue): void {
  const playing = current.value;
  queue.value = now;
  if (current.value !== playing) {
    heard.begin(current.value, false);
    begin();
  }
  keep();
}

const songsAhead = ({ entries, index }: queues.Queue): readonly SongJson[] =>
  entries.slice(index + 1).map(({ song }) => song);

/** Changes the queue in a way that one press takes back. */
export function changeQueue(change: (queue: queues.Queue) => queues.Queue, text?: string): void {
  const before = queue.value;
  if (isAtParty.value) {
    const now = change(before);
    changeParty(songsAhead(before), songsAhead(now));
    const isWanted = now.entries.some(({ song }) => song.id === current.value?.id);
    return isWanted ? undefined : next();
  }
  replaceQueue(change(before));
  if (text !== undefined) tell(text, () => replaceQueue(queues.undone(queue.value, before)));
}

export function setShuffled(isShuffled: boolean): void {
  queue.value = queues.shuffled(queue.value, isShuffled);
  keep();
}

export function setRepeat(wanted: queues.Repeat): void {
  repeat.value = wanted;
  keep();
}

/** Has other devices make the sound from now on. The music goes on there at the same second. */
export function soundOn(devices: readonly string[]): void {
  if (devices.includes(device)) soundInThisTab();
  keep({ devices });
}
