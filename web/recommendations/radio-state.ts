// A radio as plain data: what it began with, what it chose so far, and what its listener made of that. It belongs to
// the queue that it fills. So it survives a reload, and ends when other music begins.
import type { SuggestionJson } from '../../lib/api/recommendations.ts';
import type { BodyOf } from '../api/client.ts';
import { type Entry, extended, type Queue } from '../player/queue.ts';
import type { Chosen, Radio } from './radio-types.ts';

/** Songs that a radio remembers. One question names them all, and has to fit into 16 KiB. */
export const FROM_MAX = 60;
const CHOSEN_MAX = 250;
const OPINIONS_MAX = 50;

export const radioOf = (queue: Queue): Radio | undefined => queue.source?.radio;

/** Songs that the radio chose and that have not begun yet. */
export const ahead = ({ entries, index }: Queue): readonly Entry[] =>
  entries.slice(index + 1).filter(({ isAdded }) => !isAdded);

export const withRadio = (queue: Queue, change: (radio: Radio) => Partial<Radio>): Queue => {
  const { source } = queue;
  if (source?.radio === undefined) return queue;
  return { ...queue, source: { ...source, radio: { ...source.radio, ...change(source.radio) } } };
};

/** Notes that the listener wants less like a song. */
export const withSkipped = (queue: Queue, id: string): Queue =>
  withRadio(queue, ({ skipped }) => ({ skipped: [...skipped.filter((one) => one !== id), id].slice(-OPINIONS_MAX) }));

interface Answered {
  /** Whether the songs replace those that were to come next. */
  readonly isAnew: boolean;
  readonly isLoved: (id: string) => boolean;
}

/** Songs that the listener has loved since the radio chose them. */
const likedOf = ({ chosen }: Radio, isLoved: Answered['isLoved']): readonly string[] =>
  chosen.filter(({ id, wasLoved }) => !wasLoved && isLoved(id)).map(({ id }) => id);

/** Drops the songs that come next, to choose others. Those that the listener likes stay. */
function withoutAhead(queue: Queue, { isLoved }: Answered): Queue {
  const radio = radioOf(queue);
  if (radio === undefined) return queue;
  const liked = likedOf(radio, isLoved);
  const dropped = new Set(ahead(queue).filter(({ song }) => !liked.includes(song.id)));
  const ids = new Set(Array.from(dropped, ({ song }) => song.id));
  const left = { ...queue, entries: queue.entries.filter((entry) => !dropped.has(entry)) };
  return withRadio(left, ({ chosen }) => ({ chosen: chosen.filter(({ id }) => !ids.has(id)) }));
}

export const choicesOf = (found: readonly SuggestionJson[], isLoved: Answered['isLoved']): Chosen[] =>
  found.map(({ song, reason }) => ({ id: song.id, reason, wasLoved: isLoved(song.id) }));

/** The queue to fill, without the songs that others replace. */
export const unfilled = (queue: Queue, how: Answered): Queue => (how.isAnew ? withoutAhead(queue, how) : queue);

/** Puts songs of an answer behind the others. */
export function filled(queue: Queue, answer: readonly SuggestionJson[], how: Answered): Queue {
  // One that was to come next may have begun since the question.
  const found = answer.filter(({ song }) => song.id !== queue.entries[queue.index]?.song.id);
  if (found.length === 0) return queue;
  const longer = extended(
    unfilled(queue, how),
    found.map(({ song }) => song),
  );
  const more = choicesOf(found, how.isLoved);
  return withRadio(longer, ({ chosen }) => ({ chosen: [...chosen, ...more].slice(-CHOSEN_MAX) }));
}

/** Facts that the house needs to choose the next songs. */
export function questionOf(queue: Queue, isLoved: Answered['isLoved']): BodyOf<'POST /api/radio'> | undefined {
  const radio = radioOf(queue);
  if (radio === undefined) return undefined;
  const { from, far, chosen, skipped } = radio;
  const added = queue.entries.filter(({ isAdded }) => isAdded).map(({ song }) => song.id);
  return {
    from,
    far,
    heard: [...new Set([...added, ...chosen.map(({ id }) => id)])].slice(-CHOSEN_MAX),
    liked: likedOf(radio, isLoved).slice(-OPINIONS_MAX),
    skipped,
  };
}
