// Albums and artists of a large catalog: what they take of memory, and how long lists and changes take.
//   node build/bench/library/library.js [a catalog as CSV]
import { dirname } from 'node:path';
import { NO_DETAILS } from '../../lib/music/file-details.ts';
import { contentId, type PeerId, type SongId } from '../../lib/ids.ts';
import { Library } from '../../storage/library/library.ts';
import { mergeSong, type Song } from '../../storage/library/song-view.ts';
import { recordingsOf } from '../../storage/library/versions.ts';
import { describeFile } from '../../test/fixtures/description.ts';
import { CATALOG, readTable } from '../catalog-rows.ts';
import { quantile } from '../figures.ts';

const LOOKS = 2_000;
const PAGE = 50;
const self = contentId<PeerId>('peer');

const songs: Song[] = readTable(process.argv[2] ?? CATALOG).map((row, i) => {
  const id = contentId<SongId>(`${i}`);
  const { title = '', artist = '', album = '', albumartist: albumArtist = '', genre = '' } = row;
  const tags = { title, artist, album, albumArtist, genre: genre === '' ? [] : [genre], track: Number(row['track']) || 0, disc: Number(row['disc']) || 0, year: Number(row['year']) || 0 };
  const details = { ...NO_DETAILS, addedMs: 1.7e12 + i * 1_000, folder: contentId<string>(dirname(row['filename'] ?? ''), album) };
  const description = { ...describeFile({ song: id, ...tags }), durationMs: Math.round(Number(row['duration']) * 1_000), details };
  return mergeSong(id, [{ origin: self, description }], { self, copies: new Map() }) as Song;
});

const heap = (): number => {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed;
};
const timed = (work: () => unknown): number => {
  const from = performance.now();
  work();
  return performance.now() - from;
};
const say = (what: string, times: number[]): void => console.log(`${what}: p50 ${quantile(times, 0.5).toFixed(3)} ms, p99 ${quantile(times, 0.99).toFixed(3)} ms`);

const before = heap();
const library = new Library();
const loadMs = timed(() => songs.forEach((song) => library.put(song)));
console.log(`${songs.length} songs: ${library.albums('name').length} albums, ${library.artists.length} artists, ${library.genres.length} genres`);
console.log(`put together in ${Math.round(loadMs)} ms; ${((heap() - before) / 2 ** 20).toFixed(0)} MiB (with node --expose-gc)`);

const pick = (i: number): Song => songs[(i * 7_919) % songs.length] as Song;
for (const order of ['artist', 'name', 'newest', 'year'] as const) {
  const times = Array.from({ length: LOOKS }, (_, i) => {
    library.put(pick(i));
    return timed(() => library.albums(order).slice(i, i + PAGE).map((album) => [album.name, album.facts, recordingsOf(album.songs).length]));
  });
  say(`a page of albums by ${order}, after an edit`, times);
}
say('a page of artists, after an edit', Array.from({ length: LOOKS }, (_, i) => (library.put(pick(i)), timed(() => library.artists.slice(i, i + PAGE).map(({ name }) => name)))));
say('an edit', Array.from({ length: LOOKS }, (_, i) => timed(() => library.put(pick(i)))));
