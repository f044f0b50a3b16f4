// Recognises an export by its contents, and reads it.
import { createReadStream } from 'node:fs';
import { PeerError } from '../../../lib/errors.ts';
import { exportify } from './readers/exportify.ts';
import { itunesLibrary } from './readers/itunes-library.ts';
import { itunesText } from './readers/itunes-text.ts';
import { lastFmCsv, lastFmJson, lastFmPlainCsv, scrobblerLog } from './readers/last-fm.ts';
import { listenBrainz, listenBrainzFeedback } from './readers/listenbrainz.ts';
import { playlistFile } from './readers/playlist-file.ts';
import { isRecordsFile, readRecordsFile } from './readers/records-file.ts';
import { songTable } from './readers/song-table.ts';
import { headOf, errorInFile, type Reader, type Source, type Upload } from './readers/source.ts';
import { spotifyExtendedHistory, spotifyHistory, spotifyLibrary, spotifyPlaylists } from './readers/spotify.ts';
import { tuneMyMusic } from './readers/tune-my-music.ts';
import { filesInZip, isZip } from './readers/zip.ts';
import { type ExportFile, type FormatRecord, leftOut } from './readers/records.ts';

/** The first reader that recognises a file reads it. */
const READERS: readonly Reader[] = [
  itunesLibrary,
  spotifyPlaylists,
  spotifyLibrary,
  spotifyHistory,
  spotifyExtendedHistory,
  listenBrainz,
  listenBrainzFeedback,
  lastFmJson,
  scrobblerLog,
  tuneMyMusic,
  exportify,
  itunesText,
  lastFmCsv,
  lastFmPlainCsv,
  playlistFile,
];

/** Small enough that one chunk is parsed in a few milliseconds. */
const CHUNK_BYTES = 32 * 1_024;

/** Last.fm's plain CSV has no headings, and is read by the order of its columns. This finds a table that resembles it,
 *  but whose headings give the columns another meaning. */
function isOtherTable(head: string): boolean {
  const [byOrder, byName] = [lastFmPlainCsv, songTable].map((reader) => reader.fitOf?.(head)?.headings);
  if (byName === undefined) return false;
  return byName.title !== byOrder?.title || byName.artist !== byOrder.artist || /added/i.test(byOrder.time ?? '');
}

function readerOf(head: string, name: string, readers: readonly Reader[]): Reader | undefined {
  const reader = readers.find((one) => one.recognises(head, name));
  if (reader?.fitOf?.(head)?.isLookalike) return songTable;
  return reader === lastFmPlainCsv && isOtherTable(head) ? songTable : reader;
}

const sourceOf = ({ path, name }: ExportFile): Source => ({
  name,
  bytes: () => createReadStream(path, { highWaterMark: CHUNK_BYTES }),
});

/** @returns whether a reader recognised the file */
async function* readSource(
  source: Source,
  upload: Upload,
  readers: readonly Reader[],
  label: string,
): AsyncGenerator<FormatRecord, boolean> {
  try {
    const head = await headOf(source);
    if (head.trim() === '' && !upload.isArchive) throw new PeerError('UNSUPPORTED', 'it is empty');
    const reader = readerOf(head, source.name, readers);
    if (reader === undefined) return false;
    const fit = reader.fitOf?.(head);
    const guessed = fit?.isGuess && {
      guessedFile: source.name,
      headings: fit.headings,
    };

    const { format } = reader;
    let isUnsure = false;
    const watched: Source = { name: source.name, bytes: () => source.bytes(), onUnsure: () => (isUnsure = true) };
    for await (const record of reader.read(watched, upload)) yield { format, record, ...guessed };
    if (isUnsure) yield { format, record: { type: 'unsureText', file: source.name } };
    return true;
  } catch (error) {
    throw errorInFile(label, error);
  }
}

export interface ExportKind {
  /** Whether a service or a music program wrote it. Playlist files don't count. */
  readonly isFromService: boolean;
  readonly isTable: boolean;
  /** Whether it is a table that resembles no known export. */
  readonly isPlainTable: boolean;
}

/** Looks only at the beginning of a file, or of each file in an archive. */
export async function kindOfExport(file: ExportFile): Promise<ExportKind> {
  const readers: Reader[] = [];
  let isFromService = false;
  try {
    for await (const source of (await isZip(file.path)) ? filesInZip(file) : [sourceOf(file)]) {
      const head = await headOf(source);
      const reader = readerOf(head, source.name, [...READERS, songTable]);
      if (reader) readers.push(reader);
      if (reader && reader !== playlistFile && !reader.fitOf?.(head)?.mayBeTyped) isFromService = true;
    }
  } catch {
    // Reading the file will report what is wrong with it.
  }
  const isTable = readers.length > 0 && readers.every((reader) => reader.fitOf !== undefined);
  return { isFromService, isTable, isPlainTable: isTable && readers.every((reader) => reader === songTable) };
}

/** @throws PeerError UNSUPPORTED, BAD_FILE, TOO_LARGE, with a message that names the file */
export async function* readExport({ path, name }: ExportFile): AsyncGenerator<FormatRecord> {
  const upload: Upload = { loved: new Map(), isArchive: await isZip(path) };
  let isRecognised = false;
  if (upload.isArchive) {
    // Tables beside a known export are usually made from it, so they are read only if the archive has nothing else.
    for (const readers of [READERS, [songTable]]) {
      for await (const source of filesInZip({ path, name }))
        if (yield* readSource(source, upload, readers, `${source.name} in ${name}`)) isRecognised = true;
      if (isRecognised) break;
    }
  } else {
    const source = sourceOf({ path, name });
    // The `import` command sends a Subsonic server's data as ready-made records.
    if (isRecordsFile(await headOf(source))) return yield* readRecordsFile({ path, name });
    isRecognised = yield* readSource(source, upload, [...READERS, songTable], name);
  }
  // A ListenBrainz like that has only ids can't be imported, unless a listen in the archive has named its song.
  for (const like of new Set(upload.loved.values()))
    if (!like.isNamed) yield { format: listenBrainz.format, record: leftOut('incomplete') };
  if (isRecognised) return;
  const programs = 'iTunes, Apple Music, Spotify, Exportify, TuneMyMusic, Last.fm or ListenBrainz';
  const advice = 'a CSV table needs the headings Title and Artist';
  throw new PeerError('UNSUPPORTED', `${name} is neither a playlist nor an export from ${programs}; ${advice}`);
}
