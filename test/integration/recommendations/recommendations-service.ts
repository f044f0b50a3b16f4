// The `recommendations` service between real peers: who does the work, and what happens when its process is killed.
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate, setTimeout } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { contentId, type PlayId, type SongId } from '../../../lib/ids.ts';
import type { Role } from '../../../lib/protocol/roles.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import { PROGRAMS } from '../../../peer/services/programs.ts';
import { encodePlay, PLAY_KEY } from '../../../peer/user-data/play-records.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';

const SONGS = 24;
const ANNA = profileNamed('Anna');
const ROLE = 'recommendations';
const OTHER_ROLES: readonly Role[] = ['users', 'music'];

async function until(what: string, isTrue: () => unknown): Promise<void> {
  const deadline = Date.now() + PATIENCE_MS;
  while (!(await isTrue())) {
    if (Date.now() > deadline) throw new Error(`timed out waiting until ${what}`);
    await setTimeout(20);
  }
}

/** The attic has the music and may hold the role. The kitchen has neither. */
async function houseOf(t: Test, atticOptions: Partial<PeerOptions> = {}, kitchenOptions: Partial<PeerOptions> = {}) {
  const folders = await home(t);
  for (let i = 0; i < SONGS; i++) {
    const tags = { title: `Song ${i}`, artist: `Artist ${i % 6}`, album: `Album ${i % 6}`, genre: 'Folk' };
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds: i === 0 ? 20 : 1, frequency: 200 + 10 * i, tags }));
  }
  const peers = [
    await settledPeer(t, folders, atticOptions),
    await settledPeer(t, await home(t), { roles: OTHER_ROLES, ...kitchenOptions }),
  ] as const;
  const attic = await peers[0].core.session();
  const kitchen = await peers[1].core.session();
  await until('the kitchen knows all songs', async () => (await songsOf(peers[1])).length === SONGS);
  if (atticOptions.roles === undefined) await until('the role is held', () => kitchen.roles.holder(ROLE));
  const songs = await songsOf(peers[1]);
  const long = songs.find(({ title }) => title === 'Song 0')?.id as SongId;
  return { attic, kitchen, peers, folders, long, songs: songs.map(({ id }) => id as SongId) };
}

t.test('killing the service in mid-work interrupts no playback, and the mixes still arrive', async (t) => {
  const { attic, kitchen, peers, folders, long } = await houseOf(t);
  const source = await peers[1].core.audio(long, { original: true });
  const parts: Uint8Array[] = [];
  const play = async (from: number, to: number): Promise<void> => {
    for await (const part of source?.read(from, to, AbortSignal.timeout(PATIENCE_MS)) ?? []) parts.push(part);
  };
  const bytes = source?.bytes ?? 0;
  let hasArrived = false;
  const asked = kitchen.suggestions.mixes(ANNA.profile).finally(() => (hasArrived = true));
  while (attic.suggestions.builder.pid === undefined && !hasArrived) await setImmediate();
  const pid = attic.suggestions.builder.pid as number;
  process.kill(pid, 'SIGSTOP');
  await play(0, bytes >> 1);
  t.notOk(hasArrived, 'the song plays while the service is stuck in its work');
  process.kill(pid, 'SIGKILL');
  await play(bytes >> 1, bytes);
  t.ok(Buffer.concat(parts).equals(await readFile(join(folders.music, '0.wav'))), 'every byte was played');

  const { mixes } = await asked;
  t.ok(mixes.length > 0 && mixes.every(({ songs }) => songs >= 8));
  t.ok(![pid, undefined].includes(attic.suggestions.builder.pid), 'a new process made them');
  t.equal(attic.suggestions.service.isRunning(), true);
  t.equal(kitchen.suggestions.builder.pid, undefined, 'the kitchen did none of the work');
  t.same((await attic.suggestions.mixes(ANNA.profile)).mixes, mixes);

  await until('the idle process has exited', () => attic.suggestions.builder.pid === undefined);
  t.equal(attic.suggestions.service.isRunning(), false);
  t.same((await kitchen.suggestions.mixes(ANNA.profile)).mixes, mixes);
  t.equal(attic.suggestions.builder.pid ?? kitchen.suggestions.builder.pid, undefined, 'early mixes are kept');
});

t.test('a service that keeps failing loses the role, and mixes are made without it', async (t) => {
  const { attic } = await houseOf(t);
  const killed = new Set<number>();
  for (const name of ['Anna', 'Ben']) {
    let hasArrived = false;
    const asked = attic.suggestions.mixes(profileNamed(name).profile).finally(() => (hasArrived = true));
    for (; !hasArrived; await setImmediate()) {
      const { pid } = attic.suggestions.builder;
      if (pid !== undefined && !killed.has(pid)) process.kill(pid, 'SIGKILL');
      if (pid !== undefined) killed.add(pid);
    }
    t.ok((await asked).mixes.length > 0);
  }
  t.equal(killed.size, 4);
  t.notOk(attic.roles.holds(ROLE));
});

for (const [situation, options] of Object.entries<Partial<PeerOptions>>({
  'nobody holds the role': { roles: OTHER_ROLES },
  // Like the service of released versions, this one refuses both methods.
  'the holder does not know the methods': { programs: { ...PROGRAMS, [ROLE]: PROGRAMS.users as URL } },
})) {
  t.test(`a computer makes its own mixes when ${situation}`, async (t) => {
    const { attic, kitchen } = await houseOf(t, options);
    t.ok((await kitchen.suggestions.mixes(ANNA.profile)).mixes.length > 0);
    t.ok(kitchen.suggestions.builder.pid, 'off its main thread');
    t.equal(attic.suggestions.builder.pid, undefined);
  });
}

for (const [situation, spoil] of Object.entries<(path: string, save: () => Promise<void>) => Promise<unknown>>({
  'has been deleted': (path, save) => save().then(() => rm(path)),
  'is damaged': (path, save) => save().then(() => writeFile(path, 'rubbish')),
  'cannot be written': (path) => mkdir(`${path}.draft`),
})) {
  t.test(`mixes are made when the snapshot ${situation}`, async (t) => {
    const { attic, folders } = await houseOf(t);
    await spoil(join(folders.data, 'catalog.snapshot'), () => attic.catalog.save());
    for (const name of ['Anna', 'Ben']) t.ok((await attic.suggestions.mixes(profileNamed(name).profile)).mixes.length);
    t.ok(attic.roles.holds(ROLE), 'this is no failure of the service');
  });
}

t.test('mixes know about changes since the last snapshot', async (t) => {
  const { attic, peers, songs } = await houseOf(t);
  await attic.catalog.save();
  const body = JSON.stringify({ profile: 'Anna', songs, genre: 'Polka' });
  await fetch(`${peers[0].httpUrl}/api/corrections`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body,
  });
  const { mixes } = await attic.suggestions.mixes(ANNA.profile);
  t.strictSame(
    mixes.flatMap(({ kind, name }) => (kind === 'genre' ? name : [])),
    ['Polka'],
  );
});

t.test('no process starts while no song is online', async (t) => {
  const background = new BackgroundControl();
  background.hold('copies');
  const { kitchen, peers } = await houseOf(t, { background }, { background });
  await peers[0].stop();
  await until('the attic is offline', () => !kitchen.members.isOnline(peers[0].core.id));
  t.strictSame((await kitchen.suggestions.mixes(ANNA.profile)).mixes, []);
  t.equal(kitchen.suggestions.builder.pid, undefined);
});

t.test('the holder builds the model of a long history, and never hands out a private one', async (t) => {
  const { attic, kitchen, songs } = await houseOf(t);
  const [one, two] = songs as [SongId, SongId];
  const sittings = 1_100;
  const plays = Array.from({ length: 2 * sittings }, (_, i) => ({
    key: PLAY_KEY.of({
      profile: ANNA.profile,
      song: i % 2 ? two : one,
      play: contentId(`${i}`).slice(0, 16) as PlayId,
    }),
    value: encodePlay({ at: 1e12 + (i >> 1) * 86_400_000 * 0.1 + (i % 2), listenedMs: 1 }),
  }));
  await attic.replica.write(plays);
  await until(
    'the plays have arrived',
    () => kitchen.people.plays.timesOf(one) + kitchen.people.plays.timesOf(two) === plays.length,
  );
  const reason = async () =>
    (await kitchen.suggestions.similar(one, { limit: 20 })).find(({ song }) => song.id === two)?.reason;
  const archive = () => kitchen.roles.call(ROLE, 'sittings', [ANNA.profile, 0]);

  await until('the holder has an archive', archive);
  t.match(await reason(), { kind: 'played', times: sittings });
  for (const song of [one, two]) await kitchen.people.plays.played(ANNA, song, { listenedMs: 1 });
  t.match(await reason(), { kind: 'played', times: sittings + 1 }, 'new plays count at once');
  t.equal(kitchen.suggestions.builder.pid, undefined, 'the kitchen built nothing');

  await kitchen.people.plays.setCounts(ANNA, false);
  t.not((await reason())?.kind, 'played');
  await until('the holder refuses the archive', async () => (await archive()) === null);

  for (const params of [null, [ANNA.profile], [ANNA.profile, -1], [7, 0]])
    await t.rejects(kitchen.roles.call(ROLE, 'sittings', params), `${JSON.stringify(params)} is refused`);
  await t.rejects(kitchen.roles.call(ROLE, 'anything', null), { code: 'UNSUPPORTED' });
});
