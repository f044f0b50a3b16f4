// Turns a complete upload into files in the inbox, the music folder for uploads. It makes a plan first, and then
// carries out all of its moves or none.
import { dirname, join } from 'node:path';
import { UPLOAD_FILES_MAX } from '../../../lib/api/upload-limits.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { isSame } from '../../../lib/music/fold.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { putInPlace, syncFile, syncFolder } from '../../../storage/files/durable.ts';
import { hashOfFile } from '../../../storage/files/read-hashes.ts';
import { lstat, mkdir, rm, rmdir } from '../../../storage/gate/fs.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { RemoteFile } from '../../verification/remote-file.ts';
import { areSameFiles, inboxMissing, statsOf } from './disk.ts';
import { examine, type Examined, isSong, type Song } from './examine.ts';
import { layOut } from './layout.ts';
import { isSystemFile } from './names.ts';
import type { Result } from './records.ts';
import { isArchive, type StagedFile, unzip, type UnzipOptions } from './unzip.ts';

const SAME_LENGTH_MS = 3_000;

export interface PlanOptions extends Pick<UnzipOptions, 'reserve' | 'signal'> {
  readonly root: string;
  readonly staging: string;
  readonly tagEncoding: string | undefined;
  readonly catalog: Catalog;
  readonly isOnline: (peer: PeerId) => boolean;
  readonly verify: (file: RemoteFile) => Promise<boolean>;
}

/** Whether a similar song seems to be another part of the same work. The parts of a book may differ in nothing but
 *  their audio and the numbers in their names. */
function isOtherPart(other: LibrarySong, { tags, codec, details }: FileDescription): boolean {
  const numbersOf = (numbers: readonly number[] = []): string => numbers.join() || String(tags.track);
  const isAlike = other.format.codec === codec && other.tags.album === tags.album && other.tags.track === tags.track;
  return isAlike && numbersOf(other.nameNumbers) !== numbersOf(details.nameNumbers);
}

function hasSimilar(library: Library, file: FileDescription): boolean {
  const { song, tags, durationMs } = file;
  if (library.song(song)) return true;
  return library.index.find(`${tags.title} ${tags.artist}`, { limit: 20, offset: 0 }).ids.some((id) => {
    const other = library.song(id);
    if (!other || Math.abs(other.durationMs - durationMs) > SAME_LENGTH_MS || isOtherPart(other, file)) return false;
    return isSame(other.tags.title, tags.title) && isSame(other.tags.artist, tags.artist);
  });
}

/** Whether the uploaded file seems to be one from a music folder, so that deleting "their copy" would remove the song
 *  from the library. Browsers don't reveal a file's path, so its modification time is compared, which some browsers cut
 *  to whole seconds. */
async function isLibraryFile({ audio, modifiedMs = 0 }: Song, catalog: Catalog): Promise<boolean> {
  const toleranceMs = modifiedMs % 1000 === 0 ? 1000 : 1;
  return (await catalog.holdingsOf(audio.description.song)).some(
    ({ description: { file, details } }) =>
      file === audio.description.file && Math.abs(details.changedMs - modifiedMs) <= toleranceMs,
  );
}

/** Replaces archives with their contents, and leaves out system files. */
async function unpack(uploaded: readonly StagedFile[], options: PlanOptions): Promise<StagedFile[]> {
  const { staging } = options;
  const unpacked: StagedFile[] = [];
  for (const [i, file] of uploaded.filter(({ path }) => !isSystemFile(path)).entries()) {
    const zipOptions = { ...options, to: join(staging, `zip${i}`), filesMax: UPLOAD_FILES_MAX - unpacked.length };
    unpacked.push(...(isArchive(file) ? await unzip(file, zipOptions) : [file]));
  }
  return unpacked;
}

/** Finds the uploaded songs of which some computer has the identical file. */
async function songsAlreadyStored(
  files: readonly Examined[],
  { catalog, isOnline, verify, signal }: PlanOptions,
): Promise<Set<Examined>> {
  await catalog.complete();
  const known = new Set<Examined>();
  for (const song of files.filter(isSong)) {
    const { song: id, file } = song.audio.description;
    const same = (await catalog.encoding(id))?.files.find(({ description }) => description.file === file);
    // Only an intact original makes the upload unnecessary, and a computer that is offline may never return.
    for (const peer of same?.owners.filter(isOnline) ?? []) {
      signal.throwIfAborted();
      const original = { peer, description: song.audio.description, isOriginal: true };
      if (!known.has(song) && (await verify(original).catch(() => false))) known.add(song);
    }
  }
  return known;
}

/** Decides whether each file is added, already known or skipped, and where it goes. Nothing is moved yet. */
export async function plan(uploaded: readonly StagedFile[], options: PlanOptions): Promise<Result[]> {
  const { root, tagEncoding, catalog, signal } = options;

  const unpacked = await unpack(uploaded, options);
  const files = await examine(unpacked, tagEncoding, signal);

  const known = await songsAlreadyStored(files, options);
  const inLibrary = new Set<Examined>();
  for (const song of [...known].filter(isSong)) if (await isLibraryFile(song, catalog)) inLibrary.add(song);

  const places = await layOut(root, files, known);
  const contents = new Map<Examined, Pick<Result, 'sha256' | 'bytes'>>();
  for (const [file, { exists }] of places) {
    await syncFile(file.staged);
    if (!exists) contents.set(file, { sha256: await hashOfFile(file.staged), bytes: (await lstat(file.staged)).size });
  }

  const library = await catalog.library();
  return files.map((file): Result => {
    const { path, staged, kind, refusal, audio, companion } = file;
    const place = places.get(file);
    const outcome = place && !place.exists ? 'added' : place || known.has(file) ? 'known' : 'skipped';
    const shown = audio?.tracks[0] ?? audio?.description;
    const { title = '', artist = '', album = '', albumArtist = '' } = shown?.tags ?? {};
    return {
      staged,
      companion,
      ...contents.get(file),
      json: {
        path,
        kind,
        outcome,
        reason: outcome === 'skipped' ? (refusal ?? 'no-song') : null,
        storedAs: place?.path ?? null,
        songId: shown?.song ?? null,
        title: audio?.tracks.length ? album : title,
        artist,
        ...(inLibrary.has(file) && { isLibraryFile: true }),
        hasOtherVersion: outcome === 'added' && shown !== undefined && hasSimilar(library, shown),
      },
      ...(audio && {
        audio: {
          song: audio.description.song,
          file: audio.description.file,
          album,
          albumArtist: albumArtist || artist,
          tracks: audio.tracks.length || 1,
        },
      }),
    };
  });
}

/** Moves the planned files into place, and can be repeated after a kill. Songs go last, so that the scanner finds them
 *  with their covers and cue sheets. */
export async function carryOut(root: string, results: readonly Result[]): Promise<void> {
  const added = results.filter(({ json }) => json.outcome === 'added');
  const stored: string[] = [];
  const created: string[] = [];

  try {
    for (const { staged, json } of [...added.filter(({ audio }) => !audio), ...added.filter(({ audio }) => audio)]) {
      const names = (json.storedAs as string).split('/');
      let folder = root;
      for (const name of names.slice(0, -1)) {
        folder = join(folder, name);
        const stats = await statsOf(folder);
        if (stats?.isDirectory()) continue;
        if (stats) throw inboxMissing();
        // Not recursive, so that nothing is written to the mount point of a disk that was just unplugged.
        await mkdir(folder);
        created.unshift(folder);
        await syncFolder(dirname(folder));
      }

      const target = join(root, ...names);
      const isMoved = (await statsOf(staged)) ? await areSameFiles(staged, target) : await statsOf(target);
      if (isMoved) continue;
      await putInPlace(staged, target, { replace: false });
      stored.push(target);
    }
  } catch (error) {
    for (const path of stored) await rm(path).catch(() => undefined);
    for (const folder of created) await rmdir(folder).catch(() => undefined);
    if (codeOf(error) !== 'EXISTS') throw error;
    throw new PeerError('EXISTS', 'another program changed the music folder meanwhile; upload the files again');
  }
}
