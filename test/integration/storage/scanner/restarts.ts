// A restart notices whatever has happened to the music meanwhile, whether or not it begins with the saved index.
import {
  cpSync,
  existsSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { PeerOptions } from '../../../../peer/core/options.ts';
import { FileStore } from '../../../../storage/file-store.ts';
import { flac } from '../../../fixtures/audio.ts';
import { fill, song } from '../../../fixtures/backups/backup-disks.ts';
import { eventually, Listener } from '../../../fixtures/clients/listener.ts';
import { PROGRAM } from '../../../fixtures/command.ts';
import { SONG_BYTES, writeSong } from '../../../fixtures/faults/damage.ts';
import { settledPeer } from '../../../fixtures/peer.ts';
import { releasedComputer } from '../../../fixtures/released-computer.ts';
import { releasedMissing, releasedProgram, startProgram, TENTH } from '../../../fixtures/released.ts';
import { GROUP, type Home, home, networkOf } from '../../../fixtures/whole-peer.ts';

const sheet = (second: string): string =>
  `FILE "rip.flac" WAVE\nTRACK 01 AUDIO\nTITLE "Side A"\nINDEX 01 00:00:00\nTRACK 02 AUDIO\nTITLE "${second}"\nINDEX 01 00:06:00\n`;

const FILES = {
  'a/1.flac': song(1, 'Kept'),
  'a/2.flac': song(2, 'Draft'),
  'a/3.flac': song(3, 'Removed'),
  'a/empty.flac': '',
  'b/4.flac': song(4, 'Ignored'),
  'c/rip.flac': flac({ seconds: 12 }),
  'c/rip.cue': sheet('Side B'),
};
const BEFORE = ['Draft', 'Ignored', 'Kept', 'Removed', 'Side A', 'Side B', 'Storm'];
const AFTER = ['Added', 'Final', 'Kept', 'Repaired', 'Side A', 'Side Z', 'Storm'];

/** A whole second, which every file system stores exactly. */
const WRITTEN_AT = new Date('2020-01-01');

async function addMusic({ music }: Home): Promise<void> {
  await fill(music, FILES);
  utimesSync(join(music, 'a/2.flac'), WRITTEN_AT, WRITTEN_AT);
  await writeSong({ music }, 'Storm');
}

async function changeEverything({ music }: Home): Promise<void> {
  await fill(music, {
    'd/5.flac': song(5, 'Added'),
    'a/2.flac': song(2, 'Final'),
    'a/empty.flac': song(6, 'Repaired'),
    'b/.ndignore': '',
    'c/rip.cue': sheet('Side Z'),
  });
  // The retagged file keeps its size and time.
  utimesSync(join(music, 'a/2.flac'), WRITTEN_AT, WRITTEN_AT);
  truncateSync(join(music, 'Storm.wav'), SONG_BYTES / 2);
  rmSync(join(music, 'a/3.flac'));
}

const indexOf = ({ data }: Home): string => join(data, 'files.snapshot');
const titlesOn = async (api: Listener): Promise<string[]> =>
  (await api.get('search?q=&limit=100')).songs.map(({ title }: any) => title).sort();

/** Runs a real program until it lists these titles. */
async function run(t: Test, program: string, place: Home, titles: readonly string[]) {
  const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const started = await startProgram(t, program, [place.music, '--data', place.data, ...network]);
  const api = new Listener(started.http, place);
  await eventually(() => titlesOn(api), titles);
  return { ...started, api };
}

async function restart(t: Test, place: Home, titles: readonly string[], options: Partial<PeerOptions> = {}) {
  const passes = t.capture(FileStore.prototype, 'outlines', FileStore.prototype.outlines);
  const peer = await settledPeer(t, place, options);
  const api = new Listener(peer.httpUrl, place);
  t.strictSame(...(await eventually(() => titlesOn(api), titles)));
  await eventually(async () => (await peer.core.status()).catalog.rereading, 0);

  const damaged = (await peer.core.status()).verification?.damagedSongs.map(({ title }) => title) ?? [];
  const problems = await api.get('files');
  const missing = (await peer.core.status()).catalog.lostSongs;
  await peer.stop();
  const from = passes().length === 0 ? 'index' : 'records';
  passes.restore();
  return { from, damaged, problems, missing };
}

async function scanned(t: Test): Promise<Home> {
  const place = await home(t);
  await addMusic(place);
  await restart(t, place, BEFORE);
  return place;
}

const noticed = (from: string) => ({ from, damaged: ['Storm'] });

t.test('after a stop', async (t) => {
  const place = await scanned(t);
  t.match(await restart(t, place, BEFORE), { from: 'index', problems: [{ path: /empty/ }] });
  await changeEverything(place);
  t.match(await restart(t, place, AFTER), noticed('index'));
  t.match(await restart(t, place, AFTER), noticed('index'));
});

t.test('after a kill, when the scan had been saved', async (t) => {
  const place = await home(t);
  await addMusic(place);
  const program = await run(t, PROGRAM, place, BEFORE);
  await eventually(async () => existsSync(indexOf(place)), true);
  await program.kill();

  await changeEverything(place);
  t.match(await restart(t, place, AFTER), noticed('index'));
});

t.test('after a kill, when the latest changes had not been saved', async (t) => {
  const place = await scanned(t);
  const earlier = readFileSync(indexOf(place));
  await fill(place.music, { 'a/7.flac': song(7, 'Visitor') });
  await (await run(t, PROGRAM, place, [...BEFORE, 'Visitor'])).kill();
  writeFileSync(indexOf(place), earlier);

  rmSync(join(place.music, 'a/7.flac'));
  await changeEverything(place);
  t.match(await restart(t, place, AFTER), noticed('records'));
});

for (const end of ['stop', 'kill'] as const) {
  t.test(`after ${TENTH} has run in between, until a ${end}`, { skip: releasedMissing() }, async (t) => {
    const place = await releasedComputer(t, TENTH, {});
    await place.stop();
    await addMusic(place);
    await restart(t, place, BEFORE);
    const savedAtMs = statSync(indexOf(place)).mtimeMs;

    // Only the release sees this file, so the saved index and the folder agree about it afterwards.
    await fill(place.music, { 'a/7.flac': song(7, 'Visitor') });
    const release = await run(t, releasedProgram(TENTH), place, [...BEFORE, 'Visitor']);
    await eventually(async () => (await release.api.get('status')).catalog.rereading, 0);
    await release[end]();
    t.equal(statSync(indexOf(place)).mtimeMs, savedAtMs, 'the release leaves the index as it is');
    rmSync(join(place.music, 'a/7.flac'));

    // Its records are no evidence of a deletion, so the songs of these two files stay as missing.
    await changeEverything(place);
    t.match(await restart(t, place, [...AFTER, 'Removed', 'Visitor'].sort()), { ...noticed('records'), missing: 2 });
  });
}

t.test('after the database has been put back from an earlier copy', async (t) => {
  const place = await scanned(t);
  const database = join(place.data, 'db');
  cpSync(database, `${database}.copy`, { recursive: true });
  await changeEverything(place);
  await restart(t, place, AFTER);

  rmSync(database, { recursive: true });
  renameSync(`${database}.copy`, database);
  t.match(await restart(t, place, AFTER), noticed('records'));
});

t.test('with a music folder that is added, away, back and removed', async (t) => {
  const place = await scanned(t);
  const stick = `${place.music}-stick`;
  await fill(stick, { '8.flac': song(8, 'Travel') });
  const both = { folders: [place.music, stick] };
  t.match(await restart(t, place, [...BEFORE, 'Travel'], both), { from: 'index' });

  renameSync(stick, `${stick}-away`);
  t.match(await restart(t, place, [...BEFORE, 'Travel'], both), { from: 'index' });
  await fill(`${stick}-away`, { '8.flac': song(8, 'Voyage') });
  renameSync(`${stick}-away`, stick);
  t.match(await restart(t, place, [...BEFORE, 'Voyage'], both), { from: 'index' });

  t.match(await restart(t, place, BEFORE), { from: 'index' });
});

t.test('with another --tag-encoding', async (t) => {
  const place = await scanned(t);
  const options = { tagEncoding: 'windows-1251' };
  t.match(await restart(t, place, BEFORE, options), { from: 'records' });
  t.match(await restart(t, place, BEFORE, options), { from: 'index' });
});
