// The recordings that resume where a person stopped: long ones, and audiobooks.
import { remembering } from '../collections/remembering.ts';
import type { Millis } from '../time.ts';

/** Longer than nearly every song, and shorter than most DJ sets and lectures. */
export const LONG_MS: Millis = 20 * 60_000;
/** Hearing less than this is a false start, which leaves a finished recording finished. */
export const START_MS: Millis = 10_000;
/** Players report the end of a recording a little early or late. */
const END_MS: Millis = 1_000;
const CREDITS = { ms: 30_000, share: 0.05 } as const;

/** The duration is 0 if it is unknown. */
export const isAtEnd = (positionMs: Millis, durationMs: Millis): boolean =>
  durationMs > 0 && positionMs >= durationMs - END_MS;

/** Moving on during the closing credits counts as finishing. */
export const isInCredits = (positionMs: Millis, durationMs: Millis): boolean =>
  durationMs > 0 && durationMs - positionMs <= Math.min(CREDITS.ms, durationMs * CREDITS.share);

/** A podcast's episodes each have their own saved position, whereas the parts of a book share one. */
export const isPodcastGenre = (genre: string): boolean => /\bpodcasts?\b/i.test(genre);

/** The genres that every release takes for an audiobook. */
export const COMMON_AUDIOBOOK_GENRES = [
  ...['Audiobook', 'Audiobooks', 'Audio Theatre', 'Books & Spoken', 'Podcast', 'Podcasts', 'Spoken Word'],
  ...['Audiolibro', 'Audiolibros', 'Audiolibri', 'Audiolivro', 'Livre audio', 'Livres audio', 'Luisterboek'],
  ...['Hörbuch', 'Hörbücher', 'Hoerbuch', 'Hörspiel', 'Hörspiele', 'Hoerspiel'],
];

/** The genres with which the scanner marks a book. */
export const ADDED_GENRES = ['Audiobook', 'Podcast'] as const;
export type AddedGenre = (typeof ADDED_GENRES)[number];

/** Further genres of audiobooks. Releases up to 0.8 take these for music. */
const FURTHER_GENRES = [
  ...['Speech', 'Spoken & Audio', 'Audio Drama', 'Audio Theater', 'Radio Drama', 'Radio Play'],
  ...['Kinderhörbuch', 'Kinderhörspiel', 'Ljudbok', 'Ljudböcker', 'Аудиокнига', 'Аудиокниги'],
];

/** Case, accents, spaces and hyphens are ignored, as in all genre names. */
const keyOf = (genre: string): string =>
  genre
    .normalize('NFKD')
    .toLowerCase()
    .replace(/^the | and |[^\p{L}\p{N}]/gu, '');

const KEYS: ReadonlySet<string> = new Set([...COMMON_AUDIOBOOK_GENRES, ...FURTHER_GENRES].map(keyOf));

/** Whether a genre makes a recording an audiobook. It may have a subject, as "Audiobook - Fantasy" does. */
export const isAudiobookGenre = remembering((genre: string): boolean =>
  [genre, ...genre.split(/[,;:/(]| [-–] /)].some((part) => KEYS.has(keyOf(part))),
);

/** A file of a book is a part, and shares one place with the other parts. An episode and a long piece of music each
 *  have their own place, and a song has none. */
export type RecordingKind = 'episode' | 'long' | 'part' | 'song';

export interface Recording {
  /** The id under which a person's place in it is known. */
  readonly id: string;
  readonly durationMs: Millis;
  readonly kind: RecordingKind;
  /** The id of the book or podcast that it belongs to. */
  readonly book: string | undefined;
}

interface Traits {
  readonly id: string;
  readonly durationMs: Millis;
  readonly isSpoken: boolean;
  readonly genres: readonly string[];
  readonly album: string | undefined;
}

export function recordingWith({ id, durationMs, genres, album, ...traits }: Traits): Recording {
  if (!traits.isSpoken) return { id, durationMs, kind: durationMs >= LONG_MS ? 'long' : 'song', book: undefined };
  return { id, durationMs, kind: genres.some(isPodcastGenre) ? 'episode' : 'part', book: album };
}

export const hasPlace = (recording: Recording | undefined): boolean =>
  recording !== undefined && recording.kind !== 'song';

/** Whether it is a book or a podcast, which have chapters and a speed. */
export const isSpoken = (recording: Recording | undefined): boolean =>
  recording?.kind === 'part' || recording?.kind === 'episode';

/** The book that a file is a part of, if any. */
export const bookOf = (file: Recording | undefined): string | undefined =>
  file?.kind === 'part' ? (file.book ?? file.id) : undefined;

/** Whether two files are heard as one text. */
export const areOneBook = (a: Recording | undefined, b: Recording | undefined): boolean =>
  bookOf(a) !== undefined && bookOf(a) === bookOf(b);
