// Songs of a real catalog as rows: words as people use them, which made-up ones are not.
import { readFileSync } from 'node:fs';
import { externalPath } from '../test/fixtures/external-data.ts';

export type Row = readonly [title: string, artist: string, album: string, albumArtist: string, track: number, disc: number];

/** @param path a CSV file whose head names the columns */
export function readTable(path: string): Record<string, string>[] {
  const [header = [], ...rows] = readFileSync(path, 'utf8')
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => (line.match(/("([^"]|"")*"|[^,]*)(,|$)/g) ?? []).map((cell) => cell.replace(/,$/, '').replace(/^"(.*)"$/s, '$1').replaceAll('""', '"')));
  return rows.map((row) => Object.fromEntries(header.map((name, i) => [name, row[i] ?? ''])));
}

export const readCatalog = (path: string): Row[] =>
  readTable(path).map(({ title = '', artist = '', album = '', albumartist = '', track, disc }) => [title, artist, album, albumartist, Number(track) || 0, Number(disc) || 0]);

/** Where the catalogs lie that are too large for the repository. */
export const CATALOG = externalPath('catalogs/freemusi_x5_107k.csv');
