// Lyrics as people keep them: LRC and plain text in any encoding, and the frames and comments of music files.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { readText } from '../../../../lib/text/decode.ts';
import { bufferSource } from '../../../../storage/scanner/byte-source.ts';
import { id3Lyrics } from '../../../../storage/scanner/tags/id3-lyrics.ts';
import { readId3v2 } from '../../../../storage/scanner/tags/id3v2.ts';
import { type Lyrics, parseLyrics } from '../../../../storage/scanner/tags/lyrics.ts';
import { parseTags } from '../../../../storage/scanner/tags/parse-tags.ts';
import { lyricsInTags } from '../../../../storage/scanner/tags/tag-lyrics.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { flac, mp3 } from '../../../fixtures/audio.ts';
import { frame, latin1, tag, utf16 } from '../../../fixtures/music/id3v2-frames.ts';

const shown = (lyrics: Lyrics | undefined): readonly string[] =>
  (lyrics?.lines ?? []).map(({ startMs, text }) => `${startMs} ${text}`);

t.test('LRC: a chorus with several times comes each time, and what a file says of itself is not sung', async (t) => {
  const lyrics = parseLyrics(
    '[ar:Nora Feld]\r\n[la:en]\r\n[00:10.50][1:05.5]Over the river\r\n[00:02]First\r\n[00:20.123] <00:20.12> Word <00:21.00> by word\r\n',
  );
  t.strictSame(lyrics?.synced, true);
  t.strictSame(lyrics?.language, 'en');
  t.strictSame(shown(lyrics), ['2000 First', '10500 Over the river', '20123 Word by word', '65500 Over the river']);
});

t.test('LRC: a positive offset shows lines earlier, and none before the song', async (t) => {
  t.strictSame(shown(parseLyrics('[offset:+500]\n[00:00.20]a\n[00:02.00]b')), ['0 a', '1500 b']);
  t.strictSame(shown(parseLyrics('[offset: -250]\n[00:02.00]b')), ['2250 b']);
});

t.test('LRC: a line without a time is sung with the one before it', async (t) => {
  t.strictSame(shown(parseLyrics('[00:01.00]Guten Abend\nGood evening\n\n[00:03.00]')), [
    '1000 Guten Abend',
    '1000 Good evening',
    '3000 ',
  ]);
});

t.test('plain text keeps its verses and the names of its parts', async (t) => {
  const lyrics = parseLyrics('\n[Chorus: all]\n[la la]\n\nLa [2:30] la\n\n', 'DEU');
  t.strictSame(lyrics, {
    synced: false,
    lines: ['[Chorus: all]', '[la la]', '', 'La [2:30] la'].map((text) => ({ startMs: null, text })),
    language: 'deu',
  });
  t.equal(parseLyrics('[ti:Only a title]\n\n'), undefined);
});

t.test('a text is read in whatever encoding it was saved', async (t) => {
  const text = '[00:01.00]Ночной трамвай едет домой\r\n[00:04.00]Письмо самому себе\r\n';
  const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');
  const cyrillic = Buffer.from(
    [...text].map((sign) => (sign >= 'А' && sign <= 'я' ? sign.charCodeAt(0) - 0x410 + 0xc0 : sign.charCodeAt(0))),
  );
  for (const [name, bytes] of Object.entries({
    utf8: Buffer.from(text),
    bom: Buffer.from(`\ufeff${text}`),
    utf16,
    utf16be: Buffer.from(utf16).swap16(),
    cyrillic,
  })) {
    t.strictSame(
      shown(parseLyrics(readText(bytes))),
      ['1000 Ночной трамвай едет домой', '4000 Письмо самому себе'],
      name,
    );
  }
  const damaged = Buffer.concat([Buffer.from('Größer, müde\nCaf'), Buffer.from([0xe9])]);
  t.equal(readText(damaged), 'Größer, müde\nCafé', 'a line that is not UTF-8 spoils no other');
  t.equal(readText(Buffer.from('plain', 'utf16le')), 'plain', 'also without a mark at its start');
});

const sylt = (parts: readonly (readonly [text: string, startMs: number])[], kind = 1): Buffer =>
  Buffer.concat([
    Buffer.from([3, ...Buffer.from('eng'), 2, kind, 0]),
    ...parts.map(([text, startMs]) => {
      const time = Buffer.alloc(4);
      time.writeUInt32BE(startMs);
      return Buffer.concat([Buffer.from(`${text}\0`), time]);
    }),
  ]);
const lyricsIn = (...frames: readonly Buffer[]): Lyrics[] =>
  id3Lyrics(readId3v2(bufferSource(tag(3, frames)))?.lyrics ?? []);

t.test('SYLT: syllables become lines, and chords are no lyrics', async (t) => {
  t.strictSame(
    lyricsIn(
      frame(
        3,
        'SYLT',
        sylt([
          ['Ri', 900],
          ['ver', 1_100],
          ['\nSong', 2_000],
        ]),
      ),
    ),
    [
      {
        synced: true,
        lines: [
          {
            text: 'River',
            startMs: 900,
            words: [
              { startMs: 900, text: 'Ri' },
              { startMs: 1_100, text: 'ver' },
            ],
          },
          { text: 'Song', startMs: 2_000 },
        ],
        language: 'eng',
      },
    ],
  );
  t.strictSame(lyricsIn(frame(3, 'SYLT', sylt([['Am', 0]], 5))), []);
});

t.test('USLT: text in UTF-16 of either order, and LRC within it', async (t) => {
  const text = (bytes: Buffer): Buffer =>
    frame(3, 'USLT', Buffer.concat([Buffer.from([1]), Buffer.from('eng'), bytes]));
  const little = Buffer.from('\ufeff\0\ufeff[00:01.00]Ça va', 'utf16le');
  for (const bytes of [little, Buffer.from(little).swap16()])
    t.strictSame(lyricsIn(text(bytes)).map(shown), [['1000 Ça va']]);
});

async function lyricsInFile(container: 'mp3' | 'flac', bytes: Buffer): Promise<Lyrics | undefined> {
  const source = bufferSource(bytes);
  const id3v2 = readId3v2(source);
  const layout = { container, payload: { start: id3v2?.bytes ?? 0, end: bytes.length } };
  const options = { start: layout.payload.start, id3v2, decode: readText };
  return lyricsInTags(await parseTags({ source, layout, stream: undefined }, options), id3v2);
}

t.test('lyrics are found under the names that ffmpeg gives them when it converts a song', async (t) => {
  const audio = await mp3();
  const inMp3 = (version: 3 | 4, content: Buffer): Promise<Lyrics | undefined> =>
    lyricsInFile('mp3', Buffer.concat([tag(version, [frame(version, 'TXXX', content)]), audio]));
  const text = 'Day / night\nÇa va';
  const lines = ['null Day / night', 'null Ça va'];
  for (const name of ['USLT', 'LYRICS', 'UNSYNCEDLYRICS', 'lyrics-eng', 'lyrics-Verse one-XXX']) {
    t.strictSame(shown(await inMp3(4, Buffer.from(`\x03${name}\0${text}\0`))), lines, name);
    t.strictSame(shown(await inMp3(3, utf16(`${name}\0\ufeff${text}\0`))), lines, name);
  }
  t.strictSame(shown(await inMp3(3, latin1('USLT\0[00:01.00]Up'))), ['1000 Up']);
  t.match(await lyricsInFile('flac', flac({ tags: { comments: [['lyrics-fra', text]] } })), { language: 'fra' });
  for (const name of ['LYRICIST', 'LYRICS_SOURCE', 'lyrics-rating'])
    t.equal(await inMp3(3, latin1(`${name}\0Ada`)), undefined, name);
});

t.test('lyrics beside a song have an id, and those with times are chosen', async (t) => {
  const folder = t.testdir({});
  const path = join(folder, 'Song.mp3');
  writeFileSync(path, await mp3());
  const scan = async () => (await scanFile(path)).description.details;
  t.match(await scan(), { hasLyrics: false, lyricsFile: '' });
  writeFileSync(join(folder, 'song.txt'), 'la la');
  const plain = await scan();
  t.match(plain, { hasLyrics: true, lyricsFile: /^[0-9a-f]{32}$/ });
  writeFileSync(join(folder, 'Song.lrc'), '[00:01.00]la la');
  t.not((await scan()).lyricsFile, plain.lyricsFile);
  writeFileSync(join(folder, 'Other.lrc'), '[00:01.00]la');
  t.match(await scan(), { hasLyrics: true });
});
