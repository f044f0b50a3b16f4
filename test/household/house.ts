// The real household: whole peers in this process, with their folders, networks and clocks.
import { randomBytes } from 'node:crypto';
import { cpSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { Client } from '../../bin/client.ts';
import { closeNetwork, codeOf, type Network, openNetwork, storeOf } from '../../lib/crypto/network-key.ts';
import { codeOf as errorCodeOf } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Peer } from '../../peer/peer.ts';
import { type Home, startPeer } from '../fixtures/whole-peer.ts';
import { contentsOf, songsOn, stampsOn } from './backups/contents.ts';
import type { BackupDisk, Contents } from './backups/model.ts';
import { freeSpaces } from './backups/space.ts';
import { Disks, filesBelow } from './disks.ts';
import type { Computer, Holding, Model } from './model.ts';
import { Places } from './places.ts';
import type { HouseTime } from './time.ts';
import { createTemporaryFolder } from '../fixtures/temporary-folder.ts';

/** The first network is open. Computers move from each one to the next, which is private. */
export const NETWORKS = 3;

export class House {
  readonly folder = createTemporaryFolder('household-');
  readonly disks = new Disks();
  readonly places: Places;
  readonly time: HouseTime;
  readonly clockErrorsMs = new Map<string, Millis>();
  /** For the computers that start next. A household has too few songs for the usual limit. */
  vanishedSongsMax: number | undefined;
  readonly #model: Model;
  readonly #networks: readonly Network[];
  readonly #running = new Map<string, { readonly peer: Peer; readonly client: Client }>();
  readonly #ids = new Map<string, PeerId>();
  readonly #log: (line: string) => void;

  constructor(model: Model, time: HouseTime, log: (line: string) => void) {
    this.#model = model;
    this.places = new Places(this.folder, model);
    freeSpaces.add(this.places.freeBytesAt);
    this.time = time;
    this.#log = log;
    const name = `household-${randomBytes(6).toString('hex')}`;
    // The extra network is for a house that is set up at the very end of a story.
    this.#networks = Array.from({ length: NETWORKS + 1 }, (_, i) => (i === 0 ? openNetwork(name) : closeNetwork(name)));
  }

  homeOf(computer: string): Home & { readonly unplugged: string } {
    const at = (name: string): string => join(this.folder, computer, name);
    return { music: this.places.musicOf(computer), data: at('data'), unplugged: at('unplugged') };
  }

  peer(computer: string): Peer {
    return this.#running.get(computer)?.peer as Peer;
  }

  /** The command line's own client, which calls the routes that the web app uses too. */
  client(computer: string): Client {
    return this.#running.get(computer)?.client as Client;
  }

  idOf(computer: string): PeerId {
    return this.#ids.get(computer) as PeerId;
  }

  joinCode(network: number): string {
    return codeOf(this.#networks[network] as Network);
  }

  newJoinCode(): string {
    return codeOf(closeNetwork((this.#networks[0] as Network).name));
  }

  /** Sets up a new computer. */
  install(computer: string, network: number): Promise<void> {
    mkdirSync(this.homeOf(computer).music, { recursive: true });
    return this.start(computer, network === 0 ? undefined : this.joinCode(network));
  }

  /** @param folder the music folder, if not the computer's usual one */
  async start(computer: string, networkKey?: string, folder?: string): Promise<void> {
    const home = this.homeOf(computer);
    const peer = await startPeer(home, {
      folders: [folder ?? home.music],
      name: computer,
      network: this.#networks[0]?.name,
      networkKey,
      // The other roles hold no data, and their threads and processes would take most of a story's time.
      roles: ['music'],
      graceMs: 100,
      vanishedSongsMax: this.vanishedSongsMax,
      clock: this.time.clockWith(() => this.clockErrorsMs.get(computer) ?? 0),
      background: this.time,
      diskOf: this.places.diskOf,
      listDrives: async () => this.places.drivesOf(computer),
      isOnBattery: async () => false,
      log: (event, facts) => this.#log(`${computer}: ${event} ${JSON.stringify(facts)}`),
    });
    const client = await Client.local(home.data).catch(async (error: unknown) => {
      await peer.stop();
      throw error;
    });
    this.#running.set(computer, { peer, client });
    this.#ids.set(computer, peer.core.id);
  }

  async stop(computer: string): Promise<void> {
    const peer = this.peer(computer);
    this.#running.delete(computer);
    await peer.stop();
    this.#model.computer(computer).syncedAtMs = undefined;
    this.#model.lastSaw(computer, [...this.#holdingsOf(this.#model.computer(computer)), ...this.#sharedFiles()]);
  }

  /** A peer in this process can't be killed, so its data folder is put back to how it was before it stopped. */
  async kill(computer: string): Promise<void> {
    const { data } = this.homeOf(computer);
    const image = `${data}.image`;
    while (!copyUnchanged(data, image));
    await this.stop(computer);
    rmSync(data, { recursive: true });
    renameSync(image, data);
  }

  /** Call this after changing a computer's music folder. */
  async rescan(computer: string): Promise<void> {
    await this.updateSharers(computer);
    await this.client(computer).api('POST /api/folders/rescan');
  }

  async updateSharers(computer: string): Promise<void> {
    this.places.mirror(computer);
    for (const { name, state } of this.#model.sharersOf(computer))
      if (state === 'on') await this.client(name).api('POST /api/folders/rescan');
  }

  contentsOf(disk: BackupDisk): Contents {
    return contentsOf(this.places.folderOf(disk), this.disks, this.#model);
  }

  /** Records that no house uses a backup disk any more, so nothing on it may change. */
  giveUp(disk: BackupDisk): void {
    Object.assign(disk, { network: undefined, withData: false, leftAs: stampsOn(this.places.folderOf(disk)) });
    this.#model.destroy(({ backupDisk }) => backupDisk === disk);
  }

  /** Reads the disks of all computers that still exist. */
  holdingsOfComputers(): Holding[] {
    return [...this.#model.computers.values()].flatMap((one) => (one.state === 'gone' ? [] : this.#holdingsOf(one)));
  }

  /** Also reads the backup disks that are in use. */
  holdings(): Holding[] {
    const backedUp = this.#model.backupDisks.flatMap((disk) => this.#holdingsOn(disk));
    return [...this.holdingsOfComputers(), ...this.#sharedFiles(), ...backedUp];
  }

  /** The files of a music folder inside a backup are originals, and no longer copies. */
  #sharedFiles(): Holding[] {
    return this.#model.backupDisks.flatMap((backupDisk) => {
      if (!backupDisk.sharing) return [];
      const { computer, folder } = backupDisk.sharing;
      const place = { computer, network: this.#model.computer(computer).network, disk: this.places.diskAt(folder) };
      return this.disks.originalsIn(folder).map((file) => ({ ...file, ...place, kind: 'original', backupDisk }));
    });
  }

  #holdingsOf({ name: computer, network }: Computer): Holding[] {
    const { music, unplugged, data } = this.homeOf(computer);
    const originals = [music, unplugged].flatMap((folder) => this.disks.originalsIn(folder));
    return [
      ...originals.map((found) => ({ ...found, network, kind: 'original' as const })),
      ...this.disks.copiesIn(join(data, 'cache')).map((found) => ({
        ...found,
        kind: 'copy' as const,
        network: this.#networks.findIndex((key) => found.path.includes(storeOf(key))),
      })),
    ].map((found) => ({ ...found, computer, disk: this.places.diskAt(found.path) }));
  }

  /** Songs that only an earlier house had stay on the disk, but aren't in this one's library. */
  #holdingsOn(backupDisk: BackupDisk): Holding[] {
    const { computer, network, sharing } = backupDisk;
    if (network === undefined) return [];
    const isFormer = (song: string): boolean => {
      const { owners } = this.#model.song(song);
      return owners.size > 0 && [...owners].every((owner) => this.#model.computer(owner).network !== network);
    };
    const folder = this.places.folderOf(backupDisk);
    const disk = this.places.diskAt(folder);
    return songsOn(folder, this.disks)
      .filter(({ song, path }) => !isFormer(song) && !(sharing && path.startsWith(sharing.folder + sep)))
      .map((file) => ({ ...file, kind: 'copy', computer, network, backupDisk, disk }));
  }

  async close(): Promise<void> {
    await Promise.allSettled([...this.#running.keys()].map((computer) => this.stop(computer)));
    freeSpaces.delete(this.places.freeBytesAt);
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Other threads go on writing, and only a copy of a single moment is what a kill leaves behind. */
function copyUnchanged(from: string, to: string): boolean {
  const stamps = (): string =>
    filesBelow(from)
      .map((path) => [path, statSync(path).size, statSync(path).mtimeMs])
      .join();
  try {
    const before = stamps();
    rmSync(to, { recursive: true, force: true });
    cpSync(from, to, { recursive: true, preserveTimestamps: true });
    return stamps() === before;
  } catch (error) {
    if (errorCodeOf(error) === 'ENOENT') return false;
    throw error;
  }
}
