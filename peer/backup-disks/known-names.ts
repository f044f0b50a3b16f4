// The paths that songs should have on a backup disk. Other computers send theirs only once, after a copy has been
// announced, so they are kept in the database for the disks that are in a drawer.
import type { FileId, PeerId } from '../../lib/ids.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { type Database, section, type Section, written } from '../../storage/database.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Holding } from '../../storage/library/song-view.ts';
import type { HeldFile } from '../../storage/library/table/holder-table.ts';
import { mergeNames } from '../copies/names/label-contents.ts';
import { type CopiedFile, encodeNames, type NamedFile, parseNames } from '../copies/names/messages.ts';
import type { StoredNames } from '../copies/names/stored-names.ts';
import { readable } from '../user-data/base/merge.ts';

/** Reading all names in order takes as long as looking up this share of them. */
const BULK_SHARE = 0.2;

/** @param earlier the names that the disk has for the file */
export type NamesOf = (
  copied: CopiedFile,
  owners: readonly Holding<HeldFile>[],
  earlier: readonly FileName[],
) => Promise<FileName[]>;

export interface KnownNamesOptions {
  readonly self: PeerId;
  readonly database: Database;
  readonly catalog: Pick<Catalog, 'current'>;
  readonly storedNames: Pick<StoredNames, 'find' | 'own' | 'stored'>;
}

export class KnownNames {
  readonly #options: KnownNamesOptions;
  readonly #rows: Section;

  constructor(options: KnownNamesOptions) {
    this.#options = options;
    this.#rows = section(options.database, 'backup-names');
  }

  keep(files: readonly NamedFile[], owner: PeerId): Promise<void> {
    const rows = files.map(({ file, names }) => ({
      type: 'put' as const,
      key: `${file} ${owner}`,
      value: Buffer.from(encodeNames(names)),
    }));
    return written(this.#options.database, () => this.#rows.batch(rows));
  }

  /** Returns a function that looks up a file's names. `songs` is the number of songs that it will be asked about. */
  async lookUp(songs: number, signal: AbortSignal): Promise<NamesOf> {
    const {
      catalog,
      storedNames: { own },
    } = this.#options;
    const all = songs > BULK_SHARE * (catalog.current?.counts.ownSongs ?? 0) ? await own.all(signal) : undefined;
    return async (copied, owners, earlier) => {
      const names: FileName[] = [];
      for (const { origin, forgotten } of owners) {
        // A forgotten computer must not rename other computers' files. It may have been playing them from this very disk.
        if (forgotten && earlier.length > 0 && !earlier.some(({ computer }) => computer === origin)) continue;
        if (origin === this.#options.self) names.push(...(all?.get(copied.file) ?? (await own.of(copied.file))));
        else names.push(...(await this.#received(copied.file, origin)));
      }
      return names.length + earlier.length > 0
        ? mergeNames({ earlier, newNames: names, originals: owners })
        : this.#fromCopies(copied);
    };
  }

  /** The owner may never return, but the computers with copies have its names. */
  async #fromCopies(copied: CopiedFile): Promise<FileName[]> {
    const { catalog, storedNames } = this.#options;
    const stored = await storedNames.stored(copied).catch(() => []);
    if (stored.length > 0) return [...stored];

    const copiers = catalog.current?.holders.copiesOf(copied.payload).map(({ peer }) => peer) ?? [];
    return [...((await storedNames.find(copied, copiers).catch(() => undefined)) ?? [])];
  }

  async #received(file: FileId, owner: PeerId): Promise<FileName[]> {
    const row = await this.#rows.get(`${file} ${owner}`);
    return (row && readable(row, (value) => parseNames(Buffer.from(value).toString()))) ?? [];
  }
}
