// The people and the library of every story. Each person has an album that only they start, so the song itself says
// whose play it is. They share the book, the podcast and the DJ set.
import assert from 'node:assert/strict';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import { toSongJson } from '../../../peer/library/song-json.ts';
import { albumFiles, deleted, file, libraryWith, putFiles } from '../../fixtures/parts/library.ts';

export const PEOPLE = ['Anna', 'Ben'] as const;
export type Person = (typeof PEOPLE)[number];

const SONG_MS: Millis = 40_000;
const TRACKS = [1, 2, 3, 4, 5];

const albumOf = (person: Person) =>
  TRACKS.map((track) => {
    const tags = { album: `${person}'s album`, albumArtist: `${person}'s band`, artist: `${person}'s singer ${track}` };
    return file(`${person}'s song ${track}`, { ...tags, track, durationMs: SONG_MS });
  });

const numbered = (name: string, length: number) =>
  albumFiles(
    Array.from({ length }, (_, i) => `${name} ${i + 1}`),
    { album: name, durationMs: SONG_MS },
  );

const files = {
  book: albumFiles(['Tide 1', 'Tide 2', 'Tide 3'], { album: 'Tide', genre: ['Audiobook'], durationMs: 360_000 }),
  wholeBook: albumFiles(['Tide'], { album: 'Tide', genre: ['Audiobook'], durationMs: 1_080_000, codec: 'aac' }),
  podcast: albumFiles(['Monday', 'Tuesday'], { album: 'News', genre: ['Podcast'], durationMs: 300_000 }),
  set: albumFiles(['DJ set'], { album: 'Live', durationMs: 1_260_000 }),
  Anna: albumOf('Anna'),
  Ben: albumOf('Ben'),
  concert: ['Overture', 'Allegro', 'Largo', 'Presto', 'Waltz', 'Encore'].map((title, i) =>
    file(title, { album: 'Concert', track: i + 1, durationMs: SONG_MS, works: i > 0 && i < 4 ? ['Symphony'] : [] }),
  ),
  playlist: numbered('Favourite', 4),
  radio: numbered('Hit', 8),
  singles: numbered('Single', 12),
};

const { wholeBook, ...atFirst } = files;
const newLibrary = () => libraryWith(Object.values(atFirst).flat());

/** All computers share it. */
export let library = newLibrary();
let cut: 'book' | 'wholeBook' = 'book';

export function resetLibrary(): void {
  library = newLibrary();
  cut = 'book';
}

/** Replaces the book's three parts with one file, or the reverse. */
export function cutAgain(): void {
  for (const old of files[cut]) putFiles(library, old.song, [deleted(old)]);
  cut = cut === 'book' ? 'wholeBook' : 'book';
  for (const added of files[cut]) putFiles(library, added.song, [added]);
}

export type Song = SongJson & { readonly id: SongId };

const SONGS = new Map(
  Object.values(files).flatMap((list) =>
    list.map(({ song }) => {
      const view = { library: list === wholeBook ? libraryWith(wholeBook) : library, isOnline: () => true };
      return [song as string, toSongJson(song, view) as Song] as const;
    }),
  ),
);

export const ALL_SONGS: readonly Song[] = [...SONGS.values()];

export function songWith(id: string): Song {
  const song = SONGS.get(id);
  assert(song, `there is no song ${id}`);
  return song;
}

export const listOf = (name: keyof typeof files): readonly Song[] => files[name].map(({ song }) => songWith(song));

/** The person who starts this song; undefined unless it is ordinary music. */
export const starterOf = (song: Song): Person | undefined => PEOPLE.find((person) => listOf(person).includes(song));

/** The files that share one place: a book, an episode or a long recording. */
export interface Work {
  readonly name: string;
  /** The files that the library lists now. */
  readonly files: readonly Song[];
  /** Every list of files that it may have. */
  readonly cuts: readonly (readonly Song[])[];
}

export const BOOK: Work = {
  name: 'Tide',
  get files() {
    return listOf(cut);
  },
  cuts: [listOf('book'), listOf('wholeBook')],
};

export const WORKS: readonly Work[] = [
  BOOK,
  ...[...listOf('podcast'), ...listOf('set')].map((song) => ({ name: song.title, files: [song], cuts: [[song]] })),
];

export const workOf = (song: Song): Work | undefined => WORKS.find((work) => work.cuts.flat().includes(song));

/** A position, counted from the start of the song's work. */
export const offsetOf = (song: Song, positionMs: Millis): Millis =>
  Math.max(0, ...(workOf(song)?.cuts.map((one) => one.indexOf(song)) ?? [])) * song.durationMs + positionMs;

export const lengthOf = (work: Work): Millis => work.files.reduce((sum, { durationMs }) => sum + durationMs, 0);

export function clockText(ms: Millis): string {
  const seconds = Math.round(ms / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
