// Matching a playlist's entry to a track of an album in one file.
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { fileEntryOf, songIn } from '../../../peer/user-data/playlists/files/cue-entries.ts';
import type { PlaylistEntry } from '../../../peer/user-data/playlists/files/entries.ts';

const album = { artist: 'Ada Reed', album: 'Reeds' };
const tracks = ['Rush', 'Reeds', 'Cane'].map((title, i) => ({
  ...album,
  song: title as SongId,
  title,
  durationMs: 10_000,
  number: 11 + i,
  startMs: i * 10_000,
  tracksInSheet: 3,
}));
const file = { ...album, song: 'whole' as SongId, title: 'Reeds', durationMs: 30_000, tracks };
const find = (entry: PlaylistEntry): string | undefined =>
  songIn(file, fileEntryOf({ path: 'Reeds.flac', ...entry }))?.song;

t.test('a track is found by its position, start, title or number', async (t) => {
  const entries = [
    { path: 'Reeds.cue/track0003' },
    { path: 'Reeds.flac#20-30' },
    { startMs: 19_600 },
    { title: 'Cane' },
    { track: 13 },
  ];
  for (const entry of entries) t.equal(find(entry), 'Cane', JSON.stringify(entry));
});

t.test('a bare path means the whole file, and the length tells it from its title track', async (t) => {
  t.equal(find({}), 'whole');
  t.equal(find({ title: 'Reeds', durationMs: 30_000 }), 'whole');
  t.equal(find({ title: 'Reeds', durationMs: 10_000 }), 'Reeds');
});

t.test('a track that the file lacks is not taken for the whole file', async (t) => {
  t.equal(find({ path: 'Reeds.cue/track0004' }), undefined);
  t.equal(find({ path: 'Reeds.flac#5-9' }), undefined);
  t.equal(find({ title: 'Moss', durationMs: 10_000 }), undefined);
});
