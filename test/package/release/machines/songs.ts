// Tiny songs, and comparing files with them.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { wav } from '../../../lab/music.ts';

export interface Song {
  readonly title: string;
  /** Its file name. */
  readonly name: string;
  readonly bytes: Buffer;
}

/** @param options.sound songs with the same one have the same audio */
export function makeSong(title: string, { album = 'Trials', sound = title, soundBytes = 8_000 } = {}): Song {
  return { title, name: `${title}.wav`, bytes: wav({ title, artist: 'Nora Feld', album }, sound, soundBytes) };
}

export const makeSongs = (album: string, count: number, soundBytes = 8_000): Song[] =>
  Array.from({ length: count }, (_, i) => makeSong(`${album} ${i + 1}`, { album, soundBytes }));

export function writeSongs(folder: string, songs: readonly Song[]): void {
  for (const { name, bytes } of songs) writeFileSync(join(folder, name), bytes);
}

/** Each song has to be among the files exactly once, byte for byte, and not hidden or under a temporary name. */
export function assertHasSongs(files: ReadonlyMap<string, Buffer>, songs: readonly Song[]): void {
  const visible = [...files].filter(([path]) => path.endsWith('.wav') && !/(^|\/)\./.test(path));
  const wrong = songs.filter((song) => visible.filter(([, bytes]) => bytes.equals(song.bytes)).length !== 1);
  const listing = [...files].map(([path, bytes]) => `${path} (${bytes.length} bytes)`).join('\n');
  assert(wrong.length === 0, `missing or duplicated: ${wrong.map(({ title }) => title).join(', ')}\n${listing}`);
}
