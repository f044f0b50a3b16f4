// Finds out what each uploaded file is. Audio is read by the scanner's own worker.
import { extname, posix } from 'node:path';
import type { UploadResultJson } from '../../../lib/api/uploads.ts';
import { PICTURE_BYTES_MAX } from '../../../lib/limits.ts';
import { coverId, lyricsId } from '../../../lib/music/sidecars.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { PICTURE } from '../../../lib/pictures/picture-type.ts';
import { fromShelf } from '../../../storage/library/spoken/shelves.ts';
import { readSheet } from '../../../storage/scanner/cue/folder-sheets.ts';
import { FolderAudio } from '../../../storage/scanner/cue/sheet-audio.ts';
import { LYRICS } from '../../../storage/scanner/folders/folder.ts';
import { isAudioExtension } from '../../../storage/scanner/formats/formats.ts';
import { unsupportedFormatOf } from '../../../storage/scanner/formats/unsupported.ts';
import { AWAY, ScanPool } from '../../../storage/scanner/pool.ts';
import { readUpTo } from '../../../storage/scanner/tags/beside-music.ts';
import { inboxMissing } from './disk.ts';
import type { StagedFile } from './unzip.ts';

/** Booklets and the logs of CD rippers. */
const DOCUMENT = /\.(?:pdf|log|nfo)$/i;

export interface Examined extends StagedFile {
  readonly kind: UploadResultJson['kind'];
  readonly refusal?: 'not-music' | 'bad-audio';
  readonly audio?: { readonly description: FileDescription; readonly tracks: readonly FileDescription[] };
  /** The content id of a cover or of lyrics. */
  readonly companion?: string | undefined;
  /** For a cue sheet, the songs that it names. */
  readonly songs?: readonly Song[];
}

export type Song = Examined & Required<Pick<Examined, 'audio'>>;

export const isSong = (file: Examined): file is Song => file.audio !== undefined;
export const folderOf = ({ path }: StagedFile): string => posix.dirname(path);

/** An archive's name says as much as a folder's. If it has folders of its own, only a shelf still counts above them. */
export function scannedPathOf({ path }: StagedFile): string {
  const [, outside = '', inside = ''] = /^(?:(.*)\.zip\/)?(.*)$/is.exec(path.replace(/\.zip(?=\/[^/]*$)/i, '')) ?? [];
  return [...fromShelf(outside.split('/')).slice(0, 1), inside].join('/');
}

async function examineOne(file: StagedFile, pool: ScanPool, tagEncoding: string | undefined): Promise<Examined> {
  const { staged } = file;
  if (/\.cue$/i.test(staged)) return { ...file, kind: 'cue' };
  if (DOCUMENT.test(staged)) return { ...file, kind: 'other' };
  if (PICTURE.test(staged) || LYRICS.test(staged)) {
    const [kind, idOf] = PICTURE.test(staged) ? (['cover', coverId] as const) : (['lyrics', lyricsId] as const);
    const bytes = await readUpTo(staged, PICTURE_BYTES_MAX);
    return { ...file, kind, companion: bytes && idOf(bytes) };
  }

  const [scanned] = (await pool.run([{ path: staged, name: scannedPathOf(file), tagEncoding }])).results;
  if (scanned && 'error' in scanned && scanned.error === AWAY.error) throw inboxMissing();

  if (scanned && 'description' in scanned)
    return { ...file, kind: 'song', audio: { description: scanned.description, tracks: scanned.cue?.tracks ?? [] } };
  const isAudio = isAudioExtension(extname(staged).slice(1)) || unsupportedFormatOf(staged) !== undefined;
  return isAudio ? { ...file, kind: 'song', refusal: 'bad-audio' } : { ...file, kind: 'other', refusal: 'not-music' };
}

async function songsOfSheet(
  sheet: Examined,
  all: readonly Examined[],
  tagEncoding: string | undefined,
): Promise<Song[]> {
  const parsed = await readSheet(sheet.staged, tagEncoding).catch(() => undefined);
  if (parsed === undefined) return [];

  const inFolder = all.filter((file) => folderOf(file) === folderOf(sheet));
  const beside = inFolder.filter(isSong);
  const songNames = beside.map(({ path }) => posix.basename(path));
  const audio = new FolderAudio(songNames, inFolder.filter(({ kind }) => kind === 'cue').length);
  const found = new Set(audio.of(parsed, posix.basename(sheet.path)).flatMap(({ names }) => names));
  return beside.filter(({ path }) => found.has(posix.basename(path)));
}

export async function examine(
  files: readonly StagedFile[],
  tagEncoding: string | undefined,
  signal: AbortSignal,
): Promise<Examined[]> {
  const pool = new ScanPool({ workersMax: 1 });
  const examined: Examined[] = [];
  try {
    for (const file of files) {
      signal.throwIfAborted();
      examined.push(await examineOne(file, pool, tagEncoding));
    }
  } finally {
    await pool.close();
  }

  for (const [i, file] of examined.entries())
    if (file.kind === 'cue') examined[i] = { ...file, songs: await songsOfSheet(file, examined, tagEncoding) };
  return examined;
}
