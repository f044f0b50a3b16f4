// Following the offer to restore what a backup disk has and the library never had.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { Client } from '../../../../bin/client.ts';
import { followOffers } from '../../../fixtures/backups/restore-offers.ts';
import { homeIn, startPeer } from '../../../fixtures/whole-peer.ts';
import { action, type World } from '../../action.ts';
import { viewThrough } from '../../checks.ts';
import type { Network } from '../../model.ts';
import { BreachError } from '../../rules.ts';
import { type BackupDisk, historyOf, itemsOf, type Revision, summaryOf, type UserData } from '../model.ts';
import { mustBeInMusic, owedItems } from '../rules.ts';

/** The titles of a computer's songs, and its likes, playlists and stations. */
async function shownBy(world: World, client: Client): Promise<string[]> {
  const view = await viewThrough(world, client);
  const titlesOf = (ids: readonly string[]): string[] => ids.map((id) => world.model.titleOf(id));
  const items = itemsOf({
    likes: new Set(titlesOf(view.likes)),
    playlists: new Map(view.playlists.map(({ name, songs }) => [name, titlesOf(songs)])),
    stations: new Set(view.stations),
  });
  return [...view.songs.map(({ title }) => title), ...items];
}

function requireAll(disk: BackupDisk, { owed, shown }: Readonly<Record<'owed' | 'shown', readonly string[]>>): void {
  const missing = owed.filter((item) => !shown.includes(item));
  if (missing.length === 0) return;
  throw new BreachError({ rule: 'loss', text: `The offers of ${disk.name} don't bring back ${missing.join(', ')}.` });
}

/** Follows a disk's offers on a computer outside the house. @throws BreachError unless all reported data returns */
export async function rehearseOffers(world: World, disk: BackupDisk): Promise<void> {
  const { house, model } = world;
  const network = `spare-${randomUUID().slice(0, 8)}`;
  const home = await homeIn(join(house.folder, network));
  const listDrives = async (): Promise<string[]> => [house.places.folderOf(disk)];
  const peer = await startPeer(home, { network, roles: ['music'], clock: house.time.clockWith(() => 0), listDrives });
  try {
    const client = await Client.local(home.data);
    await followOffers(client);
    requireAll(disk, { owed: owedItems(model, disk), shown: await shownBy(world, client) });
  } finally {
    await peer.stop();
  }
}

const removedIn = ({ unliked, deletedPlaylists }: Network): UserData => ({
  likes: unliked,
  playlists: new Map([...deletedPlaylists].map(([name, { songs }]) => [name, songs])),
  stations: new Set(),
});

/** From now on, the rules expect a backup's data in the house, except for what people have removed there. */
function noticeMerge(network: Network, merged: Revision, atMs: number): void {
  const { likes, playlists, stations, revision: parent } = network;
  for (const song of merged.data.likes) if (!network.unliked.has(song)) likes.add(song);
  for (const [name, songs] of merged.data.playlists)
    if (!network.deletedPlaylists.has(name)) playlists.set(name, songs);
  for (const name of merged.data.stations) stations.add(name);
  const data = structuredClone({ likes, playlists, stations });
  network.revision = { data, summary: summaryOf(data), parent, merged, atMs };
}

export const OFFER_ACTIONS = {
  followRestoreOffer: action({
    weight: 0,
    choices: (model) =>
      model.backupDisks.flatMap(({ name, computer, port }) =>
        port && model.computer(computer).state === 'on' ? { disk: name, computer } : [],
      ),
    tell: ({ computer, disk }) => `${computer} restores whatever it offers from ${disk}.`,
    async run(world, { computer, disk: name }) {
      const { house, model } = world;
      const client = house.client(computer);
      const disk = model.backupDisk(name);
      const network = model.networkOf(computer);
      const before = await shownBy(world, client);
      const saved = house.contentsOf(disk).data;
      const revisions = model.networks.flatMap(({ revision }) => historyOf(revision));
      // Sharing a backup as music puts its deleted songs back in the library, and nobody has deleted them since.
      const deleted = [...network.deletedSongs.keys()].filter((song) => !network.unshared.has(song));
      const removed = [...deleted, ...itemsOf(removedIn(network))];
      const songs = [...disk.reportedSongs].flatMap(([song, reported]) => (mustBeInMusic(reported) ? song : []));
      const owed = [...songs, ...owedItems(model, disk)].filter((item) => !removed.includes(item));

      for (const backup of await followOffers(client, house.places.folderOf(disk))) {
        const merged = revisions.find(({ summary }) => summary === saved.get(backup));
        if (merged) noticeMerge(network, merged, house.time.wall());
      }

      const shown = await shownBy(world, client);
      requireAll(disk, { owed, shown });
      const returned = shown.filter((item) => !before.includes(item));
      const unwanted = returned.filter((item) => removed.includes(item));
      if (unwanted.length > 0)
        throw new BreachError({ rule: 'loss', text: `The offer undoes the removal of ${unwanted.join(', ')}.` });
      return `It brings back ${returned.join(', ') || 'nothing'}.`;
    },
  }),
};
