// The star rating that another player wrote into a file's tags. Ratings are personal, so the scanner doesn't share
// them with the other tags; they are only read when someone imports them.
import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { readUnicode } from '../../../lib/text/unicode.ts';
import { FileSource } from '../byte-source.ts';
import { oggStreamAt } from '../formats/layout-ogg.ts';
import { leadingTags } from '../formats/layout-tags.ts';
import { findLayout } from '../formats/layout.ts';
import { readId3v2 } from '../tags/id3v2.ts';
import { NativeTags, tagNames } from '../tags/native-tags.ts';
import { type ParsedTags, parseTags } from '../tags/parse-tags.ts';

/**
 * The lowest value of ID3v2's rating frame (POPM, "popularimeter") for each number of stars, as Windows reads them.
 * Players write 1, 64, 128, 196 and 255.
 */
const POPM_STEPS = [1, 32, 96, 160, 224];
/** Windows Media Player writes 1, 25, 50, 75 and 99. */
const WMA_STEPS = [1, 13, 38, 63, 87];

const FMPS = tagNames('FMPS_RATING');
const WMA = tagNames('WM/SharedUserRating');
const PLAIN = tagNames('RATING rate');

const numberIn = (text: string): number => Number(text.replace(',', '.'));

/** Zero means unrated on every scale. */
const stepped = (value: number, steps: readonly number[]): number | undefined =>
  steps.filter((step) => value >= step).length || undefined;
const scaled = (value: number, most: number): number | undefined =>
  value > 0 && value <= most ? Math.max(1, Math.round((5 * value) / most)) : undefined;

/** RATING has no agreed scale: players write a fraction, a number of stars or a percentage. */
const guessed = (value: number): number | undefined => scaled(value, value < 1 ? 1 : value <= 5 ? 5 : 100);

function ratingIn(parsed: ParsedTags): number | undefined {
  const tags = new NativeTags(parsed, readUnicode);
  const popularimeters = Object.values(parsed.native)
    .flat()
    .filter(({ id }) => id === 'POPM')
    .map(({ value }) => stepped(Number((value as { rating?: number } | null)?.rating), POPM_STEPS));
  return [
    tags.parse(FMPS, (text) => scaled(numberIn(text), 1)),
    ...popularimeters,
    tags.parse(WMA, (text) => stepped(numberIn(text), WMA_STEPS)),
    tags.parse(PLAIN, (text) => guessed(numberIn(text))),
    // Quod Libet adds an email address to the name.
    ...tags.matching(/^RATING:/i).map(({ value }) => scaled(numberIn(value), 1)),
  ].find((rating) => rating !== undefined);
}

/** Blocks while it reads the file. @returns 1 to 5; undefined if the file is unrated or cannot be read */
export async function readRating(path: string): Promise<number | undefined> {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(pathOnDisk(path), constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
    const source = new FileSource(descriptor, fstatSync(descriptor).size);
    const layout = findLayout(source);
    if (layout === undefined) return undefined;
    const start = leadingTags(source).end;
    const stream = layout.container === 'ogg' ? oggStreamAt(source, start) : undefined;
    const options = { start, id3v2: readId3v2(source), decode: readUnicode };
    return ratingIn(await parseTags({ source, layout, stream }, options));
  } catch {
    return undefined;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
