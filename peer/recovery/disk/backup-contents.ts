// Lists what a backup of ordinary files can restore, by comparing its index with its folders.
import { join, posix } from 'node:path';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { codeOf } from '../../../lib/errors.ts';
import { PICTURE_BYTES_MAX } from '../../../lib/limits.ts';
import { isCompanion } from '../../../lib/music/sidecars.ts';
import { sizeOf } from '../../../lib/music/song.ts';
import { foldedPath } from '../../../storage/backup-disk/backup-index.ts';
import {
  type IndexedSidecar,
  type IndexedSong,
  type IndexEntry,
  isInMusic,
  isTagsOnly,
} from '../../../storage/backup-disk/entry.ts';
import { IndexFile } from '../../../storage/backup-disk/index-file.ts';
import { DELETED, MUSIC, OLD_TAGS, OURS } from '../../../storage/backup-disk/layout.ts';
import { isPath } from '../../../storage/cache/file-name.ts';
import { ignoreUnlessAway, readFromDisk } from '../../../storage/disks/away.ts';
import {
  layoutAsItIs,
  readSmallFile,
  readVerified,
  type SongParts,
  statRegular,
  unavailable,
} from '../../../storage/files/read-verified.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';
import { findLayout } from '../../../storage/scanner/formats/layout.ts';
import { withSource } from '../../../storage/scanner/loaded-source.ts';
import { isAudioName, isSkippedName, LITTER } from '../../../storage/scanner/folders/folder.ts';
import { type DiskCopy, type DiskFile, type DiskSidecar, type FindCopy } from './disk-file.ts';
import { Nesting, repeatedStepIn, unnest } from '../nesting.ts';

export const SIDECAR = /\.(?:jpe?g|png|webp|gif|avif|bmp|lrc|txt|cue)$/i;
export const TOP_FOLDER = new RegExp(`^(?:${MUSIC}|${DELETED}(?:/[^/]+)?)/(?=.)`);
/** FAT stores local time, so its files seem to change by a multiple of this in another time zone. */
const TIME_ZONE_STEP_MS = 15 * 60_000;

/** Yields regular files, without following links. A folder that can't be read is yielded with its slash. */
export async function* pathsIn(root: string, folder = ''): AsyncGenerator<string> {
  const whole = join(root, folder, '.');
  const entries = await readFromDisk(whole, () => entriesOf(whole)).catch((error: unknown) => {
    ignoreUnlessAway(error);
    return codeOf(error) === 'ENOTDIR' ? [] : undefined;
  });
  if (!entries) yield folder;
  for (const entry of entries ?? []) {
    const path = folder + entry.name;
    const isWanted = path === OURS || [MUSIC, DELETED, OLD_TAGS].some((top) => `${path}/`.startsWith(`${top}/`));
    if (!isWanted || entry.isSymbolicLink()) continue;
    if (entry.isFile()) yield path;
    else yield* pathsIn(root, `${path}/`);
  }
}

async function copyAsItIs(path: string, signal: AbortSignal): Promise<DiskCopy> {
  const [layout, start] = [await layoutAsItIs(path, signal), [path, 0] as const];
  return { layout, open: () => readVerified({ prefix: start, audio: start, suffix: start }, layout, signal) };
}

/** Hashes a file's audio, wherever its tags have moved it. @returns undefined if it has none @throws DiskAway */
export async function payloadIn(path: string, signal: AbortSignal): Promise<string | undefined> {
  const layout = await withSource(path, async (source) => findLayout(source)).catch(ignoreUnlessAway);
  return layout && (await layoutAsItIs(path, signal, layout.payload).catch(ignoreUnlessAway))?.payload;
}

/** An index is untrusted, so a name must stay inside the target and suit its kind of file. */
function nameOf(entry: IndexEntry): string {
  const suits = (name: string): boolean => (entry.kind === 'song' ? isAudioName(name) : SIDECAR.test(name));
  const safe = [entry.name, entry.path.replace(TOP_FOLDER, '')].find((name) => isPath(name) && suits(name));
  return safe ?? `Untitled ${entry.key}.${entry.kind === 'song' ? 'audio' : 'txt'}`;
}

const contentOf = (entry: IndexEntry): string => (entry.kind === 'song' ? entry.payload : entry.content);

export class BackupContents {
  readonly #root: string;
  readonly #nesting: Nesting;
  readonly #entries: ReadonlyMap<string, IndexEntry>;
  readonly #byContent: ReadonlyMap<string, IndexEntry[]>;
  /** By their folded paths, because a disk may list a name in another case or Unicode form than it was given. */
  readonly #paths: ReadonlyMap<string, string[]>;

  private constructor(root: string, entries: readonly IndexEntry[], paths: readonly string[], nesting: Nesting) {
    this.#nesting = nesting;
    this.#root = root;
    this.#entries = new Map(entries.map((entry) => [entry.key, entry]));
    this.#byContent = groupBy(entries, contentOf);
    this.#paths = groupBy(paths, foldedPath);
  }

  /** @throws DiskAway */
  static async of(root: string): Promise<BackupContents> {
    const paths: string[] = [];
    for await (const path of pathsIn(root)) paths.push(path);
    return new BackupContents(root, await new IndexFile(root).read(), paths, await Nesting.on(root));
  }

  songsWith(payload: string): IndexedSong[] {
    return (this.#byContent.get(payload) ?? []).filter((entry) => entry.kind === 'song');
  }

  /** @param sparesOf returns further copies of a file */
  songs(sparesOf: (file: string) => FindCopy[]): DiskFile[] {
    const songs = new Map<string, DiskFile>();
    const nested: [file: string, DiskFile][] = [];
    const current = new Set<string>();
    const add = (file: string, song: DiskFile): void => {
      const key = `${file} ${song.name}`;
      if (songs.get(key)?.isDeleted !== false) songs.set(key, song);
      if (!song.isDeleted) current.add(file);
    };
    for (const entry of this.#entries.values()) {
      if (entry.kind !== 'song' || entry.state === 'retagged') continue;
      const twins = this.songsWith(entry.payload).filter(({ file }) => file === entry.file);
      if (entry.fault === 'edited' && twins.some(({ fault }) => !fault)) continue;
      const twinNames = twins.flatMap(({ names }) => names);
      const step = entry.names[0] && this.#nesting.stepOf(entry.names[0], twinNames);
      const name = unnest(nameOf(entry), step);
      const song: DiskFile = {
        song: entry.song,
        name,
        names: entry.names,
        changedMs: entry.names[0]?.changedMs || entry.mtimeMs,
        siblings: this.songsWith(entry.payload).flatMap((other) =>
          other.file !== entry.file && isInMusic(other) ? other.file : [],
        ),
        dateAdded: [entry.file, entry.addedMs ?? 0],
        bytes: sizeOf(entry),
        isSong: true,
        isDeleted: !isInMusic(entry) && (step === undefined || isTagsOnly(entry)),
        untilMs: entry.state === 'current' ? undefined : (entry.sinceMs ?? 0),
        isInPlace: Boolean(step) || posix.dirname(entry.path) === posix.dirname(`${MUSIC}/${name}`),
        copies: () => [...this.#intactCopies(entry, twins), ...sparesOf(entry.file), ...this.#editedCopies(twins)],
        sidecars: () =>
          entry.sidecars
            .map((key) => this.#entries.get(key))
            .flatMap((sidecar) => (sidecar?.kind === 'sidecar' ? this.#sidecar(sidecar, step) : [])),
      };
      if (step) nested.push([entry.file, song]);
      else add(entry.file, song);
    }
    // Nesting multiplied files, and numbered some of them.
    for (const [file, song] of nested.sort(([, a], [, b]) => a.name.length - b.name.length))
      if (!current.has(file)) add(file, song);
    return [...songs.values()];
  }

  /** The files that the index doesn't list, apart from those that systems leave behind. */
  async *unlisted(): AsyncGenerator<DiskFile & { unlistedAt: string }> {
    const listed = new Set([...this.#entries.values()].flatMap((entry) => this.#placesOf(entry)));
    for (const path of [...this.#paths.values()].flat()) {
      const whole = join(this.#root, path);
      if (listed.has(whole) || path.split('/').some(isSkippedName) || LITTER.test(posix.basename(path))) continue;
      const stats = await statRegular(whole).catch(ignoreUnlessAway);
      const name = path.replace(TOP_FOLDER, '');
      const step = path.endsWith('/') ? undefined : repeatedStepIn(name);
      yield {
        song: path,
        unlistedAt: whole,
        name: unnest(name, step),
        names: [],
        changedMs: stats?.mtimeMs ?? 0,
        bytes: stats?.size ?? 0,
        // An unreadable folder counts as a song, so that the restore doesn't pass for complete.
        isSong: isAudioName(path) || path.endsWith('/'),
        isDeleted: path.startsWith(DELETED) && !step,
        copies: () => [async (signal) => ({ ...(await copyAsItIs(whole, signal)), doubt: 'unlisted' })],
      };
    }
  }

  #placesOf({ path, movingTo }: IndexEntry): string[] {
    return (movingTo ? [path, movingTo] : [path]).flatMap((wanted) => {
      const alike = this.#paths.get(foldedPath(wanted)) ?? [];
      return (alike.includes(wanted) ? [wanted] : alike).map((found) => join(this.#root, found));
    });
  }

  /** Each twin's tags are tried with its own audio, and then the song's tags with that of any other version. */
  #intactCopies(song: IndexedSong, twins: readonly IndexedSong[]): FindCopy[] {
    const copy = (tags: IndexedSong, path: string, audio: SongParts['audio']): FindCopy => {
      const suffixAt = song.prefixBytes + (isTagsOnly(tags) ? 0 : song.payloadBytes);
      const parts: SongParts = { prefix: [path, 0], audio, suffix: [path, suffixAt] };
      return async (signal) => ({ layout: song, open: () => readVerified(parts, song, signal) });
    };
    const audioOf = (entry: IndexedSong): SongParts['audio'][] =>
      isTagsOnly(entry) ? [] : this.#placesOf(entry).map((path) => [path, entry.prefixBytes]);
    const others = this.songsWith(song.payload).filter((entry) => entry !== song);
    return [
      ...twins.flatMap((twin) => audioOf(twin).map((audio) => copy(twin, audio[0], audio))),
      ...this.#placesOf(song).flatMap((path) => others.flatMap(audioOf).map((audio) => copy(song, path, audio))),
    ];
  }

  /** A file that kept its time has rotted. One that was rewritten is only called edited if its audio is intact. */
  #editedCopies(entries: readonly IndexEntry[]): FindCopy[] {
    const copy =
      (entry: IndexEntry, path: string): FindCopy =>
      async (signal) => {
        const shiftMs = Math.trunc((await statRegular(path)).mtimeMs - entry.mtimeMs);
        const isRewritten = entry.fault
          ? entry.fault === 'edited'
          : !entry.movingTo && shiftMs % TIME_ZONE_STEP_MS !== 0;
        if (!isRewritten || isTagsOnly(entry)) throw unavailable();
        const hasItsAudio = entry.kind === 'song' && (await payloadIn(path, signal)) === entry.payload;
        return { ...(await copyAsItIs(path, signal)), doubt: hasItsAudio ? 'edited' : 'changed' };
      };
    return entries.flatMap((entry) => this.#placesOf(entry).map((path) => copy(entry, path)));
  }

  #sidecar(entry: IndexedSidecar, step: string | undefined): DiskSidecar {
    const copy =
      (path: string): FindCopy =>
      async (signal) => {
        const bytes = await readSmallFile(path, PICTURE_BYTES_MAX);
        if (!isCompanion(entry.content, bytes)) throw unavailable();
        return { layout: await layoutAsItIs(path, signal), open: () => [bytes] };
      };
    const twins = this.#byContent.get(entry.content) ?? [];
    return {
      name: unnest(nameOf(entry), step),
      changedMs: entry.mtimeMs,
      copies: () => [...twins.flatMap((twin) => this.#placesOf(twin)).map(copy), ...this.#editedCopies([entry])],
    };
  }
}
