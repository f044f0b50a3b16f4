// The cover of an album whose folder has a cover file.
import t from 'tap';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { toSongJson } from '../../../../peer/library/song-json.ts';
import type { Corrections } from '../../../../storage/library/correction.ts';
import { file, type FileOptions, libraryWith } from '../../../fixtures/parts/library.ts';

const song = (track: number, picture: string, options: FileOptions = {}): FileDescription =>
  file(`Mile ${track}`, { track, cover: { id: picture, place: 'tags' }, ...options });
const withFile = (...pictures: string[]): FileDescription[] =>
  pictures.map((picture, i) => song(i + 1, picture, { unusedCover: 'file' }));

function coverOf(files: readonly FileDescription[], chosenFor: readonly FileDescription[] = []): string | undefined {
  const corrections: Corrections = {
    of: ({ ids }) => (chosenFor.some((each) => ids.includes(each.song)) ? { cover: 'chosen' } : undefined),
  };
  return libraryWith(files, corrections).song((files[0] as FileDescription).song)?.album?.of.cover;
}

t.test('the cover file stands for songs with different pictures, which keep their own', async (t) => {
  const files = withFile('a', 'b', 'b');
  const library = libraryWith(files);
  const shown = files.map((each) => toSongJson(each.song, { library, isOnline: () => true }));
  t.match(
    shown,
    ['a', 'b', 'b'].map((cover) => ({ cover, albumCover: 'file' })),
  );
  t.equal(library.songsWithCover('file').length, 3);

  t.equal(coverOf([...withFile('a'), song(2, 'file', { cover: { id: 'file', place: 'folder' } })]), 'file');
});

t.test("the songs' picture stays if they agree, or if no file goes with several of them", async (t) => {
  t.equal(coverOf(withFile('a', 'a')), 'a');
  t.equal(coverOf([song(1, 'a'), song(2, 'b'), song(3, 'b')]), 'b');
  t.equal(coverOf([song(1, 'a', { unusedCover: 'first' }), song(2, 'b', { unusedCover: 'second' })]), 'a');
});

t.test('a cover that a person chose stays, also after songs are added', async (t) => {
  const files = withFile('x', 'y', 'z', 'w');
  t.equal(coverOf(files, files), 'chosen');
  t.equal(coverOf(files, files.slice(0, 2)), 'chosen');
  t.equal(coverOf(files, files.slice(0, 1)), 'file', "one song's new picture is not the album's");

  const alike = withFile('a', 'a', 'a');
  t.equal(coverOf(alike, alike.slice(0, 1)), 'a');
});

t.test('a copy of the album without the cover file changes nothing, in either order', async (t) => {
  const files = withFile('a', 'b');
  const copies = files.map(({ details: { unusedCover: _, ...details }, ...rest }) => ({ ...rest, details }));
  t.equal(coverOf([...files, ...copies]), 'file');
  t.equal(coverOf([...copies, ...files]), 'file');
});
