// Applies the part of an update that concerns a queue's list and its source.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { QUEUE_SONGS_MAX, QUEUE_SOURCE_NAME_CHARACTERS_MAX } from '../../lib/limits.ts';
import { type EntryList, type Listed, newEntryId } from '../../lib/music/queue-edits.ts';
import { areOneBook } from '../../lib/playback/resumable.ts';
import { updatedList } from '../../lib/playback/update-list.ts';
import type { WallClock } from '../../lib/time.ts';
import { NO_SOURCE, type QueueEntry, type Radio, type Source } from '../user-data/queues/queue.ts';
import type { QueuePlaces } from './queue-places.ts';
import type { QueueRules } from './skip-rules.ts';

export type List = EntryList<QueueEntry>;
export type Contents = List & { readonly source: Source };

/** How far a new radio strays from its seeds, from 0 to 100. */
export const RADIO_FAR = 35;
/** Skips that a radio remembers. */
const SKIPS_MAX = 50;

export const isEndless = ({ radio, library }: Source): boolean => radio !== undefined || library !== undefined;

/** The id of the shown folder that a queue was started from. */
export const folderOf = ({ href }: Pick<Source, 'href'>): string | undefined => /^\/folders\/([^/?#]+)/.exec(href)?.[1];

export function sourceOf(source: NonNullable<QueueUpdate['source']>, now: WallClock): Source {
  const { name, href, radio, isLibrary, library } = source;
  return {
    // A stored name would stay in the house after its folder was hidden.
    name: folderOf(source) ? '' : name.slice(0, QUEUE_SOURCE_NAME_CHARACTERS_MAX).toWellFormed(),
    href,
    isShuffled: false,
    radio: radio && { from: radio, far: RADIO_FAR, skipped: [], since: now, isStale: false },
    library:
      isLibrary && !radio
        ? { seed: Math.floor(Math.random() * 2 ** 32), last: undefined, ...(library && { library }) }
        : undefined,
  };
}

/** A radio after its listener's feedback. */
export const withFeedback = (radio: Radio, { far = radio.far, skip }: NonNullable<QueueUpdate['radio']>): Radio => ({
  ...radio,
  far,
  skipped: skip ? [...radio.skipped.filter((song) => song !== skip), skip].slice(-SKIPS_MAX) : radio.skipped,
  isStale: true,
});

/** Counts the radio's removed songs as skipped, so that it doesn't choose them again. Unlike other feedback, this
 *  doesn't make it replace its other upcoming songs. */
function afterRemoval(radio: Radio, { entries }: List, ids: ReadonlySet<number>): Radio {
  const removed = entries.filter(({ id, reason }) => ids.has(id) && reason);
  return { ...removed.reduce((next, { song }) => withFeedback(next, { skip: song }), radio), isStale: radio.isStale };
}

interface EditContext {
  readonly now: WallClock;
  /** The first songs of a radio or library shuffle that the update starts. */
  readonly first: Contents | undefined;
  readonly rules?: QueueRules;
  /** Without them, no song counts as part of a book or a work. */
  readonly places?: QueuePlaces;
  /** Whether the update's songs come from someone else than the queue's owner. */
  readonly isSent?: boolean | undefined;
}

/** Returns a function that makes the entry for a song. A song that was sent stays so when it gets a new entry. */
function entryMaker(before: List, { rules, isSent }: EditContext): (song: SongId, listed: Listed) => QueueEntry {
  let sent: ReadonlySet<SongId> | undefined;
  const wasSent = (song: SongId): boolean =>
    (sent ??= new Set(before.entries.flatMap((entry) => (entry.isSent ? entry.song : [])))).has(song);

  return (song, listed) =>
    rules?.isOutsideLimit({ song }) && (isSent || wasSent(song))
      ? { ...listed, song, isSent: true }
      : { ...listed, song };
}

/** @throws PeerError BAD_USAGE, NOT_FOUND, TOO_LARGE */
export function editedContents(before: Contents, update: QueueUpdate, context: EditContext): Contents {
  const { now, first, rules, places, isSent } = context;
  const { songs, remove, radio } = update;

  let source = songs || update.clear ? NO_SOURCE : before.source;
  if (update.source) source = first?.source ?? sourceOf(update.source, now);
  const { autoplay } = songs ? update : before.source;
  if (autoplay && !source.autoplay) source = { ...source, autoplay };

  const { isShuffled } = source;
  const shuffle = isEndless(source) ? isShuffled : (update.shuffle ?? isShuffled);
  const entryOf = entryMaker(before, context);
  // An unchanged list would keep its entries, which the owner's limit may be skipping.
  const needsNewEntries = isSent && songs && before.entries.some((entry) => rules?.isOutsideLimit(entry));
  const list = updatedList<QueueEntry>(
    before,
    { ...(needsNewEntries && { firstEntry: newEntryId() }), ...update, shuffle },
    {
      entryOf: (song, listed) => entryOf(song as SongId, listed),
      songOf: ({ song }) => song,
      areOneBook: (a, b) => areOneBook(places?.recordingOf(a.song), places?.recordingOf(b.song)),
      trackOf: ({ song }) => places?.trackOf(song),
      isShuffled,
      isEndless: isEndless(source),
      first,
      rules,
    },
  );
  if (update.insert && list.entries.length > QUEUE_SONGS_MAX)
    throw new PeerError('TOO_LARGE', `a queue can have at most ${QUEUE_SONGS_MAX} songs; clear it first`);

  if (shuffle !== isShuffled) source = { ...source, isShuffled: shuffle };
  if (remove && source.radio) source = { ...source, radio: afterRemoval(source.radio, before, new Set(remove)) };
  if (radio && source.radio) source = { ...source, radio: withFeedback(source.radio, radio) };
  return { ...list, source };
}
