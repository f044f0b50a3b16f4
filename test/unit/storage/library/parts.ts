// Files that look like one song but are several: the parts of a book, weekly shows, and two conductors' symphonies.
import * as fc from 'fast-check';
import t from 'tap';
import { contentId } from '../../../../lib/ids.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { albumIdOf } from '../../../../storage/library/names.ts';
import {
  deleted,
  emptyLibrary,
  file,
  type FileOptions,
  libraryWith,
  putFiles,
} from '../../../fixtures/parts/library.ts';

const part = (number: number, options: FileOptions = {}) =>
  file(`part ${number} ${JSON.stringify(options)}`, { title: 'Tide', track: 0, nameNumbers: [number], ...options });
const parts = (count: number, options: FileOptions = {}) => Array.from({ length: count }, (_, i) => part(i, options));

const rip = (name: string, options: FileOptions = {}) =>
  ['Heron', 'Rail', 'Snipe'].map((title, i) =>
    file(`${name} ${title}`, { title, track: i + 1, durationMs: 100_000 + 30_000 * i, ...options }),
  );

const conductedBy = (name: string, options: FileOptions = {}) =>
  rip(name, { artist: 'Ida Marsh', folder: name, contributors: [{ role: 'conductor', name }], ...options });

const tracksIn = (library: Library) =>
  [...library.songs].map((song) => library.recordings.idsOfTrack(song.id).toSorted().join()).sort();

t.test('files of one format in one folder are different songs', async (t) => {
  const recording = contentId<string>('pasted');
  const kinds: Record<string, FileOptions> = {
    'without track numbers': {},
    'that are all track 1': { track: 1 },
    'without numbers in their names': { nameNumbers: undefined },
    'on no album': { album: '' },
    'with one MusicBrainz id': { recording },
  };

  for (const [kind, options] of Object.entries(kinds)) {
    for (const count of [2, 6]) {
      const files = parts(count, options);
      const { size, recordings } = libraryWith(files);
      const liked = new Set(files.map(({ song }) => recordings.idOf(song)));
      t.strictSame([size, liked.size], [count, count], `${count} parts ${kind}`);
    }
  }
});

t.test('parts stay apart when two computers have them in folders of their own', async (t) => {
  const library = emptyLibrary();
  for (const [i, description] of parts(2).entries()) {
    const holdings = ['desk', 'laptop'].map((name, newer) => {
      // Each part is shown from another computer's folder.
      const details = { ...description.details, folder: contentId<string>(name), changedMs: Number(newer === i) };
      return { origin: contentId<any>(name), description: { ...description, details } };
    });
    library.put(description.song, holdings);
  }
  Array.from(library.regroup());

  t.equal(library.size, 2);
});

t.test('episodes in a folder each stay apart if the numbers in their names differ', async (t) => {
  t.equal(libraryWith([part(1, { folder: 'May' }), part(2, { folder: 'June' })]).size, 2);
  t.equal(libraryWith([part(1), part(2, { folder: 'Restored', track: 2, nameNumbers: undefined })]).size, 2);
  t.equal(libraryWith([part(1, { folder: 'May' }), part(1, { folder: 'Copy' })]).size, 1);
});

t.test('a second rip in the same folder still merges, also of a single track', async (t) => {
  t.equal(libraryWith([...rip('first'), ...rip('second')]).size, 3);
  t.equal(libraryWith([...rip('first'), ...rip('second').slice(1, 2)]).size, 3);
});

t.test('repeated numbers are no second rip if the titles or the lengths are all alike', async (t) => {
  t.equal(libraryWith([...rip('one', { durationMs: 300_000 }), ...rip('two', { durationMs: 300_000 })]).size, 6);
  t.equal(libraryWith([...rip('one', { title: 'Tide' }), ...rip('two', { title: 'Tide' })]).size, 6);

  const secondHalf = rip('two').map((one, i) => ({ ...one, durationMs: one.durationMs + 9_000 * i }));
  t.equal(libraryWith([...rip('one'), ...secondHalf]).size, 6, 'nor if only one length happens to agree');
});

t.test('other formats and other folders still merge', async (t) => {
  t.equal(libraryWith([...rip('mp3', { folder: 'x' }), ...rip('flac', { folder: 'x', codec: 'flac' })]).size, 3);
  t.equal(libraryWith([...rip('first', { folder: 'x' }), ...rip('second', { folder: 'y' })]).size, 3);
  t.equal(libraryWith([part(1), part(2, { codec: 'flac' })]).size, 1, 'names may differ where nothing is a part');
});

t.test('two files of one folder never merge through a third that resembles both', async (t) => {
  const neighbours = [179_100, 180_900].map((durationMs, i) => part(i, { durationMs }));
  const { recordings } = libraryWith([part(9, { codec: 'flac', track: 1 }), ...neighbours]);

  t.not(recordings.trackOf(neighbours[0]!.song), recordings.trackOf(neighbours[1]!.song));
});

t.test('each part merges with the same part in another format, in any order of arrival', async (t) => {
  for (const count of [3, 70]) {
    const mp3s = parts(count);
    const flacs = parts(count, { codec: 'flac' });
    const expected = mp3s.map(({ song }, i) => [song, flacs[i]!.song].sort().join()).sort();
    const all = [...mp3s, ...flacs];

    for (const files of await fc.sample(fc.shuffledSubarray(all, { minLength: all.length }), {
      seed: 1,
      numRuns: count < 10 ? 10 : 1,
    }))
      t.strictSame(tracksIn(libraryWith(files)), expected);
  }
});

t.test('a deleted part is not replaced by its neighbour', async (t) => {
  const isReplaced = (gone: FileDescription, others: FileDescription[]) =>
    libraryWith([...others, gone]).recordings.playable(gone.song) !== undefined;
  const unnumbered = parts(3, { nameNumbers: undefined });
  const [first, second] = unnumbered as [FileDescription, FileDescription];

  t.notOk(isReplaced(deleted(part(1)), [part(2)]), 'if their names have other numbers');
  t.notOk(isReplaced({ ...deleted(first), wasPart: true }, [second]), 'if its record says that it was a part');
  t.notOk(isReplaced(deleted(first), unnumbered.slice(1)), 'if the others are parts');
  t.notOk(isReplaced({ ...deleted(first), successor: second.song }, unnumbered.slice(1)), 'even if 0.8 says so');

  t.ok(isReplaced(deleted(first), [second]), 'but a better file replaces a song');
  t.ok(isReplaced({ ...deleted(part(1)), wasPart: true }, parts(2, { codec: 'flac' })), 'or a part');
  t.ok(isReplaced(deleted(rip('old', { nameNumbers: [182] })[0]!), [...rip('new')]), 'and so does a new rip');
});

t.test('a new part separates what was merged, and the others merge again when it goes', async (t) => {
  const library = libraryWith([part(1), part(7, { codec: 'flac' })]);
  putFiles(library, part(2).song, [part(2)]);
  t.equal(library.size, 3);

  putFiles(library, part(2).song, []);
  t.equal(library.size, 1);
});

t.test('different conductors keep recordings and albums apart', async (t) => {
  for (const options of [{}, { track: 0 }, { folder: 'restored' }]) {
    const carlos = conductedBy('Carlos Reed', options);
    const erich = conductedBy('Erich Reed', options);
    const library = libraryWith([...carlos, ...erich]);
    const albumsOf = (files: FileDescription[]) => new Set(files.map(({ song }) => library.song(song)?.album?.of));

    t.strictSame([library.size, library.counts.albums, albumsOf(carlos).size, albumsOf(erich).size], [6, 2, 1, 1]);
    t.not(library.recordings.idOf(carlos[0]!.song), library.recordings.idOf(erich[0]!.song));
    t.ok(library.album(albumIdOf('Ida Marsh', 'Reeds')), 'the id of the mixed album leads to one of them');
  }

  const single = libraryWith([conductedBy('Carlos Reed')[0]!, conductedBy('Erich Reed')[0]!]);
  t.equal(single.counts.albums, 2, 'also for a work of one movement');
});

t.test('another spelling or a missing conductor is no evidence, and a compilation may have several', async (t) => {
  const spellings = [...conductedBy('Carlos van Reed'), ...conductedBy('Reed, C. van'), ...rip('untagged')];
  t.hasStrict(libraryWith(spellings).counts, { songs: 3, albums: 1 });

  const compilation = ['Ona Quill', 'Bo Lind'].map((name, i) => conductedBy(name, { folder: 'x', year: 1990 + i })[i]!);
  t.hasStrict(libraryWith(compilation).counts, { songs: 2, albums: 1 });
});
