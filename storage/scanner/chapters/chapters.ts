// Finds a file's chapters. They are replicated with its tags, so every computer can list them without the file.
import { encode } from '../../../lib/codec.ts';
import { CHAPTERS_MAX, DURATION_MS_MAX, HOLDING_GROWTH_BYTES, VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { encodeHolding, type FileDescription } from '../../../lib/music/song.ts';
import { cleanText } from '../tags/clean-text.ts';
import { type NativeTags, tagNames } from '../tags/native-tags.ts';
import type { ParsedFile, ParsedTags } from '../tags/parse-tags.ts';
import { mp4Chapters } from './mp4-chapters.ts';
import { overDriveChapterMarkers } from './overdrive-markers.ts';
import { shortenTitles } from './short-titles.ts';

/** Reads a time such as 01:02:30.500 or 62:30.500. */
const clockMs = (time: string): number =>
  1_000 * time.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0);

/** Vorbis comments come in pairs: CHAPTER001=00:01:30.500 and CHAPTER001NAME=Title. */
function commentChapters(tags: NativeTags): Chapter[] {
  return tags
    .matching(/^CHAPTER\d+$/i)
    .map(({ id, value }) => ({ startMs: clockMs(value), title: tags.first(tagNames(`${id}NAME`)) }));
}

const overDriveChapters = ({ id3v2 }: ParsedTags): Chapter[] =>
  overDriveChapterMarkers(id3v2?.texts ?? []).map(({ name, time }) => ({ startMs: clockMs(time), title: name }));

/** @returns the chapters that start within the song, in order; none if there is only one */
export function chaptersOf(file: ParsedFile, parsed: ParsedTags, tags: NativeTags, durationMs: number): Chapter[] {
  const embedded = file.layout.container === 'mp4' ? mp4Chapters(file.source) : (parsed.chapters ?? []);
  const written = [embedded, commentChapters(tags), overDriveChapters(parsed)].find(({ length }) => length > 1) ?? [];
  const chapters = written
    .map(({ startMs, title }) => ({ startMs: Math.round(startMs), title: cleanText(title) }))
    .filter(({ startMs }) => startMs >= 0 && startMs < (durationMs || DURATION_MS_MAX))
    .sort((a, b) => a.startMs - b.startMs)
    .filter(({ startMs }, i, all) => startMs !== all[i - 1]?.startMs);
  return chapters.length > 1 ? chapters : [];
}

const encodedBytes = (chapters: readonly Chapter[]): number =>
  encode(chapters.map(({ startMs, title }) => [startMs, title])).byteLength;

/** Makes a file's chapters fit into the room that its tags leave in the register. Titles go before chapters do. */
export function withChaptersThatFit(file: FileDescription): FileDescription {
  const all = file.details.chapters;
  if (all.length === 0) return file;

  const tagBytes = encodeHolding({ ...file, details: { ...file.details, chapters: [] } }).byteLength;
  const roomBytes = VALUE_BYTES_MAX - HOLDING_GROWTH_BYTES - tagBytes;
  const titled = (titles: readonly string[]): Chapter[] =>
    titles.map((title, i) => ({ startMs: (all[i] as Chapter).startMs, title }));
  const fits = (titles: readonly string[]): boolean => encodedBytes(titled(titles)) <= roomBytes;

  let count = Math.min(all.length, CHAPTERS_MAX);
  while (count > 0 && !fits(Array<string>(count).fill(''))) count -= 1;

  const wholeTitles = all.slice(0, count).map(({ title }) => title);
  const chapters = titled(shortenTitles(wholeTitles, fits));
  const chaptersLeftOut = all.length - count;
  return { ...file, details: { ...file.details, chapters, ...(chaptersLeftOut > 0 && { chaptersLeftOut }) } };
}
