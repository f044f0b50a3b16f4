// The household as its people understand it: their songs, computers, playlists and likes, and what they did to them.
// It imports nothing from the product, so that it can't share the product's mistakes.
import type { BackupDisk, Extra, Revision, UserData } from './backups/model.ts';
import type { Deletion, SongDeletion } from './deletion.ts';
import { type Household, People } from './people/model.ts';

export interface Song {
  readonly title: string;
  readonly album: string;
  /** Known once a computer has listed the song. */
  id?: string;
  /** The IDs that it had while its file was still being written. */
  readonly earlierIds?: readonly string[];
  /** Whether its file was removed with Delete file, so that its computer keeps it. */
  isKept?: boolean;
  /** Every computer that has ever had it as a file. */
  readonly owners: Set<string>;
}

export interface Computer {
  readonly name: string;
  network: number;
  state: 'on' | 'off' | 'gone';
  disk: 'plugged' | 'unplugged';
  /** The computer whose music folder this one mounts or mirrors, or else its own name. */
  readonly folderOf: string;
  readonly isOnNas: boolean;
  /** The name of its music folder. */
  folderName: string;
  /** When it was first in sync with the others after its latest start. */
  syncedAtMs?: number | undefined;
  isClockWrong: boolean;
  isShortOfSpace: boolean;
  /** The songs whose files went with the computer, or with an earlier music disk, and haven't returned. */
  lostSongs: readonly string[];
}

/** A song's bytes on a disk, as found by reading that disk. */
export interface Holding {
  readonly song: string;
  readonly computer: string;
  readonly kind: 'original' | 'copy';
  /** For a copy, this may be a network that its computer has left. */
  readonly network: number;
  readonly isIntact: boolean;
  /** The physical disk, which has the same name for every computer that mounts it. */
  readonly disk: string;
  readonly backupDisk?: BackupDisk;
  readonly path: string;
}

export interface Upload {
  readonly id: string;
  /** The computer that stores it. */
  readonly computer: string;
  isUndone: boolean;
}

export interface Network extends UserData {
  readonly unliked: Set<string>;
  readonly deletedPlaylists: Map<string, Deletion & { readonly songs: readonly string[] }>;
  readonly deletedSongs: Map<string, SongDeletion>;
  /** The songs whose only files are in a backup that is no longer shared. They may leave the library, but not the disk. */
  readonly unshared: Set<string>;
  /** Its likes, playlists and stations after the latest step. */
  revision?: Revision;
  /** The computers that have left or were forgotten. */
  readonly departed: Set<string>;
  /** What each computer had when it last stopped, or moved to another network. */
  readonly lastSeen: Map<string, { readonly day: number; readonly holdings: readonly Holding[] }>;
}

export const TRASH_DAYS = 30;

export const emptyNetwork = (): Network => ({
  likes: new Set(),
  stations: new Set(),
  unliked: new Set(),
  playlists: new Map(),
  deletedPlaylists: new Map(),
  deletedSongs: new Map(),
  unshared: new Set(),
  departed: new Set(),
  lastSeen: new Map(),
});

const keyOf = ({ computer, song, kind, network, backupDisk }: Holding): string =>
  (backupDisk ? [backupDisk.name, song] : [computer, song, kind, kind === 'copy' ? network : '']).join('/');

export class Model {
  day = 0;
  /** Once a clock has been wrong, the computers can't tell how long ago they saw each other. */
  wasClockWrong = false;
  readonly songs = new Map<string, Song>();
  readonly computers = new Map<string, Computer>();
  readonly networks: Network[] = [];
  readonly backupDisks: BackupDisk[] = [];
  readonly extras: Extra[] = [];
  /** The uploads by album. */
  readonly uploads = new Map<string, Upload>();
  /** The holdings after the latest step, without those that the current step has destroyed. */
  holdings: readonly Holding[] = [];
  backup: Pick<Network, 'likes' | 'playlists' | 'stations'> | undefined;
  readonly usedPlaylistNames = new Set<string>();
  /** Empty in a story about songs. */
  readonly people = new People();
  readonly #unnoticedDamage = new Set<string>();
  readonly #spares = new Set<string>();

  computer(name: string): Computer {
    return this.computers.get(name) as Computer;
  }

  song(title: string): Song {
    return this.songs.get(title) as Song;
  }

  titleOf(id: string): string {
    return [...this.songs.values()].find((song) => song.id === id || song.earlierIds?.includes(id))?.title ?? id;
  }

  backupDisk(name: string): BackupDisk {
    return this.backupDisks.find((disk) => disk.name === name) as BackupDisk;
  }

  /** The backup disks that a computer's house uses, wherever they are. */
  backupDisksOf(computer: string): BackupDisk[] {
    return this.backupDisks.filter(({ network }) => network === this.computer(computer).network);
  }

  /** Whether a backup disk may have been last used by a computer that was forgotten, so that nobody lists it. */
  mayBeUnlisted(disk: BackupDisk): boolean {
    const departed = disk.network === undefined ? undefined : this.networks[disk.network]?.departed;
    return !this.isConnected(disk) && Boolean(departed?.size);
  }

  /** Whether a backup disk is plugged into a running computer of the house that uses it. */
  isConnected({ computer, port, network }: BackupDisk): boolean {
    return port !== undefined && this.online.some((one) => one.name === computer && one.network === network);
  }

  networkOf(computer: string): Network {
    return (this.networks[this.computer(computer).network] ??= emptyNetwork());
  }

  householdOf(computer: string): Household {
    return this.people.households[this.computer(computer).network] as Household;
  }

  get online(): Computer[] {
    return [...this.computers.values()].filter(({ state }) => state === 'on');
  }

  get onePerNetwork(): Computer[] {
    return [...new Map(this.online.map((computer) => [computer.network, computer])).values()];
  }

  /** The other computers of a computer's network, unless they are gone for good. */
  othersOf(name: string): Computer[] {
    const { network } = this.computer(name);
    return [...this.computers.values()].filter(
      (other) => other.name !== name && other.network === network && other.state !== 'gone',
    );
  }

  onlineOthersOf(name: string): Computer[] {
    return this.othersOf(name).filter(({ state }) => state === 'on');
  }

  /** The other computers that mount or mirror the same music folder. */
  sharersOf(name: string): Computer[] {
    return this.othersOf(name).filter(({ folderOf }) => folderOf === this.computer(name).folderOf);
  }

  addComputer(name: string, network: number, { folderOf = name, isOnNas = false } = {}): void {
    const fresh = { disk: 'plugged', isClockWrong: false, isShortOfSpace: false, lostSongs: [] } as const;
    this.computers.set(name, { name, network, state: 'on', folderOf, isOnNas, folderName: 'music', ...fresh });
  }

  /** Call this just before a computer goes out of its network's sight. */
  lastSaw(name: string, now: readonly Holding[]): void {
    const holdings = now.filter(
      (each) =>
        each.computer === name &&
        (!each.backupDisk || each.kind === 'original') &&
        this.isReachable(each, name) &&
        this.seemsIntact(each),
    );
    for (const disk of this.backupDisks) if (this.isConnected(disk)) disk.seenOnDay = this.day;
    this.networkOf(name).lastSeen.set(name, { day: this.day, holdings });
  }

  /** The files in a computer's own music folder. */
  originalsOn(computer: string): Holding[] {
    return this.holdings.filter((each) => each.computer === computer && each.kind === 'original' && !each.backupDisk);
  }

  /** Whether a running computer can read this holding, and shares it with the network of `viewer`. */
  isReachable(holding: Holding, viewer: string): boolean {
    const { state, network, disk } = this.computer(holding.computer);
    const isShared = network === holding.network && network === this.computer(viewer).network;
    if (holding.backupDisk?.sharing) return isShared && state === 'on' && holding.kind === 'original';
    if (holding.backupDisk) return isShared && this.isConnected(holding.backupDisk);
    return state === 'on' && isShared && (holding.kind === 'copy' || disk === 'plugged');
  }

  /** Whether a computer can get a song's bytes from its own disks or from another computer. */
  canGet(computer: string, song: string, holdings = this.holdings): boolean {
    return holdings.some((holding) => holding.song === song && holding.isIntact && this.isReachable(holding, computer));
  }

  /** The songs that a computer has to be able to play. */
  playableOn(computer: string): string[] {
    const { deletedSongs, unshared } = this.networkOf(computer);
    return [...this.songs.keys()].filter(
      (song) => !deletedSongs.has(song) && !unshared.has(song) && this.canGet(computer, song),
    );
  }

  deletionOn(computer: string): Deletion {
    return { day: this.day, witnesses: [computer, ...this.onlineOthersOf(computer).map(({ name }) => name)] };
  }

  /** Whether a computer still has to offer to undo a deletion. */
  isRecent({ day, witnesses }: Deletion, computer: string): boolean {
    return this.day - day < TRASH_DAYS && witnesses.includes(computer);
  }

  /** Records that a person or an accident has destroyed bytes, so that the product isn't blamed for it. */
  destroy(isDestroyed: (holding: Holding) => boolean): void {
    this.holdings = this.holdings.filter((holding) => !isDestroyed(holding));
  }

  /** Records that a computer's music disk is gone. That deletes no song, whatever takes the disk's place. */
  loseFiles(name: string): void {
    const files = this.originalsOn(name);
    const computer = this.computer(name);
    computer.lostSongs = [...new Set([...computer.lostSongs, ...files.map(({ song }) => song)])];
    this.destroy((holding) => files.includes(holding));
  }

  /** Deleting a file deletes its song, unless another computer of the network or a shared backup has a file of it too. */
  deleteFile(computer: string, song: string): void {
    const names = [computer, ...this.sharersOf(computer).map(({ name }) => name)];
    const isFile = (each: Holding): boolean => each.song === song && each.kind === 'original';
    this.destroy((each) => isFile(each) && names.includes(each.computer) && !each.backupDisk);
    if (this.holdings.some((each) => isFile(each) && each.backupDisk && each.isIntact)) return;
    const hasFile = ({ name }: Computer): boolean => this.originalsOn(name).some((other) => other.song === song);
    if (this.othersOf(computer).some(hasFile)) return;
    this.networkOf(computer).deletedSongs.set(song, { ...this.deletionOn(computer), mayGo: false, isEmptied: false });
  }

  damage(damaged: Holding): void {
    this.holdings = this.holdings.map((holding) => (holding === damaged ? { ...holding, isIntact: false } : holding));
    this.#unnoticedDamage.add(keyOf(damaged));
    damaged.backupDisk?.reportedSongs.delete(damaged.song);
  }

  /** A computer has been made to read these holdings, so their damage is no longer an excuse. */
  verified(holdings: readonly Holding[]): void {
    for (const holding of holdings) this.#unnoticedDamage.delete(keyOf(holding));
  }

  /** Whether a holding was damaged after it was last verified. */
  isDamageUnnoticed(holding: Holding): boolean {
    return !holding.isIntact && this.#unnoticedDamage.has(keyOf(holding));
  }

  seemsIntact(holding: Holding): boolean {
    return holding.isIntact || this.isDamageUnnoticed(holding);
  }

  /** Moves a computer. Its copies stay behind, and it may drop those whose original is safe in the old network. */
  move(name: string, network: number): void {
    const isSafeOriginal = (other: Holding): boolean =>
      other.kind === 'original' && other.computer !== name && this.isReachable(other, name);
    const safe = new Set(this.holdings.filter(isSafeOriginal).map(({ song }) => song));
    const { deletedSongs } = this.networkOf(name);
    for (const holding of this.holdings) {
      if (holding.computer !== name || holding.kind !== 'copy' || !this.isReachable(holding, name)) continue;
      if (safe.has(holding.song) || deletedSongs.has(holding.song)) this.#spares.add(keyOf(holding));
      // --bring takes a copy along without reading it.
      if (this.isDamageUnnoticed(holding)) this.#unnoticedDamage.add(keyOf({ ...holding, network }));
    }
    this.computer(name).network = network;
    if (this.othersOf(name).length === 0) this.networks[network] = emptyNetwork();
  }

  isSpare(holding: Holding): boolean {
    return this.#spares.has(keyOf(holding));
  }

  /** Follows the files that have appeared in music folders, whether a person or a restore put them there. */
  noticeFiles(holdings: readonly Holding[]): void {
    const originals = holdings.filter(({ kind }) => kind === 'original');
    for (const computer of this.online) {
      const files = originals.filter((holding) => holding.computer === computer.name);
      computer.lostSongs = computer.lostSongs.filter((song) => !files.some((file) => file.song === song));
    }
    for (const { song, computer } of originals) {
      this.song(song).owners.add(computer);
      this.networkOf(computer).deletedSongs.delete(song);
      this.networkOf(computer).unshared.delete(song);
    }
  }
}
