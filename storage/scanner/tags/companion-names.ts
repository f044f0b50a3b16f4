// Names by which people and programs lay lyrics beside their music.
import { basename, dirname, extname, join } from 'node:path';
import { isHidden, LYRICS } from '../folders/folder.ts';

const stemOf = (name: string): string => basename(name, extname(name)).toLowerCase();

/** The lyrics among the files of a folder, by the name of each song. Of two for one song, those with times. */
export function lyricsAmong(names: readonly string[]): ReadonlyMap<string, string> {
  const lyrics = names
    .filter((name) => LYRICS.test(name) && !isHidden(name))
    .sort((a, b) => Number(isTimed(a)) - Number(isTimed(b)));
  // The last one of a name stays.
  return new Map(lyrics.map((name) => [stemOf(name), name]));
}

const isTimed = (name: string): boolean => extname(name).toLowerCase() === '.lrc';

/** The path of a music file's lyrics. */
export function lyricsPath(path: string, lyrics: ReadonlyMap<string, string>): string | undefined {
  const name = lyrics.get(stemOf(path));
  return name === undefined ? undefined : join(dirname(path), name);
}
