// Measures how soon a song that somebody searches for plays during a first scan on a slow disk, and what that costs the
// scan, beside release 0.10 and MPD. It fails if a target is missed.
// Needs the lab, `bindfs`, `mpd`, ffmpeg, SPOTIFY_PEER_SHARED, an otherwise idle computer, and 1.3 GB in TMPDIR.
//   node bench/requested-song.ts
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Millis } from '../lib/time.ts';
import { releasedMissing, releasedProgram, TENTH } from '../test/fixtures/released.ts';
import { shareMissing } from '../test/lab/share.ts';
import { type Album, WAITING, writeAlbums } from './requested-song/albums.ts';
import {
  type Request,
  scanWithSearches,
  type SearchedScan,
  searchFromSecondComputer,
  type Setting,
} from './requested-song/searched-scan.ts';
import { mountSlowDisk } from './requested-song/slow-disk.ts';
import { megabytes, printHeader, printResult, time } from './rows.ts';
import { measureMpdScan, mpdVersion } from './scale/mpd.ts';

const BYTES_PER_SECOND = 30_000_000;
/** The targets hold where paths have names. */
const PLAY_MS_MAX = { mp3: 2_000, flac: 3_000 };
const READ_RATIO_MAX = 1.03;
const TIME_RATIO_MAX = 1.1;

interface Search extends Request {
  readonly album: Album;
  readonly by: 'title' | 'album';
}

function byTitle(album: Album): Search {
  const title = album.titles[2] as string;
  return { album, by: 'title', words: title, title };
}

/** Whoever searches for an album plays its first song. */
const byAlbum = (album: Album): Search => ({ album, by: 'album', words: album.name, title: album.titles[0] as string });

const BY_PATH = [byTitle(WAITING.mp3), byTitle(WAITING.flac), byAlbum(WAITING.otherMp3)];
const BY_TAGS = byTitle(WAITING.unnamed);
const FROM_AFAR = [byTitle(WAITING.mp3), byTitle(WAITING.flac)];

const nameOf = ({ album, by }: Search): string => `until a requested ${album.format.toUpperCase()} plays, by ${by}`;

function verdict(value: number, max: number, shown: (value: number) => string): string {
  if (value > max) process.exitCode = 1;
  return `target: ${shown(max)}${value > max ? ', MISSED' : ''}`;
}

const playVerdict = ({ album }: Search, ms: Millis): string => verdict(ms, PLAY_MS_MAX[album.format], time);

async function measure(setting: Setting): Promise<void> {
  const { folder, disk, music } = setting;
  const mpd = await measureMpdScan(join(folder, 'mpd'), { music: disk.path, files: music.paths.length });
  const released = await scanWithSearches({ ...setting, program: releasedProgram(TENTH) }, BY_PATH);
  const byPath = await scanWithSearches(setting, BY_PATH);
  const byTags = await scanWithSearches(setting, [BY_TAGS]);
  const fromAfar = await searchFromSecondComputer(setting, FROM_AFAR);

  printHeader();
  for (const [i, search] of BY_PATH.entries()) {
    const ms = byPath.playMs[i] as Millis;
    printResult(nameOf(search), time(ms), `0.10: ${time(released.playMs[i] as Millis)}; ${playVerdict(search, ms)}`);
  }
  for (const [i, search] of FROM_AFAR.entries()) {
    const ms = fromAfar[i] as Millis;
    printResult(`${nameOf(search)}, from a second computer`, time(ms), playVerdict(search, ms));
  }
  const mpdListing = `MPD lists all songs in ${time(mpd.wallMs)}`;
  printResult(`${nameOf(BY_TAGS)}, in its tags alone`, time(byTags.playMs[0] as Millis), mpdListing);

  const times = (ratio: number): string => `${Number(ratio.toFixed(3))} times`;
  const timeRatio = ({ scanMs }: SearchedScan): number => scanMs / released.scanMs;
  const readRatio = ({ readBytes }: SearchedScan): number => readBytes / music.bytes;
  const duration = (scan: SearchedScan): string => `${time(scan.scanMs)}, ${times(timeRatio(scan))} 0.10's`;
  const reading = (scan: SearchedScan): string => `${times(readRatio(scan))} the library`;
  const timeVerdict = verdict(timeRatio(byPath), TIME_RATIO_MAX, times);
  const readVerdict = verdict(readRatio(byPath), READ_RATIO_MAX, times);
  const releasedTime = `0.10: ${time(released.scanMs)}`;

  printResult('the whole scan', duration(byPath), `${releasedTime}; MPD: ${time(mpd.wallMs)}; ${timeVerdict}`);
  printResult('read from the disk', reading(byPath), `0.10: ${reading(released)}; ${readVerdict}`);
  printResult('the whole scan, with a search by tags alone', duration(byTags), releasedTime);
  printResult('read from the disk, with a search by tags alone', reading(byTags), `0.10: ${reading(released)}`);
}

const missing = skip || shareMissing() || releasedMissing();
if (missing || !mpdVersion()) throw new Error(missing || 'MPD is not installed (Debian: apt-get install mpd)');

// The lab's own folders are in memory, where flushing costs nothing.
const folder = mkdtempSync(join(tmpdir(), 'bench-requested-'));
try {
  const music = writeAlbums(join(folder, 'music'));
  console.error(`(${music.paths.length} songs are ${megabytes(music.bytes)}, at ${megabytes(BYTES_PER_SECOND)}/s)`);

  const disk = await mountSlowDisk(music.folder, { path: join(folder, 'share'), bytesPerSecond: BYTES_PER_SECOND });
  await measure({ folder, disk, music }).finally(() => disk.unmount());
} catch (error) {
  console.error(error);
  process.exitCode = 1;
}
rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
// A failed run may have left processes behind, which end with the lab's world.
process.exit();
