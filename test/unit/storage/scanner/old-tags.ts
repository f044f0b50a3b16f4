// Albums whose tags don't declare their encoding, as the scanner reads them from files.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { earlierReadingOf } from '../../../../storage/scanner/earlier-reading.ts';
import { matcherIn, readIgnoreFiles } from '../../../../storage/scanner/folders/ignore-rules.ts';
import { scanFile, type ScannedFile } from '../../../../storage/scanner/scan-file.ts';
import { flac, mp3, wav } from '../../../fixtures/audio.ts';
import { encodeText } from '../../../fixtures/music/code-pages.ts';
import { frame, tag } from '../../../fixtures/music/id3v2-frames.ts';

const sound = await mp3({ seconds: 0.2 });

type Album = readonly [page: string, artist: string, name: string, titles: readonly [string, ...string[]]];

const RUSSIAN: Album = [
  'windows-1251',
  'ГРУППА МАЯК',
  'ОДИН ДЕНЬ',
  ['ДОРОГА НА СЕВЕР', 'КАПИТАН', 'Я ИДУ ДОМОЙ', 'ВЕСНА'],
];
const IN_CAPITALS: Album[] = [
  RUSSIAN,
  ['windows-1253', 'ΝΙΚΟΣ ΠΑΠΑΣ', 'ΜΑΤΙΑ ΜΟΥ', ['ΘΑΛΑΣΣΑ', 'ΦΕΓΓΑΡΙ', 'ΜΙΑ ΦΟΡΑ']],
];
const TURKISH: Album = ['windows-1254', 'Tarkan Öz', 'Sen ağlama', ['Dağlar dağlar']];
const SHORT: Album[] = [
  ['windows-1253', 'Νίκος Παπάς', 'Έλα', ['Δρόμοι', 'Άνοιξη', 'Βροχή']],
  TURKISH,
  ['windows-1250', 'Karel Dvořák', 'Láska', ['Kometa', 'Medvídek', 'Večer']],
  ['windows-874', 'มาลี', 'ดาว', ['คิดถึง', 'รักเธอ', 'ลมหนาว']],
];

function oldMp3(page: string, texts: readonly string[]): Buffer {
  const content = (text: string) => Buffer.concat([Buffer.of(0), encodeText(text, page)]);
  const frames = ['TIT2', 'TPE1', 'TALB'].map((id, i) => frame(3, id, content(texts[i]!)));
  return Buffer.concat([tag(3, frames), sound]);
}

function chunk(id: string, body: Uint8Array): Buffer {
  const header = Buffer.from(`${id}    `);
  header.writeUInt32LE(body.length, 4);
  return Buffer.concat([header, body, Buffer.alloc(body.length % 2)]);
}

function infoWav(page: string, texts: readonly string[]): Buffer {
  const items = ['INAM', 'IART', 'IPRD'].map((id, i) => chunk(id, encodeText(`${texts[i]}\0`, page)));
  const list = chunk('LIST', Buffer.concat([Buffer.from('INFO'), ...items]));
  return chunk('RIFF', Buffer.concat([wav({ seconds: 0.2 }).subarray(8), list]));
}

/** @returns the path of the album's first song */
function write(t: Test, [page, artist, album, titles]: Album, { suffix = 'mp3', make = oldMp3 } = {}): string {
  const folder = t.testdir();
  titles.forEach((title, i) => writeFileSync(join(folder, `${i}.${suffix}`), make(page, [title, artist, album])));
  return join(folder, `0.${suffix}`);
}

const namesOf = ({ description: { tags } }: ScannedFile) => [tags.title, tags.artist, tags.album];
const expectedOf = ([, artist, album, [title]]: Album) => [title, artist, album];
const storedAs = (scanned: ScannedFile, readAs: string) => earlierReadingOf([{ ...scanned, readAs }]);

for (const album of SHORT) {
  t.test(`a short album in ${album[0]} is read right without an option`, async (t) => {
    t.strictSame(namesOf(await scanFile(write(t, album))), expectedOf(album));
  });
}

for (const album of IN_CAPITALS) {
  const [tagEncoding] = album;
  t.test(`capitals in ${tagEncoding} are listed with the option, which cures them`, async (t) => {
    const path = write(t, album);
    const first = await scanFile(path);
    t.match(first.remarks, [{ path: /^$/, reason: `the album "${first.description.tags.album}"` }]);
    t.match(first.remarks?.[0]?.reason, '--tag-encoding');

    const again = (readAs: string) => scanFile(path, { tagEncoding, earlier: storedAs(first, readAs) });
    t.strictSame(namesOf(await again('11 ')), expectedOf(album));
    t.strictSame(namesOf(await again(`10 ${tagEncoding}`)), expectedOf(album), 'also where 0.10 had it in vain');
  });
}

t.test('removing the option restores an album whose page it did not name', async (t) => {
  const path = write(t, TURKISH);
  const garbled = await scanFile(path, { tagEncoding: 'gbk' });
  t.strictNotSame(namesOf(garbled), expectedOf(TURKISH));
  t.strictSame(namesOf(await scanFile(path, { earlier: storedAs(garbled, '11 gbk') })), expectedOf(TURKISH));
});

t.test('an album that is clear, or Unicode, gets no remark', async (t) => {
  const titles = ['Город после дождя', 'Письмо самому себе'] as const;
  for (const page of ['windows-1251', 'utf-8'])
    t.equal((await scanFile(write(t, [page, 'Вера Полянская', 'Ночной трамвай', titles]))).remarks, undefined, page);
});

t.test('a cue sheet in capitals is listed, and cured by the option', async (t) => {
  const [page, artist, album, titles] = RUSSIAN;
  const tracks = titles.map((title, i) => `TRACK 0${i + 1} AUDIO\nTITLE "${title}"\nINDEX 01 00:0${i}:00\n`);
  const sheet = `PERFORMER "${artist}"\nTITLE "${album}"\nFILE "cd.flac" WAVE\n${tracks.join('')}`;
  const path = join(t.testdir({ 'cd.cue': encodeText(sheet, page), 'cd.flac': flac({ seconds: 4 }) }), 'cd.flac');

  const first = await scanFile(path);
  t.match(first.remarks, [{ path: 'cd.cue', reason: '--tag-encoding' }]);
  const { cue } = await scanFile(path, { tagEncoding: page, earlier: storedAs(first, '11 ') });
  t.strictSame(
    cue?.tracks.map(({ tags }) => tags.title),
    titles,
  );
});

t.test('UTF-8 in a WAV is not guessed at, and replaces what is stored', async (t) => {
  const album: Album = ['utf-8', 'Titãs', 'N.º 1', ['Você']];
  const path = write(t, album, { suffix: 'wav', make: infoWav });
  const earlier = { text: 'Vocę\nTităs\nN.ş 1', tagEncoding: '' };
  for (const options of [{}, { earlier }, { tagEncoding: 'windows-1250' }]) {
    const scanned = await scanFile(path, options);
    t.strictSame([...namesOf(scanned), scanned.remarks], [...expectedOf(album), undefined]);
  }
});

t.test('WAVs in an old code page are read as an album', async (t) => {
  const album: Album = ['windows-1251', 'Kino Band', 'Live', ['Я', 'Город после дождя', 'Письмо самому себе']];
  t.strictSame(namesOf(await scanFile(write(t, album, { suffix: 'wav', make: infoWav }))), expectedOf(album));
});

t.test('an ignore file in any code page leaves out its folder, and no other', async (t) => {
  const lines = [
    ['windows-1251', 'ЛИЧНОЕ', 'ЛИЧНОЕ/'],
    ['windows-1250', 'Tajné věci', 'Tajné věci/'],
    ['cp850', 'Für mich', 'Für mich/'],
    ['shift_jis', 'プライベート', 'プライベート/'],
    ['windows-1252', '*é', 'Privé/'],
    ['ibm866', 'а*', 'архив/'],
  ] as const;
  for (const [page, pattern, name] of lines) {
    const folder = t.testdir({ '.ndignore': encodeText(`${pattern}\r\n`, page) });
    const files = await readIgnoreFiles(folder, ['.ndignore']);
    t.has(files, [{ ignoresAll: false, problem: undefined }]);
    t.strictSame([name, 'Albums/'].filter(matcherIn(folder, files)), [name], pattern);
  }
});
