// All audio on this computer as one sequence: the originals by path, which is close to their order on the disk, and
// then the copies.
import type { RepairFailure } from '../../lib/api/recovery.ts';
import type { PayloadId, SongId } from '../../lib/ids.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { isDiskFault } from '../../storage/gate/presence.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { isFileError, type Pace } from '../../storage/files/read-hashes.ts';
import { isOriginal, type Original, type OriginalVerdict } from '../../storage/files/verify-original.ts';
import type { CachedCopies } from './cached-copies.ts';
import type { Originals } from './originals.ts';

const PATHS_AT_ONCE = 512;

export type Item =
  | { readonly kind: 'original'; readonly path: string }
  | { readonly kind: 'copy'; readonly payload: PayloadId };

/** `absent`: the item is not a song, or is no longer stored here. */
export type Verdict = OriginalVerdict | 'absent';

export interface StoredAudioOptions {
  readonly files: Pick<FileStore, 'get' | 'pathsAfter' | 'pathsOf'>;
  readonly originals: Pick<Originals, 'accept' | 'damaged' | 'verify'>;
  readonly repair: (file: Original, signal: AbortSignal) => Promise<'repaired' | RepairFailure>;
  /** The parts that belong to the current network. */
  readonly network: () => Promise<{
    readonly catalog: Pick<Catalog, 'complete' | 'recordings' | 'songs'>;
    readonly copies: CachedCopies;
  }>;
}

function verdictOfFailure(error: unknown): Verdict {
  if (!isFileError(error)) throw error;
  return isDiskFault(error) ? 'away' : 'unreadable';
}

export class StoredAudio {
  readonly #options: StoredAudioOptions;

  constructor(options: StoredAudioOptions) {
    this.#options = options;
  }

  /** All items that follow `last`, or all of them. */
  async *after(last?: Item): AsyncGenerator<Item> {
    const { files, network } = this.#options;
    for (let path = last?.kind === 'copy' ? undefined : (last?.path ?? ''); path !== undefined;) {
      const paths: string[] = await files.pathsAfter(path, PATHS_AT_ONCE);
      for (const each of paths) yield { kind: 'original', path: each };
      path = paths.at(-1);
    }
    for (const payload of (await network()).copies.payloads) {
      if (last?.kind !== 'copy' || payload > last.payload) yield { kind: 'copy', payload };
    }
  }

  async hasOriginals(): Promise<boolean> {
    return (await this.#options.files.pathsAfter('', 1)).length > 0;
  }

  /** The originals that are known to be damaged. */
  async damaged(): Promise<Item[]> {
    return (await this.#options.originals.damaged(Infinity)).files.map(({ path }) => ({ kind: 'original', path }));
  }

  /** The items that hold these songs, in any of their formats. */
  async ofSongs(ids: readonly SongId[]): Promise<Item[]> {
    const { catalog, copies } = await this.#options.network();
    await catalog.complete();
    const songs = await catalog.songs(ids.flatMap((id) => catalog.recordings.encodingsOf(id)));
    const payloads = new Set(songs.flatMap((song) => song?.files.map(({ description }) => description.payload) ?? []));
    const items: Item[] = [];
    for (const payload of payloads) {
      for (const { path } of await this.#options.files.pathsOf(payload)) items.push({ kind: 'original', path });
    }
    for (const payload of copies.payloads) if (payloads.has(payload)) items.push({ kind: 'copy', payload });
    return items;
  }

  /** @throws whatever `pace` throws */
  async verify(item: Item, pace: Pace): Promise<Verdict> {
    const { files, originals, network } = this.#options;
    if (item.kind === 'original') {
      const file = await files.get(item.path);
      return isOriginal(file) && !file.lostFrom ? originals.verify(file, pace) : 'absent';
    }
    return (await network()).copies.verify(item.payload, pace).catch(verdictOfFailure);
  }

  async replace(payload: PayloadId, signal: AbortSignal): Promise<Verdict | 'replaced'> {
    return (await this.#options.network()).copies.replace(payload, signal).catch(verdictOfFailure);
  }

  async repair(path: string, signal: AbortSignal): Promise<'repaired' | 'absent' | RepairFailure> {
    const { files, repair } = this.#options;
    const file = await files.get(path);
    return isOriginal(file) ? repair(file, signal) : 'absent';
  }

  async accept(path: string): Promise<'accepted' | 'absent' | 'unreadable'> {
    const { files, originals } = this.#options;
    const file = await files.get(path);
    if (!isOriginal(file)) return 'absent';
    return originals.accept(file).then(
      () => 'accepted',
      () => 'unreadable',
    );
  }

  async namesOf(item: Item): ReturnType<CachedCopies['namesOf']> {
    if (item.kind === 'copy') return (await this.#options.network()).copies.namesOf(item.payload);
    const { title = '', artist = '' } = (await this.#options.files.get(item.path))?.description?.tags ?? {};
    return { title, artist };
  }
}
