// Tiny songs, and comparing files with them.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { wav } from '../../../lab/music.ts';

export interface Song {
  readonly title: string;
  /** Its path in a music folder. */
  readonly name: string;
  readonly bytes: Buffer;
}

/** @param options.sound songs with the same one have the same audio */
export function makeSong(title: string, { album = 'Trials', sound = title, soundBytes = 8_000 } = {}): Song {
  return { title, name: `${title}.wav`, bytes: wav({ title, artist: 'Nora Feld', album }, sound, soundBytes) };
}

export const makeSongs = (album: string, count: number, soundBytes = 8_000): Song[] =>
  Array.from({ length: count }, (_, i) => makeSong(`${album} ${i + 1}`, { album, soundBytes }));

export const inFolder = (folder: string, songs: readonly Song[]): Song[] =>
  songs.map((song) => ({ ...song, name: `${folder}/${song.name}` }));

/** Songs with paths that FAT32, exFAT or NTFS forbid, change, or take for the same. */
export const AWKWARD_SONGS: readonly Song[] = [
  'Live: 1999?/What? A "B" <C>: D|E*.wav',
  'Live: 1999?/Why?.wav',
  'Live: 1999?/Why*.wav',
  'R.E.M./CON.wav',
  'AUX/Space /Tab\there.wav',
  'Case/Echo.wav',
  'Case/ECHO.wav',
  'CASE/Echo.wav',
  'Björk/Jóga 夜 🎵.wav',
  `Long/${'x'.repeat(251)}.wav`,
].map((name, i) => ({ ...makeSong(`Awkward ${i + 1}`, { album: dirname(name) }), name }));

export function writeSongs(folder: string, songs: readonly Omit<Song, 'title'>[]): void {
  for (const { name, bytes } of songs) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
}

/** The contents of all files below a folder, by path. */
export function filesIn(folder: string): Map<string, Buffer> {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = paths.filter((path) => statSync(join(folder, path)).isFile());
  return new Map(files.map((path) => [path, readFileSync(join(folder, path))]));
}

/** The names of the songs that aren't at their own paths, byte for byte. */
export const misplaced = (files: ReadonlyMap<string, Buffer>, songs: readonly Song[]): string[] =>
  songs.filter(({ name, bytes }) => !files.get(name)?.equals(bytes)).map(({ name }) => name);

/** Each song has to be among the files exactly once, byte for byte, and not hidden or under a temporary name. */
export function assertHasSongs(files: ReadonlyMap<string, Buffer>, songs: readonly Song[]): void {
  const visible = [...files].filter(([path]) => path.endsWith('.wav') && !/(^|\/)\./.test(path));
  const wrong = songs.filter((song) => visible.filter(([, bytes]) => bytes.equals(song.bytes)).length !== 1);
  const listing = [...files].map(([path, bytes]) => `${path} (${bytes.length} bytes)`).join('\n');
  assert(wrong.length === 0, `missing or duplicated: ${wrong.map(({ title }) => title).join(', ')}\n${listing}`);
}

/** The names of the songs that aren't among the files under any path. */
export const lacking = (files: ReadonlyMap<string, Buffer>, songs: readonly Song[]): string[] =>
  songs.filter(({ bytes }) => ![...files.values()].some((other) => other.equals(bytes))).map(({ name }) => name);
