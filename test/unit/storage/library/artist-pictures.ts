// The catalog's choice among an artist's pictures.
import t from 'tap';
import { contentId, type PeerId } from '../../../../lib/ids.ts';
import type { ArtistPicture } from '../../../../lib/music/file-details.ts';
import { toArtistJson } from '../../../../peer/library/album-json.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { artistIdOf } from '../../../../storage/library/names.ts';
import { deleted, emptyLibrary, file, libraryWith, putFiles } from '../../../fixtures/parts/library.ts';

const picture = (name: string, place: ArtistPicture['place']): ArtistPicture => ({ id: contentId(name), place });
const shownIn = (library: Library): string | null =>
  toArtistJson(library.artist(artistIdOf('Ida Marsh'))!, library, undefined).cover;

t.test('the best place wins, then the most songs, in whatever order they arrive', async (t) => {
  const pictures = [
    ...['a', 'a', 'a'].map((name) => picture(name, 'tags')),
    ...['b', 'c', 'c', 'd'].map((name) => picture(name, 'album folder')),
  ];
  const files = pictures.map((artistPicture, i) => file(`song ${i}`, { track: i + 1, artistPicture }));
  for (const order of [files, files.toReversed()]) t.equal(shownIn(libraryWith(order)), contentId('c'));
  const tied = files.slice(3, 5);
  t.equal(shownIn(libraryWith(tied)), shownIn(libraryWith(tied.toReversed())));
});

t.test("a lesser encoding brings its picture, and the album's cover returns when it goes", async (t) => {
  const cover = { id: contentId<string>('cover'), place: 'tags' } as const;
  const library = libraryWith([file('lossless', { title: 'Tide', codec: 'flac', bitrate: 900_000, cover })]);
  t.equal(shownIn(library), cover.id);
  const lossy = file('lossy', { title: 'Tide', artistPicture: picture('a', 'artist folder') });
  putFiles(library, lossy.song, [lossy]);
  t.strictSame([library.size, shownIn(library)], [1, contentId('a')]);
  putFiles(library, lossy.song, [deleted(lossy)]);
  t.equal(shownIn(library), cover.id);
});

t.test('a newer copy of a file on a computer without the picture does not hide it', async (t) => {
  const pictured = file('song', { artistPicture: picture('a', 'artist folder') });
  const plain = { ...pictured, details: { ...pictured.details, artistPicture: null, changedMs: 5 } };
  const library = emptyLibrary();
  library.put(
    plain.song,
    [plain, pictured].map((description, i) => ({ origin: contentId<PeerId>(`peer ${i}`), description })),
  );
  Array.from(library.regroup());
  t.equal(shownIn(library), contentId('a'));
});

t.test('artists of one name keep their own pictures', async (t) => {
  const namesake = (name: string, artistPicture: ArtistPicture | null) => {
    const { musicBrainz } = file(name).details;
    return file(name, { album: name, artistPicture, musicBrainz: { ...musicBrainz, artists: [contentId(name)] } });
  };
  const { artists } = libraryWith([namesake('one', picture('a', 'tags')), namesake('two', null)]);
  t.strictSame(artists.map((artist) => artist.picture).sort(), ['', contentId('a')]);
});
