// Spares in a house where one computer still runs release 0.4.0.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import fc from 'fast-check';
import t, { type Test } from 'tap';
import type { PayloadId } from '../../../lib/ids.ts';
import { usableRoom } from '../../../peer/copies/compat/double-counted-spares.ts';
import { roomOf } from '../../../peer/copies/departure.ts';
import { Eviction } from '../../../peer/copies/eviction/eviction.ts';
import { Settings } from '../../../peer/core/settings/settings.ts';
import { EVICTION_ORDER } from '../../../storage/cache/entry.ts';
import { computer } from '../../fixtures/computer.ts';
import { cacheFiles, SONG_BYTES, writeSong } from '../../fixtures/faults/damage.ts';
import { anyHouse, PEERS } from '../../fixtures/parts/disk-layouts.ts';
import { protectionIs } from '../../fixtures/backups/protection.ts';
import { FOURTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';
import { SOON_MS, until } from '../../lab/until.ts';

const skip = releasedMissing();

t.test('no copy is evicted sooner than by release 0.4.0, and no last copy at all', { skip }, async (t) => {
  const load = (name: string) => import(pathToFileURL(join(releasedProgram(FOURTH), '../../peer/copies', name)).href);
  const { Retention, worthOf } = { ...(await load('judge.js')), ...(await load('retention.js')) };
  const anyCopy = fc.record({
    self: fc.constantFrom(...PEERS),
    distant: fc.subarray(PEERS),
    wanted: fc.integer({ min: 1, max: 3 }),
    complete: fc.boolean(),
    mayLackOriginals: fc.boolean(),
    fullCopy: fc.boolean(),
  });
  const property = fc.property(anyHouse, anyCopy, ({ holders, present }, copy) => {
    const machines = { stays: present.includes, isDistant: (peer: typeof copy.self) => copy.distant.includes(peer) };
    const entry = { exists: true, holders, is: () => holders.owners.includes(copy.self) };
    const options = {
      self: copy.self,
      machines,
      catalog: { current: { entry: () => entry } },
      cache: { complete: () => copy.complete, filesOf: () => [] },
      keeping: { judge: () => worthOf({ ...copy, ...holders, ...machines }), songOf: String },
      trash: { hasWipedTags: () => false },
      isPinned: () => false,
      favourites: () => new Map(),
      mayLackOriginals: () => copy.mayLackOriginals,
      fullCopy: () => (copy.fullCopy ? 'others' : 'off'),
      offsiteRate: () => undefined,
    };
    const current = new Eviction({
      ...options,
      house: { ...machines, self: copy.self, present, isSuspect: () => false, wanted: () => copy.wanted },
      keeping: { lookUp: () => ({ state: 'inLibrary', holders }) },
      favourites: { weights: new Map() },
      machine: { ...options, fullCopy: () => copy.fullCopy },
    } as never);
    const rankIn = ({ judge }: Eviction) => [...EVICTION_ORDER, 'last'].indexOf(judge('song' as PayloadId));
    return rankIn(current) >= rankIn(new Retention(options));
  });
  t.doesNotThrow(() => fc.assert(property, { numRuns: 3_000 }));
});

async function olderHouse(t: Test) {
  const start = ({ music, data }: { music: string; data: string }, ...args: string[]) =>
    startProgram(t, releasedProgram(FOURTH), [
      music,
      '--data',
      data,
      '--network',
      networkOf(t),
      '--group',
      `${GROUP.host}:${GROUP.port}`,
      ...args,
    ]);
  const identified = async () => {
    const folders = await home(t);
    await (await start(folders, '--network', `${networkOf(t)}-alone`)).stop();
    const settings = await Settings.open(folders.data);
    await settings.close();
    return { ...folders, id: settings.identity.peer };
  };
  // The older release only counts a spare that ranks ahead of its own.
  const [a, b] = await Promise.all([identified(), identified()]);
  const [upgraded, old] = a.id < b.id ? [a, b] : [b, a];
  return { start, upgraded, old };
}

for (const planner of ['0.4.0', 'this version']) {
  t.test(`an upgrade adds spares, keeps last copies and comes to rest while ${planner} plans`, { skip }, async (t) => {
    const { start, upgraded, old } = await olderHouse(t);
    const titles = ['Rain', 'Snow', 'Hail'];
    for (const title of titles) for (const each of [upgraded, old]) await writeSong(each, title);

    const sold = await home(t);
    await writeSong(sold, 'Last');
    const seller = await computer(t, 'sold', sold, { cacheBytes: 0 });
    const before = await start(upgraded);
    await protectionIs(seller, { songs: 1 });
    await Promise.all([seller.peer.stop(), before.stop()]);
    const lastCopies = await cacheFiles(upgraded, '.chunks');

    const roles = ['--roles', planner === '0.4.0' ? 'music' : 'recommendations'];
    const desk = await computer(t, 'desk', upgraded, {
      roles: planner === '0.4.0' ? [] : ['music'],
      cacheBytes: 3.5 * SONG_BYTES,
    });
    const withoutCache = await start(old, ...roles, '--cache', '0');
    await protectionIs(desk, { total: 4, sameDisk: 2, withoutSpare: 1 });
    t.ok((await cacheFiles(desk, '.chunks')).includes(lastCopies[0]!), 'spares fill the cache around the last copy');
    await desk.run('storage', '--cache', '1GB');
    await protectionIs(desk, { sameDisk: 3 });

    // Now the older computer is asked for copies of all songs, and has room for two.
    await withoutCache.stop();
    for (const title of titles) await rm(join(old.music, `${title}.wav`));
    await start(old, ...roles, '--cache', '1.8MB');
    const { members } = await desk.peer.core.session();
    const isAtRest = async () =>
      (await desk.api.get('safe')).protected === 2 &&
      ((await roomOf(old.id, members))?.space?.spareBytes ?? Infinity) < SONG_BYTES;
    await t.resolves(until('it keeps both, and offers no room for a third', 4 * SOON_MS, isAtRest, Boolean));
  });
}

t.test('beside a backup disk, release 0.4.0 is not asked to replace the copies that it has', { skip }, async (t) => {
  const { start, upgraded, old } = await olderHouse(t);
  for (const title of ['Rain', 'Snow', 'Hail']) await writeSong(upgraded, title);
  const desk = await computer(t, 'desk', upgraded);
  await desk.run('storage', '--full-copy', '--folder', (await home(t)).music);
  await protectionIs(desk, { songs: 3 });
  await start(old, '--roles', 'recommendations', '--cache', '1.8MB');
  const { members, catalog } = await desk.peer.core.session();
  const offered = async () => ((await desk.api.get('safe')).protected === 2 ? roomOf(old.id, members) : undefined);
  const { value } = await until(
    'it offers its copies as room',
    SOON_MS,
    offered,
    (room) => (room?.roomBytes ?? 0) > 2 * SONG_BYTES,
  );
  const house = { library: await catalog.library(), isExpected: () => true, wanted: 2 };
  t.ok(usableRoom(old.id, value!, house).roomBytes < SONG_BYTES);
  t.equal(usableRoom(old.id, value!, { ...house, wanted: 1 }), value, 'real surplus is still room');
  const kept = await cacheFiles(old, '.chunks');
  await until('it has fetched nothing lately', SOON_MS, offered, (room) => room?.payloads.length === 0);
  t.strictSame(await cacheFiles(old, '.chunks'), kept);
});
