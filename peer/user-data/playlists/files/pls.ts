// Reads PLS, an INI file in which File1, Title1 and Length1 describe the first song. The keys may come in any order,
// and some numbers may be missing.
import { PLAYLIST_FILE_ENTRIES_MAX } from '../../../../lib/limits.ts';
import { tidy, unquoted } from '../../../../lib/music/playlist-syntax.ts';
import { creditIn } from '../../../../lib/music/credit.ts';
import { Entries, type Listing, refuseMoreThan } from './entries.ts';
import { pathIn } from './location.ts';

const KEY = /^\s*(File|Title|Length)\s*(\d{1,9})\s*=(.*)$/i;
/** The name of the playlist, as GNOME's programs write it. */
const NAME = /^\s*X-GNOME-Title\s*=(.*)$/i;

type Song = Partial<Record<'file' | 'title' | 'length', string>>;

export function readPls(text: string, entries = new Entries()): Listing {
  let name = '';
  let songs = new Map<number, Song>();
  const addAll = (): void => {
    for (const [, { file, title = '', length }] of [...songs].sort(([a], [b]) => a - b)) {
      const credit = creditIn(tidy(title), { path: pathIn(file ?? '') ?? '' });
      entries.add({
        locations: file === undefined ? [] : [file],
        label: title,
        ...credit,
        durationMs: Math.round(Number(length) * 1_000) || 0,
      });
    }
    songs = new Map();
  };
  for (const [line] of text.matchAll(/[^\r\n]+/g)) {
    const [, key = '', number, value = ''] = KEY.exec(line) ?? [];
    // A second header means that somebody joined two files. The numbers begin again there.
    if (/^\s*\[playlist\]/i.test(line)) addAll();
    else if (key !== '')
      songs.set(Number(number), { ...songs.get(Number(number)), [key.toLowerCase()]: unquoted(value) });
    else name = NAME.exec(line)?.[1] ?? name;
    if (songs.size > PLAYLIST_FILE_ENTRIES_MAX) refuseMoreThan(PLAYLIST_FILE_ENTRIES_MAX, 'entries');
  }
  addAll();
  return { name, entries };
}
