// Keeps the copies of a song that is no longer shared from reaching any computer but those that had its files.
//
// The computer that would send the bytes decides, because the requester may run any release. The rule outlasts the
// song's days in the trash, as its copies may. It ends when any computer shares the song again.
import { PeerError } from '../../../lib/errors.ts';
import type { FileId, PayloadId, PeerId, SongId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { StoredSongs } from '../../../storage/backup-disk/stored-songs.ts';
import type { FileName } from '../../../storage/cache/file-name.ts';
import type { NetworkCache } from '../../../storage/cache/network-cache.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import type { CompanionFiles } from '../../../storage/files/companion-files.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import {
  CHUNK_METHOD,
  COMPANION_METHOD,
  EDGE_METHOD,
  MANIFEST_METHOD,
  parseCompanionParams,
  parseEdgeParams,
  parsePayloadParams,
} from '../../sharing/requests.ts';
import { formerSharersIn } from './deleted-song.ts';
import { readDeletionRecords } from './stored-deletions.ts';

export interface WithheldSongsOptions {
  readonly catalog: Pick<Catalog, 'audiosOf' | 'complete' | 'current' | 'encoding' | 'holdingsOf' | 'library'>;
  readonly store: Pick<OperationStore, 'held'>;
  readonly cache: Pick<NetworkCache, 'chunks' | 'companions'>;
  readonly storedSongs: Pick<StoredSongs, 'backups'>;
  readonly machine: { readonly files: Pick<FileStore, 'pathsOfFile'> };
  readonly besideOriginals: Pick<CompanionFiles, 'read'>;
}

export class WithheldSongs {
  readonly #options: WithheldSongsOptions;

  constructor(options: WithheldSongsOptions) {
    this.#options = options;
  }

  /** Checks a request for bytes. Thumbnails and found covers pass, because they are only sent for the library's songs.
   *  @throws PeerError NOT_FOUND, BAD_MESSAGE */
  async check(method: string, params: unknown, asker: PeerId): Promise<void> {
    if (await this.#refuses(method, params, asker)) throw new PeerError('NOT_FOUND', 'that song is no longer shared');
  }

  /** Leaves out the names of files that other computers have stopped sharing, even if someone still shares the song. */
  async namesFor(
    asker: PeerId,
    copied: Pick<FileDescription, 'file' | 'payload'>,
    names: readonly FileName[],
  ): Promise<readonly FileName[]> {
    const { catalog } = this.#options;
    if (await this.#isWithheld(copied.payload, asker)) return [];

    const [song] = catalog.audiosOf(copied.payload);
    const records = (song ? await catalog.holdingsOf(song) : []).filter(
      ({ origin, description }) => description.isLeftOut && description.file === copied.file && origin !== asker,
    );
    return names.filter(({ computer }) => !records.some(({ origin }) => origin === computer));
  }

  /** Whether a picture has left the library with a song that is no longer shared. */
  async hasPicture(id: string): Promise<boolean> {
    const songs = this.#options.catalog.current?.formerSongsWithCover(id) ?? [];
    for (const song of songs) if (await this.#formerSharersOf(song)) return true;
    return false;
  }

  async #refuses(method: string, params: unknown, asker: PeerId): Promise<boolean> {
    if (method === COMPANION_METHOD) return this.#refusesCompanion(parseCompanionParams(params), asker);
    if (![MANIFEST_METHOD, CHUNK_METHOD, EDGE_METHOD].includes(method)) return false;

    // Without a copy, the request can only be answered from a file that this computer shares.
    const id = method === EDGE_METHOD ? parseEdgeParams(params).file : parsePayloadParams(params).payload;
    return (await this.#judge(this.#copiesOf(id), asker)) === 'withheld';
  }

  /** A cover or lyrics file is stored once for all of its songs, so it may be sent if any of them may. */
  async #refusesCompanion(
    { companion, file }: { readonly companion: string; readonly file: FileId },
    asker: PeerId,
  ): Promise<boolean> {
    const { machine, besideOriginals } = this.#options;
    const verdict = await this.#judge(this.#copiesWith(companion, file), asker);
    if (verdict === 'sendable') return false;
    if (verdict === 'withheld') return (await besideOriginals.read(companion, file)) === null;
    // It stays in memory for a while after this computer has stopped sharing its song.
    return (await machine.files.pathsOfFile(file)).length === 0;
  }

  async #judge(copies: Iterable<PayloadId>, asker: PeerId): Promise<'sendable' | 'withheld' | 'no-copy'> {
    let hasCopy = false;
    for (const payload of copies) {
      if (!(await this.#isWithheld(payload, asker))) return 'sendable';
      hasCopy = true;
    }
    return hasCopy ? 'withheld' : 'no-copy';
  }

  /** The payload with this id, or that of this file, once for each cache and backup disk that has it. */
  *#copiesOf(id: PayloadId | FileId): Generator<PayloadId> {
    const { cache, storedSongs } = this.#options;
    const cached = cache.chunks.has(id as PayloadId) ? (id as PayloadId) : cache.chunks.payloadOf(id as FileId);
    if (cached) yield cached;
    for (const { backup } of storedSongs.backups) for (const { payload } of backup.index.versionsOf(id)) yield payload;
  }

  /** The copies that a cover or lyrics file is stored with. The named file comes first, which nearly always saves the
   *  search through a backup disk's index. */
  *#copiesWith(companion: string, file: FileId): Generator<PayloadId> {
    const { cache, storedSongs } = this.#options;
    yield* cache.companions.songsWith(companion);

    for (const { backup } of storedSongs.backups) {
      const keys = backup.index.sidecarsWith(companion).map(({ key }) => key);
      const usesIt = ({ sidecars }: { readonly sidecars: readonly string[] }): boolean =>
        sidecars.some((key) => keys.includes(key));
      if (keys.length === 0) continue;

      for (const { payload } of backup.index.versionsOf(file).filter(usesIt)) yield payload;
      for (const { payload } of backup.index.songs.filter(usesIt)) yield payload;
    }
  }

  async #isWithheld(payload: PayloadId, asker: PeerId): Promise<boolean> {
    const { catalog } = this.#options;
    if (!catalog.current) {
      // Most songs have the id of their payload, so they can be played while the library is loading.
      if (await catalog.encoding(payload as string as SongId)) return false;
      await catalog.complete();
    }

    const [song] = catalog.audiosOf(payload);
    const sharers = song && (await this.#formerSharersOf(song));
    return sharers !== undefined && !sharers.includes(asker);
  }

  /** @returns undefined unless the song is no longer shared */
  async #formerSharersOf(song: SongId): Promise<readonly PeerId[] | undefined> {
    const { catalog, store } = this.#options;
    if (catalog.current?.entry(song)?.exists) return undefined;

    const library = await catalog.library();
    if (library.entry(song)?.exists) return undefined;
    const deleters = (await readDeletionRecords([song], library, store)).flatMap((record) => record.deleters);
    return formerSharersIn(await catalog.holdingsOf(song), deleters);
  }
}
