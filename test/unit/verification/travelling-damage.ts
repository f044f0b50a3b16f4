// Damage stays damage after a retag, a move or a copy, and similar audio is not mistaken for it. Every scan follows a
// restart, with real files and a real store.
import { cpSync, mkdirSync, renameSync, rmSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { CHUNK_BYTES, TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { systemClock } from '../../../lib/time.ts';
import { openDatabase, section } from '../../../storage/database.ts';
import { FileStore } from '../../../storage/file-store.ts';
import type { Original } from '../../../storage/files/verify-original.ts';
import type { KnownFile } from '../../../storage/scanner/known-file.ts';
import { Scanner, type ScannerOptions } from '../../../storage/scanner/scanner.ts';
import { opus } from '../../fixtures/audio.ts';
import { damage } from '../../fixtures/faults/damage.ts';
import { asfFile } from '../../fixtures/music/tagged-files.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';
import { soundOf, wav, wavOf } from '../../lab/music.ts';

const DAY_SECONDS = 86_400;
const TAGS = { title: 'Rain', artist: 'Noise', album: 'Static' };
const noise = (seed: string, chunks = 11): Buffer => soundOf(wav(TAGS, seed, chunks * CHUNK_BYTES - 1_000));
const SOUND = noise('rain');
const song = (sound = SOUND, album = 'Static'): Buffer => wavOf({ ...TAGS, album }, sound, 44_100);
const GOOD = song();

/** Changes a few bytes of the audio. */
const spoilt = (bytes: Buffer, fromEnd = 100_000): Buffer =>
  Buffer.from(bytes).fill(7, bytes.byteLength - fromEnd, bytes.byteLength - fromEnd + 4);

/** The fixture's data object is followed by the audio, as in a recorded stream, which states no size. */
function wma(album: string, seed: string): Buffer {
  const header = asfFile({ 'WM/AlbumTitle': album });
  const sizeAt = header.byteLength - 4_008;
  return Buffer.concat([header.fill(0, sizeAt, sizeAt + 8), noise(seed)]);
}

async function library(t: Test, options: Pick<ScannerOptions, 'dateAdded'> = {}) {
  const folder = temporaryFolder(t);
  const database = await openDatabase(temporaryFolder(t));
  t.teardown(() => database.close());
  const time = { wallMs: Date.UTC(2025, 0), fileSeconds: 1_000_000_000 };
  const store = (): FileStore => new FileStore(database, { wall: () => time.wallMs });
  const at = (name: string): string => join(folder, name);
  const announced = new Set<string | undefined>();

  const write = (name: string, bytes: Buffer | string, pauseSeconds = 2 * DAY_SECONDS): void => {
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), bytes);
    time.fileSeconds += pauseSeconds + 1;
    utimesSync(at(name), time.fileSeconds, time.fileSeconds);
  };

  async function scan(then?: (scanner: Scanner) => Promise<void>): Promise<void> {
    const announce = ({ description }: KnownFile): void => void announced.add(description?.song);
    const listener = { onFound: announce, onChanged: (_: KnownFile, after: KnownFile) => announce(after), onLost() {} };
    const scanner = new Scanner({ folders: [folder], files: store(), clock: systemClock, ...listener, ...options });
    await scanner.start();
    await then?.(scanner);
    await scanner.close();
  }

  const recordOf = async (name: string): Promise<Original> => (await store().get(at(name))) as Original;

  // A folder without any song would count as an unplugged disk.
  write('bystander.wav', song(noise('snow', 1)));
  return {
    database,
    time,
    announced,
    at,
    write,
    scan,
    recordOf,
    copy: (from: string, to: string) => cpSync(at(from), at(to), { recursive: true, preserveTimestamps: true }),
    remove: (name: string) => rmSync(at(name), { recursive: true }),
    /** Writes and scans some files. @returns their records */
    async add(files: Record<string, Buffer>): Promise<Original[]> {
      for (const [name, bytes] of Object.entries(files)) write(name, bytes);
      await scan();
      return Promise.all(Object.keys(files).map(recordOf));
    },
    /** Scans, and expects this verdict for each file. @param folder where the files are now, instead of in `old` */
    async expect(verdict: string, files: readonly Original[], folder = 'old'): Promise<void> {
      await scan();
      for (const good of files) {
        const name = join(folder, basename(good.path));
        const { description, isDamaged } = await recordOf(name);
        const ifSame = isDamaged ? 'damaged' : 'intact';
        const ifOther = isDamaged ? 'damaged as another song' : 'edited';
        t.equal(description?.file === good.description.file ? ifSame : ifOther, verdict, `${name} is ${verdict}`);
      }
    },
  };
}

type Library = Awaited<ReturnType<typeof library>>;

async function moveWithScanBetween({ copy, scan, remove }: Library): Promise<void> {
  copy('old', '.away');
  remove('old');
  await scan();
  copy('.away', 'new');
}

const MOVES: Record<string, (music: Library) => unknown> = {
  'copied and deleted before the next scan': ({ copy, remove }) => {
    copy('old', 'new');
    remove('old');
  },
  'copied, scanned and then deleted': async ({ copy, scan, remove }) => {
    copy('old', 'new');
    await scan();
    remove('old');
  },
  'gone for one scan, and back in another place': moveWithScanBetween,
};

const FAULTS: Record<string, (path: string) => void> = {
  audio: (path) => damage(path),
  'first chunk': (path) => damage(path, 1_000),
  header: (path) => damage(path, 0),
  truncated: (path) => truncateSync(path, 300_000),
};

for (const [how, move] of Object.entries(MOVES)) {
  t.test(`known and unknown damage stays damage in a folder that is ${how}`, async (t) => {
    const music = await library(t);
    const cases = Object.entries(FAULTS).flatMap(([fault, spoil]) =>
      [false, true].map((isKnown) => ({ name: `old/${fault} ${isKnown ? 'known' : 'unknown'}.wav`, spoil, isKnown })),
    );
    const good = await music.add(Object.fromEntries(cases.map(({ name }) => [name, song(noise(name))])));
    await music.scan(async (scanner) => {
      for (const { name, spoil } of cases.filter(({ isKnown }) => isKnown)) {
        spoil(music.at(name));
        await scanner.scanAgain(await music.recordOf(name));
      }
    });
    for (const { name, spoil, isKnown } of cases) if (!isKnown) spoil(music.at(name));

    await move(music);
    await music.expect('damaged', good, 'new');
    t.equal(music.announced.size, good.length + 1, 'no songs are announced but the good ones and the bystander');
  });
}

/** Copies `old` to `new`, where each file gets a fault, and scans both. @returns the records of the good files */
async function copyBadly(music: Library): Promise<Original[]> {
  const faults = Object.entries({ ...FAULTS, 'new time': (path: string) => writeFileSync(path, spoilt(GOOD)) })
    .filter(([name]) => name !== 'header')
    .map(([name, spoil]) => ({ name: `${name}.wav`, spoil, bytes: name === 'new time' ? GOOD : song(noise(name)) }));
  const good = await music.add(Object.fromEntries(faults.map(({ name, bytes }) => [`old/${name}`, bytes])));
  music.copy('old', 'new');
  for (const { name, spoil } of faults) spoil(music.at(`new/${name}`));
  await music.expect('edited', good, 'new');
  return good;
}

t.test("a copy that went wrong is damaged once the song's last good file is deleted", async (t) => {
  const music = await library(t);
  const good = await copyBadly(music);
  music.copy('old', 'spare');
  await music.scan();
  music.remove('spare');
  await music.expect('edited', good, 'new');
  music.remove('old');
  await music.expect('damaged', good, 'new');
  await music.expect('damaged', good, 'new');
});

t.test('a copy that went wrong is damaged once the good folder is unshared', async (t) => {
  const music = await library(t);
  const good = await copyBadly(music);
  await music.scan(async (scanner) => {
    await scanner.setFolders([music.at('old'), music.at('new')]);
    music.announced.clear();
    await scanner.setFolders([music.at('new')]);
  });
  t.strictSame(music.announced, new Set(good.map(({ description }) => description.song)));
  for (const { path } of good) t.ok((await music.recordOf(join('new', basename(path)))).isDamaged);
});

t.test('deleting a copy that went wrong leaves the good files intact', async (t) => {
  const music = await library(t);
  const good = await copyBadly(music);
  music.remove('new');
  await music.expect('intact', good);
});

const RETAGGED = song(SOUND, 'Static, remastered');
const LATER_CHANGES: Record<string, (music: Library) => void> = {
  retagged: ({ write }) => write('old/Rain.wav', RETAGGED),
  'retagged by writing a new file': ({ write, at }) => {
    write('old/Rain.tmp', RETAGGED);
    renameSync(at('old/Rain.tmp'), at('old/Rain.wav'));
  },
  touched: ({ write }) => write('old/Rain.wav', GOOD),
  moved: ({ at }) => {
    mkdirSync(at('old'));
    renameSync(at('inbox/Rain.wav'), at('old/Rain.wav'));
  },
};

for (const [how, change] of Object.entries(LATER_CHANGES)) {
  for (const [deleted, left, verdict] of [
    ['new', 'old', 'intact'],
    ['old', 'new', 'damaged'],
  ] as const) {
    t.test(`the ${left} file is ${verdict} if the good one was ${how} after a copy went wrong`, async (t) => {
      const music = await library(t);
      await music.add({ [how === 'moved' ? 'inbox/Rain.wav' : 'old/Rain.wav']: GOOD });
      await music.add({ 'new/Rain.wav': spoilt(GOOD) });
      change(music);
      await music.scan();
      const good = await music.recordOf('old/Rain.wav');
      music.remove(deleted);
      await music.expect(verdict, [good], left);
    });
  }
}

t.test('a copy with the creation time of its source is damaged, but a retagged source is not', async (t) => {
  const music = await library(t, { dateAdded: async () => Date.UTC(2020, 0) });
  const good = await copyBadly(music);
  music.remove('old');
  await music.expect('damaged', good, 'new');

  await music.add({ 'old/Hail.wav': song(noise('hail')) });
  await music.add({ 'new/Hail.wav': song(spoilt(noise('hail'))) });
  const retagged = await music.add({ 'old/Hail.wav': song(noise('hail'), 'Static, remastered') });
  music.remove('new/Hail.wav');
  await music.expect('intact', retagged);
});

t.test('damage stays damage after a retag in every kind of file, until it is accepted', async (t) => {
  const music = await library(t);
  const ogg = (frequency: number, genre: string): Buffer => opus({ seconds: 30, frequency, tags: { ...TAGS, genre } });
  const files: [name: string, good: Buffer, retagged: Buffer][] = [
    ['old/Rain.wav', GOOD, song(SOUND, 'Static, remastered')],
    ['old/Same size.wma', wma('Static', 'a'), wma('Statik', 'a')],
    ['old/Longer.wma', wma('Static', 'b'), wma('Static, remastered', 'b')],
    ['old/Shorter.wma', wma('Static, remastered', 'c'), wma('Static', 'c')],
    ['old/Rain.opus', ogg(1, 'Noise'), ogg(1, 'Ambient')],
    ['old/Renumbered.opus', ogg(20, 'Noise'), ogg(20, 'Ambient '.repeat(10_000))],
  ];
  const originals = Object.fromEntries(files.map(([name, bytes]) => [name, bytes]));
  const good = await music.add(originals);
  for (const [name, , retagged] of files) music.write(name, retagged);
  await music.expect('edited', good);
  await music.add(originals);

  for (const [name, , retagged] of files) music.write(name, spoilt(retagged, 100_010));
  await music.expect('damaged', good);
  await music.scan(async (scanner) => {
    for (const [name] of files) await scanner.scanAgain(await music.recordOf(name), { isAccepted: true });
  });
  music.copy('old', 'new');
  music.remove('old');
  await music.expect('edited', good, 'new');

  for (const [name, bytes] of files) music.write(name.replace('old', 'new'), bytes);
  await music.expect('intact', good, 'new');
});

t.test('damage stays damage if a tagger renames or copies a file that an earlier release scanned', async (t) => {
  const music = await library(t);
  const good = await music.add({ 'old/a.wav': song(noise('a')), 'old/b.wav': song(noise('b')) });
  await section(music.database, 'clues').clear();
  music.remove('old/a.wav');
  damage(music.at('old/b.wav'));
  const tagged = await music.add({
    'new/01.wav': song(spoilt(noise('a')), 'Static, remastered'),
    'new/02.wav': song(spoilt(noise('b')), 'Static, remastered'),
  });
  t.strictSame(
    tagged.map(({ description, isDamaged }) => [description.file, isDamaged]),
    good.map(({ description }) => [description.file, true]),
  );
});

t.test('a damaged cue image keeps its tracks in another folder', async (t) => {
  const music = await library(t);
  const tracks = ['TRACK 01 AUDIO', 'INDEX 01 00:00:00', 'TRACK 02 AUDIO', 'INDEX 01 00:04:00'];
  music.write('old/Rain.cue', ['FILE "Rain.wav" WAVE', ...tracks].join('\n'));
  const good = await music.add({ 'old/Rain.wav': GOOD });
  damage(music.at('old/Rain.wav'));
  await moveWithScanBetween(music);
  await music.expect('damaged', good, 'new');
  t.equal(good[0]?.cue?.tracks.length, 2);
  t.strictSame((await music.recordOf('new/Rain.wav')).cue?.tracks, good[0]?.cue?.tracks);
});

t.test('a removed file is forgotten when the trash forgets its song', async (t) => {
  const music = await library(t);
  const good = await music.add({ 'old/Rain.wav': GOOD });
  music.remove('old');
  await music.scan();
  music.time.wallMs += TRASH_KEPT_MS + 1;
  music.write('new/Rain.wav', spoilt(GOOD));
  await music.expect('edited', good, 'new');
  t.strictSame(await section(music.database, 'former-files').keys().all(), []);
});

t.test('two versions of a song live side by side, move together, and outlive each other', async (t) => {
  const music = await library(t);
  const explicit = await music.add({ 'old/Explicit.wav': GOOD });
  const clean = await music.add({ 'old/Clean.wav': spoilt(GOOD) });
  await moveWithScanBetween(music);
  await music.expect('intact', [...explicit, ...clean], 'new');
  music.remove('new/Explicit.wav');
  await music.expect('intact', clean, 'new');
});

for (const folder of ['old', 'new']) {
  t.test(`edits and downloads are not taken for damage in the ${folder} folder`, async (t) => {
    const music = await library(t);
    const silence = Buffer.alloc(9 * CHUNK_BYTES, 0x80);
    const joined = (...parts: Buffer[]): Buffer => song(Buffer.concat(parts));
    const changes: Record<string, (sound: Buffer) => [before: Buffer, after: Buffer]> = {
      'a new volume': (sound) => [song(sound), song(Buffer.from(sound.map((byte) => byte >> 1)))],
      'another length': (sound) => [song(sound), joined(spoilt(sound), noise('more', 1))],
      'the same introduction': (sound) => [song(sound), joined(sound.subarray(0, 200_000), SOUND.subarray(200_000))],
      'mostly silence': () => [joined(silence, noise('a', 1)), joined(silence, noise('b', 1))],
      'a download that has grown': (sound) => [song(sound).subarray(0, 600_000), song(sound)],
      'a download with a hole': (sound) => [song(Buffer.from(sound).fill(0, 200_000, 400_000)), song(sound)],
      'a download without its end': (sound) => [song(Buffer.from(sound).fill(0, 10 * CHUNK_BYTES)), song(sound)],
    };
    const files = Object.entries(changes).map(([name, change]) => [`${name}.wav`, ...change(noise(name))] as const);
    const first = await music.add(Object.fromEntries(files.map(([name, before]) => [`old/${name}`, before])));
    if (folder === 'new') music.remove('old');
    for (const [name, , after] of files) music.write(join(folder, name), after);
    await music.expect('edited', first, folder);
  });
}

t.test('a download may fill a hole that is smaller than a chunk, but a retag is no download', async (t) => {
  const music = await library(t);
  const unfinished = await music.add({ 'old/Rain.wav': song(Buffer.from(SOUND).fill(0, 200_000, 216_384)) });
  music.write('old/Rain.wav', GOOD, 60);
  await music.expect('edited', unfinished);
  const good = await music.recordOf('old/Rain.wav');
  music.write('old/Rain.wav', song(spoilt(SOUND), 'Statik'), 60);
  await music.expect('damaged', [good]);
});

t.test("an image's first track is not taken for the image cut short", async (t) => {
  const music = await library(t);
  await music.add({ 'old/Image.wav': GOOD });
  music.remove('old/Image.wav');
  const [track] = await music.add({ 'old/01.wav': GOOD.subarray(0, 300_000) });
  t.notOk(track?.isDamaged);
});
