// Applies the part of an update that concerns a queue's list: new songs, edits and jumps.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { QUEUE_SONGS_MAX, QUEUE_SOURCE_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';
import * as edits from '../../lib/music/queue-edits.ts';
import type { WallClock } from '../../lib/time.ts';
import { NO_SOURCE, type QueueEntry, type Radio, type Source } from '../user-data/queues/queue.ts';

export type List = edits.EntryList<QueueEntry>;
export type Contents = List & { readonly source: Source };

export const RADIO_FAR = 35;
/** Skips that a radio remembers. */
const SKIPS_MAX = 50;

export const isEndless = ({ radio, library }: Source): boolean => radio !== undefined || library !== undefined;

const entriesOf = (songs: readonly SongId[], isAdded: boolean, first = edits.newEntryId()): QueueEntry[] =>
  songs.map((song, i) => ({ id: first + i, song, isAdded }));

export function sourceOf({ name, href, radio, isLibrary }: NonNullable<QueueUpdate['source']>, now: WallClock): Source {
  return {
    name: name.slice(0, QUEUE_SOURCE_NAME_CHARACTERS_MAX).toWellFormed(),
    href,
    isShuffled: false,
    radio: radio && { from: radio, far: RADIO_FAR, skipped: [], since: now, isStale: false },
    library: isLibrary && !radio ? { seed: Math.floor(Math.random() * 2 ** 32), last: undefined } : undefined,
  };
}

/** A radio after its listener's feedback. */
export const withFeedback = (radio: Radio, { far = radio.far, skip }: NonNullable<QueueUpdate['radio']>): Radio => ({
  ...radio,
  far,
  skipped: skip ? [...radio.skipped.filter((song) => song !== skip), skip].slice(-SKIPS_MAX) : radio.skipped,
  isStale: true,
});

/** @throws PeerError BAD_USAGE */
function checkIndex(index: number, length: number): void {
  if (index >= Math.max(1, length)) throw new PeerError('BAD_USAGE', 'the index is beyond the end of the queue');
}

function replaced(before: List, songs: readonly SongId[], update: QueueUpdate): List {
  const { firstEntry, shuffle, index = shuffle ? Math.floor(Math.random() * songs.length) : 0 } = update;
  checkIndex(index, songs.length);
  const isSame =
    firstEntry === undefined &&
    songs.length === before.entries.length &&
    songs.every((song, i) => song === before.entries[i]?.song);
  return { entries: isSame ? before.entries : entriesOf(songs, false, firstEntry), index };
}

function withInserted({ source, ...list }: Contents, insert: NonNullable<QueueUpdate['insert']>): List {
  const { songs, firstEntry, place = 'queue', after, isAdded = true } = insert;
  const ids = insert.entries;
  if (ids && (ids.length !== songs.length || new Set(ids).size !== ids.length))
    throw new PeerError('BAD_USAGE', 'insert.entries needs a different ID for each song');
  const entries = entriesOf(songs, isAdded, firstEntry).map((entry, i) => ({ ...entry, id: ids?.[i] ?? entry.id }));
  const longer = edits.inserted(list, entries, { place, after });
  if (longer.entries.length > QUEUE_SONGS_MAX)
    throw new PeerError('TOO_LARGE', `a queue can have at most ${QUEUE_SONGS_MAX} songs; clear it first`);
  if (!source.isShuffled || isAdded || place !== 'end' || after !== undefined) return longer;
  return edits.withUpcomingShuffled(longer);
}

/** The client's index may be out of date, so the song that it names decides. @throws PeerError BAD_USAGE, NOT_FOUND */
function jumped(list: List, { entry, index: asked, song }: QueueUpdate): List {
  const { entries } = list;
  const index = entry === undefined ? asked : edits.indexOfEntry(entries, entry);
  if (index === undefined) return list;
  if (song === undefined) {
    if (index < 0) throw new PeerError('NOT_FOUND', 'that song is no longer in the queue');
    checkIndex(index, entries.length);
    return { entries, index };
  }
  if (entries[index]?.song === song) return { entries, index };
  const near = index < 0 ? list.index : index;
  // A song that has not played yet is more likely to be meant than the same song earlier on.
  const distance = (at: number): number => Math.abs(at - near) + (at < list.index && at !== index ? entries.length : 0);
  const [found] = entries
    .flatMap((one, at) => (one.song === song ? [at] : []))
    .sort((a, b) => distance(a) - distance(b));
  if (found !== undefined) return { entries, index: found };
  const longer = edits.inserted(list, entriesOf([song], false, index < 0 ? entry : undefined), { place: 'next' });
  return { entries: longer.entries, index: Math.min(list.index + 1, longer.entries.length - 1) };
}

/** @param options.first the first songs of a radio or library shuffle that the update starts
 *  @throws PeerError BAD_USAGE, NOT_FOUND, TOO_LARGE */
export function editedContents(
  before: Contents,
  update: QueueUpdate,
  { now, first }: { readonly now: WallClock; readonly first: Contents | undefined },
): Contents {
  const { songs, insert, move, remove, shuffle, radio } = update;
  let list: List = before;
  let { source } = before;
  if (songs) {
    const fresh = first ?? replaced(before, songs, update);
    list = update.keepAdded ? edits.started(before, fresh) : fresh;
    source = NO_SOURCE;
  }
  if (update.clear) {
    list = edits.cleared(list);
    source = NO_SOURCE;
  }
  if (update.source) source = first?.source ?? sourceOf(update.source, now);
  if (insert) list = withInserted({ ...list, source }, insert);
  if (move) list = edits.moved(list, move.entry, move.after);
  if (remove) {
    const ids = new Set(remove);
    // A radio must not choose a removed song again, but keeps the others that it has chosen.
    for (const { song } of list.entries.filter(({ id, reason }) => ids.has(id) && reason))
      source = {
        ...source,
        radio: source.radio && { ...withFeedback(source.radio, { skip: song }), isStale: source.radio.isStale },
      };
    list = edits.removed(list, ids);
  }
  if (shuffle !== undefined && shuffle !== source.isShuffled && !isEndless(source)) {
    list = shuffle ? edits.shuffled(list) : edits.unshuffled(list);
    source = { ...source, isShuffled: shuffle };
  }
  if (radio && source.radio) source = { ...source, radio: withFeedback(source.radio, radio) };
  if (!songs) {
    const { entries, index } = jumped(list, update);
    const takesAdded = update.keepAdded && index !== list.index;
    list = takesAdded ? edits.jumpedWithAdded({ entries, index: list.index }, index) : { entries, index };
  }
  return { entries: list.entries, index: list.index, source };
}
