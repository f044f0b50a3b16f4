// Lists the folders that a full look is about to visit, many at a time, because a trip to the worker costs several times
// as much as listing an album. The look still visits them one by one, and decides everything itself.
import { hasBackupName } from '../../disks/backup-root.ts';
import { deviceOf, type Listing, type Place, type SeenFolder } from './folder.ts';
import type { FolderLister } from './folder-lister.ts';
import type { KnownFolders } from './known-folders.ts';
import type { KnownMounts } from './known-mounts.ts';

/** The subfolders of one folder that are listed together. */
export const SIBLINGS_AHEAD = 32;
/** Artists, albums and discs. */
const LEVELS_MAX = 3;
const FOLDERS_PER_LEVEL_MAX = 256;

interface ListAheadOptions {
  readonly lister: Pick<FolderLister, 'forget' | 'isInBulk' | 'listAhead'>;
  readonly folders: KnownFolders;
  readonly mounts: KnownMounts;
  /** As `FolderLookOptions.onFolder`. */
  readonly watch: (place: Place) => unknown;
}

/** Whether the look is sure to enter all subfolders, unless a rule from above keeps it out. */
const isOpen = (listing: Partial<Listing> | undefined): listing is Partial<Listing> =>
  listing !== undefined && !listing.exclusion && !listing.ignoreFiles?.length;

export class ListAhead {
  readonly #options: ListAheadOptions;
  /** The folders that were asked for and not yet visited, and whether `watch` was called for each. */
  readonly #asked = new Map<string, boolean>();

  constructor(options: ListAheadOptions) {
    this.#options = options;
  }

  /** @param siblings subfolders of `parent` that the look will visit next
   *  @param isDeep whether no rule of `parent` can leave out the folders below them */
  async list(parent: Place, siblings: readonly SeenFolder[], { isDeep }: { readonly isDeep: boolean }): Promise<void> {
    const { lister, folders, watch } = this.#options;
    if (!lister.isInBulk || hasBackupName(parent.path)) return;

    let level = siblings;
    for (let depth = 0; depth < (isDeep ? LEVELS_MAX : 1); depth++) {
      const places = level
        .filter((folder) => !this.#asked.has(folder.path) && this.#isPlain(folder, parent))
        .slice(0, FOLDERS_PER_LEVEL_MAX)
        .map(({ path, identity }) => ({ path, identity, disk: parent.disk }));
      if (places.length === 0) return;

      // A folder is watched before it is listed, so that no change is missed.
      for (const place of places) {
        const isNew = !folders.get(place.path);
        this.#asked.set(place.path, isNew);
        if (isNew) await watch(place);
      }

      const listings = await lister.listAhead(places);
      level = places.flatMap(({ path }, i) =>
        isOpen(listings[i]) && !hasBackupName(path) ? (listings[i].folders ?? []) : [],
      );
    }
  }

  /** Call this when the look visits a folder. @returns whether it still has to be watched */
  enter(path: string, { isNew }: { readonly isNew: boolean }): boolean {
    const needsWatch = isNew && !this.#asked.get(path);
    this.#asked.delete(path);
    if (needsWatch) this.#options.lister.forget(path);
    return needsWatch;
  }

  /** Links and mounts may hang, and a folder with two paths is only visited under one. */
  #isPlain({ path, identity, link }: SeenFolder, parent: Place): boolean {
    const owner = this.#options.folders.ownerOf(identity) ?? path;
    const isMount = this.#options.mounts.has(path) || deviceOf(identity) !== deviceOf(parent.identity);
    return !link && !isMount && owner === path;
  }
}
