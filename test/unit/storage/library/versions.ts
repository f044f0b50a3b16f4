// What counts as evidence of another version or another artist, and what doesn't.
import t from 'tap';
import { contentId } from '../../../../lib/ids.ts';
import { NO_DETAILS } from '../../../../lib/music/file-details.ts';
import { artistIdOf } from '../../../../storage/library/names.ts';
import { albumFiles, deleteSong, file, type FileOptions, libraryWith } from '../../../fixtures/parts/library.ts';

const TITLES = ['Heron', 'Rail'];
const recording = contentId<string>('recording');

t.test('a tag on one side only leaves one album, and so does a mix of clean and explicit songs', async (t) => {
  for (const tag of [{ explicit: 'clean' }, { albumVersion: 'Mono' }, { channels: 6 }] satisfies FileOptions[])
    t.hasStrict(libraryWith([...albumFiles(TITLES), ...albumFiles(TITLES, { ...tag, codec: 'flac' })]).counts, {
      songs: 2,
      albums: 1,
    });
  t.equal(
    libraryWith([file('a', { explicit: 'clean' }), file('b', { explicit: 'explicit', track: 2, channels: 6 })]).counts
      .albums,
    1,
  );
});

t.test('neither an untagged file nor a shared MusicBrainz id links a clean song to the explicit one', async (t) => {
  const heron = (name: string, options: FileOptions) => file(name, { title: 'Heron', recording, ...options });
  const clean = heron('a', { explicit: 'clean' });
  const explicit = heron('b', { explicit: 'explicit' });
  const { recordings } = libraryWith([
    clean,
    explicit,
    heron('c', { album: 'Reeds (Deluxe Edition)' }),
    heron('d', {}),
  ]);
  t.strictSame([recordings.encodingsOf(clean.song), recordings.storedIds(clean.song)], [[clean.song], [clean.song]]);
  t.equal(recordings.cleanVersionOf(explicit.song), clean.song);
  t.equal(libraryWith([heron('a', {}), heron('b', { title: 'Heron (Dub)', trackVersion: 'Dub' })]).size, 2);
});

t.test('untagged songs stay with their folder, and identical audio is on both versions', async (t) => {
  const files = (['clean', 'explicit'] as const).flatMap((explicit) => [
    file(explicit, { title: 'Heron', explicit, folder: explicit }),
    file(`${explicit} 2`, { title: 'Rail', track: 2, folder: explicit }),
    file('Snipe', { track: 3, explicit, folder: explicit }),
  ]);
  const library = libraryWith(files);
  const albums = library.albums('name');
  t.strictSame(
    albums.map(({ songs }) => songs.size),
    [3, 3],
  );
  const { id } = library.song(files[0]!.song)!.album!.of;
  for (const { song } of files.slice(3)) deleteSong(library, song);
  t.equal(library.album(id)?.songs.size, 2, 'its id outlasts the other version');
});

t.test('a 5.1 album that was taken for stereo splits off, and both halves keep their likes', async (t) => {
  const stereo = albumFiles(TITLES, { channels: 2, codec: 'flac' });
  const misread = albumFiles(TITLES, { channels: 2, codec: 'aac' });
  const surround = misread.map((song) => ({ ...song, details: { ...song.details, channels: 6 } }));
  const [before] = libraryWith([...stereo, ...misread]).albums('name');
  t.equal(libraryWith(surround).albums('name')[0]?.id, before!.id, 'on its own, it keeps its id');

  const library = libraryWith([...stereo, ...surround]);
  t.equal(library.counts.albums, 2);
  for (const { id } of library.albums('name')) t.ok([id, ...library.formerIds(id)].includes(before!.id));
  t.ok(library.album(before!.id));
});

t.test('an artist splits when a namesake arrives, joins again when it leaves, and keeps both ids', async (t) => {
  const by = (id: string) =>
    file(id, { album: id, musicBrainz: { ...NO_DETAILS.musicBrainz, artists: [contentId<string>(id)] } });
  const library = libraryWith([by('a'), file('untagged'), by('b')]);
  const { id } = library.song(by('a').song)!.artists[0]!.of;
  t.strictSame([library.counts.artists, library.formerIds(id)], [2, [artistIdOf('Ida Marsh')]]);
  deleteSong(library, by('b').song);
  t.strictSame(
    [library.counts.artists, library.artist(id)?.id, library.artist(id)?.albumCount],
    [1, artistIdOf('Ida Marsh'), 2],
  );
});

t.test('the id of a name stays with the version and the artist that were here first', async (t) => {
  const by = (id: string, addedMs: number, options: FileOptions) =>
    file(String(addedMs), {
      title: 'Heron',
      addedMs,
      musicBrainz: { ...NO_DETAILS.musicBrainz, artists: [contentId<string>(id)] },
      ...options,
    });
  const first = by('a', 1_000, { explicit: 'clean' });
  const { id } = libraryWith([first]).albums('name')[0]!;
  const library = libraryWith([
    first,
    by('a', 2_000, { explicit: 'explicit' }),
    by('a', 3_000, { explicit: 'clean', codec: 'flac' }),
    ...[4, 5, 6].map((track) => by('b', track * 1_000, { album: 'Other', track })),
  ]);
  const { album, artists } = library.song(first.song)!;
  t.strictSame([library.album(id)?.id, library.artist(artistIdOf('Ida Marsh'))?.id], [album!.of.id, artists[0]!.of.id]);
});
