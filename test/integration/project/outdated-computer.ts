// Real programs of releases that are too old: they are refused and named, and their update brings everything together.
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { deletedOn, type Files, fill, musicOn, song } from '../../fixtures/backups/backup-disks.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { PROGRAM, run } from '../../fixtures/command.ts';
import { hashesIn } from '../../fixtures/computer.ts';
import { expectFixed, expectProblem } from '../../fixtures/problems.ts';
import { NINTH, FIRST, TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { GROUP, type Home, home, networkOf } from '../../fixtures/whole-peer.ts';

const skip = releasedMissing() || process.platform !== 'linux';

async function start(t: Test, program: string, name: string, { music, data }: Home) {
  const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const started = await startProgram(t, program, [music, '--data', data, '--name', name, ...network]);
  const api = new Listener(started.http, { music, data });
  return { ...started, name, music, data, api, status: () => api.get('status') };
}
type Running = Awaited<ReturnType<typeof start>>;

async function startWith(t: Test, program: string, name: string, files: Files): Promise<Running> {
  const folders = await home(t);
  await fill(folders.music, files);
  return start(t, program, name, folders);
}

async function update(t: Test, old: Running): Promise<Running> {
  await old.stop();
  return start(t, PROGRAM, old.name, old);
}

const valuesOf = (list: readonly any[], field: string): string[] => list.map((one) => one[field]).sort();
const titlesOn = async ({ api }: Running) => valuesOf((await api.get('search')).songs, 'title');
const playlistsOn = async ({ api }: Running) => valuesOf(await api.get('playlists'), 'name');
const addPlaylist = ({ api }: Running, name: string) => api.post('playlists', { profile: 'Anna', name });

async function onlineOn({ status }: Running): Promise<string[]> {
  const online = (await status()).members.filter(({ state }: any) => state === 'alive' || state === 'suspect');
  return valuesOf(online, 'name');
}

async function addSong(computer: Running, number: number): Promise<void> {
  await fill(computer.music, { [`${number}.flac`]: song(number) });
  await computer.api.post('folders/rescan', {});
}

t.test(`a ${NINTH} house with a backup disk is updated one computer at a time`, { skip }, async (t) => {
  const oldAttic = await startWith(t, releasedProgram(NINTH), 'attic', { '1.flac': song(1) });
  const oldHall = await startWith(t, releasedProgram(NINTH), 'hall', { '2.flac': song(2) });
  const disk = join((await home(t)).music, 'usb');
  await eventually(async () => (await oldHall.status()).copies?.protected, 2);
  await oldAttic.api.post('storage/disks', { folder: disk });
  await eventually(async () => Object.keys(await musicOn(disk).catch(() => ({}))).length, 2);
  await addPlaylist(oldAttic, 'Before');
  await eventually(() => playlistsOn(oldHall), ['Before']);

  const hall = await update(t, oldHall);
  const { other } = await expectProblem(t, hall.status, 'other-version', {
    other: { name: 'attic', isOutdated: true },
  });
  t.strictSame(...(await eventually(() => onlineOn(oldAttic), [])), 'the old computer takes the new one for off');
  t.strictSame(await onlineOn(hall), [], 'and the other way round');
  t.match((await run('status', '--data', hall.data)).stdout, /attic .* too old .* update spotify-peer there/);
  t.match(await run('forget', 'attic', '--data', hall.data), { code: 2, stderr: /attic was running just now/ });
  await t.rejects(hall.api.post('forget', { peer: other.peer }), /outdatedComputer/);

  await settled(hall.api);
  t.hasStrict(
    (await hall.status()).copies.protection,
    { total: 2, songs: 1, sameDisk: 0 },
    "the old computer's copy doesn't count",
  );
  const { vanishing } = await hall.api.get(`safe?peer=${(await hall.status()).peer.id}`);
  t.strictSame(valuesOf(vanishing.lost.songs, 'title'), ['Song 2'], 'but its original does');
  t.strictSame(await titlesOn(hall), ['Song 1', 'Song 2'], 'its songs stay');

  await Promise.all([addPlaylist(oldAttic, 'Old side'), addSong(oldAttic, 3)]);
  await Promise.all([addPlaylist(hall, 'New side'), addSong(hall, 4)]);
  const attic = await update(t, oldAttic);
  await expectFixed(t, hall.status, 'other-version', 'advice');
  for (const computer of [attic, hall]) {
    t.strictSame(...(await eventually(() => playlistsOn(computer), ['Before', 'New side', 'Old side'])));
    t.strictSame(...(await eventually(() => titlesOn(computer), ['Song 1', 'Song 2', 'Song 3', 'Song 4'])));
    t.strictSame(...(await eventually(async () => (await computer.status()).copies?.protected, 4)));
    t.strictSame((await computer.api.get('trash')).songs, []);
  }

  const originals = { ...(await hashesIn(attic.music)), ...(await hashesIn(hall.music)) };
  t.strictSame(...(await eventually(() => musicOn(disk), originals)), 'the disk has every song');
  t.strictSame(await deletedOn(disk), []);
});

t.test(`a new computer that meets only ${FIRST} is in its house after the update`, { skip }, async (t) => {
  const old = await startWith(t, releasedProgram(FIRST), 'attic', { '1.flac': song(1) });
  await addPlaylist(old, 'Old side');
  const laptop = await startWith(t, PROGRAM, 'laptop', { '2.flac': song(2) });
  await expectProblem(t, laptop.status, 'other-version', { other: { name: 'attic', isOutdated: true } });
  await eventually(async () => (await laptop.status()).network.id, (await old.status()).network.id);
  await addPlaylist(laptop, 'New side');

  for (const computer of [await update(t, old), laptop])
    t.strictSame(...(await eventually(() => playlistsOn(computer), ['New side', 'Old side'])));
});

t.test(`a ${TENTH} computer works with both sides, and nobody blames the network`, { skip }, async (t) => {
  const old = await startWith(t, releasedProgram(NINTH), 'attic', { '1.flac': song(1) });
  const bridge = await startWith(t, releasedProgram(TENTH), 'hall', { '2.flac': song(2) });
  await addPlaylist(old, 'Old side');
  const laptop = await startWith(t, PROGRAM, 'laptop', { '3.flac': song(3) });
  await expectProblem(t, laptop.status, 'other-version', { other: { name: 'attic' } });
  t.strictSame(...(await eventually(() => onlineOn(laptop), ['hall'])));
  t.strictSame(...(await eventually(() => onlineOn(bridge), ['attic', 'laptop'])));
  t.strictSame(...(await eventually(() => playlistsOn(laptop), ['Old side'])));

  const { findings } = JSON.parse((await run('doctor', '--json', '--data', laptop.data)).stdout);
  t.match(findings.at(-1), { id: 'other-version', advice: /^Update spotify-peer on attic/ });

  await old.stop();
  await expectFixed(t, laptop.status, 'other-version', 'advice');
  t.match(await run('forget', 'attic', '--data', laptop.data), { code: 0 }, 'once it has stopped, it can be forgotten');
});
