// The library as the source of a restore: fetches the planned files from their copies.
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import { codeOf } from '../../lib/errors.ts';
import type { FileId, PeerId, SongId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { FileIds } from '../../lib/protocol/unreadable.ts';
import type { Backup } from '../../storage/backup-disk/backup.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { BookFolders } from './book-folders.ts';
import { ConnectedExtras } from './connected-extras.ts';
import type { Destination } from './destinations.ts';
import { pathText, type SongPath, songPathOf } from './file-names.ts';
import { NamedFolder } from './named-folder.ts';
import { needsDiscFolder, type NumberedDisc, numberedPathOf, unorderedSongs } from './numbered-names.ts';
import { shownName } from './outcome.ts';
import type { PartialNotes } from './partial-notes.ts';
import { Problems } from './problems.ts';
import { type CountedFile, type FileResult, type RestoreFile, type RestoreSource, totalsOf } from './restore-job.ts';
import { type Plan, type PlannedFile, type Readers, type Source, sourceOf } from './restore-plan.ts';
import { sidecarFactsOf, sidecarsBeside } from './sidecars.ts';
import { type Contents, type Place, removePartial } from './target-folder.ts';

export interface LibraryRestoreOptions {
  readonly plan: Plan;
  readonly to: string;
  readonly isShared: boolean;
  /** The file's path in a music folder, if any. Such a file is not written into a music folder again. */
  readonly findOriginal: (file: FileIds) => Promise<string | undefined>;
  /** The parts of the current session, which may change during a long restore. */
  readonly session: () => Promise<{
    readonly catalog: Pick<Catalog, 'holdingsOf' | 'library'>;
    readonly sharing: Readers;
    readonly backupDisks: { readonly connected: readonly { readonly backup: Backup }[] };
  }>;
  /** Only if stored names are used. Resolves to undefined if the computers that have the names don't answer. */
  readonly destinationsOf?: ((source: Source) => Promise<readonly Destination[] | undefined>) | undefined;
  readonly nameOf: (peer: PeerId) => string;
  readonly notes: PartialNotes;
}

/** A file whose source and path have been chosen. */
interface Task extends Place {
  readonly source: Source;
  /** The other paths from tags that an earlier restore may have chosen. */
  readonly others: readonly SongPath[];
  readonly signal: AbortSignal;
}

export const counted = ({ audio, bytes }: PlannedFile): CountedFile => ({ song: audio, bytes, isSong: true });

export class LibraryRestore implements RestoreSource {
  readonly folders: readonly string[];
  readonly problems = new Problems();
  readonly #options: LibraryRestoreOptions;
  readonly #totals: ReturnType<typeof totalsOf>;
  /** The files that were named after their tags, because their stored names are withheld. */
  readonly #namesWithheld = new Set<FileId>();
  readonly #targets = new Map<string, NamedFolder>();
  /** Paths are chosen one at a time, so that a repeated restore numbers files with one name in the same way. */
  readonly #placing = new SerialQueue();
  readonly #books = new BookFolders();
  /** The songs that their track numbers don't put in order, and whose names therefore begin with other numbers. */
  #unordered: ReadonlyMap<SongId, NumberedDisc> | undefined;
  #extras: ConnectedExtras | undefined;

  constructor(options: LibraryRestoreOptions, folders: readonly string[] = []) {
    this.#options = options;
    this.folders = folders;
    this.#totals = totalsOf(options.plan.files.map(counted));
  }

  get summary(): RestoreSource['summary'] {
    const { to, isShared } = this.#options;
    const namesWithheld = this.#namesWithheld.size;
    return { to, shared: isShared, ...this.#totals, ...(namesWithheld > 0 && { namesWithheld }) };
  }

  async list(signal: AbortSignal): Promise<RestoreFile[][]> {
    const { files } = this.#options.plan;
    const backups = (await this.#options.session()).backupDisks.connected.map(({ backup }) => backup);
    this.#extras = new ConnectedExtras({ backups, songBytes: this.summary.bytes, problems: this.problems, signal });

    const songs = files.map((file) => ({ ...counted(file), restore: () => this.#restore(file, signal) }));
    return [songs, this.#extras.postponed];
  }

  #target(root: string): NamedFolder {
    const { destinationsOf, notes } = this.#options;
    const followsLinks = !destinationsOf;
    return this.#targets.getOrInsertComputed(root, () => new NamedFolder(root, this.problems, { followsLinks, notes }));
  }

  async #sourceOf(planned: PlannedFile): Promise<Source | undefined> {
    const { plan, session } = this.#options;
    return planned.source ?? sourceOf(planned, plan, (await session()).catalog);
  }

  /** The song's path from its tags, and then the one that an earlier restore may have chosen. They differ in whether
   *  the name begins with the numbers of the original name (see numbered-names.ts). Release 0.8 never put those first,
   *  and whether they are needed can change with the rest of the album. */
  async #pathsOf({ audio }: PlannedFile, source: Source): Promise<[SongPath, ...SongPath[]]> {
    const { plan, session } = this.#options;
    const fromTags = songPathOf({ ...source.planned, suffix: source.description.suffix }, source.cueTracks);
    if (source.cueTracks.length > 0) return [fromTags];

    this.#unordered ??= unorderedSongs(plan, await (await session()).catalog.library());
    const disc = this.#unordered.get(audio);
    const numbered = numberedPathOf(fromTags, source.planned, disc ?? { numbersMax: 0 });

    // `#unordered` lacks the songs that are on no album or belong to a previous network, so their own tags decide.
    const isUnordered = disc !== undefined || source.planned.tags.track === 0 || needsDiscFolder(source.planned);
    // The date in an episode's name counts for more than its track number.
    const mayHaveDate = fromTags.shelf === 'Podcasts' && source.planned.details.nameNumbers !== undefined;
    return isUnordered || mayHaveDate ? [numbered, fromTags] : [fromTags, numbered];
  }

  async #place(planned: PlannedFile, signal: AbortSignal): Promise<Task | undefined> {
    const source = await this.#sourceOf(planned);
    if (!source) return undefined;

    const paths = await this.#pathsOf(planned, source);
    const name = this.#books.place(paths[0], source.planned);
    // Releases up to 0.9 restored books like music.
    const asMusic = name.shelf ? paths.map((path) => ({ ...path, shelf: undefined })) : [];
    const others = [...paths.slice(1).map((path) => this.#books.place(path, source.planned)), ...asMusic];
    const place = this.#options.destinationsOf
      ? { path: pathText(name), exists: false }
      : await this.#target(this.#options.to).reserve(name, source.description, others);
    return place && { ...place, source, others, signal };
  }

  async #restore(planned: PlannedFile, signal: AbortSignal): Promise<FileResult> {
    const { isShared, findOriginal } = this.#options;
    const task = await this.#placing.run(() => this.#place(planned, signal));
    if (!task) return 'missing';

    const original = isShared && !task.exists && (await findOriginal(task.source.description));
    if (original) return removePartial(original).then(() => 'existing');
    return (await this.#fetch(task)) ?? (() => this.#retry(planned, task));
  }

  async #retry(planned: PlannedFile, first: Task): Promise<FileResult> {
    // Copies may have been made since the first try.
    const source = await this.#sourceOf(planned);
    const task = source?.description.file === first.source.description.file ? { ...first, source } : first;
    return (await this.#fetch(task)) ?? this.#leaveOut(task, task.source.readers ? 'no-copy' : 'offline');
  }

  /** @returns undefined if the computers that have a copy could not be reached */
  async #fetch(task: Task): Promise<FileResult | undefined> {
    const { source, exists } = task;
    const { to, session, destinationsOf } = this.#options;
    const readers = source.readers ?? (await session()).sharing;
    if (!exists && source.providers.length === 0) return this.#leaveOut(task, 'no-copy');
    if (!exists && !source.providers.some((peer) => readers.sources.reaches(peer))) return undefined;

    const destinations = destinationsOf ? await destinationsOf(source) : [{ root: to }];
    if (!destinations) return undefined;
    if (destinations.length === 0) return this.#leaveOut(task, 'elsewhere');

    const release = readers.sources.use(source);
    try {
      const places: (Place | undefined)[] = [];
      for (const destination of destinations) places.push(await this.#write(task, readers, destination));
      if (places.includes(undefined)) return 'missing';
      return places.every((place) => place?.exists) ? 'existing' : 'restored';
    } catch (error) {
      if (codeOf(error) === 'SONG_UNAVAILABLE') return undefined;
      throw error;
    } finally {
      release();
    }
  }

  async #write(task: Task, readers: Readers, { root, name, isWithheld }: Destination): Promise<Place | undefined> {
    const { source, signal } = task;
    const { description: file, planned } = source;
    const { changedMs } = name ?? file.details;
    const target = this.#target(root);
    const open = (): Contents => readers.files.open({ file, start: 0, end: sizeOf(file), isUncached: true, signal });

    const read = (id: string): Promise<Uint8Array> => readers.companions.read(id, planned, signal);
    const putSidecars = (path: string): Promise<void> =>
      target.putSidecars(sidecarsBeside(path, { ...sidecarFactsOf(source), name }, read), 'no-copy');

    // A restore that uses stored names has reserved no path for a song that turns out to have none.
    const isUnreserved = this.#options.destinationsOf !== undefined && !name;
    const found = task.exists ? task : await target.findEarlier(isUnreserved ? task.others : [], file);
    if (name) await this.#extras?.putBeside(name, root, target);

    // The song appears last, because the next run of an interrupted restore skips the songs that the library has.
    const from = { open, changedMs, whenWritten: putSidecars };
    const place = found ?? (await target.put(name?.path ?? task.path, file, from));
    if (!place) return undefined;

    if (place.exists) await putSidecars(place.path);
    if (isWithheld) this.#namesWithheld.add(planned.file);
    if (file.file !== planned.file) this.problems.add(place.path, 'other-tags');
    return place;
  }

  #leaveOut({ source, path }: Task, reason: 'no-copy' | 'offline' | 'elsewhere'): FileResult {
    const computers = reason === 'offline' ? source.providers.map((peer) => shownName(this.#options, peer)) : [];
    this.problems.add(path, reason, { computers });
    return 'missing';
  }
}
