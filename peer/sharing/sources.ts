// The machines that can be asked for the music that is wanted right now. The catalog says who holds it, the links say who of them can
// be reached. Readers are told when either changes.
import type { FileId, PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { playableFiles } from '../../storage/library/earlier-files.ts';
import type { Song } from '../../storage/library/song-view.ts';
import type { ChunkLink } from '../transport/paths.ts';
import { ANYWHERE, type Reach } from './reach.ts';
import type { Providers } from './requests.ts';

/** Machines that have all of a payload or a file, for each of a song. */
type Holders = ReadonlyMap<PayloadId | FileId, ReadonlySet<PeerId>>;

interface Wanted {
  users: number;
  song: Song;
  holders: Holders;
  /** Number of the latest read of the catalog that has ended. */
  read: number;
}

export interface SourcesOptions {
  readonly self: PeerId;
  /** How to ask a peer for music, if it can be asked. */
  readonly linkTo: (peer: PeerId) => ChunkLink | undefined;
  /** Song as the catalog has it now: the same object until something changes. */
  readonly songOf: (id: SongId) => Promise<Song | undefined>;
}

/** A song goes on to the cache for a while after its last reader has left. */
export const LINGER_MS: Millis = 30_000;

export class Sources implements Providers {
  readonly #options: SourcesOptions;
  /** Songs that somebody listens to. */
  readonly #wanted = new Map<SongId, Wanted>();
  readonly #given = new Set<{ readonly holders: Holders }>();
  #reads = 0;
  readonly #watchers = new Map<PayloadId | FileId, Set<() => void>>();

  constructor(options: SourcesOptions) {
    this.#options = options;
  }

  holdersOf(id: PayloadId | FileId): readonly ChunkLink[] {
    const links: ChunkLink[] = [];
    for (const { holders } of [...this.#wanted.values(), ...this.#given]) {
      for (const peer of holders.get(id) ?? []) {
        const link = peer === this.#options.self ? undefined : this.#options.linkTo(peer);
        if (link && !links.some((known) => known.peer === peer)) links.push(link);
      }
    }
    return links;
  }

  watch(id: PayloadId | FileId, changed: () => void): () => void {
    const watchers = this.#watchers.get(id) ?? new Set();
    this.#watchers.set(id, watchers.add(changed));
    return () => {
      if (watchers.delete(changed) && watchers.size === 0 && this.#watchers.get(id) === watchers) this.#watchers.delete(id);
    };
  }

  /** This peer itself, or one that can be asked. */
  reaches(peer: PeerId, reach: Reach = ANYWHERE): boolean {
    if (peer === this.#options.self) return true;
    const link = this.#options.linkTo(peer);
    return link !== undefined && reach.links([link]).length > 0;
  }

  /** Connections came or went. */
  changed(): void {
    this.#tell(this.#watchers.keys());
  }

  /** Follows what the catalog says of a song's holders, until the returned function is called. @param song as it was read, perhaps a while ago */
  want(song: Song, { lingers = true } = {}): () => void {
    const wanted = this.#wanted.get(song.id) ?? { users: 0, song, holders: holdersIn(song), read: 0 };
    wanted.users += 1;
    if (wanted.users === 1) {
      this.#wanted.set(song.id, wanted);
      // what cannot be read now is read when the catalog changes
      void this.#read(song.id).catch(() => {});
    }
    const letGo = (): void => {
      wanted.users -= 1;
      if (wanted.users === 0) this.#wanted.delete(song.id);
    };
    return lingers ? () => void setTimeout(letGo, LINGER_MS).unref() : letGo;
  }

  /** Names the holders of a file that the catalog may no longer list, until the returned function is called. */
  use(song: Pick<Song, 'files' | 'copies'>): () => void {
    const given = { holders: holdersIn(song) };
    this.#given.add(given);
    return () => void this.#given.delete(given);
  }

  /** The catalog has changed: who appears while a song plays may have to play it to its end. */
  async refresh(): Promise<void> {
    const failed = (await Promise.allSettled([...this.#wanted.keys()].map((id) => this.#read(id)))).find(({ status }) => status === 'rejected');
    if (failed !== undefined) throw (failed as PromiseRejectedResult).reason;
  }

  /** Most changes are of other songs: only who watches something of this one is told. */
  async #read(id: SongId): Promise<void> {
    const read = ++this.#reads;
    const song = await this.#options.songOf(id);
    const wanted = this.#wanted.get(id);
    // one that began earlier and ends later has old news
    if (song === undefined || wanted === undefined || read < wanted.read) return;
    wanted.read = read;
    if (wanted.song === song) return;
    const before = wanted.holders;
    wanted.song = song;
    wanted.holders = holdersIn(song);
    this.#tell(new Set([...before.keys(), ...wanted.holders.keys()]));
  }

  #tell(ids: Iterable<PayloadId | FileId>): void {
    // who is told may watch something else from then on
    for (const id of [...ids]) for (const changed of [...(this.#watchers.get(id) ?? [])]) changed();
  }
}

function holdersIn(song: Pick<Song, 'files' | 'earlier' | 'copies'>): Holders {
  const holders = new Map<PayloadId | FileId, Set<PeerId>>();
  const add = (id: PayloadId | FileId, peers: readonly PeerId[]): void => {
    const known = holders.get(id) ?? new Set();
    for (const peer of peers) known.add(peer);
    holders.set(id, known);
  };
  for (const { description, providers } of playableFiles(song)) {
    add(description.file, providers);
    add(description.payload, providers);
  }
  for (const [payload, some] of song.copies) add(payload, some.map(({ peer }) => peer));
  return holders;
}
