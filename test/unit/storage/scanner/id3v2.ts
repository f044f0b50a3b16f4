// ID3v2 tags as real taggers leave them: what music-metadata finds in the tag that it is handed instead.
import { parseBuffer } from 'music-metadata';
import t from 'tap';
import { integerBetween, seededRandom } from '../../../../lib/random.ts';
import { bufferSource, replaceStart } from '../../../../storage/scanner/byte-source.ts';
import { type Id3v2, readId3v2 } from '../../../../storage/scanner/tags/id3v2.ts';
import { id3v2 } from '../../../fixtures/audio.ts';
import { frame, iTunesSize, latin1, tag, unsynchronise, utf16 } from '../../../fixtures/music/id3v2-frames.ts';

const AUDIO = Buffer.alloc(400);
const fromLatin1 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');

function read(...tags: readonly Buffer[]): Id3v2 {
  const found = readId3v2(bufferSource(Buffer.concat([...tags, AUDIO])));
  if (found === undefined) throw new Error('no tag was found');
  return found;
}

/** Title, artist and album as music-metadata finds them. */
async function shown(...tags: readonly Buffer[]): Promise<(string | undefined)[]> {
  const { common } = await parseBuffer(Buffer.concat([read(...tags).plain(fromLatin1), AUDIO]), {
    mimeType: 'audio/mpeg',
  });
  return [common.title, common.artist, common.album];
}

const UNSYNCHRONISED = 0x80;
const EXTENDED = 0x40;

t.test('unsynchronisation of a whole tag is undone, frame headers included', async (t) => {
  // The comment's size has a byte 0xff, behind which unsynchronisation puts a zero.
  const comment = latin1(`eng\0${'x'.repeat(250)}`);
  const v22 = Buffer.concat([
    frame(2, 'COM', comment),
    frame(2, 'TT2', utf16('Unsync')),
    frame(2, 'TP1', utf16('Two')),
  ]);
  const v23 = Buffer.concat([
    frame(3, 'COMM', comment),
    frame(3, 'TIT2', utf16('Unsync')),
    frame(3, 'TPE1', utf16('Three')),
  ]);
  t.equal(comment.byteLength, 0xff);
  t.strictSame(await shown(tag(2, [unsynchronise(v22)], UNSYNCHRONISED)), ['Unsync', 'Two', undefined]);
  t.strictSame(await shown(tag(3, [unsynchronise(v23)], UNSYNCHRONISED)), ['Unsync', 'Three', undefined]);
});

t.test('unsynchronisation of ID3v2.4 is undone where the tag, a frame or both say so', async (t) => {
  const title = unsynchronise(utf16('Unsync'));
  const artist = frame(4, 'TPE1', latin1('Four'));
  for (const [ofTag, flags] of [
    [UNSYNCHRONISED, 0],
    [0, 2],
    [UNSYNCHRONISED, 2],
  ] as const) {
    t.strictSame(await shown(tag(4, [frame(4, 'TIT2', title, { flags }), artist], ofTag)), [
      'Unsync',
      'Four',
      undefined,
    ]);
  }
});

t.test('bytes that were never unsynchronised stay as they are, whatever the flags say', async (t) => {
  // U+00FF in UTF-16 is ff 00, which looks like an unsynchronised 0xff.
  t.strictSame(await shown(tag(3, [frame(3, 'TIT2', utf16('Lÿnx'))], UNSYNCHRONISED)), ['Lÿnx', undefined, undefined]);
  t.strictSame(await shown(tag(4, [frame(4, 'TIT2', utf16('Lÿnx'), { flags: 2 })])), ['Lÿnx', undefined, undefined]);
});

t.test('plain frame sizes in ID3v2.4 are understood, as old versions of iTunes write them', async (t) => {
  const long = latin1('A'.repeat(300));
  const artist = frame(4, 'TPE1', latin1('Apple'));
  const picture = Buffer.alloc(5_000);
  t.strictSame(await shown(tag(4, [frame(4, 'TIT2', long, { size: iTunesSize(301) }), artist, Buffer.alloc(50)])), [
    'A'.repeat(300),
    'Apple',
    undefined,
  ]);
  t.strictSame(
    await shown(tag(4, [frame(4, 'APIC', picture, { size: iTunesSize(5_000) }), artist])),
    [undefined, 'Apple', undefined],
    'behind a picture with zeros',
  );
  t.strictSame(
    await shown(tag(4, [artist, frame(4, 'TIT2', long, { size: iTunesSize(301) })])),
    ['A'.repeat(300), 'Apple', undefined],
    'in the last frame',
  );
});

t.test('an extended header costs no frame, and its flag alone none either', async (t) => {
  const v23 = frame(3, 'TIT2', latin1('Extended'));
  const v24 = frame(4, 'TIT2', latin1('Extended'));
  const cases = [
    tag(3, [Buffer.from([0, 0, 0, 6, 0, 0, 0, 0, 0, 0]), v23], EXTENDED),
    tag(3, [Buffer.from([0, 0, 0, 10, 0x80, 0, 0, 0, 0, 0, 1, 2, 3, 4]), v23], EXTENDED),
    tag(4, [Buffer.from([0, 0, 0, 6, 1, 0]), v24], EXTENDED),
    tag(4, [Buffer.from([0, 0, 0, 12, 1, 0x20, 5, 1, 2, 3, 4, 5]), v24], EXTENDED),
    tag(3, [v23], EXTENDED),
  ];
  for (const each of cases) t.strictSame(await shown(each), ['Extended', undefined, undefined]);
});

t.test('of several tags the first one that names the song counts', async (t) => {
  const renamed = tag(3, [frame(3, 'TIT2', latin1('New')), frame(3, 'TPE1', latin1('Now'))]);
  const old = tag(4, [
    frame(4, 'TIT2', latin1('Old')),
    frame(4, 'TPE1', latin1('Once')),
    frame(4, 'TALB', latin1('Then')),
  ]);
  const encoder = tag(4, [frame(4, 'TSSE', latin1('Lavf58')), frame(4, 'TIT2', latin1(''))]);
  t.strictSame(await shown(renamed, old), ['New', 'Now', undefined]);
  t.strictSame(await shown(encoder, old), ['Old', 'Once', 'Then']);
  t.equal(read(encoder, renamed, old).bytes, encoder.byteLength + renamed.byteLength + old.byteLength);
});

t.test('texts in another code page are handed out, and come back as they were decoded', async (t) => {
  const bytes = (hex: string): Buffer => Buffer.from(`00${hex}`, 'hex');
  const russian = tag(3, [
    frame(3, 'TIT2', bytes('cde5e1ee')),
    frame(3, 'TPE1', bytes('c0edede0')),
    frame(3, 'TALB', latin1('Plain')),
    frame(3, 'COMM', latin1('eng\0\xa9 2001')),
    frame(3, 'TCOP', latin1('\xa9 2001')),
    frame(3, 'TXXX', bytes('6d6f6f6400cdeef7fc00')),
  ]);
  const found = read(russian);
  t.strictSame(
    found.latin1.map((text) => Buffer.from(text).toString('hex')),
    ['cde5e1ee', 'c0edede0', 'cdeef7fc'],
  );
  const cyrillic = new TextDecoder('windows-1251');
  const { common, native } = await parseBuffer(Buffer.concat([found.plain((text) => cyrillic.decode(text)), AUDIO]), {
    mimeType: 'audio/mpeg',
  });
  t.strictSame([common.title, common.artist, common.album], ['Небо', 'Анна', 'Plain']);
  t.equal(native['ID3v2.3']?.find(({ id }) => id === 'TXXX:mood')?.value, 'Ночь');
});

t.test('grouped and measured frames are read, and those that are encrypted or compressed are left out', async (t) => {
  const size = Buffer.from([0, 0, 0, 9]);
  const group = Buffer.from([0x81]);
  const secret = Buffer.concat([group, latin1('Secret')]);
  const v23 = [
    frame(3, 'TIT2', latin1('Packed'), { flags: 0x80 }),
    frame(3, 'TPE1', Buffer.concat([group, latin1('Group')]), { flags: 0x20 }),
    frame(3, 'TALB', secret, { flags: 0x40 }),
  ];
  const v24 = [
    frame(4, 'TIT2', latin1('Packed'), { flags: 0x08 }),
    frame(4, 'TPE1', Buffer.concat([group, size, latin1('Group')]), { flags: 0x41 }),
    frame(4, 'TALB', secret, { flags: 0x04 }),
  ];
  t.strictSame(await shown(tag(3, v23)), [undefined, 'Group', undefined]);
  t.strictSame(await shown(tag(4, v24)), [undefined, 'Group', undefined]);
});

t.test('a malformed frame costs none of the others', async (t) => {
  const title = frame(3, 'TIT2', latin1('Before'));
  const artist = frame(3, 'TPE1', latin1('Behind'));
  const oddBigEndian = Buffer.from([2, 0x65, 0x6e, 0x67, 0, 0, 0, 0x41, 0]);
  const malformed = {
    'a size beyond the tag': frame(3, 'PRIV', Buffer.from('owner\0data'), { size: Buffer.from([0, 9, 9, 9]) }),
    'a size too small': frame(3, 'COMM', latin1('eng\0a comment'), { size: Buffer.from([0, 0, 0, 3]) }),
    'no frame at all': Buffer.from('?!some junk'),
    'half a character in a comment': frame(3, 'COMM', oddBigEndian),
    'half a character in a value': frame(3, 'TXXX', Buffer.from([2, 0, 0x41, 0, 0, 0, 0x42, 0])),
    'a chapter without times': frame(3, 'CHAP', Buffer.from('one\0')),
    'a packed text that is none': frame(3, 'TALB', Buffer.from('0000nothing'), { flags: 0x80 }),
  };
  for (const [fault, bytes] of Object.entries(malformed))
    t.strictSame(await shown(tag(3, [title, bytes, artist])), ['Before', 'Behind', undefined], fault);
  const tooLong = frame(3, 'TIT2', latin1('Endless'), { size: Buffer.from([0, 0, 9, 9]) });
  t.strictSame(
    await shown(tag(3, [tooLong, artist, Buffer.alloc(30)])),
    ['Endless', 'Behind', undefined],
    'a title whose size is too large',
  );
});

t.test('a tag that needs no change is handed on without a copy', (t) => {
  const file = Buffer.concat([id3v2({ title: 'As it is', cover: Buffer.alloc(100_000, 7) }), AUDIO]);
  const plain = readId3v2(bufferSource(file))?.plain(fromLatin1);
  t.equal(plain?.buffer, file.buffer);
  t.ok(plain?.equals(file.subarray(0, -AUDIO.byteLength)));
  t.end();
});

t.test('long padding, in which music-metadata would walk for seconds, is cut', async (t) => {
  const padded = tag(3, [frame(3, 'TIT2', latin1('Short')), Buffer.alloc(1_000_000)]);
  t.ok(read(padded).plain(fromLatin1).byteLength < 100);
  t.strictSame(await shown(padded), ['Short', undefined, undefined]);
});

t.test('a file without a whole tag in front has none', (t) => {
  const whole = tag(3, [frame(3, 'TIT2', latin1('Cut off'))]);
  t.equal(readId3v2(bufferSource(AUDIO)), undefined);
  t.equal(readId3v2(bufferSource(whole.subarray(0, -1))), undefined);
  t.end();
});

t.test('a file whose start is replaced reads like the two parts in one', (t) => {
  const file = Buffer.from('old start, then audio');
  const replaced = replaceStart(bufferSource(file), Buffer.from('new'), 9);
  const whole = 'new, then audio';
  t.equal(replaced.size, whole.length);
  for (let from = 0; from <= whole.length; from++) {
    for (let to = from; to <= whole.length + 1; to++)
      t.equal(replaced.read(from, to - from).toString(), whole.slice(from, to));
  }
  t.end();
});

t.test('no bytes make it throw or take long', (t) => {
  const random = seededRandom(7);
  const pick = <T>(items: readonly T[]): T => items[integerBetween(random, 0, items.length - 1)] as T;
  const noise = (most: number): Buffer =>
    Buffer.from(
      Array.from({ length: integerBetween(random, 0, most) }, () =>
        pick([0, 0, 1, 2, 0x54, 0x78, 0xff, integerBetween(random, 0, 255)]),
      ),
    );
  for (let round = 0; round < 2_000; round++) {
    const version = pick([2, 3, 4] as const);
    const ids = version === 2 ? ['TT2', 'TXX', 'COM', 'PIC'] : ['TIT2', 'TXXX', 'COMM', 'APIC', 'SYLT'];
    const parts = Array.from({ length: integerBetween(random, 0, 6) }, () =>
      random() < 0.2
        ? noise(20)
        : frame(version, pick(ids), noise(40), {
            flags: pick([0, 0, 0, integerBetween(random, 0, 255)]),
            ...(random() < 0.2 && { size: Buffer.concat([noise(4), Buffer.alloc(4)]).subarray(0, 4) }),
          }),
    );
    const bytes = tag(
      pick([version, version, version, 5]),
      parts,
      pick([0, UNSYNCHRONISED, EXTENDED, integerBetween(random, 0, 255)]),
    );
    readId3v2(bufferSource(Buffer.concat([bytes, AUDIO])))?.plain(fromLatin1);
  }
  // Each by the megabyte: frames without content, sizes that are too large, what looks like a frame, and a million texts.
  const units = [
    frame(3, 'TIT2', Buffer.alloc(0)),
    frame(3, 'TIT2', Buffer.alloc(1), { size: Buffer.from([0x0f, 0xff, 0xff, 0xff]) }),
    Buffer.from('TTTT'),
    frame(3, 'TIT2', Buffer.alloc(60_000, Buffer.from([0, 0xe9]))),
  ];
  for (const unit of units) readId3v2(bufferSource(tag(3, [Buffer.alloc(4_000_000, unit)])))?.plain(fromLatin1);
  t.pass('none threw, and the end came');
  t.end();
});
