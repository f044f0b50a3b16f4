// The albums that scanned folders become: duets, unknown CDs, parts of a book, and albums of one year.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { selectAlbums } from '../../../../peer/library/selections.ts';
import type { Album } from '../../../../storage/library/album-artist-genre.ts';
import { oldestFirst } from '../../../../storage/library/album-orders.ts';
import { mostComplete } from '../../../../storage/library/completeness.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { artistIdOf, NO_ARTIST, otherSongsIdOf } from '../../../../storage/library/names.ts';
import { albumOrOthers } from '../../../../storage/library/other-songs.ts';
import { fingerprintsOfNinth } from '../../../fixtures/parts/fingerprints.ts';
import { formerIdsOf } from '../../../../storage/library/former-ids/ids-before-retags.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { flac } from '../../../fixtures/audio.ts';
import { cueSheet } from '../../../fixtures/music/cue.ts';
import { libraryWith } from '../../../fixtures/parts/library.ts';
import { type Fields, flacFile, scannerIn } from '../../../fixtures/music/tagged-files.ts';

const root = t.testdir({});
const scanner = scannerIn(root);
let frequency = 200;

/** Every file has audio of its own. */
const scan = (name: string, fields: Fields = {}): Promise<FileDescription> =>
  scanner(`${name}.flac`, flacFile(fields, (frequency += 7)));

const scanEach = async <T>(
  items: readonly T[],
  scanOne: (item: T, index: number) => Promise<FileDescription | FileDescription[]>,
): Promise<FileDescription[]> => (await Promise.all(items.map(scanOne))).flat();

const listed = (library: Library): string[] =>
  library.albums('name').map(({ facts, name, songs }) => `${facts.artist}: ${name}, ${songs.size}`);

/** The file as release 0.8 described it, given the tags that it read differently. */
const asReleased = (file: FileDescription, tags: Partial<FileDescription['tags']>, folder = file.details.folder) => ({
  ...file,
  tags: { ...file.tags, ...tags },
  details: { ...file.details, folder, guessed: file.details.guessed.filter((field) => tags[field] ?? true) },
});

const upgraded = (before: FileDescription, after: FileDescription): FileDescription => ({
  ...after,
  details: { ...after.details, ...formerIdsOf({ before, after }) },
});

t.test('albums with guests are whole, in one folder or filed under the artist of each song', async (t) => {
  const album = (ALBUM: string, artists: readonly string[], folder?: string) =>
    scanEach(artists, (ARTIST, i) => {
      const tags = { TITLE: `${ALBUM} ${i}`, ARTIST, ALBUM, DATE: '2004', TRACKNUMBER: `${i + 1}/${artists.length}` };
      return scan(`${folder ?? ARTIST}/${ALBUM}/0${i + 1}`, tags);
    });
  const guests = ['', ' & Una Vale', ', Bo Lind', ' feat. Jo Park', '', ' x Pia Roe'];

  const library = libraryWith([
    ...(await album(
      'Company',
      guests.map((guest) => `Kit Moss${guest}`),
      'Kit Moss',
    )),
    ...(await album('Ferry', ['Mia Fern', 'Mia Fern', 'Mia Fern & Una Vale', 'Mia Fern'])),
    ...(await album('Harbour Nights', ['Ola Birch', 'Pim Gale', 'Quin Hart', 'Ros Ives', 'Sol Jay'])),
  ]);
  t.same(listed(library), ['Kit Moss: Company, 6', 'Mia Fern: Ferry, 4', 'Various Artists: Harbour Nights, 5']);
});

t.test('albums of one year are in the order of their full dates', async (t) => {
  const dates: Record<string, Fields> = {
    Alder: { DATE: '2016-06-10' },
    Brook: { DATE: '2016-11-04' },
    Cove: { DATE: '2016-02-19' },
    Dune: { DATE: '2016-09-01' },
    Elm: { DATE: '2020-12-01', ORIGINALDATE: '2016-06-09' },
    Fen: { DATE: '2020-12-01', ORIGINALDATE: '2016' },
  };
  const library = libraryWith(
    await scanEach(Object.entries(dates), ([ALBUM, date]) =>
      scan(`Nia Stone/${ALBUM}/01`, { TITLE: ALBUM, ARTIST: 'Nia Stone', ALBUM, ...date }),
    ),
  );

  const names = (albums: readonly Album[]): string[] => albums.map(({ name }) => name);
  const expected = ['Fen', 'Cove', 'Elm', 'Alder', 'Dune', 'Brook'];
  t.same(names(library.albums('name').toSorted(oldestFirst)), expected);
  t.same(names(library.albums('artist')), expected);
  t.same(names(library.albums('year')), expected.toReversed());
  t.same(names(selectAlbums(library, 'year', { years: { from: 2000, to: 2020 } })), expected);
});

const rip = (folder: string, fields?: Fields): Promise<FileDescription[]> =>
  scanEach([1, 2, 3], (n) =>
    scan(`${folder}/0${n} Track ${n}`, fields && { TITLE: `Track ${n}`, TRACKNUMBER: `${n}`, ...fields }),
  );

const unknownCds = (): Promise<FileDescription[]> =>
  scanEach(['5:12:33 PM', '5:40:01 PM'], (time) =>
    rip(`Unknown artist/Unknown album (3-4-2009 ${time.replaceAll(':', '-')})`, {
      ARTIST: 'Unknown artist',
      ALBUM: `Unknown album (3/4/2009 ${time})`,
    }),
  );

t.test('two unknown CDs are two albums, to which the id of their former list leads', async (t) => {
  const library = libraryWith(await unknownCds());
  t.same(listed(library), [': Unknown album (3/4/2009 5:12:33 PM), 3', ': Unknown album (3/4/2009 5:40:01 PM), 3']);
  t.match(albumOrOthers(library, otherSongsIdOf(NO_ARTIST))?.name, /^Unknown album/);
});

t.test('unknown CDs are also told apart by their folders, or else by their lengths', async (t) => {
  const untagged = await scanEach(['Unknown Album', 'Unknown Album (2)'], (name) => rip(`Unknown Artist/${name}`));
  t.same(listed(libraryWith(untagged)), [': Unknown Album, 3', ': Unknown Album (2), 3']);

  const first = await rip('New Folder', { ALBUM: 'Unknown Album' });
  const second = (await rip('New Folder (2)')).map((file) => ({ ...file, durationMs: 60_000 }));
  t.same(listed(libraryWith([...first, ...second])), [': Unknown Album, 3', ': Unknown Album, 3']);

  const singles = await scanEach(['Ivo/Unknown Album/01 Boats', 'Unsorted (2019)/Boats'], (name) => scan(name));
  t.same(listed(libraryWith(singles)), [], 'singles are on no CD');
});

t.test('a name that someone gave an unknown CD with release 0.8 stays', async (t) => {
  const files = (await unknownCds()).slice(0, 3);
  const before = files.map((file) => asReleased(file, { album: '' }));
  const correction = { album: 'Holiday', replaced: { album: fingerprintsOfNinth('album', before) } };
  t.same(listed(libraryWith(files, { of: () => correction })), [': Holiday, 3']);
  t.equal(mostComplete([before[0]!, files[0]!]), files[0], 'a computer with that release hides no CD');
});

t.test("the image of an unknown CD takes the sheet's placeholder, unless its own name says more", async (t) => {
  async function albumOf(name: string): Promise<unknown> {
    const folder = join(root, name);
    mkdirSync(folder);
    writeFileSync(join(folder, `${name}.flac`), flac({ seconds: 4 }));
    const sheet = cueSheet(`${name}.flac`, [undefined, undefined]).replace(/^TITLE .*$/m, '');
    writeFileSync(join(folder, `${name}.cue`), `TITLE "Unknown Album (3.4.2009)"\n${sheet}`);
    const [first] = (await scanFile(join(folder, `${name}.flac`))).cue?.tracks ?? [];
    return [first?.tags.album, first?.details.guessed.includes('album')];
  }
  t.same(await albumOf('CDImage'), ['Unknown Album (3.4.2009)', true]);
  t.same(await albumOf('Blue Hour'), ['Blue Hour', true]);
});

const book = (folder: string, fields?: Fields): Promise<FileDescription[]> =>
  scanEach([1, 2], (part) =>
    scanEach([1, 2, 3], async (n) => {
      const tags = fields && { ARTIST: 'Ona Quill', TITLE: `Chapter ${n}`, TRACKNUMBER: `${n}`, ...fields };
      return { ...(await scan(`${folder} ${part}/0${n} Chapter ${n}`, tags)), durationMs: 10_000 * (3 * part + n) };
    }),
  );

const discsOf = (files: readonly FileDescription[]): string => files.map(({ tags }) => tags.disc).join('');

t.test('the folders of parts are the discs of one album', async (t) => {
  const taggings: (Fields | undefined)[] = [undefined, { ALBUM: 'Dome' }, { ALBUM: 'Dome', DISCNUMBER: '1/1' }];
  for (const word of ['Part', 'Teil', 'Partie', 'Parte', 'deel'])
    for (const fields of taggings) {
      const files = await book(`Ona Quill/Dome/${word}`, fields);
      t.same([listed(libraryWith(files)), discsOf(files)], [['Ona Quill: Dome, 6'], '111222'], word);
      t.equal(new Set(files.map(({ details }) => details.folder)).size, 1);
    }
});

t.test('an album that is called a part stays what it is, and so do real disc numbers', async (t) => {
  const tagged = { TITLE: 'Boats', ARTIST: 'Ivo' };
  for (const [folder, fields, album, disc] of [
    ['Ivo/Part 2', { ...tagged, ALBUM: 'Part 2' }, 'Part 2', 0],
    ['Ivo/Part 2', tagged, 'Part 2', 0],
    ['Ivo/Sea/Part 2', { ...tagged, ALBUM: 'Sea, Pt. 2' }, 'Sea, Pt. 2', 0],
    ['Sea/Teil 2 - Sturm', { ...tagged, ALBUM: 'Sturm' }, 'Sturm', 0],
    ['Ivo/Sea/Part 2', { ...tagged, ALBUM: 'Sea', DISCNUMBER: '4' }, 'Sea', 4],
    ['Ivo/Sea/Part 2', { ...tagged, ALBUM: 'Sea', DISCNUMBER: '1/3' }, 'Sea', 1],
    ['Ivo/Sea (Part 2)', {}, 'Sea (Part 2)', 0],
    ['Ivo/Party 2', {}, 'Party 2', 0],
    ['Music/Part 2', {}, 'Part 2', 0],
  ] as const)
    t.has((await scan(`${folder}/01 Boats`, fields)).tags, { album, disc }, folder);
});

t.test('the ids that the parts had with release 0.8 lead to the joined album', async (t) => {
  for (const [fields, released] of [
    [{ ALBUM: 'Dome' }, () => ({ disc: 0 })],
    [undefined, (part: number) => ({ disc: 0, artist: 'Dome', album: `Part ${part}` })],
  ] as const)
    for (const folder of ['Dome/Part', 'Ona Quill/Dome/Part']) {
      const files = await book(folder, fields);
      const before = files.map((file) => asReleased(file, released(file.tags.disc), `${file.tags.disc}`));
      const old = libraryWith(before);
      const library = libraryWith(files.map((file, i) => upgraded(before[i]!, file)));

      t.same(
        old.albums('name').map(({ id }) => library.album(id)?.songs.size),
        [6, 6],
      );
      t.same(
        old.artists.map(({ id }) => library.artist(id)?.songs.size),
        [6],
      );
    }
});

t.test("the id of an artist's other songs leads to the album that their parts have become", async (t) => {
  const files = await book('Ona Quill/Dome/Part', {});
  const library = libraryWith(files.map((file) => upgraded(asReleased(file, { album: '', disc: 0 }), file)));
  t.equal(albumOrOthers(library, otherSongsIdOf(artistIdOf('Ona Quill')))?.name, 'Dome');
});

t.test('the reading with discs is shown, even if a computer with release 0.8 has newer copies', async (t) => {
  for (const file of await book('Dome/Part', { ALBUM: 'Dome' })) {
    const released = asReleased(file, { disc: 0 });
    const newer = { ...released, details: { ...released.details, changedMs: file.details.changedMs + 1 } };
    t.equal(mostComplete([newer, file]), file);
    t.equal(mostComplete([file, newer]), file);
  }
});
