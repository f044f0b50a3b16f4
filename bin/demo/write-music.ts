// Writes songs of the demo as a person keeps them: a folder for each album, with its cover and lyrics beside the music.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { wavOf } from '../../lib/music/wav.ts';
import type { DemoSong } from './albums.ts';
import { pngOf } from './covers.ts';

export async function writeMusic(folder: string, songs: readonly DemoSong[]): Promise<void> {
  for (const [album, cover] of new Map(songs.map((song) => [song.album, song.cover]))) {
    await mkdir(join(folder, album), { recursive: true });
    await writeFile(join(folder, album, 'cover.png'), pngOf(cover));
  }
  for (const song of songs) {
    const path = join(folder, song.album, `${song.track} ${song.title}`);
    const wav = wavOf(song);
    await writeFile(`${path}.wav`, wav.read(0, wav.bytes));
    if (song.words.length > 0) await writeFile(`${path}.lrc`, lrcOf(song));
  }
}

/** Formats the lyrics as LRC, with the lines spread evenly over the song. */
function lrcOf({ words, seconds }: DemoSong): string {
  const lineSeconds = seconds / (words.length + 0.5);
  return words.map((line, i) => `[00:${((i + 0.5) * lineSeconds).toFixed(2).padStart(5, '0')}]${line}\n`).join('');
}
