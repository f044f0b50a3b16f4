// A backup disk offers the same files to a restore as in release 0.10.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, renameSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t from 'tap';
import { codeOf } from '../../../lib/errors.ts';
import { fileIdOf, payloadIdOf, sha256 } from '../../../lib/music/content.ts';
import { lyricsId } from '../../../lib/music/sidecars.ts';
import type { Random } from '../../../lib/random.ts';
import { folderIdOf } from '../../../peer/copies/names/own-names.ts';
import type { DiskFile, DiskSidecar, FindCopy } from '../../../peer/recovery/disk/disk-file.ts';
import { IndexFile } from '../../../storage/backup-disk/index-file.ts';
import { wav } from '../../fixtures/audio.ts';
import { effort, oneOf, seeded } from '../../fixtures/effort.ts';
import { watchBranches } from '../../fixtures/branches.ts';
import { moduleOfTenth, releasedMissing } from '../../fixtures/released.ts';

const PATHS = ['contents', 'copies', 'paths'].map((name) => `peer/recovery/disk/backup-${name}.ts`);
const WRITTEN_MS = 1_700_000_000_000;
const HEADER_BYTES = 44;
const NESTED = 'spotify-peer backup/Music/';
const NAMES = ['A/x.wav', 'A/x.wav', 'A/x (2).wav', 'B/y.wav', `${NESTED}A/x.wav`, `${NESTED.repeat(2)}A/x.wav`];
const STRAYS = [
  ...['Music/Stray/z.wav', 'Music/Stray/notes.pdf', 'Music/Thumbs.db', 'Music/.hidden/z.wav', 'README.txt'],
  ...['Deleted/2026-01-01/z.wav', 'Deleted/z.wav', `Deleted/2026-01-01/${NESTED.repeat(2)}z.wav`, 'Musical/z.wav'],
];

const chunk = (text: string): Buffer => Buffer.concat([Buffer.from('note'), Buffer.of(4, 0, 0, 0), Buffer.from(text)]);

/** One version of a song. Its tags follow the audio. */
function versionOf(frequency: number, tags: string) {
  const plain = wav({ seconds: 0.01, frequency });
  const prefix = plain.subarray(0, HEADER_BYTES);
  const audio = plain.subarray(HEADER_BYTES);
  const suffix = chunk(tags);
  const payload = payloadIdOf(sha256(audio));
  const file = fileIdOf({ payload, prefixHash: sha256(prefix), suffixHash: sha256(suffix) });
  const sizes = { prefixBytes: prefix.length, payloadBytes: audio.length, suffixBytes: suffix.length };
  return { prefix, audio, suffix, layout: { song: payload, payload, file, ...sizes } };
}

const VERSIONS = [versionOf(440, 'one '), versionOf(440, 'one '), versionOf(440, 'two '), versionOf(880, 'one ')];

function put(root: string, path: string, bytes: Uint8Array, shiftMs = 0): void {
  const whole = join(root, path);
  mkdirSync(dirname(whole), { recursive: true });
  writeFileSync(whole, bytes);
  utimesSync(whole, new Date(WRITTEN_MS + shiftMs), new Date(WRITTEN_MS + shiftMs));
}

/** Writes a backup whose files may be missing, misspelt, half moved, rotten, edited, nested or unlisted. */
async function writeBackup(root: string, random: Random): Promise<void> {
  const pick = <T>(...choices: T[]): T => oneOf(random, choices);
  const some = <T>(all: readonly T[], share: number): T[] => all.filter(() => random() < share);

  const place = (key: string, name: string, contents: readonly Buffer[], tagsOnly?: Buffer) => {
    const folder = pick('Music', 'Music', 'Deleted/2026-01-01');
    const path = tagsOnly ? `.spotify-peer/tags/${key}` : `${folder}/${name.replace(/\.\w+$/, ` ${key}$&`)}`;
    const movingTo = pick(undefined, undefined, undefined, `Music/moved ${key}.wav`);
    const spellings = pick([path], [path], [path], [], [path.replace(key, key.toUpperCase())]);
    const both = random() < 0.1 ? [path, path.replace(key, key.toUpperCase())] : spellings;
    for (const found of [...both, ...some(movingTo ? [movingTo] : [], 0.7)])
      put(root, found, tagsOnly ?? pick(...contents), pick(0, 0, 3_600_000, 15 * 60_000, 5 * 60_000, -7_000));
    return {
      key,
      path,
      movingTo,
      name: pick(name, name, name, name, '../outside.wav', 'program.exe'),
      bytes: 1,
      mtimeMs: WRITTEN_MS,
      state: pick('current', 'current', 'held', 'deleted', 'deleted', 'retagged'),
      sinceMs: pick(undefined, 5),
      fault: pick(undefined, undefined, undefined, 'edited', 'damaged'),
    };
  };

  const sidecars = some(['s1', 's2', 's3'], 0.6).map((key) => {
    const lyrics = Buffer.from(pick('la la', 'la la', 'do re mi'));
    const name = pick('A/x.lrc', `${NESTED.repeat(2)}A/x.lrc`, 'A/x.exe');
    return { kind: 'sidecar', content: lyricsId(lyrics), ...place(key, name, [lyrics, Buffer.from('other')]) };
  });
  const songs = some(['k1', 'k2', 'k3', 'k4', 'k5', 'k6'], 0.7).map((key) => {
    const { prefix, audio, suffix, layout } = pick(...VERSIONS);
    const intact = Buffer.concat([prefix, audio, suffix]);
    const retagged = Buffer.concat([prefix, audio, chunk('new ')]);
    const ruined = Buffer.concat([prefix, audio.toReversed(), suffix]);
    const tagsOnly = random() < 0.2 ? Buffer.concat([prefix, suffix]) : undefined;
    const name = pick(...NAMES);
    const names = some([name, pick(...NAMES)], 0.7).map((path) => ({
      path,
      computer: 'ab'.repeat(16),
      folder: '',
      // A music folder may be the backup's own, or the folder that contains it.
      folderId: folderIdOf(pick('/music', '/music', '/music', join(root, 'Music'), dirname(root))),
      changedMs: pick(0, 77),
    }));
    return {
      kind: 'song',
      ...layout,
      ...place(key, name, [intact, intact, retagged, ruined, Buffer.from('junk')], tagsOnly),
      names,
      addedMs: pick(undefined, 9),
      sidecars: some(['s1', 's2', 's3', 'k1'], 0.25),
      hashesAt: 0,
    };
  });
  for (const path of some(STRAYS, 0.2)) put(root, path, Buffer.from(path), 1_000);
  mkdirSync(join(root, '.spotify-peer'), { recursive: true });
  await new IndexFile(root).append([...songs, ...sidecars].map((entry) => [entry.key, entry as any]));
}

/** Adds a link, a pipe and a folder that can't be read, because its path is too long.
 *  @returns a function that shortens that path, so that the folder can be removed */
function addOddFiles(root: string): () => void {
  const folder = join(root, 'Deleted', NESTED.repeat(3));
  mkdirSync(folder, { recursive: true });
  symlinkSync(root, join(folder, 'link'));
  execFileSync('mkfifo', [join(folder, 'pipe.wav')]);
  const halfOfLimit = `${'x'.repeat(200)}/`.repeat(11);
  const outside = join(root, 'outside');
  const inside = join(folder, halfOfLimit, 'inside');
  mkdirSync(join(outside, halfOfLimit), { recursive: true });
  mkdirSync(dirname(inside), { recursive: true });
  renameSync(outside, inside);
  return () => renameSync(inside, outside);
}

async function read(findCopy: FindCopy): Promise<unknown> {
  try {
    const { open, layout, doubt } = await findCopy(new AbortController().signal);
    const hash = createHash('sha256');
    for await (const piece of open()) hash.update(piece);
    return { layout, doubt, contents: hash.digest('hex') };
  } catch (error) {
    return codeOf(error) ?? String(error);
  }
}

async function describe({ copies, sidecars, ...facts }: DiskSidecar & Partial<DiskFile>): Promise<unknown> {
  return {
    ...facts,
    copies: await Promise.all(copies().map(read)),
    sidecars: await Promise.all(sidecars?.().map(describe) ?? []),
  };
}

/** Every file that a restore is offered, with the outcome of reading each of its copies. */
async function offersOf({ BackupContents }: any, root: string): Promise<unknown> {
  const contents = await BackupContents.of(root);
  const files = contents.songs((file: string) => [() => Promise.reject(`the spare of ${file}`)]);
  for await (const file of contents.unlisted()) files.push(file);
  return {
    files: await Promise.all(files.map(describe)),
    versions: VERSIONS.map(({ layout }) => contents.songsWith(layout.payload)),
  };
}

const options = {
  skip: releasedMissing() || (process.platform !== 'linux' && 'needs the file names and path limit of Linux'),
};

t.test('a restore is offered the same files, and the same copies in the same order', options, async (t) => {
  const random = seeded(t);
  const unreached = await watchBranches(...PATHS);
  const before = await moduleOfTenth('peer/recovery/disk/backup-contents.ts');
  const now = await import('../../../peer/recovery/disk/backup-contents.ts');
  const folder = t.testdir();

  for (let number = 0; number < effort({ short: 70, long: 1_000 }) && t.passing(); number++) {
    const root = join(folder, String(number), 'spotify-peer backup');
    await writeBackup(root, random);
    const cleanUp = number === 0 ? addOddFiles(root) : undefined;
    t.strictSame(await offersOf(now, root), await offersOf(before, root), `backup ${number}`);
    cleanUp?.();
  }
  t.strictSame(await unreached(), [], 'the backups reach every branch of both versions');
});
