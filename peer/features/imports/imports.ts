// Holds the imports that are under way on this computer, and undoes past ones. Only one import or undo runs at a time.
import { LRUCache } from 'lru-cache';
import type { UndoneImportJson } from '../../../lib/api/imports.ts';
import { PeerError } from '../../../lib/errors.ts';
import { IMPORT_FILE_BYTES_MAX } from '../../../lib/limits.ts';
import { tidy } from '../../../lib/music/playlist-syntax.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { Millis } from '../../../lib/time.ts';
import { readFile } from '../../../storage/gate/fs.ts';
import type { Upload, Uploads } from '../../../storage/files/import-files.ts';
import type { NamedProfile, Profile } from '../../user-data/base/profile.ts';
import { copyOf, isFollowable } from './following/file-ref.ts';
import type { Import, ImportOptions } from './import.ts';
import type { FormatRecord } from './readers/records.ts';
import { Undo } from './undo.ts';

export interface ImportsOptions extends Omit<ImportOptions, 'queue'> {
  readonly uploads: Uploads;
  /** The playlists and rating tags in this computer's music folders. */
  readonly folderRecords: () => AsyncIterable<FormatRecord>;
}

const KEPT_MS: Millis = 30 * 60_000;
/** A large import takes some 50 MB until it expires. */
const IMPORTS_MAX = 4;

/** Adds the hashes by which an uploaded playlist file can be found in the music folders. */
async function* withCopy(
  records: AsyncIterable<FormatRecord>,
  { path, name }: { readonly path: string; readonly name: string },
): AsyncGenerator<FormatRecord> {
  for await (const one of records) {
    const { format, record } = one;
    if (record.type !== 'playlist' || format !== 'Playlist file') yield one;
    else yield { ...one, record: { ...record, file: { copy: copyOf(name, await readFile(path)) } } };
  }
}

export class Imports {
  readonly #options: ImportsOptions;
  readonly #imports = new LRUCache<string, Import>({
    max: IMPORTS_MAX,
    ttl: KEPT_MS,
    ttlAutopurge: true,
    updateAgeOnGet: true,
  });
  /** Two imports of the same plays at once would not see each other's writes. */
  readonly #queue = new SerialQueue();

  constructor(options: ImportsOptions) {
    this.#options = options;
  }

  async create(who: NamedProfile): Promise<Import> {
    // Most runs import nothing, so a start doesn't load the code that plans an import.
    const { Import } = await import('./import.ts');
    const created = new Import(who, { ...this.#options, queue: this.#queue });
    this.#imports.set(created.id, created);
    return created;
  }

  /** @throws PeerError NOT_FOUND */
  get(id: string): Import {
    const found = this.#imports.get(id);
    if (found === undefined) throw new PeerError('NOT_FOUND', 'this import has expired; choose the files again');
    return found;
  }

  /** @param isAllowed whether the caller may undo a person's imports
   *  @throws PeerError NOT_FOUND, the same for someone else's import as for one that doesn't exist */
  undo(id: string, isAllowed: (profile: Profile) => boolean): Promise<UndoneImportJson> {
    return this.#queue.run(async () => {
      const { people } = await this.#options.target();
      const past = people.imports.all().find((one) => one.id === id && isAllowed(one.profile));
      if (!past) throw new PeerError('NOT_FOUND', 'there is no such import; it may have been undone already');
      return people.imports.inTurn(past.profile, async () => {
        const parts = await people.imports.partsOf(past.profile);
        return new Undo({ people, past, parts, match: this.#options.match }).run();
      });
    });
  }

  addFolders(target: Import): Promise<void> {
    return target.add('Music folders', this.#options.folderRecords());
  }

  /** The file is only on the disk while it is read. A ZIP archive can't be read as it arrives.
   *  @throws PeerError BAD_FILE, DISK_FULL, TOO_LARGE, UNSUPPORTED */
  async upload(target: Import, upload: Upload): Promise<void> {
    const name = tidy(upload.name.split(/[\\/]/).at(-1) as string);
    await this.#options.uploads.receive({ ...upload, name }, IMPORT_FILE_BYTES_MAX, async (path) => {
      // The readers and their libraries are only loaded when they are needed.
      const { readExport } = await import('./read-export.ts');
      const records = readExport({ path, name });
      await target.add(name, isFollowable(name) ? withCopy(records, { path, name }) : records);
    });
  }
}
