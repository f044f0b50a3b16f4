// The people and the library of every story. Each person has an album that only they start, so the song itself says
// whose play it is. They share the book, the podcast and the DJ set.
import assert from 'node:assert/strict';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import { toSongJson } from '../../../peer/library/song-json.ts';
import { albumFiles, file, libraryWith } from '../../fixtures/parts/library.ts';

export const PEOPLE = ['Anna', 'Ben'] as const;
export type Person = (typeof PEOPLE)[number];

const SONG_MS: Millis = 40_000;
const TRACKS = [1, 2, 3, 4, 5];

const albumOf = (person: Person) =>
  TRACKS.map((track) => {
    const tags = { album: `${person}'s album`, albumArtist: `${person}'s band`, artist: `${person}'s singer ${track}` };
    return file(`${person}'s song ${track}`, { ...tags, track, durationMs: SONG_MS });
  });

const files = {
  book: albumFiles(['Tide 1', 'Tide 2', 'Tide 3'], { album: 'Tide', genre: ['Audiobook'], durationMs: 360_000 }),
  podcast: albumFiles(['Monday', 'Tuesday'], { album: 'News', genre: ['Podcast'], durationMs: 300_000 }),
  set: albumFiles(['DJ set'], { album: 'Live', durationMs: 1_260_000 }),
  Anna: albumOf('Anna'),
  Ben: albumOf('Ben'),
};

export const library = libraryWith(Object.values(files).flat());

export type Song = SongJson & { readonly id: SongId };

const SONGS = new Map(
  Object.values(files).flatMap((list) =>
    list.map(({ song }) => [song as string, toSongJson(song, { library, isOnline: () => true }) as Song] as const),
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
  readonly files: readonly Song[];
}

export const WORKS: readonly Work[] = [
  { name: 'Tide', files: listOf('book') },
  ...[...listOf('podcast'), ...listOf('set')].map((song) => ({ name: song.title, files: [song] })),
];

export const workOf = (song: Song): Work | undefined => WORKS.find((work) => work.files.includes(song));

/** A position, counted from the start of the song's work. */
export const offsetOf = (song: Song, positionMs: Millis): Millis =>
  (workOf(song)?.files.indexOf(song) ?? 0) * song.durationMs + positionMs;

export const lengthOf = (work: Work): Millis => work.files.reduce((sum, { durationMs }) => sum + durationMs, 0);

export function clockText(ms: Millis): string {
  const seconds = Math.round(ms / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
