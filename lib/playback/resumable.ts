// The recordings that resume where a person stopped: long ones, and audiobooks.
import type { Millis } from '../time.ts';

/** Longer than nearly every song, and shorter than most DJ sets and lectures. */
export const LONG_MS: Millis = 20 * 60_000;

/** Case, accents, spaces and hyphens are ignored, as in all genre names. */
export const AUDIOBOOK_GENRES = [
  ...['Audiobook', 'Audiobooks', 'Audio Theatre', 'Books & Spoken', 'Podcast', 'Podcasts', 'Spoken Word'],
  ...['Audiolibro', 'Audiolibros', 'Audiolibri', 'Audiolivro', 'Livre audio', 'Livres audio', 'Luisterboek'],
  ...['Hörbuch', 'Hörbücher', 'Hoerbuch', 'Hörspiel', 'Hörspiele', 'Hoerspiel'],
];
