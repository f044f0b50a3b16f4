// The folders found by previous scans. A folder that is reachable by several paths is only listed under one of them,
// its owner.
import { dirname } from 'node:path';
import { type ArtistFile, type GuestFiles, guestFilesOf } from './artist-files.ts';
import { deviceOf, identityOf, type Place, type SeenFile, type SeenFolder, type StatOf } from './folder.ts';
import { FolderMap } from './folder-map.ts';
import type { IgnoreRules } from './ignore-rules.ts';
import type { LeftOut } from './left-out.ts';

/** The results of listing one folder. */
interface Findings {
  readonly files?: readonly SeenFile[];
  readonly isEmpty: boolean;
  readonly isExcluded: boolean;
  readonly leftOut: readonly LeftOut[];
  readonly unscanned: readonly string[];
  readonly playlists: readonly string[];
  readonly rules: IgnoreRules;
  readonly artistFiles: readonly ArtistFile[];
  /** Its own artist pictures, if it has no songs or subfolders. */
  readonly guestFiles?: readonly ArtistFile[];
}

/** A path to a folder that is listed under another. */
export interface SecondName extends SeenFolder {
  readonly owner: string;
}

export class KnownFolders {
  readonly #places = new FolderMap<Place>();
  /** Maps a folder's identity to its path. */
  readonly #owners = new Map<string, string>();
  /** Folders that the last scan couldn't read, with the reason. Their previous state is kept. */
  missing: ReadonlyMap<string, string> = new Map();
  /** The other folders that couldn't be read, with the reason. They only cause a warning. */
  refused: ReadonlyMap<string, string> = new Map();
  /** Folders that are watched although their files are not shared. */
  readonly #excluded = new Set<string>();
  readonly #empty = new Set<string>();
  /** The audio that a rule excludes, by the folder whose listing showed it. */
  readonly #leftOut = new Map<string, readonly LeftOut[]>();
  /** `Listing.unscanned` of each folder. */
  readonly unscanned = new Map<string, readonly string[]>();
  /** `Listing.playlists` of the folders that have any. */
  readonly playlists = new Map<string, readonly string[]>();
  /** By parent, the folders that weren't listed, because they belong to another path. */
  readonly secondNames = new Map<string, SecondName[]>();
  readonly #rules = new Map<string, IgnoreRules>();
  readonly #artistFiles = new Map<string, readonly ArtistFile[]>();
  readonly #guestFiles = new Map<string, readonly ArtistFile[]>();
  /** For each folder, one file of each device that a link or a mount leads to. */
  readonly #filesOnOtherDisks = new Map<string, ReadonlyMap<number, string>>();
  readonly #stat: StatOf;

  constructor(stat: StatOf) {
    this.#stat = stat;
  }

  get(path: string): Place | undefined {
    return this.#places.get(path);
  }

  add(place: Place, findings: Findings): void {
    const { files = [], isEmpty, isExcluded, leftOut, unscanned, playlists, rules, artistFiles, guestFiles } = findings;
    this.#disown(place.path);
    this.#places.set(place.path, place);

    if (isEmpty) this.#empty.add(place.path);
    if (leftOut.length > 0) this.#leftOut.set(place.path, leftOut);
    if (unscanned.length > 0) this.unscanned.set(place.path, unscanned);
    if (playlists.length > 0) this.playlists.set(place.path, playlists);
    if (rules.length > 0) this.#rules.set(place.path, rules);
    if (artistFiles.length > 0) this.#artistFiles.set(place.path, artistFiles);
    if (guestFiles?.length) this.#guestFiles.set(place.path, guestFiles);

    const homeDevice = Number(deviceOf(this.#musicFolderOf(place).identity));
    const elsewhere = files.filter(({ device }) => device !== homeDevice);
    if (elsewhere.length > 0)
      this.#filesOnOtherDisks.set(place.path, new Map(elsewhere.map(({ device, path }) => [device, path])));

    // Another path to an excluded folder may be shared.
    if (isExcluded) this.#excluded.add(place.path);
    else this.#owners.set(place.identity, place.path);
  }

  /** It is remembered until its parent is added again. */
  addSecondName(name: SecondName): void {
    this.secondNames.getOrInsert(dirname(name.path), []).push(name);
  }

  /** Forgets the second names whose owner is gone, excluded or another folder now. @returns whether there were any */
  dropOrphanedNames(): boolean {
    const hasOwner = ({ owner, identity }: SecondName): boolean =>
      this.#places.get(owner)?.identity === identity && !this.#excluded.has(owner);

    const outdated = [...this.secondNames].filter(([, names]) => !names.every(hasOwner));
    for (const [parent, names] of outdated) this.secondNames.set(parent, names.filter(hasOwner));
    return outdated.length > 0;
  }

  #musicFolderOf(place: Place): Place {
    const parent = this.#places.get(dirname(place.path));
    return parent && parent !== place ? this.#musicFolderOf(parent) : place;
  }

  isOnDeviceOfParent(path: string): boolean {
    const folder = this.#places.get(path);
    const parent = this.#places.get(dirname(path));
    return folder !== undefined && parent !== undefined && deviceOf(folder.identity) === deviceOf(parent.identity);
  }

  isExcluded(path: string): boolean {
    return this.#excluded.has(path);
  }

  /** Whether a folder has neither audio nor subfolders. */
  isEmpty(path: string): boolean {
    return this.#empty.has(path);
  }

  rulesIn(folder: string): IgnoreRules {
    return this.#rules.get(folder) ?? [];
  }

  /** Includes those of the folders above. */
  artistFilesOf(folder: string): readonly ArtistFile[] {
    return this.#artistFiles.get(folder) ?? [];
  }

  guestFiles(): GuestFiles | undefined {
    return guestFilesOf([...this.#guestFiles.values()].flat());
  }

  leftOut(): LeftOut[] {
    return [...this.#leftOut.values()].flat();
  }

  /** One file of each disk that is linked or mounted inside the music folders. */
  filesOnOtherDisks(): string[] {
    return [...new Map([...this.#filesOnOtherDisks.values()].flatMap((files) => [...files])).values()];
  }

  delete(path: string): void {
    this.#disown(path);
    this.#places.delete(path);
  }

  /** Forgets the findings of a folder, and its claim to its identity. */
  #disown(path: string): void {
    this.#excluded.delete(path);
    this.#empty.delete(path);

    this.#leftOut.delete(path);
    this.unscanned.delete(path);
    this.playlists.delete(path);
    this.secondNames.delete(path);
    this.#rules.delete(path);
    this.#guestFiles.delete(path);
    this.#artistFiles.delete(path);
    this.#filesOnOtherDisks.delete(path);

    const identity = this.#places.get(path)?.identity;
    if (identity !== undefined && this.#owners.get(identity) === path) this.#owners.delete(identity);
  }

  ownerOf(identity: string): string | undefined {
    return this.#owners.get(identity);
  }

  /** Whether the path still leads to the folder that was found there. */
  async isUnchanged(path: string): Promise<boolean> {
    const known = this.#places.get(path);
    return (
      known !== undefined &&
      (await this.#stat(path).then(
        (stats) => identityOf(stats) === known.identity,
        () => false,
      ))
    );
  }

  /** The folders directly below one, including missing ones. */
  childrenOf(folder: string): string[] {
    return [...this.#places.childrenOf(folder), ...[...this.missing.keys()].filter((path) => dirname(path) === folder)];
  }

  /** The known folders in these trees, or all of them. */
  paths(trees?: readonly string[]): string[] {
    return trees?.flatMap((tree) => this.#places.within(tree)) ?? this.#places.keys();
  }
}
