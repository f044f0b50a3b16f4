// Gives each song that was added by hand exactly one turn, when a queue moves past it without anyone meaning to.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { indexOfEntry, inserted, playedAddedAfter, removed } from '../../lib/music/queue-edits.ts';
import { playableIn } from '../../lib/playback/next.ts';
import type { Cause } from '../../lib/playback/playhead.ts';
import type { Millis } from '../../lib/time.ts';
import type { Queue } from '../user-data/queues/queue.ts';
import type { Contents } from './edit-queue.ts';
import type { OthersContext } from './other-people.ts';
import { speedOf } from './position.ts';
import { nextIndexIn } from './skip-rules.ts';

/** A song that begins this close to the end of another one has followed it directly. It covers a crossfade. */
const FOLLOWS_MS: Millis = 15_000;

/** Whether a device reports that it has moved on by itself, right at the end of the current song. */
function followsDirectly(update: QueueUpdate, before: Queue, { now, lengthOf }: OthersContext): boolean {
  const { positionMs, placeAtMs = now, playing } = update;
  const song = before.songs[before.index];
  if (positionMs === undefined || playing !== undefined || !before.playing || !before.sounding || !song) return false;

  const endsAtMs = before.sounding.placeAt + ((lengthOf(song) ?? 0) - before.positionMs) / speedOf(before);
  return Math.abs(placeAtMs - positionMs - endsAtMs) < FOLLOWS_MS;
}

/** @param contents the list after the update */
export function withOneTurnEach(
  contents: Contents,
  before: Queue,
  update: QueueUpdate & { readonly cause?: Cause },
  context: OthersContext,
): Contents {
  const to = indexOfEntry(before.entries, contents.entries[contents.index]?.id);
  if (to < 0 || to === before.index || update.remove || update.songs) return contents;
  // `keepAdded` has taken all added songs along already, unless the jump skips ahead among them.
  if (update.keepAdded && !(to > before.index && before.entries[to]?.isAdded)) return contents;

  // A move doesn't pass a song that its device didn't know of, because the device was offline, or the song was added
  // just after the next one had begun. A page that was offline says which it knew. Otherwise the move's time tells.
  const passed = before.entries.slice(before.index + 1, to < before.index ? undefined : to);
  const waiting = passed.filter(({ isAdded }) => isAdded).filter(playableIn(before, context.rules));
  const known = update.knownAdded && new Set(update.knownAdded);
  const missed = followsDirectly(update, before, context)
    ? waiting
    : waiting.filter(({ id }) => known?.has(id) === false);

  // A list that starts over loses those that have played. A late report also leads backwards, but not from the end.
  const next = nextIndexIn({ ...before, ...removed(before, new Set(missed.map(({ id }) => id))) }, context.rules, {
    isAsked: true,
  });
  const played = update.cause === 'end' || to === next ? playedAddedAfter(before, to) : [];

  if (missed.length + played.length === 0) return contents;
  const rest = removed(contents, new Set([...played, ...missed.map(({ id }) => id)]));
  return { ...contents, ...inserted(rest, missed, { place: 'next' }) };
}
