// Classical music whose movements are only named in the tag PART, and whose players only in ENSEMBLE.
import t from 'tap';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { corrected } from '../../../../storage/library/correction.ts';
import { fingerprintsOf } from '../../../../storage/library/replaced-tags.ts';
import { keywordsOf } from '../../../../storage/library/table/shared-tags.ts';
import { withHistory } from '../../../../storage/scanner/history.ts';
import type { KnownFile } from '../../../../storage/scanner/known-file.ts';
import { type Fields, flacFile, scannerIn } from '../../../fixtures/music/tagged-files.ts';
import { libraryWith } from '../../../fixtures/parts/library.ts';

const scan = scannerIn(t.testdir({}));

const WORK = { TITLE: 'Symphony No. 4', ALBUM: 'Symphony No. 4', COMPOSER: 'Reinholt' };
const MENUETTO = { ENSEMBLE: 'Weser Players', PART: '3. Menuetto', PARTNUMBER: '3' };
const read = (fields: Fields): Promise<FileDescription> => scan('Reinholt/03.flac', flacFile({ ...WORK, ...fields }));

t.test('the movement is shown in the title, and the ensemble or composer stands in for the artist', async (t) => {
  const { tags, details } = await read(MENUETTO);
  t.match(tags, { title: 'Symphony No. 4: 3. Menuetto', artist: 'Weser Players' });
  t.strictSame(details.movements, [{ name: '3. Menuetto', number: 3, count: 0 }]);

  t.equal((await read({ PART: 'Menuetto' })).tags.artist, 'Reinholt');
  t.equal((await read({})).tags.artist, '', 'the composer of any other song does not');

  const credited = await read({ ...MENUETTO, ARTIST: 'Varga' });
  t.equal(credited.tags.artist, 'Varga');
  t.match(keywordsOf(credited, []), 'Weser Players');
});

t.test('a title that names its movement stays as it is', async (t) => {
  for (const TITLE of ['Symphony No. 4 - 3. Menuetto', 'Menuetto'])
    t.equal((await read({ ...MENUETTO, TITLE })).tags.title, TITLE);
});

t.test('a number is no movement, and books and podcasts have none', async (t) => {
  const numbers = ['2', '02/7', '2.5', 'IV.', 'Part 2', 'Book Two', '2 of 3'].map((PART) => ({ PART }));
  for (const fields of [...numbers, ...['Audiobook', 'Podcast'].map((GENRE) => ({ ...MENUETTO, GENRE }))]) {
    const { tags, details } = await read(fields);
    t.strictSame([tags.title, tags.artist, details.movements], [WORK.TITLE, '', []], JSON.stringify(fields));
  }
});

t.test('edits and album ids from before these tags were read still hold', async (t) => {
  const now = await read(MENUETTO);
  const details = { ...now.details, guessed: now.details.guessed.filter((field) => field !== 'artist') };
  const before = {
    ...now,
    tags: { ...now.tags, title: WORK.TITLE, artist: '' },
    details: { ...details, movements: [], contributors: [] },
  };
  const after = withHistory({ description: now } as KnownFile, { description: before }).description as FileDescription;

  const edits = { title: 'Minuet', artist: 'Varga' };
  const replaced = Object.fromEntries(
    Object.keys(edits).map((field) => [field, fingerprintsOf(field, [before]) ?? []]),
  );
  t.match(corrected(after, { ...edits, replaced }).tags, edits);

  for (const correction of [undefined, { album: 'Fourth Symphony' }]) {
    const corrections = { of: () => correction };
    const id = libraryWith([before], corrections).song(before.song)?.album?.of.id ?? '';
    t.equal(libraryWith([after], corrections).album(id)?.facts.artist, 'Weser Players');
  }
});

t.test('the reading with the movement is shown, whichever copy of the file is newer', async (t) => {
  const now = await read({ ...MENUETTO, ARTIST: 'Varga' });
  const details = { ...now.details, movements: [], changedMs: now.details.changedMs + 1 };
  const library = libraryWith([now, { ...now, tags: { ...now.tags, title: WORK.TITLE }, details }]);
  t.equal(library.song(now.song)?.title, now.tags.title);
});
