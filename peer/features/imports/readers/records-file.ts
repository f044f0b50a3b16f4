// Reads our own format, which the `import` command writes for a Subsonic server: a header line, then one ImportRecord
// per line as JSON. Anyone can upload such a file, so every record is validated and rebuilt from its known fields.
import { createReadStream } from 'node:fs';
import { type Checker, checker } from '../../../../lib/check.ts';
import { PeerError } from '../../../../lib/errors.ts';
import { type JsonLine, jsonLines } from '../../../../lib/text/json-limits.ts';
import {
  DURATION_MS_MAX,
  IMPORT_RECORD_CHARACTERS_MAX,
  PATH_CHARACTERS_MAX,
  PLAYLIST_COMMENT_CHARACTERS_MAX,
} from '../../../../lib/limits.ts';
import { tidy } from '../../../../lib/music/playlist-syntax.ts';
import type { ExportFile, FormatRecord, ImportedSong, ImportRecord } from './records.ts';
import { errorInFile } from './source.ts';

export const RECORDS_FILE_HEADER = '{"format":"spotify-peer import"}';
const FORMAT = 'Subsonic server';

type Fields = Readonly<Record<string, unknown>>;

const check: Checker = checker('BAD_FILE');

/** @param start the beginning of a file, as text */
export const isRecordsFile = (start: string): boolean => start.startsWith(RECORDS_FILE_HEADER);

const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : check.fail('an object');
const rawText = (value: unknown = ''): string => check.text(value, Infinity);
const text = (value: unknown): string => tidy(rawText(value));
const rating = (value: unknown): number => (check.count(value, 1) <= 5 ? Number(value) : check.fail('a rating'));
const duration = (value: unknown = 0): number => Math.min(check.count(value), DURATION_MS_MAX);

/** A song's `id` is never taken from a file, because it would bypass the matcher. */
function songOf(value: unknown): ImportedSong {
  const song = fieldsOf(value);
  const path = rawText(song['path']).slice(0, PATH_CHARACTERS_MAX).replaceAll('\0', '').toWellFormed();
  const [title, artist, album] = [song['title'], song['artist'], song['album']].map(text);
  const track = check.count(song['track'] ?? 0);
  const durationMs = duration(song['durationMs']);
  return {
    ...(path && { path }),
    ...(title && { title }),
    ...(artist && { artist }),
    ...(album && { album }),
    ...(track > 0 && { track }),
    ...(durationMs > 0 && { durationMs }),
    ...(song['sizeBytes'] !== undefined && { sizeBytes: check.count(song['sizeBytes']) }),
  };
}

function recordOf(fields: Fields): ImportRecord {
  const { type, song, at, lastAt, listenedMs } = fields;
  switch (type) {
    case 'playlist': {
      const description = rawText(fields['description']).slice(0, PLAYLIST_COMMENT_CHARACTERS_MAX).toWellFormed();
      const songs = check.list(fields['songs']).map(songOf);
      const isPrivate = Boolean(fields['isPrivate']);
      return {
        type,
        name: text(fields['name']),
        ...(description && { description }),
        ...(isPrivate && { isPrivate }),
        songs,
      };
    }
    case 'like':
    case 'hide':
      return { type, song: songOf(song), ...(at !== undefined && { at: check.count(at, 1) }) };
    case 'likeAlbum':
      return { type, artist: text(fields['artist']), album: text(fields['album']) };
    case 'likeArtist':
      return { type, artist: text(fields['artist']) };
    case 'rating':
      return { type, song: songOf(song), rating: rating(fields['rating']) };
    case 'rateAlbum':
      return { type, artist: text(fields['artist']), album: text(fields['album']), rating: rating(fields['rating']) };
    case 'dateAdded':
      return { type, song: songOf(song), at: check.count(at, 1) };
    case 'play': {
      const listened = listenedMs !== undefined && { listenedMs: duration(listenedMs) };
      return { type, song: songOf(song), at: check.count(at, 1), ...listened };
    }
    case 'playCount': {
      const last = lastAt !== undefined && { lastAt: check.count(lastAt, 1) };
      return { type, song: songOf(song), count: check.count(fields['count'], 1), ...last };
    }
    default:
      return check.fail('a type');
  }
}

async function* linesOf({ path, name }: ExportFile): AsyncGenerator<JsonLine> {
  try {
    yield* jsonLines(createReadStream(path, 'utf8'), IMPORT_RECORD_CHARACTERS_MAX);
  } catch (error) {
    throw errorInFile(name, error);
  }
}

/** Reads a file that `isRecordsFile` has recognised. @throws PeerError BAD_FILE, TOO_LARGE */
export async function* readRecordsFile(file: ExportFile): AsyncGenerator<FormatRecord> {
  for await (const { number, text: line } of linesOf(file)) {
    if (number === 1) continue;
    let record: ImportRecord;
    try {
      record = recordOf(fieldsOf(JSON.parse(line)));
    } catch (cause) {
      throw new PeerError('BAD_FILE', `${file.name} is damaged: line ${number} is not a valid record`, { cause });
    }
    yield { format: FORMAT, record };
  }
}
