// Runs an import: collects files, matches their songs, and previews or writes the result in the background. It also
// writes a record of what it contained, in several parts, by which it can be undone.
import { setImmediate } from 'node:timers/promises';
import type { ImportJson } from '../../../lib/api/imports.ts';
import { TOP_ALBUMS } from '../../../lib/user-data/wishlist-summary.ts';
import { messageOf, PeerError } from '../../../lib/errors.ts';
import { randomId, type SongId } from '../../../lib/ids.ts';
import { importCounts } from '../../../lib/user-data/import-counts.ts';
import { tidy } from '../../../lib/music/playlist-syntax.ts';
import type { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import { Batches } from '../../user-data/imports/batches.ts';
import type { Entry } from '../../user-data/imports/entries.ts';
import { ImportedPlays } from '../../user-data/imported-plays.ts';
import { partChanges } from '../../user-data/imports/past-imports.ts';
import { artistsByName } from '../../user-data/playlists/files/artist-names.ts';
import type { PlaylistEntry } from '../../user-data/playlists/files/entries.ts';
import { foundFew } from '../../user-data/playlists/files/read.ts';
import type { NamedProfile } from '../../user-data/base/profile.ts';
import { markOwnedAlbums } from '../wishlist/owned-albums.ts';
import { missingItems, readMissingMusic, wishlistPage } from '../wishlist/wishlists.ts';
import { repeatsAlbum } from './album-playlists.ts';
import { Collection } from './collected.ts';
import { followLists } from './follow-step.ts';
import type { FollowedFiles } from './followed-files.ts';
import { Plan } from './plan.ts';
import type { FormatRecord } from './readers/records.ts';
import { readRecordedMarks } from './recorded-marks.ts';
import type { PlanOptions, Step } from './step.ts';
import { addingTo } from './wishlist-steps.ts';

export interface ImportOptions {
  /** Waits until the whole library is known, since a song that isn't known yet would count as missing. */
  readonly target: () => Promise<Pick<PlanOptions, 'people' | 'library'>>;
  readonly match: (songs: readonly PlaylistEntry[]) => Promise<readonly (SongId | undefined)[]>;
  readonly follow: FollowedFiles['follow'];
  readonly isScanning: () => boolean;
  readonly wall: () => WallClock;
  readonly queue: SerialQueue;
}

/** The matcher goes through this computer's paths once for each batch. */
const MATCHED_AT_ONCE = 5_000;
/** Steps of a plan before other work gets its turn: a few milliseconds. */
const STEPS_PER_TURN = 100;
/** Every part of an import's record repeats these file names. */
const FILES_NAMED = 3;
const FILE_NAME_CHARACTERS = 100;

export class Import {
  readonly id: string = randomId();
  readonly who: NamedProfile;
  readonly #options: ImportOptions;
  #collection = new Collection();
  /** The paths of playlist files that were left out because they only repeat an album. */
  readonly #albumFiles = new Set<string>();
  /** The library's song for each matched key of the collection. Matching takes most of the time, so the result of a
   *  preview is kept, unless a scan was still adding songs. */
  #matches: Map<string, SongId> | undefined;
  #status: Omit<ImportJson, 'id' | 'profile'> = {
    state: 'open',
    files: [],
    done: 0,
    total: 0,
    summary: null,
    error: null,
    acknowledged: null,
  };

  constructor(who: NamedProfile, options: ImportOptions) {
    this.who = who;
    this.#options = options;
  }

  toJson(): ImportJson {
    return { id: this.id, profile: this.who.name, ...this.#status };
  }

  /** Adds all of a file's records, or none of them. @throws PeerError */
  async add(name: string, records: AsyncIterable<FormatRecord>): Promise<void> {
    // The file is collected separately, so that an error halfway through leaves the import as it was.
    const file = new Collection();
    const formats = new Set<string>();
    const guesses = new Map<string, FormatRecord>();
    const now = Math.round(this.#options.wall());
    let count = 0;

    for await (const record of records) {
      file.add(record, now);
      // These records are not imported, so they count towards neither the file's size nor its formats.
      if (['leftOut', 'droppedDate', 'unsureText', 'podcast'].includes(record.record.type)) continue;
      formats.add(record.format);
      if (record.guessedFile !== undefined) guesses.set(record.guessedFile, record);
      count += 1;
    }
    const guessed = Array.from(guesses, ([inner, { format, headings }]) => ({ name: tidy(inner), format, headings }));

    this.#checkIdle();
    this.#collection.merge(file);
    this.#matches = undefined;
    this.#set({
      state: 'open',
      summary: null,
      files: [
        ...this.#status.files,
        { name, formats: [...formats], records: count, ...(guessed.length > 0 && { guessed }) },
      ],
    });
  }

  /** @param options.follows whether playlist files in music folders are followed instead of copied
   *  @throws PeerError BAD_USAGE */
  start({
    isPreview,
    follows = false,
  }: {
    readonly isPreview: boolean;
    readonly follows?: boolean | undefined;
  }): ImportJson {
    this.#checkIdle();
    this.#set({ state: 'matching', done: 0, total: this.#collection.songs.size, summary: null, error: null });
    this.#options.queue
      .run(async () => {
        const { people } = await this.#options.target();
        await people.imports.inTurn(this.who.profile, () => this.#run({ isPreview, follows }));
      })
      .catch((error: unknown) => this.#set({ state: 'failed', error: messageOf(error) }));
    return this.toJson();
  }

  #set(change: Partial<ImportJson>): void {
    this.#status = { ...this.#status, ...change };
  }

  #checkIdle(): void {
    const { state } = this.#status;
    if (state === 'done') throw new PeerError('BAD_USAGE', 'this import is finished; start a new one');
    if (state === 'matching' || state === 'writing') throw new PeerError('BAD_USAGE', 'this import is still running');
  }

  async #match(): Promise<Map<string, SongId>> {
    const matches = new Map<string, SongId>();
    const all = [...this.#collection.songs];
    for (let first = 0; first < all.length; first += MATCHED_AT_ONCE) {
      const some = all.slice(first, first + MATCHED_AT_ONCE);
      // A song that has an id needs no matching. An empty entry keeps its place in the batch.
      const found = await this.#options.match(some.map(([, { song }]) => (song.id ? {} : song)));
      for (const [i, [key, { song }]] of some.entries()) {
        const id = song.id ?? found[i];
        if (id) matches.set(key, id);
      }
      this.#set({ done: first + some.length });
    }
    return matches;
  }

  /** Drops the playlist files that merely list an album. Only the files found in music folders have paths, so one that
   *  a person has chosen is always imported. */
  #leaveOutAlbumPlaylists(matches: ReadonlyMap<string, SongId>, library: PlanOptions['library']): void {
    const collection = this.#collection;
    for (const { file, songs } of collection.playlists) {
      if (file?.path === undefined) continue;
      const entries = songs.map((key) => ({ path: collection.songs.get(key)?.song.path, song: matches.get(key) }));
      if (repeatsAlbum(file.path, entries, library)) this.#albumFiles.add(file.path);
    }
    collection.playlists = collection.playlists.filter(({ file }) => !this.#albumFiles.has(file?.path ?? ''));
  }

  /** Matches the songs, plans the changes, and sets the summary. A preview plans in the same way, but follows no
   *  files and writes nothing. */
  async #run({ isPreview, follows }: { readonly isPreview: boolean; readonly follows: boolean }): Promise<void> {
    const wasScanning = this.#options.isScanning();
    const { people, library } = await this.#options.target();
    const matches = this.#matches ?? (await this.#match());
    const scanning = wasScanning || this.#options.isScanning();
    this.#matches = scanning ? undefined : matches;
    this.#leaveOutAlbumPlaylists(matches, library);

    const { profile } = this.who;
    const header = this.#header(people);

    const parts = await people.imports.partsOf(profile);
    const plays = await ImportedPlays.read(people, profile, parts);
    const recordedMarks = await readRecordedMarks({ people, match: this.#options.match }, profile, parts);
    const artistsByKey = await artistsByName(library);

    const collection = this.#collection;
    const { follow } = this.#options;
    const followed = follows ? await followLists({ people, collection }, { who: this.who, follow }) : [];
    const playlistFiles = collection.playlists.filter(({ file }) => file).length;

    const contents = await people.playlists.contents(people.playlists.all(profile));
    const options = {
      people,
      contents,
      library,
      artistsByKey,
      header,
      collection,
      matches,
      parts,
      recordedMarks,
      plays,
      followed,
    };
    const plan = new Plan(options);

    const missing = await readMissingMusic(people, profile, await missingItems(people, profile));
    const steps = addingTo(missing, plan.steps(), header);
    const acknowledged = await (isPreview ? this.#preview(steps) : this.#write(plan, steps, options));

    const wishlist = wishlistPage(await missing.rank(), people.wishlist.dismissedBy(profile), { limit: TOP_ALBUMS });
    const summary = plan.summary();
    const unsureFile =
      foundFew({ missing: summary.missingSongs, songs: collection.songs.size }) && collection.unsureFile;
    this.#set({
      state: isPreview ? 'previewed' : 'done',
      done: this.#status.total,
      summary: {
        ...summary,
        wishlist: await markOwnedAlbums(wishlist, library),
        scanning,
        ...(collection.droppedDates > 0 && { droppedDates: collection.droppedDates }),
        ...(unsureFile && { unsureFile: tidy(unsureFile) }),
        ...(playlistFiles > 0 && { playlistFiles }),
        ...(this.#albumFiles.size > 0 && { albumPlaylists: this.#albumFiles.size }),
        ...(follows && { followed: followed.length }),
      },
      acknowledged,
    });

    // A finished import is only asked for its status, so its records can be freed.
    if (isPreview) return;
    this.#collection = new Collection();
    this.#matches = undefined;
  }

  /** The fields that every part of the import's record repeats. */
  #header(people: PlanOptions['people']): PlanOptions['header'] {
    const { profile } = this.who;
    const { files } = this.#status;
    return {
      id: this.id,
      profile,
      atMs: Math.round(this.#options.wall()),
      files: files.slice(0, FILES_NAMED).map(({ name }) => name.slice(0, FILE_NAME_CHARACTERS).toWellFormed()),
      fileCount: files.length,
      formats: [...new Set(files.flatMap(({ formats }) => formats))],
      clearedAt: people.plays.historyOf(profile).clearedAt,
    };
  }

  /** Runs through the steps, because the plan counts as it produces them. */
  async #preview(steps: Iterable<Step>): Promise<null> {
    let done = 0;
    for (const { entries } of steps) {
      done += 1;
      const isPlaylist = entries[0]?.type === 'playlist';
      if (isPlaylist || done % STEPS_PER_TURN === 0) await setImmediate();
    }
    return null;
  }

  async #write(
    plan: Plan,
    steps: Iterable<Step>,
    { people, header, collection }: PlanOptions,
  ): Promise<Acknowledgement | null> {
    // A song takes a step to choose among its versions, one for its marks and plays, and one for a date added.
    const songSteps = [...collection.songs.values()].reduce((sum, { addedAt }) => sum + (addedAt ? 3 : 2), 0);
    const total = collection.playlists.length + songSteps + collection.namedMarks.length;
    this.#set({ state: 'writing', done: 0, total });

    // Each batch also carries a part of the import's record, so that an interrupted import can be undone.
    const { writer } = people.imports;
    const pending: Entry[] = [];
    let recorded = importCounts();
    const batches = new Batches(writer, () => {
      const before = recorded;
      recorded = plan.added();
      const added = importCounts((name) => recorded[name] - before[name]);
      return partChanges({ ...header, added }, pending.splice(0));
    });

    await batches.add(writer.introduce(this.who));
    await batches.flush();

    for (const { changes, entries } of steps) {
      for (const entry of entries) pending.push(entry);
      await batches.add(changes);
      // A new playlist's register names the logical time at which it is written, so nothing may be pending before it.
      if (entries[0]?.type === 'playlist') await (changes.length > 0 ? batches.flush() : setImmediate());
      this.#set({ done: Math.min(this.#status.done + 1, total) });
    }

    await batches.flush();
    return batches.acknowledged;
  }
}
