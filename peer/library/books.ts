// Finds the listening progress of audiobooks and podcasts, for the library's lists.
import { inTurns, type Steps } from '../../lib/async/in-turns.ts';
import type { Millis } from '../../lib/time.ts';
import type { Album } from '../../storage/library/album-artist-genre.ts';
import { isAudiobookAlbum } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import {
  type MarkedRecordings,
  markedRecordings,
  marksStateOf,
  progressOf,
  type Stores,
  toRecording,
} from './progress.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';

/** The time left in each book that a person has begun, the last heard first. A finished book has none. */
export type BookProgress = ReadonlyMap<Album, Millis>;

/** The files of books that are looked at before other work gets its turn. */
const PARTS_PER_STEP = 512;

const latest = new WeakMap<People, { readonly state: string; readonly progress: Promise<BookProgress> }>();

/** The latest result is kept until somebody's place in a recording changes, or the library does. */
export function bookProgressOf(
  profile: Profile,
  { people, library }: { readonly people: People; readonly library: Library },
): Promise<BookProgress> {
  const state = marksStateOf(people, profile);
  const kept = latest.get(people);
  if (kept?.state === state) return kept.progress;

  const progress = markedRecordings(people, profile).then((marked) =>
    inTurns(findTimesLeft(profile, marked, { people, library })),
  );
  latest.set(people, { state, progress });
  return progress;
}

/** Looks only at the books that the person has begun, so the size of the library doesn't matter. */
function* findTimesLeft(profile: Profile, marked: MarkedRecordings, stores: Stores): Steps<BookProgress> {
  const { library } = stores;
  const progress = progressOf(profile, stores);
  const timesLeft = new Map<Album, Millis>();

  let partsSeen = 0;
  for (const { song: id } of marked) {
    if (partsSeen >= PARTS_PER_STEP) {
      partsSeen = 0;
      yield;
    }

    const song = library.song(id);
    const album = song?.album?.of;
    if (!song || !album || timesLeft.has(album) || !isAudiobookAlbum(album)) continue;
    const parts = progress.partsOf(toRecording(song, library));
    if (parts.length >= PARTS_PER_STEP) yield;
    timesLeft.set(album, progress.in(parts).leftMs);
    partsSeen += parts.length;
  }
  return timesLeft;
}

export function unfinishedFirst(albums: readonly Album[], progress: BookProgress): readonly Album[] {
  const listed = new Set(albums);
  const unfinished = [...progress.keys()].filter((album) => progress.get(album) && listed.has(album));
  return [...unfinished, ...albums.filter((album) => !progress.get(album))];
}
