// Decides whether cached audio may be deleted: for space, when the trash is emptied, and after leaving a network.
// Audio that may exist nowhere else only goes if a person deleted its song. judge.ts ranks the holders of a song, and
// moving a cache to another folder or key deletes nothing (storage/cache/move-caches.ts).
//
// A full cache evicts in this order: songs with enough copies elsewhere, deleted songs with another copy or encoding,
// spares of songs that are on enough computers, other deleted songs, spare copies of ordinary songs, and spare copies
// of liked, listed or played songs. A new spare only evicts songs of an earlier class. The last copy of a deleted song
// stays for as long as it is in the trash if the song is liked or listed. Otherwise it gives way after 7 days, but only
// to a pin, a song's first spare or a lower limit. The same goes, after an hour, for audio that no computer describes.
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { LAST_COPY_KEPT_MS } from '../../lib/limits.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Fate } from '../../storage/cache/other-caches.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { type Holders, type Holding, isFile, machinesOf } from '../../storage/library/song-view.ts';
import { type Worth, worthOf } from './judge.ts';
import type { Keeping } from './keeping.ts';
import { isForeign } from './holders/lans.ts';
import type { Machines } from './machines.ts';
import { hasOnlyMounts, isSpareNeeded, type View } from './protection/rule.ts';
import type { Trash } from './trash/trash.ts';

export interface RetentionOptions {
  readonly self: PeerId;
  readonly catalog: Pick<Catalog, 'current'>;
  readonly cache: Pick<ChunkCache, 'complete' | 'delete'>;
  readonly machines: Pick<Machines, 'isExpected' | 'isDistant' | 'stays'>;
  readonly keeping: Pick<Keeping, 'holdersOf' | 'judge' | 'songOf'>;
  readonly trash: Pick<Trash, 'ageOf' | 'hasWipedTags'>;
  readonly present: View;
  /** The target number of computers for each song. */
  readonly wanted: () => number;
  readonly isPinned: (payload: PayloadId) => boolean;
  /** The weight of each song that anyone has liked, listed or played. */
  readonly favourites: () => ReadonlyMap<SongId, number>;
  readonly isLikedOrListed: (audio: SongId) => boolean;
  /** Whether a computer follows these rules. Releases before 0.4 evict any deleted song for a spare copy. */
  readonly keepsLastCopies: (peer: PeerId) => boolean;
  /** Whether files that this computer has announced may be gone from its music folders. */
  readonly mayLackOriginals: () => boolean;
  readonly fullCopy: () => boolean;
  readonly offsiteRate: () => number | undefined;
}

/** The library has no other encoding of this deleted audio, or of one of its cue tracks. */
function hasVanished(library: Library, audio: SongId): boolean {
  const entries = library.entriesOf(audio);
  const tracks = entries.filter((entry) => entry.is('cueTrack'));
  return (tracks.length > 0 ? tracks : entries).some(({ id }) => !library.recordings.playable(id));
}

export class Retention {
  readonly #options: RetentionOptions;
  readonly #spares = new Map<Holders, boolean>();

  constructor(options: RetentionOptions) {
    this.#options = options;
  }

  /** The eviction class of a cached song. @param incoming the song that needs the space, if there is one */
  readonly judge = (payload: PayloadId, incoming?: PayloadId): Worth => {
    const { keeping, isPinned, favourites } = this.#options;
    if (isPinned(payload)) return 'last';
    const worth = keeping.judge(payload);
    if (this.#outlastsMounts(payload)) return 'last';
    if (worth === 'wanted') return favourites().has(keeping.songOf(payload)) ? 'wanted' : 'ordinary';
    if (worth === 'free') {
      const surplus = this.#judgeSurplus(payload);
      if (surplus !== 'free') return surplus;
      if (this.#options.trash.hasWipedTags(payload)) return 'trash';
      return this.#isSpare(payload) ? 'spare' : 'free';
    }
    if (worth !== 'trash') return worth;
    const deleted = this.#judgeDeleted(payload);
    return deleted === 'trash' && incoming && !this.#mayEvictTrash(incoming) ? 'last' : deleted;
  };

  /** Whether this is the last copy of a deleted song, and would be evicted if a song in the library needed a spare. */
  isAtRisk(payload: PayloadId): boolean {
    return this.#options.trash.ageOf(payload) !== undefined && this.judge(payload) === 'trash';
  }

  /** Deletes a copy because a person emptied the trash, unless a song in the library still uses it. */
  async discard(payload: PayloadId): Promise<void> {
    const { catalog, cache } = this.#options;
    const library = catalog.current;
    if (library?.holders.audiosOf(payload).every((audio) => !library.entry(audio)?.exists)) await cache.delete(payload);
  }

  /** Deletes a spare that another computer's copy has replaced, unless it is kept for any other reason. */
  async giveUp(payload: PayloadId): Promise<void> {
    if (['free', 'spare'].includes(this.judge(payload))) await this.#options.cache.delete(payload);
  }

  #outlastsMounts(payload: PayloadId): boolean {
    const { self, keeping, present } = this.#options;
    const holders = keeping.holdersOf(payload);
    return holders !== undefined && holders.copiers.includes(self) && hasOnlyMounts(holders, present);
  }

  #isSpare(payload: PayloadId): boolean {
    const { self, keeping, present, wanted } = this.#options;
    const holders = keeping.holdersOf(payload);
    if (!holders || wanted() < 2) return false;
    // The cache judges all of its songs in one go, and they have few combinations of holders.
    if (this.#spares.size === 0) queueMicrotask(() => this.#spares.clear());
    const isNeeded = this.#spares.get(holders) ?? isSpareNeeded(self, holders, present);
    this.#spares.set(holders, isNeeded);
    return isNeeded;
  }

  /** Judges a song that, going by the registers, has enough holders without this copy. */
  #judgeSurplus(payload: PayloadId): Worth {
    const { self, catalog, cache, machines, keeping, fullCopy, offsiteRate, mayLackOriginals } = this.#options;
    if (!fullCopy() && offsiteRate() === undefined && !mayLackOriginals()) return 'free';
    const entry = catalog.current?.entry(keeping.songOf(payload));
    if (!entry?.exists) return 'free';
    if (mayLackOriginals() && entry.holders.owners.includes(self) && cache.complete(payload)) return 'last';
    if (!entry.holders.copiers.includes(self)) return 'free';
    // A full copy on a disk that is too small would otherwise keep evicting one song to fetch another.
    if (fullCopy()) return entry.is('own') ? 'free' : 'ordinary';
    return offsiteRate() !== undefined && isForeign(entry.holders, machines) ? 'ordinary' : 'free';
  }

  #judgeDeleted(payload: PayloadId): Worth {
    const { self, catalog, machines, trash, isLikedOrListed, keepsLastCopies } = this.#options;
    const library = catalog.current;
    if (!library) return 'last';
    const [audio] = library.holders.audiosOf(payload);
    // No computer describes this audio, so only `restore --from` can use it.
    if (audio === undefined) return 'trash';
    const copiers = library.holders.copiesOf(payload).flatMap(({ peer, files }) => (files.length > 0 ? peer : []));
    const stays = (peer: PeerId): boolean => machines.stays(peer) && (peer === self || keepsLastCopies(peer));
    const isLast = worthOf({ self, complete: true, owners: [], copiers, stays, wanted: 1 }) === 'last';
    if (!isLast || !hasVanished(library, audio)) return 'redundantTrash';
    return (trash.ageOf(payload) ?? 0) < LAST_COPY_KEPT_MS || isLikedOrListed(audio) ? 'last' : 'trash';
  }

  /** Only a pin, or the first spare copy of a song, is worth the last copy of a deleted one. */
  #mayEvictTrash(incoming: PayloadId): boolean {
    const { self, catalog, machines, isPinned } = this.#options;
    const library = catalog.current;
    const [audio] = library?.holders.audiosOf(incoming) ?? [];
    const entry = audio && library?.entry(audio);
    if (!entry?.exists) return false;
    const others = [...machinesOf(entry.holders)].filter((peer) => peer !== self && machines.isExpected(peer));
    return isPinned(incoming) || others.length <= 1;
  }
}

export interface FormerCopy {
  readonly isComplete: boolean;
  /** Everything that was known about its audio when this computer left the network. */
  readonly holdings: readonly Holding[];
  /** Whether its computer had reported that it couldn't read a file. */
  readonly isUnreadable: (holding: Holding) => boolean;
  /** The computers that were staying, and had just confirmed that they could read their music folders. */
  readonly confirmed: ReadonlySet<PeerId>;
  /** Whether this computer also has it as a file, or in the cache of its current network. */
  readonly isElsewhereHere: boolean;
}

/** Decides what may become of a copy in the cache of a network that this computer has left. */
export function fateAfterLeaving(copy: FormerCopy): Fate {
  const { isComplete, holdings, isUnreadable, confirmed, isElsewhereHere } = copy;
  if (!isComplete || isElsewhereHere) return 'spare';
  const originals = holdings.filter(isFile);
  if (originals.length === 0) return holdings.length > 0 ? 'deleted' : 'keep';
  return originals.some((holding) => confirmed.has(holding.origin) && !isUnreadable(holding)) ? 'spare' : 'keep';
}
