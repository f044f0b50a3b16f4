// An edit lapses when its tag is changed, and never because the same bytes are read differently.
import t from 'tap';
import { type FileId, randomId } from '../../../../lib/ids.ts';
import { decodeHolding, encodeHolding, type FileDescription } from '../../../../lib/music/song.ts';
import { fingerprintsOf, hasLapsed } from '../../../../storage/library/replaced-tags.ts';
import { describeCueBook } from '../../../../storage/library/spoken/cue-book.ts';
import { withHistory } from '../../../../storage/scanner/history.ts';
import type { KnownFile } from '../../../../storage/scanner/known-file.ts';
import { fingerprintsOfNinth } from '../../../fixtures/parts/fingerprints.ts';
import { deleted, file, type FileOptions, libraryWith } from '../../../fixtures/parts/library.ts';

const first = file('a', { title: 'Old' });
const reread = (before: FileDescription, tags: FileOptions) => ({ ...before, tags: { ...before.tags, ...tags } });
const retagged = (before: FileDescription, tags: FileOptions) => ({
  ...reread(before, tags),
  file: randomId<FileId>(),
});
const stored = (description: FileDescription) => decodeHolding(description, encodeHolding(description));

function scanned(before: FileDescription, change: typeof reread, tags: FileOptions): FileDescription {
  const description = { ...change(before, tags), details: first.details };
  return stored(withHistory({ description } as KnownFile, { description: before }).description!);
}

t.test('a new edit knows its file, even in a house that has never read it before', async (t) => {
  const edit = fingerprintsOf('title', [first]);
  t.notOk(hasLapsed('title', edit, [reread(first, { title: 'New' })]));
  t.ok(hasLapsed('title', edit, [retagged(first, { title: 'New' })]));
});

t.test('a file remembers how each tag was read until that tag changes', async (t) => {
  const ofNinth = fingerprintsOfNinth('title', [first]);
  const second = scanned(first, reread, { title: 'Second' });
  const third = scanned(second, reread, { title: 'Third' });
  const otherAlbum = scanned(third, retagged, { album: 'Rushes' });
  const otherTitle = scanned(otherAlbum, retagged, { title: 'Fourth' });

  const lapsed = [second, third, otherAlbum, otherTitle].map((now) => hasLapsed('title', ofNinth, [now]));
  t.same(lapsed, [false, false, false, true]);
  t.notOk(scanned(first, reread, {}).details.otherReadings, 'an equal reading adds nothing to the register');
});

t.test("one tag's reading doesn't stand for another's", async (t) => {
  const untagged = file('a', { album: '', artist: '' });
  const withAlbum = scanned(untagged, reread, { album: 'Reeds' });
  const withArtist = scanned(withAlbum, retagged, { artist: 'Ida' });
  const lapsed = ['album', 'artist'].map((field) => hasLapsed(field, fingerprintsOf(field, [untagged]), [withArtist]));
  t.same(lapsed, [false, true]);
});

t.test('an edit of a cue track or its book lapses only if the sheet has changed', async (t) => {
  const whole = file('a', { genre: ['Audiobook'], guessed: ['title'] });
  const track = { ...whole, details: first.details, excerpt: { index: 1, startFrames: 0, endFrames: null } };
  const cue = (tracks: FileDescription[], sheet: string) => ({ tracks, problems: [], sheetBytes: Buffer.from(sheet) });
  const edits = {
    album: fingerprintsOf('album', [track]),
    title: fingerprintsOfNinth('title', [describeCueBook(whole, [track])]),
  };

  const lapsed = ['same', 'edited'].map((sheet) => {
    const now = { description: whole, cue: cue([reread(track, { album: 'Rushes' })], sheet) } as unknown as KnownFile;
    const after = withHistory(now, { description: whole, cue: cue([track], 'same') }).cue!.tracks[0]!;
    return [
      hasLapsed('album', edits.album, [after]),
      hasLapsed('title', edits.title, [describeCueBook(whole, [after])]),
    ];
  });
  t.same(lapsed, [
    [false, false],
    [true, true],
  ]);
});

t.test('an untouched copy without the tag keeps no edit from lapsing', async (t) => {
  const copy = file('a', { guessed: ['title'] });
  t.ok(hasLapsed('title', fingerprintsOf('title', [first, copy]), [retagged(first, { title: 'New' }), copy]));
});

t.test('a sheet that is too large to be stored is compared by its stamp', async (t) => {
  const track = { ...first, excerpt: { index: 1, startFrames: 0, endFrames: null } };
  const record = (title: string, sheetStamp: number) =>
    ({ description: first, cue: { tracks: [reread(track, { title })] }, sheetStamp }) as unknown as KnownFile;
  const lapsed = [1, 2].map((stamp) => {
    const { cue } = withHistory(record('New', stamp), record('Old', 1));
    return hasLapsed('title', fingerprintsOf('title', [track]), cue!.tracks);
  });
  t.same(lapsed, [false, true]);
});

t.test("an edit outlasts another computer's reading of a file or cue track", async (t) => {
  const track = { ...first, excerpt: { index: 1, startFrames: 0, endFrames: null } };
  const correction = { title: 'Boats', replaced: { title: fingerprintsOfNinth('title', [first]) } };
  const titlesIn = (files: FileDescription[]) =>
    Array.from(libraryWith(files, { of: () => correction }).songs, ({ title }) => title);

  t.same(titlesIn([reread(first, { title: 'New' })]), ['New']);
  t.same(titlesIn([reread(first, { title: 'New' }), first]), ['Boats']);
  t.same(titlesIn([reread(first, { title: 'New' }), deleted(first)]), ['Boats']);
  t.same(titlesIn([first, track, reread(track, { title: 'New' })]), ['Boats']);
});
