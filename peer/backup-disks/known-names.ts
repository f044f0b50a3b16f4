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

export interface KnownNamesOptions {
  readonly self: PeerId;
  readonly database: Database;
  readonly catalog: Pick<Catalog, 'current'>;
  readonly storedNames: Pick<StoredNames, 'find' | 'own'>;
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

  /** @param earlier the names that the disk has for it */
  async of(
    copied: CopiedFile,
    owners: readonly Holding<HeldFile>[],
    earlier: readonly FileName[],
  ): Promise<FileName[]> {
    const { self, catalog, storedNames } = this.#options;
    const { file, payload } = copied;
    const names: FileName[] = [];
    for (const { origin } of owners)
      names.push(...(await (origin === self ? storedNames.own.of(file) : this.#received(file, origin))));
    if (names.length + earlier.length > 0) return mergeNames({ earlier, newNames: names, originals: owners });
    // The owner may never return, but the computers with copies have its names.
    const copiers = catalog.current?.holders.copiesOf(payload).map(({ peer }) => peer) ?? [];
    return [...((await storedNames.find(copied, copiers).catch(() => undefined)) ?? [])];
  }

  async #received(file: FileId, owner: PeerId): Promise<FileName[]> {
    const row = await this.#rows.get(`${file} ${owner}`);
    return (row && readable(row, (value) => parseNames(Buffer.from(value).toString()))) ?? [];
  }
}
