// The radio of this browser. It keeps a few songs ahead in the queue, and asks the house for more as they are played. A
// question that fails is asked again: until then, the songs that wait play on.
import { effect } from '@preact/signals';
import type { SuggestionJson } from '../../lib/api/recommendations.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { api, type BodyOf } from '../api/client.ts';
import { returns } from '../api/live.ts';
import { oneAtATime } from '../api/one-at-a-time.ts';
import { profile } from '../api/session.ts';
import { isLoved } from '../library/marks.ts';
import { navigate } from '../components/navigate.ts';
import { skipped } from '../player/heard.ts';
import { current, isPlaying, queue } from '../player/now.ts';
import { changeQueue, next, playSongs, playWhenHere, toggle } from '../player/player.ts';
import { cleared, type Entry, type Source, without } from '../player/queue.ts';
import { common } from '../i18n/common.ts';
import {
  ahead,
  choicesOf,
  filled,
  FROM_MAX,
  questionOf,
  radioOf,
  unfilled,
  withRadio,
  withSkipped,
} from './radio-state.ts';
import type { Radio } from './radio-types.ts';
import { radio as words } from './words.ts';

/** Songs that wait after an answer: enough for a quarter of an hour without the house. */
const AHEAD = 6;
/** More are asked for when fewer wait. */
const AHEAD_MIN = 4;
const AGAIN_MS = 10_000;
const FAR = 35;

export interface Beginning {
  /** Ids of songs, albums, artists and genres, or "pl-" with the id of a playlist. */
  readonly from: readonly string[];
  readonly name: string;
}

/** The address has the name too, for those who come back when other music plays. */
const hrefOf = ({ from: [id], name }: Beginning): string => `/radio/${id}?${new URLSearchParams({ name })}`;

const sourceOf = (beginning: Beginning, chosen: Radio['chosen'] = []): Source => {
  const { from, name } = beginning;
  const radio = { from: from.slice(0, FROM_MAX), name, far: FAR, chosen, skipped: [] };
  return { name: words.radioOf(name), href: hrefOf(beginning), radio };
};

const ask = (question: BodyOf<'POST /api/radio'>, limit: number): Promise<readonly SuggestionJson[]> =>
  api('POST /api/radio', { body: { ...question, limit, profile: profile.peek() } });

/** Whether the next answer replaces the songs that wait. */
let isAnew = false;
let timer: ReturnType<typeof setTimeout> | undefined;

const fill = oneAtATime(async () => {
  const how = { isAnew, isLoved };
  const before = unfilled(queue.peek(), how);
  const question = questionOf(before, isLoved);
  const waiting = ahead(before).length;
  if (question === undefined || (waiting >= AHEAD_MIN && !isAnew)) return;
  clearTimeout(timer);
  isAnew = false;
  try {
    const found = await ask(question, Math.max(1, AHEAD - waiting));
    // Something else may play by now.
    if (radioOf(queue.peek())?.from === radioOf(before)?.from) changeQueue((now) => filled(now, found, how));
  } catch (error) {
    isAnew ||= how.isAnew;
    timer = setTimeout(fill, AGAIN_MS);
    throw error;
  }
});

effect(() => {
  void returns.value;
  if (radioOf(queue.value) !== undefined) fill();
});

function chooseAnew(): void {
  isAnew = true;
  fill();
}

/** Learns from a song that was skipped. Whoever begins with a song may have just heard it, so that one says nothing. */
function learn({ id }: SongJson): void {
  const radio = radioOf(queue.peek());
  const chosen = radio?.chosen.findLast((one) => one.id === id);
  if (chosen === undefined || chosen.reason.kind === 'start' || radio?.skipped.at(-1) === id) return;
  changeQueue((now) => withSkipped(now, id));
  chooseAnew();
}

skipped.subscribe((song) => song !== null && learn(song));

// --- what people press

/** Plays songs that go well with something, without end, and shows the page about them. */
export async function startRadio(beginning: Beginning): Promise<void> {
  const found = ask({ from: beginning.from.slice(0, FROM_MAX) }, AHEAD);
  await playWhenHere(
    found.then((some) => {
      const source = sourceOf(beginning, choicesOf(some, isLoved));
      return { songs: some.map(({ song }) => song), source, isShuffled: false };
    }),
  );
  if (queue.peek().source?.href === hrefOf(beginning)) navigate(hrefOf(beginning));
}

/** Begins with a song that is here already. If it plays, it plays on. */
export function startSongRadio(song: SongJson): void {
  const beginning = { from: [song.id], name: song.title || common.unknownTitle };
  const source = sourceOf(beginning, [{ id: song.id, reason: { kind: 'start' }, wasLoved: true }]);
  if (current.peek()?.id === song.id) {
    changeQueue((now) => ({ ...cleared(now), source, isShuffled: false }));
    if (!isPlaying.peek()) toggle();
  } else playSongs([song], { source, isShuffled: false });
  navigate(hrefOf(beginning));
}

/** Chooses the songs that come next from nearer to the beginning, or from farther away. */
export function goFar(far: number): void {
  changeQueue((now) => withRadio(now, () => ({ far })));
  chooseAnew();
}

/** Plays less like a song, and not this one. */
export function playLessLike({ key, song }: Entry): void {
  const { entries, index } = queue.peek();
  if (entries[index]?.key === key) {
    next();
    learn(song);
    return;
  }
  const text = words.lessLike(song.title || common.unknownTitle);
  changeQueue((now) => withSkipped(without(now, key), song.id), text);
  chooseAnew();
}

/** Somebody loves a song of the radio, or no longer: both change what comes next. */
export const heed = chooseAnew;
