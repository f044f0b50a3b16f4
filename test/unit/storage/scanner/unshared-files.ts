// Every audio file that can't be shared is listed with its reason, and other files are not mentioned.
import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import t, { type Test } from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { flac, m4a, mp3 } from '../../../fixtures/audio.ts';
import { dsf, matroska } from '../../../fixtures/music/dsf-matroska.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';

async function scanned(t: Test, folder: string, files = new MemoryFileStore()) {
  const shared: string[] = [];
  const scanner = new Scanner({
    folders: [folder],
    files,
    clock: systemClock,
    onFound: ({ path }) => void shared.push(basename(path)),
    onChanged: () => {},
    onLost: () => {},
  });
  t.teardown(() => scanner.close());
  await scanner.start();
  const reasons = Object.fromEntries(scanner.problems().map(({ path, reason }) => [basename(path), reason]));
  return { shared: shared.sort(), reasons };
}

const withTextAt = (offset: number, text: string): Buffer => Buffer.concat([Buffer.alloc(offset), Buffer.from(text)]);

function protectedMp4(format: string): Buffer {
  const bytes = m4a();
  bytes.write(format, bytes.indexOf('stsd') + 16);
  return bytes;
}

t.test('audio in other formats is listed with what to do about it', async (t) => {
  const cases: Record<string, readonly [Buffer | string, RegExp]> = {
    'a.dff': ['FRM8', /\(DSDIFF\); convert it to DSF or FLAC/],
    'a.TTA': ['TTA1', /\(True Audio\); convert it to FLAC/],
    'a.Tak': ['tBaK', /\(TAK\)/],
    'a.caf': ['caff', /\(Core Audio\)/],
    'a.au': ['.snd', /\(Sun AU\)/],
    'a.amr': ['#!AMR\n', /\(AMR\); convert it to MP3/],
    'a.ac3': ['\x0b\x77', /\(Dolby Digital\)/],
    'a.dts': ['frames', /\(DTS\)/],
    'a.shn': ['ajkg', /\(Shorten\)/],
    'a.ra': ['.ra', /\(RealAudio\)/],
    'a.MID': ['MThd', /^is a MIDI file, not a recording; render it/],
    'a.xm': ['Extended Module: ', /^is a tracker module/],
    'a.mod': [withTextAt(1_080, 'M.K.'), /^is a tracker module/],
    'a.ISO': [withTextAt(510 * 2_048, 'SACDMTOC'), /^is an SACD image; extract/],
    'a.m4p': [protectedMp4('drms'), /^is copy-protected \(DRM\); replace it/],
    'a.m4b': [protectedMp4('drms'), /^is copy-protected/],
    'a.aax': [protectedMp4('aavd'), /^is copy-protected/],
    // Sony's encrypted files contain MP3 frames, which must not be taken for a playable song.
    'a.oma': [await mp3(), /\(ATRAC\)/],
    'a.mkv': [matroska({ video: true }), /^is a video/],
    'a.webm': [matroska({ video: true, docType: 'webm' }), /^is a video/],
  };
  const folder = t.testdir(Object.fromEntries(Object.entries(cases).map(([name, [bytes]]) => [name, bytes])));
  const { shared, reasons } = await scanned(t, folder);
  t.strictSame(shared, []);
  for (const [name, [, reason]] of Object.entries(cases)) t.match(reasons[name], reason, name);
});

t.test('files that are not audio are not listed, even if they share an extension with a format', async (t) => {
  const names = ['rip.log', 'cover.jpg', 'list.m3u', 'notes.txt', 'go.mod', 'libfoo.la', 'README.it', '._a.dff'];
  const folder = t.testdir({
    ...Object.fromEntries(names.map((name) => [name, 'some text'])),
    'linux.iso': withTextAt(32_769, 'CD001'),
  });
  t.strictSame(await scanned(t, folder), { shared: [], reasons: {} });
});

t.test('a supported format is shared under any audio extension', async (t) => {
  const files = { 'a.DSF': dsf(), 'b.MKA': matroska(), 'c.mkv': matroska(), 'd.m4p': m4a(), 'e.tta': flac() };
  t.strictSame(await scanned(t, t.testdir(files)), { shared: Object.keys(files), reasons: {} });
});

t.test('a file that an earlier version ignored or refused is shared after an upgrade', async (t) => {
  const folder = t.testdir({ 'ignored.dsf': dsf(), 'refused.mp3': matroska({ docType: 'webm' }) });
  const path = join(folder, 'refused.mp3');
  const { size: sizeBytes, mtimeMs, ctimeMs, ino: inode } = statSync(path);
  const refusal = { description: null, readAs: '2 ', problem: 'is not in a supported audio format', disk: '' };
  const files = new MemoryFileStore();
  await files.put({ path, sizeBytes, mtimeMs, ctimeMs, inode, ...refusal }, null);
  t.strictSame(await scanned(t, folder, files), { shared: ['ignored.dsf', 'refused.mp3'], reasons: {} });
});
