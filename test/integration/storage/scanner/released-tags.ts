// Files that release 0.2 scanned are read again after an update. That version's own code writes the rows here, hands out
// the ids, and reads the new registers.
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import t, { type Test } from 'tap';
import { decodeHolding, encodeHolding, type FileDescription } from '../../../../lib/music/song.ts';
import { systemClock } from '../../../../lib/time.ts';
import { albumIdOf, artistIdOf } from '../../../../storage/library/names.ts';
import { formerIdsOf } from '../../../../storage/library/former-ids/ids-before-retags.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { m4a, opus, wav } from '../../../fixtures/audio.ts';
import { describeFile } from '../../../fixtures/description.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { releasedMissing, releasedProgram, SECOND } from '../../../fixtures/released.ts';
import { flacFile, id3File } from '../../../fixtures/music/tagged-files.ts';
import { until } from '../../../lab/until.ts';

const options = { skip: releasedMissing() };

const released = (path: string): Promise<any> =>
  import(pathToFileURL(join(dirname(releasedProgram(SECOND)), '..', path)).href);

interface Reread {
  readonly before: FileDescription;
  readonly registerBefore: Uint8Array;
  readonly after: FileDescription;
}

async function reread(t: Test, files: Readonly<Record<string, Buffer>>): Promise<Record<string, Reread>> {
  const oldScanner = await released('storage/scanner/scan-file.js');
  const old = await released('lib/song.js');
  const folder = t.testdir({});
  const store = new MemoryFileStore();
  const rows = [];
  for (const [name, bytes] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, bytes);
    const { description, sizeBytes, mtimeMs, inode } = await oldScanner.scanFile(path, { name });
    const registerBefore = Buffer.from(old.encodeHolding(description));
    const before = decodeHolding(description, registerBefore);
    const stamp = { sizeBytes, mtimeMs, inode, ctimeMs: statSync(path).ctimeMs };
    store.files.set(path, { path, ...stamp, description: before, readAs: '3 ', problem: null, disk: '' });
    rows.push({ name, path, before, registerBefore });
  }
  const ignore = (): void => {};
  const listener = { onFound: ignore, onChanged: ignore, onLost: ignore, onProgress: ignore, onTrouble: ignore };
  const scanner = new Scanner({ folders: [folder], files: store, clock: systemClock, ...listener });
  try {
    await scanner.start();
    const count = async (): Promise<number> => new Set(store.puts).size;
    await until('every file is read again', count, (read) => read === rows.length);
  } finally {
    await scanner.close();
  }
  return Object.fromEntries(
    rows.map(({ name, path, ...row }) => [
      name,
      { ...row, after: store.files.get(path)?.description as FileDescription },
    ]),
  );
}

/** The album and artists that release 0.2 shows for a file. */
async function idsOf(description: FileDescription): Promise<string[]> {
  const { Library } = await released('storage/library/library.js');
  const library = new Library();
  library.put({ id: description.song, shown: { description, owners: [] }, files: [] });
  return [...library.albums('name'), ...library.artists].map(({ id }) => id);
}

t.test('a file whose artists are now read differently lists the ids that it had', options, async (t) => {
  const files = await reread(t, {
    'slash/a.mp3': await id3File(3, { TPE1: 'Lena Voss / Ray Olm', TALB: 'Duets' }),
    'whole/a.flac': flacFile({ ARTIST: 'dot;dash', ARTISTS: 'dot;dash', ALBUM: 'Morse (Disc 2)' }),
    'feat/a.flac': flacFile({ ARTIST: 'Small Feat', ALBUM: 'Shoes (Disc 1 of 2)' }),
    'album artist/a.flac': flacFile({ ARTIST: 'Lena', ALBUMARTIST: 'Lena feat. Kit', ALBUM: 'Visits' }),
    'listed/a.mp3': await id3File(3, { TPE1: 'On/Off', 'TXXX:ARTISTS': 'On/Off', TALB: 'Switch' }),
    'Lena/Blue Hour/CD-2/01 Boats.flac': flacFile({}),
  });
  for (const [name, { before, after }] of Object.entries(files)) {
    const now = await idsOf(after);
    const lost = (await idsOf(before)).filter((id) => !now.includes(id));
    const { formerAlbums, formerArtists } = after.details;
    const former = [...formerAlbums.map((id) => `al-${id}`), ...formerArtists.map((id) => `ar-${id}`)];
    t.ok(lost.length > 0, `${name} has other ids`);
    t.strictSame(
      lost.filter((id) => !former.includes(id)),
      [],
      'and lists them all',
    );
    t.strictSame(
      former.filter((id) => now.includes(id)),
      [],
      'but none that it still has',
    );
  }
});

t.test('a file without the new tags keeps its register byte for byte', options, async (t) => {
  const tags = { title: 'Boats', artist: 'On/Off', album: 'Blue Hour', track: 3, year: 1981, genre: 'Drum & Bass' };
  const files = await reread(t, {
    'a.mp3': await id3File(3, { TIT2: 'Boats', TPE1: 'On/Off', TALB: 'Blue Hour', TYER: '1981', TCOM: 'Ida/Bo' }),
    'b.flac': flacFile({ ARTIST: ['Lena', 'Bo'], DATE: '1981', REPLAYGAIN_TRACK_GAIN: '-7.25 dB', ARTISTSORT: 'L' }),
    'c.m4a': m4a({ tags }),
    'd.opus': opus({ tags: { ...tags, comments: [['R128_TRACK_GAIN', '-512']] } }),
    'e.wav': wav({ tags }),
    'Lena/Blue Hour (1981)/CD2/01 Boats.flac': flacFile({}),
  });
  for (const [name, { registerBefore, after }] of Object.entries(files))
    t.strictSame(Buffer.from(encodeHolding(after)), registerBefore, name);
});

t.test('release 0.2 reads a register with the new tags, and sees all that it saw before', options, async (t) => {
  const fields = { ARTIST: 'Lena', COMPOSER: 'Ida', WORK: 'Sinfonia', PERFORMER: 'Kit (piano)', COMMENT: 'Take 2' };
  const { registerBefore, after } = (await reread(t, { 'a.flac': flacFile(fields) }))['a.flac'] as Reread;
  t.equal(after.details.comment, 'Take 2');
  const old = await released('lib/song.js');
  t.strictSame(Buffer.from(old.encodeHolding(old.decodeHolding(after, encodeHolding(after)))), registerBefore);
});

t.test('lyrics that release 0.4 overlooked are found after the update', async (t) => {
  const folder = t.testdir({ 'a.mp3': await id3File(4, { TIT2: 'Ballad', 'TXXX:USLT': 'First line' }) });
  const path = join(folder, 'a.mp3');
  const { description, sizeBytes, mtimeMs, inode } = await scanFile(path);
  const before = { ...description, details: { ...description.details, hasLyrics: false } };
  const stamp = { sizeBytes, mtimeMs, inode, ctimeMs: statSync(path).ctimeMs };
  const files = new MemoryFileStore();
  files.files.set(path, { path, ...stamp, description: before, readAs: '5 ', problem: null, disk: '' });
  const ignore = (): void => {};
  const listener = { onFound: ignore, onChanged: ignore, onLost: ignore };
  const scanner = new Scanner({ folders: [folder], files, clock: systemClock, ...listener });
  try {
    await scanner.start();
    const hasLyrics = () => files.files.get(path)?.description?.details.hasLyrics;
    await t.resolves(until('the song has lyrics', hasLyrics, Boolean));
  } finally {
    await scanner.close();
  }
});

t.test('former ids accumulate over retagging, and a name that returns is no longer former', async (t) => {
  const retagged = (before: FileDescription, artist: string): FileDescription => {
    const after = describeFile({ artist, album: 'Blue Hour', albumArtist: '' });
    return { ...after, details: { ...after.details, ...formerIdsOf({ before, after }) } };
  };
  const first = describeFile({ artist: 'Ann', album: 'Blue Hour', albumArtist: '' });
  const { details } = ['Ben', 'Cat', 'Cat feat. Dan', 'Ann'].reduce(retagged, first);
  t.strictSame(
    details.formerArtists,
    ['Cat', 'Ben'].map((name) => artistIdOf(name).slice(3)),
  );
  t.strictSame(
    details.formerAlbums,
    ['Cat', 'Ben'].map((name) => albumIdOf(name, 'Blue Hour').slice(3)),
  );
});
