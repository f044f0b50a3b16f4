// Counts the songs of a real list that the library takes for encodings of one recording, and prints a sample to check.
//   node bench/library/merges.ts CATALOG.csv
import { contentId, type SongId } from '../../lib/ids.ts';
import { NO_DETAILS } from '../../lib/music/file-details.ts';
import { describeFile } from '../../test/fixtures/description.ts';
import { libraryWith } from '../../test/fixtures/parts/library.ts';
import { CATALOG, readTable } from '../catalog-rows.ts';

const SAMPLE = 50;

const rows = new Map(readTable(process.argv[2] ?? CATALOG).map((row, i) => [contentId<SongId>(`${i}`), row]));
const library = libraryWith(
  [...rows].map(([song, row]) => {
    const { title = '', artist = '', album = '', albumartist: albumArtist = '' } = row;
    const [track = 0, disc = 0, year = 0] = ['track', 'disc', 'year'].map((name) => Number(row[name]) || 0);
    return {
      ...describeFile({ song, title, artist, album, albumArtist, track, disc, year }),
      durationMs: Math.round(Number(row['duration']) * 1_000) || 0,
      details: { ...NO_DETAILS, folder: contentId<string>(albumArtist, '/', album) },
    };
  }),
);

const { recordings } = library;
const merged = [...rows.keys()].filter((id) => recordings.idOf(id) === id && recordings.storedIds(id).length > 1);
const songs = merged.reduce((sum, id) => sum + recordings.storedIds(id).length, 0);
console.log(
  `${rows.size} songs on ${library.counts.albums} albums; ${songs} were merged into ${merged.length} recordings`,
);
// Ids are hashes, so the first ones are a random sample.
for (const id of merged.sort().slice(0, SAMPLE)) {
  console.log();
  for (const each of recordings.storedIds(id))
    console.log(
      Object.values(rows.get(each) ?? {})
        .slice(0, -1)
        .join(' | '),
    );
}
