// Decides where playback starts. Songs start at 0, and everything else where the person heard it last, unless they chose
// a chapter or a position. Every way to start or resume something asks here.
import { continuedAt, type EntryList, type Listed } from '../music/queue-edits.ts';
import type { Millis } from '../time.ts';
import type { Spot } from './jumps.ts';
import type { Progress } from './progress.ts';
import { areOneBook, hasPlace, type Recording } from './resumable.ts';

/** Why the list's current entry is about to play. */
export type Arrival =
  /** The person picked this entry. */
  | { readonly kind: 'chosen' }
  /** It is the first of a new list. */
  | { readonly kind: 'list' }
  /** It comes after another, by itself or through Next. */
  | { readonly kind: 'follows'; readonly previous: Recording | undefined }
  /** The queue was paused at this position in it. */
  | { readonly kind: 'resumes'; readonly positionMs: Millis };

export interface Start {
  readonly index: number;
  readonly positionMs: Millis;
  /** Set if a resumed book continues in a file that the list lacks: that place, and the files from there on. */
  readonly elsewhere?: { readonly positionMs: Millis; readonly parts: readonly Recording[] };
}

export interface StartContext<Entry> {
  /** Undefined for a party, which has no places. */
  readonly progress: Progress | undefined;
  readonly recordingOf: (entry: Entry) => Recording | undefined;
}

export function startOf<Entry extends Listed>(
  list: EntryList<Entry>,
  arrival: Arrival,
  context: StartContext<Entry>,
): Start {
  const { progress, recordingOf } = context;
  const { entries, index } = list;
  const entry = entries[index];
  const recording = entry === undefined ? undefined : recordingOf(entry);
  const unmoved = { index, positionMs: arrival.kind === 'resumes' ? arrival.positionMs : 0 };
  if (!progress || !recording || !hasPlace(recording)) return unmoved;

  // A book is one text, so its next file plays whole even if it was heard before.
  if (arrival.kind === 'follows' && areOneBook(arrival.previous, recording)) return unmoved;

  const inOwnFile = { index, positionMs: progress.resumeMsOf(recording) };
  if (arrival.kind === 'chosen') return inOwnFile;

  const isPodcast =
    arrival.kind === 'list' && entries.every((one) => one.isAdded || isEpisodeOf(recording, recordingOf(one)));
  const place = isPodcast ? episodeToContinue(recording, progress) : progress.continuationOf(recording);
  if (place === undefined) return unmoved;

  const found = nearestIndex(list, (one) => recordingOf(one)?.id === place.recording.id);
  if (found !== undefined) return { index: found, positionMs: place.positionMs };
  // A list that has only some files of a book is a choice of those. A paused queue is no choice.
  if (arrival.kind !== 'resumes') return inOwnFile;

  const parts = progress.partsOf(recording);
  const rest = parts.slice(parts.findIndex(({ id }) => id === place.recording.id));
  return { ...inOwnFile, elsewhere: { positionMs: place.positionMs, parts: rest } };
}

/** The list once it has moved to a start. Every song that was added by hand still has one turn. */
export const listAt = <Entry extends Listed>(
  list: EntryList<Entry>,
  { index }: Start,
  { recordingOf }: StartContext<Entry>,
): EntryList<Entry> => continuedAt(list, index, (a, b) => areOneBook(recordingOf(a), recordingOf(b)));

const isEpisodeOf = ({ kind, book }: Recording, other: Recording | undefined): boolean =>
  kind === 'episode' && book !== undefined && other?.book === book;

function episodeToContinue(episode: Recording, progress: Progress): Spot | undefined {
  const episodes = progress.partsOf(episode);
  const { at, isBegun } = progress.in(episodes);
  const recording = isBegun ? episodes[at] : undefined;
  return recording && { recording, positionMs: progress.resumeMsOf(recording) };
}

function nearestIndex<Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  isWanted: (entry: Entry) => boolean,
): number | undefined {
  for (let distance = 0; distance < entries.length; distance += 1) {
    const found = [index + distance, index - distance].find((i) => i in entries && isWanted(entries[i] as Entry));
    if (found !== undefined) return found;
  }
  return undefined;
}
