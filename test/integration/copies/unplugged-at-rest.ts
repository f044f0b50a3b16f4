// In a resting house, a computer that was unplugged still looks online. Nothing risky may rely on that.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { song } from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer, protectedSongs } from '../../fixtures/computer.ts';
import { SONG_BYTES, writeSong } from '../../fixtures/faults/damage.ts';
import { fillCache, madeSong } from '../../fixtures/made-song.ts';
import { unplug } from '../../fixtures/faults/unplug.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const RESTS_SOON = { activeForMs: 3_000 };

/** The attic has a song, and the hall has its only copy, in a cache with room for one song. */
async function restingHouse(t: Test) {
  const folders = await home(t);
  await writeSong(folders, 'Heron');
  const attic = await computer(t, 'attic', folders, RESTS_SOON);
  const hall = await computer(t, 'hall', undefined, { ...RESTS_SOON, cacheBytes: 1.5 * SONG_BYTES });
  await protectedSongs(hall, 1);
  const { members, cache } = await hall.peer.core.session();
  const readPace = async () => members.pace;
  await until('the house rests', readPace, (pace) => pace === 'resting');
  return { attic, hall, members, cache: cache.chunks, copies: cache.chunks.completed() };
}

const vanishingWith = async ({ api, peer }: Computer) => (await api.get(`safe?peer=${peer.core.id}`)).vanishing;

t.test('a full cache keeps the copy of a song whose other holder was unplugged at rest', async (t) => {
  const { attic, hall, members, cache, copies } = await restingHouse(t);
  unplug(t);
  const vanishing = { total: 1, lost: { total: 0 }, alsoOn: [{ name: 'attic' }] };
  t.match(await vanishingWith(hall), vanishing, 'the hall must stay on');
  t.ok(members.isOnline(attic.peer.core.id));
  t.notOk(await fillCache(cache, madeSong(SONG_BYTES)), 'there is no room for another song');
  await cache.resize(0);
  t.equal(copies.length, 1);
  t.same(cache.completed(), copies, 'a lower limit spares it too');
});

t.test('a copy goes once its other holder has answered, and only that wakes the house', async (t) => {
  const { hall, members, cache } = await restingHouse(t);
  t.match(await vanishingWith(hall), { total: 0 });
  t.ok(await fillCache(cache, madeSong(1_000)));
  t.equal(members.pace, 'resting');
  t.ok(await fillCache(cache, madeSong(SONG_BYTES)));
  t.match(
    hall.events.findLast(({ event }) => event === 'pace'),
    { pace: 'active', reason: 'check' },
  );
});

t.test('music that is added to a resting house gets a copy', async (t) => {
  const { attic, hall } = await restingHouse(t);
  const sessions = await Promise.all([attic, hall].map(({ peer }) => peer.core.session()));
  const hasLease = (): boolean => sessions.some(({ roles }) => roles.holds('music'));
  await until('the lease for planning copies has run out', hasLease, (isRunning) => !isRunning);

  await writeFile(join(attic.music, 'new.flac'), song(1));
  await t.resolves(protectedSongs(hall, 2));
});
