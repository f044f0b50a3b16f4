// DSF, Matroska and WebM files: their tags, their song ids, and the reasons for refusing them.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { PeerError } from '../../../../lib/errors.ts';
import { coverId } from '../../../../lib/music/sidecars.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { seededRandom } from '../../../../lib/random.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { coversIn } from '../../../../storage/scanner/tags/details.ts';
import { surroundingTags } from '../../../../storage/scanner/tags/surrounding-tags.ts';
import { lyricsInTags } from '../../../../storage/scanner/tags/tag-lyrics.ts';
import { wav } from '../../../fixtures/audio.ts';
import { dsf, matroska, type MatroskaOptions } from '../../../fixtures/music/dsf-matroska.ts';
import { frame, latin1, tag } from '../../../fixtures/music/id3v2-frames.ts';

const folder = t.testdir({});
const cover = Buffer.from('the front cover');

async function scan(bytes: Buffer, name = 'song.mka'): Promise<FileDescription> {
  writeFileSync(join(folder, name), bytes);
  return (await scanFile(join(folder, name))).description;
}

/** The tags as another computer reads them, which has only the two ends of the file. */
async function remoteTags(bytes: Buffer) {
  const file = await scan(bytes);
  const suffix = bytes.subarray(file.prefixBytes + file.payloadBytes);
  return surroundingTags(file, { prefix: bytes.subarray(0, file.prefixBytes), suffix });
}

t.test('DSF: tags, duration and cover are read, and retagging keeps the song', async (t) => {
  const tags = { title: 'One Bit', artist: 'Fine Ears', album: 'Super Audio', track: 3, year: 2003 };
  const file = await scan(dsf({ tags: { ...tags, cover } }), 'song.dsf');
  t.has(file, { tags, codec: 'dsd', suffix: 'dsf', durationMs: 1_000 });
  t.has(file.details, { samplesPerSecond: 2_822_400, channels: 2, bitsPerSample: 1, cover: { id: coverId(cover) } });
  for (const other of [dsf(), dsf({ tags: { title: 'Renamed' } })]) t.equal((await scan(other)).song, file.song);
  t.not((await scan(dsf({ tags, pattern: 0x96 }))).song, file.song);
});

t.test('DSF: lyrics and old code pages work as in an MP3, and the cover needs no audio', async (t) => {
  const lyrics = frame(3, 'USLT', Buffer.from('\0eng\0[00:01.00]la la'));
  const title = frame(3, 'TIT2', latin1(Buffer.from('Größer als wir').toString('latin1')));
  const bytes = dsf({ tag: tag(3, [title, lyrics]) });
  t.has(await scan(bytes), { tags: { title: 'Größer als wir' }, details: { hasLyrics: true } });
  const { parsed, id3v2 } = await remoteTags(bytes);
  t.strictSame(lyricsInTags(parsed, id3v2)?.lines, [{ startMs: 1_000, text: 'la la' }]);
  t.same(Buffer.from(coversIn((await remoteTags(dsf({ tags: { cover } }))).parsed)[0] ?? []), cover);
});

t.test('Matroska: tags at the levels of the specification', async (t) => {
  const file = await scan(
    matroska({
      codec: 'A_FLAC',
      tags: [
        { level: 50, values: { TITLE: 'Boxes', ARTIST: 'The Dolls', DATE_RELEASED: '2004-05-06', TOTAL_PARTS: '9' } },
        { level: 30, chapter: 7, values: { TITLE: 'A chapter' } },
        { level: 30, values: { TITLE: 'Nested', PART_NUMBER: '4', GENRE: 'Folk', REPLAYGAIN_GAIN: '-3.5 dB' } },
      ],
    }),
  );
  t.has(file, { codec: 'flac', suffix: 'mka', durationMs: 2_000 });
  t.has(file.tags, { title: 'Nested', album: 'Boxes', artist: 'The Dolls', track: 4, year: 2004, genre: ['Folk'] });
  t.has(file.details, { tracks: 9, channels: 2, samplesPerSecond: 48_000, trackLoudness: { gainDb: -3.5 } });
});

t.test('WebM: tags as ffmpeg writes them, whatever the file is called', async (t) => {
  const values = { ARTIST: 'Solo', ALBUM: 'Flat', ALBUM_ARTIST: 'Band', PART_NUMBER: '2/8', DISC: '3', DATE: '1999' };
  const file = await scan(matroska({ docType: 'webm', title: 'Clip', tags: [{ values }] }), 'download.mp3');
  t.has(file, { codec: 'opus', suffix: 'webm' });
  t.has(file.tags, {
    title: 'Clip',
    artist: 'Solo',
    album: 'Flat',
    albumArtist: 'Band',
    track: 2,
    disc: 3,
    year: 1999,
  });
});

t.test('Matroska: the front cover and lyrics are found before or after the audio, without the audio', async (t) => {
  for (const tagsLast of [false, true]) {
    const pictures = { 'small_cover.jpg': Buffer.from('small'), 'cover.jpg': cover };
    const bytes = matroska({ tagsLast, pictures, tags: [{ values: { LYRICS: 'la la' } }] });
    t.has((await scan(bytes)).details, { cover: { id: coverId(cover), place: 'tags' }, hasLyrics: true });
    const { parsed } = await remoteTags(bytes);
    t.same(Buffer.from(coversIn(parsed)[0] ?? []), cover);
    t.equal(lyricsInTags(parsed, undefined)?.lines[0]?.text, 'la la');
  }
});

t.test('Matroska: the same frames are the same song, however they are tagged and packed', async (t) => {
  const { song } = await scan(matroska());
  const forms: MatroskaOptions[] = [
    { title: 'Retagged', pictures: { 'cover.jpg': cover } },
    { tagsLast: true },
    { docType: 'webm' },
    { blocksPerCluster: 7 },
    { lacing: 'xiph' },
    { lacing: 'ebml' },
    { lacing: 'fixed' },
    { live: true },
    { live: true, tagsLast: true },
  ];
  for (const form of forms) t.equal((await scan(matroska(form))).song, song, JSON.stringify(form));
  t.not((await scan(matroska({ seed: 1 }))).song, song);
});

t.test('a live recording has a duration, even if it stops in the middle of a block', async (t) => {
  const bytes = matroska({ docType: 'webm', live: true });
  t.equal((await scan(bytes)).durationMs, 1_980);
  t.equal((await scan(bytes.subarray(0, -100))).durationMs, 1_960);
});

t.test('videos, encrypted, truncated and damaged files are refused with their reason', async (t) => {
  for (const tagsLast of [false, true])
    await t.rejects(scan(matroska({ video: true, tagsLast })), { code: 'NOT_AUDIO', message: /^is a video; extract/ });
  await t.rejects(scan(matroska({ encrypted: true })), { code: 'NOT_AUDIO', message: /^is copy-protected/ });
  for (const bytes of [dsf(), matroska()]) {
    for (const length of [10, 60, 5_000, bytes.byteLength - 1])
      await t.rejects(scan(bytes.subarray(0, length)), { code: 'BAD_FILE', message: /^is truncated/ });
  }
  await t.rejects(scan(dsf().fill(0, 28, 60)), { code: 'BAD_FILE', message: /^is damaged \(its DSF header/ });
  await t.rejects(scan(matroska().fill(0, 2_000, 3_000)), { code: 'BAD_FILE', message: /^is damaged \(part of/ });
});

t.test('a file with random damage is either a song or refused with a reason', async (t) => {
  const random = seededRandom(1);
  const outcomes = new Set<string>();
  const tags = [{ values: { TITLE: 'Song' } }];
  for (const original of [dsf(), matroska({ tags, lacing: 'xiph' }), matroska({ tags, live: true })]) {
    for (let i = 0; i < 100; i++) {
      const bytes = Buffer.from(original);
      for (let j = 0; j < 3; j++) bytes[Math.floor(random() * 300)] = Math.floor(random() * 256);
      const refused = (error: unknown): string => (error instanceof PeerError ? 'refused' : String(error));
      outcomes.add(await scan(bytes).then(() => 'song', refused));
    }
  }
  t.strictSame([...outcomes].sort(), ['refused', 'song']);
});

const noFfmpeg = spawnSync('ffmpeg', ['-version']).error !== undefined && 'ffmpeg is not installed';

t.test('files written by ffmpeg keep their song id when ffmpeg retags them', { skip: noFfmpeg }, async (t) => {
  writeFileSync(join(folder, 'source.wav'), wav({ seconds: 6 }));
  const ffmpeg = (from: string, to: string, ...options: string[]): Promise<FileDescription> => {
    execFileSync('ffmpeg', ['-v', 'error', '-y', '-i', join(folder, from), ...options, join(folder, to)]);
    return scan(readFileSync(join(folder, to)));
  };
  const metadata = ['title=First', 'artist=Solo', 'album=Flat', 'track=5'].flatMap((text) => ['-metadata', text]);
  const tags = { title: 'First', artist: 'Solo', album: 'Flat', track: 5 };
  for (const [suffix, encoder, codec] of [
    ['mka', 'flac', 'flac'],
    ['mka', 'aac', 'aac'],
    ['webm', 'libopus', 'opus'],
  ] as const) {
    const first = await ffmpeg('source.wav', `first.${suffix}`, '-c:a', encoder, ...metadata);
    t.has(first, { suffix, codec, tags });
    t.equal(Math.round(first.durationMs / 100), 60);
    const second = await ffmpeg(`first.${suffix}`, 'second.mka', '-c', 'copy', '-metadata', 'title=Second');
    t.has(second, { song: first.song, tags: { ...tags, title: 'Second' } });
  }
  await ffmpeg('source.wav', 'source.opus', ...metadata);
  t.has((await ffmpeg('source.opus', 'from-ogg.webm', '-c', 'copy')).tags, tags, 'tags that came from an Ogg stream');
});
