// Waits until the household has come to rest after a step, and applies the rules to what it shows then.
import type { Client } from '../../bin/client.ts';
import type { PlaylistId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { World } from './action.ts';
import { checkBackups, noticeUserData } from './backups/checks.ts';
import type { House } from './house.ts';
import { overstatedProtection } from './protection.ts';
import { type Breach, BreachError, disagreements, lostBytes, missingItems, type View } from './rules.ts';

export const PROFILE = 'Anna';
/** Copying may be impossible for many good reasons, so a story goes on without it after this long. */
export const COPYING_MS: Millis = 6_000;

export const stuck = (text: string): Breach[] => [{ rule: 'progress', text }];

/** Waits until the running computers of each network have found each other, and have noticed who is gone. */
export function met({ house, model }: World, { isRealTime = false } = {}): Promise<void> {
  return house.time.until(
    async () => {
      for (const { name } of model.online) {
        const members = (await house.peer(name).core.session()).members.all();
        const seen = members.filter(({ state, apart }) => state === 'alive' && !apart).map(({ peer }) => peer);
        const expected = model.onlineOthersOf(name).map((other) => house.idOf(other.name));
        if (seen.sort().join() !== expected.sort().join())
          return stuck(`${name} sees ${seen.length} other computers instead of ${expected.length}.`);
      }
      return [];
    },
    { isRealTime },
  );
}

/** Waits until every computer has announced its files, and the others of its network have heard of them. */
export async function synced(world: World): Promise<void> {
  const { house, model } = world;
  const scanned = async (): Promise<Breach[]> => {
    for (const { name } of model.online) {
      const { catalog } = await house.peer(name).core.status({ copies: false });
      if (catalog.scanning || catalog.rereading) return stuck(`${name} doesn't finish its scan.`);
    }
    return [];
  };
  // A scan waits for its thread, not for the clock.
  await house.time.until(scanned, { isRealTime: true });
  await met(world);
  await house.time.until(async () => {
    const digests = new Map<number, string>();
    for (const { name, network } of model.online) {
      const { ownRegisters, catalog, replica } = await house.peer(name).core.session();
      await ownRegisters.settled();
      await catalog.settled();
      if ((digests.get(network) ?? replica.digest) !== replica.digest)
        return [{ rule: 'agreement', text: `${name} doesn't get in sync with the other computers.` }];
      digests.set(network, replica.digest);
    }
    return [];
  });
}

/** The number of songs that each house failed to copy after its previous step. Waiting for those again is in vain. */
const uncopied = new WeakMap<House, number>();

export async function copied({ house, model }: World): Promise<void> {
  let left = 0;
  await house.time.within(COPYING_MS, async () => {
    left = 0;
    for (const { name } of model.onePerNetwork) {
      const { copies } = await house.peer(name).core.session();
      left += Math.max(0, (copies.lastCounted?.toDo ?? 0) - (copies.space.shortfall?.songs ?? 0));
    }
    for (const { name } of model.online) {
      const { connected } = (await house.peer(name).core.session()).backupDisks;
      if (connected.some(({ canUnplug }) => !canUnplug)) return false;
    }
    return left === 0 || left === uncopied.get(house);
  });
  uncopied.set(house, left);
}

const viewOf = (world: World, computer: string): Promise<View> => viewThrough(world, world.house.client(computer));

export async function viewThrough({ house }: World, client: Client): Promise<View> {
  const [{ songs }, { stars }, playlists, trash, deleted, safe] = await Promise.all([
    client.search('', 1_000),
    client.api('GET /api/stars', { query: { profile: PROFILE } }),
    client.api('GET /api/playlists'),
    house.time.during(client.api('GET /api/trash')),
    client.api('GET /api/playlists/deleted'),
    client.api('GET /api/safe'),
  ]);
  const pageOf = async ({ id, name }: (typeof playlists)[number]): Promise<View['playlists']> => {
    // The deletion of a playlist may arrive between the two requests.
    const page = await client.api('GET /api/playlists/:id', { params: { id: id as PlaylistId } }).catch(() => null);
    return page ? [{ name, songs: page.items.map(({ songId }) => songId) }] : [];
  };
  return {
    songs: songs.map(({ id, title, artist }) => ({ id, title, artist })),
    likes: stars.flatMap(({ songId, otherIds = [] }) => [songId, ...otherIds]).sort(),
    playlists: (await Promise.all(playlists.map(pageOf))).flat(),
    stations: (await client.api('GET /api/stations')).map(({ name }) => name),
    trash: trash.songs.map(({ id, deletedFile }) => deletedFile?.song ?? id),
    deletedPlaylists: deleted.map(({ name }) => name),
    protectedSongs: safe.protection?.songs ?? 0,
    protectedOnline: safe.protected ?? 0,
    backupDisks: safe.protection?.backupDisks ?? [],
  };
}

export const protectedCount = async ({ house }: World, computer: string): Promise<number> =>
  (await house.client(computer).api('GET /api/safe')).protection?.songs ?? 0;

/** The one rule that also holds for a computer that hasn't heard of the latest changes. @throws BreachError */
export function checkProtection(world: World, computer: string): Promise<void> {
  const { house, model } = world;
  return house.time.until(async () =>
    overstatedProtection(model, computer, await viewOf(world, computer), house.holdings()),
  );
}

/** @param isHurried whether the next step comes before songs have been copied. @throws BreachError */
export async function checkAfterStep(world: World, { isHurried }: { readonly isHurried: boolean }): Promise<void> {
  const { house, model } = world;
  model.noticeFiles(house.holdingsOfComputers());
  await synced(world);
  noticeUserData(world);
  if (!isHurried) await copied(world);
  await house.time.until(async () => {
    await house.time.pause();
    await synced(world);
    const viewEntry = async ({ name }: { readonly name: string }) => [name, await viewOf(world, name)] as const;
    const views = new Map(await Promise.all(model.online.map(viewEntry)));
    for (const { id, title } of [...views.values()].flatMap(({ songs }) => songs)) {
      const song = model.songs.get(title);
      if (song) song.id ??= id;
    }
    await house.time.pause();
    const backupBreaches = await checkBackups(world, views);
    const holdings = house.holdings();
    const [loss] = lostBytes(model, holdings);
    if (loss) throw new BreachError(loss);
    model.holdings = holdings;
    return [
      ...[...views].flatMap(([name, view]) => missingItems(model, name, view, holdings)),
      ...[...views].flatMap(([name, view]) => overstatedProtection(model, name, view, holdings)),
      ...disagreements(model, views),
      ...backupBreaches,
    ];
  });
}
