// The tree of shown folders. It is read from the registers when somebody first asks, so it works while a folder's
// computer is off. From then on it follows the registers, and catches up with the library on each use.
import { LRUCache } from 'lru-cache';
import { inTurns } from '../../../lib/async/in-turns.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { FileId, PeerId, SongId } from '../../../lib/ids.ts';
import { SHOWN_FOLDER_KEY } from '../../../lib/protocol/folder-registers.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { Replica } from '../../replication/replica.ts';
import type { RegisterChange } from '../../replication/transaction.ts';
import { type LibraryScope, scopeKey } from '../libraries.ts';
import { Directories, type Directory } from './directories.ts';
import { FolderView } from './folder-view.ts';
import { type ListedFile, listedIn, rowsInOrder } from './listing.ts';
import { wordsIfNone } from './name-search.ts';
import { mayHaveAny, type Piece, type PieceWithFiles, withFiles } from './piece.ts';

export interface FolderTreeOptions {
  readonly store: Pick<OperationStore, 'held' | 'registers'>;
  readonly replica: Pick<Replica, 'listen'>;
  readonly catalog: Pick<Catalog, 'forgotten' | 'soFar'>;
  /** Called when a register of the tree has changed. */
  readonly onChange: () => void;
}

export interface ShownPath {
  readonly computer: PeerId;
  readonly audio: SongId;
  readonly file: FileId;
  /** The id of the folder that the file is in. */
  readonly folder: string;
  /** The names below the music folder. The last is the file's. */
  readonly path: readonly string[];
}

const NO_ROWS: readonly number[] = [];
const PREFIX = SHOWN_FOLDER_KEY.prefix({});
/** Enough for the libraries and limits of a household. A view of some libraries keeps a number for each folder. */
const VIEWS_MAX = 8;

export class FolderTree {
  readonly #options: FolderTreeOptions;
  readonly #queue = new SerialQueue();
  readonly #views = new LRUCache<string, FolderView>({ max: VIEWS_MAX });
  #directories: Directories | undefined;
  /** The changes that arrive while the registers are being read. */
  #missed: RegisterChange[] | undefined;
  /** The version of the library that the directories' rows belong to. */
  #libraryVersion = 0;

  constructor(options: FolderTreeOptions) {
    this.#options = options;
    options.replica.listen({
      prefix: PREFIX,
      changed: (changes) => {
        for (const change of changes) {
          this.#missed?.push(change);
          this.#directories?.replace(change);
        }
        options.onChange();
      },
    });
  }

  /** Whether no computer shows anything. This is quicker than a view. */
  async isEmpty(): Promise<boolean> {
    return (await this.#queue.run(() => this.#load())).isEmpty;
  }

  /** The tree as it is now. Don't keep the view beyond one request. */
  view(scope?: LibraryScope): Promise<FolderView> {
    return this.#queue.run(async () => {
      const { catalog, store } = this.#options;
      const library = await catalog.soFar();
      const directories = await this.#load();
      await this.#catchUp(directories, library);

      const view = this.#views.get(scopeKey(scope)) ?? new FolderView(directories, { library, store, scope });
      this.#views.set(scopeKey(scope), view);
      return view;
    });
  }

  /** The shown paths of all files that have one of these audios. A cue track's audio is that of its image. */
  async pathsOf(audios: readonly SongId[]): Promise<ShownPath[]> {
    const directories = await this.#queue.run(() => this.#load());
    const wanted = new Set(audios);
    const mayHaveOne = mayHaveAny(wanted);

    const candidates = new Map<Piece, Directory>();
    for (const directory of directories.all())
      for (const piece of directory.pieces ?? []) if (mayHaveOne(piece)) candidates.set(piece, directory);

    const paths: ShownPath[] = [];
    for await (const { piece, files } of withFiles([...candidates.keys()], this.#options.store)) {
      const { id, path } = candidates.get(piece) as Directory;
      const above = path.map(({ name }) => name);
      for (const { name, song, file } of files)
        if (wanted.has(song))
          paths.push({ computer: piece.origin, audio: song, file, folder: id, path: [...above, name] });
    }
    return paths;
  }

  /** Reads the registers, at first and whenever a computer was forgotten or has returned. */
  async #load(): Promise<Directories> {
    const { store, catalog } = this.#options;
    if (this.#directories?.forgotten.join() === catalog.forgotten.join()) return this.#directories;

    const directories = new Directories(catalog.forgotten);
    this.#directories = undefined;
    this.#views.clear();
    this.#missed = [];
    try {
      for await (const operations of store.registers(PREFIX)) for (const each of operations) directories.add(each);
      for (const change of this.#missed) directories.replace(change);
    } finally {
      this.#missed = undefined;
    }
    return (this.#directories = directories);
  }

  /** Lists the directories again whose registers or songs have changed. */
  async #catchUp(directories: Directories, library: Library): Promise<void> {
    if (this.#libraryVersion === library.version && directories.stale.size === 0) return;
    this.#views.clear();
    if (this.#libraryVersion !== library.version && !directories.isEmpty) this.#markChanged(directories, library);
    this.#libraryVersion = library.version;

    // Directories that change meanwhile wait for the next request, or a long scan would keep this one waiting.
    const stale = [...directories.stale];
    directories.stale.clear();
    try {
      await this.#list(stale, library);
    } catch (error) {
      for (const directory of stale) directories.stale.add(directory);
      throw error;
    }
    directories.tidy();
  }

  async #list(directories: readonly Directory[], library: Library): Promise<void> {
    const counts = directories.map(({ pieces = [] }) => pieces.length);
    const reads = withFiles(
      directories.flatMap(({ pieces = [] }) => pieces),
      this.#options.store,
    );

    for (const [i, directory] of directories.entries()) {
      const listed: ListedFile[] = [];
      for (let left = counts[i] ?? 0; left > 0; left--) {
        const { piece, files } = (await reads.next()).value as PieceWithFiles;
        const some = listedIn(files, library);
        piece.words = wordsIfNone(some, library);
        listed.push(...some);
      }
      directory.rows = listed.length > 0 ? await inTurns(rowsInOrder(listed, library)) : NO_ROWS;
    }
  }

  #markChanged(directories: Directories, library: Library): void {
    const changes = library.changesSince(this.#libraryVersion);
    const rows = changes?.songs;
    const mayHaveOne = mayHaveAny(Array.from(rows ?? [], (row) => library.glanceAtRow(row).audio));
    // A song in another folder can decide whether this one holds its whole album.
    const isOnChangedAlbum = (row: number | undefined): boolean => {
      const album = row === undefined ? undefined : library.glanceAtRow(row).album?.of;
      return album !== undefined && changes?.albums.has(album) === true;
    };
    for (const directory of directories.all()) {
      const hasChanged = !rows || directory.rows.some((row) => rows.has(row)) || directory.pieces?.some(mayHaveOne);
      if (hasChanged || isOnChangedAlbum(directory.rows[0])) directories.stale.add(directory);
    }
  }
}
