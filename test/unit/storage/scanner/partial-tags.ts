// Files that the parser gives up on. test/integration/storage/scanner/tag-record.ts has such forms of every format.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { bufferSource } from '../../../../storage/scanner/byte-source.ts';
import { readNamingTags, scanFile } from '../../../../storage/scanner/scan-file.ts';
import { flac, id3v1, m4a } from '../../../fixtures/audio.ts';
import { uint32s } from '../../../fixtures/music/chapters.ts';
import { scannerIn } from '../../../fixtures/music/tagged-files.ts';
import { DAMAGES } from '../../../fixtures/tag-record/damaged-forms.ts';
import { COVER } from '../../../fixtures/tag-record/song.ts';

const tags = { title: 'Ferry', artist: 'Lena Voss', album: 'Blue Hour', track: 3 };

function box(name: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([uint32s(8 + body.byteLength), Buffer.from(name, 'latin1'), body]);
}

const cover = box('covr', box('data', uint32s(14, 0), COVER));
const withItem = (item: Buffer): Buffer => m4a({ tags, atoms: [item, cover] });
const whole = withItem(Buffer.alloc(0));

function withBytesInMovie(stray: Buffer): Buffer {
  const at = whole.indexOf('moov') - 4;
  const end = at + whole.readUInt32BE(at);
  const movie = box('moov', whole.subarray(at + 8, end), stray);
  return Buffer.concat([whole.subarray(0, at), movie, whole.subarray(end)]);
}

const DAMAGED_M4AS = {
  'a free-form item with a short name': withItem(box('----', box('mean'), box('name', Buffer.of(0)))),
  'a value without its header': withItem(box('©wrt', box('data', Buffer.of(0, 0)))),
  'a number of five bytes': withItem(box('tmpo', box('data', uint32s(21, 0), Buffer.alloc(5)))),
  'text instead of a value': withItem(box('©cmt', Buffer.from('the name of my data'))),
  'stray bytes between items': withItem(Buffer.of(1, 2, 3)),
  'a few bytes at the end of its movie box': withBytesInMovie(Buffer.of(0, 0, 0)),
  'many bytes at the end of its movie box': withBytesInMovie(Buffer.alloc(40, 'stray')),
  'an ID3v1 tag': Buffer.concat([whole, id3v1({ title: 'Another name' })]),
};

t.test('a damaged M4A is read like the whole one, also as an upload', async (t) => {
  const scan = scannerIn(t.testdir());
  const shown = ({ song, tags, durationMs, codec, details }: FileDescription) => {
    return { song, tags, durationMs, codec, cover: details.cover, rate: details.samplesPerSecond };
  };
  const expected = shown(await scan('a.m4a', whole));
  t.match(expected, { tags, durationMs: 1_022, cover: { place: 'tags' } });

  for (const [flaw, bytes] of Object.entries(DAMAGED_M4AS)) {
    t.strictSame(shown(await scan('a.m4a', bytes)), expected, `with ${flaw}`);
    t.strictSame((await readNamingTags(bufferSource(bytes), 'upload'))?.tags, expected.tags);
  }
});

/** Scans a file, and returns a function that reads it again as if `stored` had been recorded for it. */
async function scanned(t: Test, name: string, bytes: Buffer) {
  const folder = t.testdir();
  const description = await scannerIn(folder)(name, bytes);
  const reread = async (known: FileDescription, movedTo = name) => {
    const between = (): void => void t.fail('its audio is hashed again');
    return scanFile(join(folder, name), { name: movedTo, known, isUntouched: true, between });
  };
  return { folder, description, reread };
}

t.test('an M4A that was stored without tags and length gets them back, and is not hashed again', async (t) => {
  const { description, reread } = await scanned(t, 'Lena/a.m4a', DAMAGED_M4AS['a value without its header']);
  const emptied: FileDescription = {
    ...description,
    durationMs: 0,
    tags: { ...description.tags, title: 'a', artist: 'Lena', album: '', track: 0 },
    details: { ...description.details, guessed: ['title', 'artist'], cover: null },
  };
  t.strictSame((await reread(emptied)).description, description);
});

/** The parser stops at the genre, before the album. */
const comments = Object.entries({ TITLE: 'Ferry', ARTIST: 'Lena', GENRE: 'Folk', ALBUM: 'Blue Hour' });
const damagedFlac = DAMAGES['with an item that is too long']?.(flac({ tags: { comments } })) as Buffer;

/** The description that a more tolerant parser would have stored. */
const withAllTags = (read: FileDescription): FileDescription => ({
  ...read,
  tags: { ...read.tags, album: 'Blue Hour', albumArtist: '', genre: ['Folk'] },
  details: { ...read.details, guessed: [], composers: ['Ida'], cover: { id: '0'.repeat(32), place: 'tags' } },
});

t.test('a failed reading of unchanged bytes keeps the stored tags', async (t) => {
  const { description, reread } = await scanned(t, 'Various Artists/Inbox/a.flac', damagedFlac);
  t.match(description.tags, { album: 'Inbox', albumArtist: 'Various Artists' }, 'a first reading has to guess');

  const stored = withAllTags(description);
  const again = (await reread(stored)).description;
  t.strictSame(again, { ...stored, details: { ...stored.details, cover: null } });
  t.strictSame((await reread(again)).description, again, 'and so does the next one');
});

t.test('it still finds a new cover and a new cue sheet beside the file', async (t) => {
  const { folder, description, reread } = await scanned(t, 'a.flac', damagedFlac);
  const tracks = ['00:00:00', '00:00:40'].map((time, i) => `TRACK 0${i + 1} AUDIO\nINDEX 01 ${time}`);
  writeFileSync(join(folder, 'a.cue'), ['FILE "a.flac" WAVE', ...tracks].join('\n'));
  writeFileSync(join(folder, 'cover.png'), COVER);

  const again = await reread(withAllTags(description));
  t.match(again.description, { tags: { album: 'Blue Hour' }, details: { cover: { place: 'folder' } } });
  t.same(
    again.cue?.tracks.map(({ tags }) => tags.album),
    ['Blue Hour', 'Blue Hour'],
  );
});

t.test('stored tags do not outlast a complete reading, or a change of the file', async (t) => {
  const complete = await scanned(t, 'a.flac', flac({ tags: { title: 'Ferry' } }));
  t.strictSame((await complete.reread(withAllTags(complete.description))).description, complete.description);

  const path = join(complete.folder, 'a.flac');
  writeFileSync(path, damagedFlac);
  t.equal((await scanFile(path, { known: withAllTags(complete.description) })).description.tags.album, '');
});

t.test('a damaged file stops being a book when it leaves the folder of books', async (t) => {
  const { description, reread } = await scanned(t, 'Audiobooks/Blue Hour/a.m4a', DAMAGED_M4AS['an ID3v1 tag']);
  t.same(description.tags.genre, ['Audiobook']);
  t.same((await reread(description, 'Lena Voss/Blue Hour/a.m4a')).description.tags.genre, []);
});
