// Parses the text of a cue sheet. Commands that do not affect a track's start or its tags are ignored.
import { PeerError } from '../../../lib/errors.ts';
import { CUE_LINE_CHARACTERS_MAX, CUE_TRACKS_MAX } from '../../../lib/limits.ts';
import { CUE_FRAMES_PER_SECOND } from '../../../lib/music/song.ts';

/** Values by upper-case command, such as `TITLE`. `REM DATE 1998` is stored as `DATE`. */
export type CueFields = Readonly<Record<string, string>>;

export interface CueTrack {
  readonly number: number;
  readonly startFrames: number;
  readonly fields: CueFields;
  /** The fields that stand outside any track. */
  readonly album: CueFields;
}

export interface CueFile {
  /** As written, possibly with folders. Empty if the sheet has no `FILE` line. */
  readonly name: string;
  /** The audio tracks that start in this file, in order. Never empty. */
  readonly tracks: readonly CueTrack[];
  /** Whether the file begins with a data track, which must not be played as part of the first song. */
  readonly startsWithData: boolean;
}

export interface CueSheet {
  readonly files: readonly CueFile[];
  /** Numbers of the audio tracks that were left out because they have no `INDEX`. */
  readonly skipped: readonly number[];
}

interface Position {
  readonly file: { readonly name: string };
  readonly seconds: number;
  /** The last number of the time as written, which counts frames or hundredths of a second. */
  readonly fraction: number;
}

interface Entry {
  readonly number: number;
  readonly isAudio: boolean;
  readonly fields: Record<string, string>;
  readonly album: CueFields;
  /** `INDEX 00` and `INDEX 01`. They can lie in different files. */
  pause?: Position;
  start?: Position;
}

const TEXT_COMMANDS = /^(TITLE|PERFORMER|SONGWRITER|COMPOSER|ISRC|GENRE|DATE|DISC(NUMBER)?|TOTALDISCS|REPLAYGAIN_\w+)$/;
const FILE_TYPE = /\s(WAVE?|MP3|AIFF|FLAC|APE|BINARY|MOTOROLA)$/i;

const broken = (reason: string): PeerError => new PeerError('BAD_FILE', reason);

/** Quotes inside a value are not escaped, so the value ends at the last one. */
function unquote(text: string): string {
  if (/^'.*'$/.test(text) || /^“.*”$/.test(text)) return text.slice(1, -1);
  if (!text.startsWith('"')) return text;
  const end = text.lastIndexOf('"');
  return end > 0 ? text.slice(1, end) : text.slice(1);
}

function splitCommand(line: string): readonly [command: string, rest: string] {
  const [word = ''] = line.split(/\s/, 1);
  return [word.toUpperCase(), line.slice(word.length).trim()];
}

function parseIndex(text: string, line: number): Omit<Position, 'file'> & { readonly index: number } {
  const [, index, minutes, seconds, fraction = 0] = /^(\d+)\s+(\d{1,5}):(\d\d?)(?::(\d\d?))?$/.exec(text) ?? [];
  if (index === undefined || Number(seconds) >= 60) {
    throw broken(`line ${line} has an invalid time (expected minutes:seconds:frames, such as 03:25:40)`);
  }
  return { index: Number(index), seconds: Number(minutes) * 60 + Number(seconds), fraction: Number(fraction) };
}

/** Audiobook tools write hundredths of a second instead of frames. One number that is too high for a frame shows that
 *  the whole sheet does. */
function fractionsPerSecondIn(entries: readonly Entry[]): number {
  const fractions = entries.flatMap(({ pause, start }) => [pause?.fraction ?? 0, start?.fraction ?? 0]);
  return fractions.some((fraction) => fraction >= CUE_FRAMES_PER_SECOND) ? 100 : CUE_FRAMES_PER_SECOND;
}

function readEntries(text: string): Entry[] {
  const entries: Entry[] = [];
  let album: CueFields = {};
  let file = { name: '' };
  let entry: Entry | undefined;

  for (const [i, written] of text.split(/\r{0,2}\n|\r/).entries()) {
    // DOS editors end a file with Ctrl+Z, and some rippers pad it with zeros.
    const line = written.slice(0, CUE_LINE_CHARACTERS_MAX).replaceAll('\x1a', '').replaceAll('\0', '').trim();
    const [command, rest] = splitCommand(line);
    if (command === 'FILE') {
      file = { name: unquote(rest.replace(FILE_TYPE, '').trim()) };
      // A track whose pause lies in the previous file continues after this line.
      if (entry?.start) entry = undefined;
    } else if (command === 'TRACK') {
      const [, number, type = 'AUDIO'] = /^(\d{1,4})(?:\s+(\S+)|$)/.exec(rest) ?? [];
      if (number === undefined) throw broken(`line ${i + 1} has no track number`);
      if (entries.length === CUE_TRACKS_MAX) throw broken(`it has more than ${CUE_TRACKS_MAX} tracks`);
      entry = { number: Number(number), isAudio: type.toUpperCase() === 'AUDIO', fields: {}, album };
      entries.push(entry);
    } else if (command === 'INDEX' && entry) {
      const { index, ...time } = parseIndex(rest, i + 1);
      if (index === 0) entry.pause = { file, ...time };
      if (index !== 1) continue;
      if (entry.start) throw broken(`line ${i + 1} gives track ${entry.number} a second start time`);
      entry.start = { file, ...time };
    } else {
      const [name, value] = command === 'REM' ? splitCommand(rest) : [command, rest];
      const isRemark = command === 'REM' && (name === 'TITLE' || name === 'PERFORMER');
      if (!TEXT_COMMANDS.test(name) || isRemark) continue;
      if (entry) entry.fields[name] = unquote(value);
      else album = { ...album, [name]: unquote(value) };
    }
  }

  return entries;
}

/** @throws PeerError BAD_FILE, with a clause such as "it has no audio tracks" */
export function parseCueSheet(text: string): CueSheet {
  const entries = readEntries(text);
  const isNumberedInOrder = entries.every(({ number }, i) => number > (entries[i - 1]?.number ?? -1));
  const fractionsPerSecond = fractionsPerSecondIn(entries);

  const files = new Map<Position['file'], CueFile & { readonly tracks: CueTrack[] }>();
  const skipped: number[] = [];
  for (const [i, { isAudio, fields, album, ...entry }] of entries.entries()) {
    const number = isNumberedInOrder ? entry.number : i + 1;
    const start = entry.start ?? entry.pause;
    if (start === undefined) {
      if (isAudio) skipped.push(number);
      continue;
    }

    const file = files.getOrInsertComputed(start.file, () => ({
      name: start.file.name,
      tracks: [],
      startsWithData: !isAudio,
    }));
    if (!isAudio) continue;

    const startFrames = Math.round((start.seconds + start.fraction / fractionsPerSecond) * CUE_FRAMES_PER_SECOND);
    const previous = file.tracks.at(-1);
    if (previous && startFrames <= previous.startFrames) {
      throw broken(`track ${number} does not start after track ${previous.number}`);
    }
    file.tracks.push({ number, startFrames, fields, album });
  }

  const withAudio = [...files.values()].filter(({ tracks }) => tracks.length > 0);
  if (withAudio.length > 0) return { files: withAudio, skipped };
  throw broken(skipped.length > 0 ? 'its tracks have no start times' : 'it has no audio tracks');
}

/** Whether the sheet divides any file. A sheet beside an album with one file per track does not. */
export const dividesFiles = ({ files }: CueSheet): boolean => files.some(({ tracks }) => tracks.length > 1);
