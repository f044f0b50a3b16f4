// The music in a story about people: a few tiny songs that every computer has, so that nothing needs to be copied.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SongId } from '../../../lib/ids.ts';
import { wav, wavOf } from '../../lab/music.ts';
import type { World } from '../action.ts';

export const SONGS = 'Alder Beech Elm Fir Hazel Larch Maple Oak Pine Rowan Spruce Teak Willow Yew'.split(' ');
export const ARTIST = 'The Foresters';
const SOUND_BYTES = 2_000;

export function writeShelf(music: string, titles: readonly string[] = SONGS): void {
  mkdirSync(music, { recursive: true });
  for (const title of titles) {
    const tags = { title, artist: ARTIST, album: title, genre: title };
    writeFileSync(join(music, `${title}.wav`), wav(tags, title, SOUND_BYTES));
  }
}

export const BOOK = { title: 'Timber', durationMs: 30_000 } as const;

/** A low sample rate keeps the file tiny. */
export function writeBook(music: string): void {
  const { title, durationMs } = BOOK;
  const tags = { title, artist: 'Ida Wren', album: title, genre: 'Audiobook' };
  writeFileSync(join(music, `${title}.wav`), wavOf(tags, Buffer.alloc((2 * durationMs) / 10, title), 100));
}

export const songIdOf = async ({ house }: World, computer: string, title: string): Promise<SongId> =>
  (await house.client(computer).search('', 1_000)).songs.find((song) => song.title === title)?.id as SongId;
