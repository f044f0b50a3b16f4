// Chooses the code page of old tags and cue sheets. The detector is offered the pages that `--tag-encoding` names, and
// names that are already stored stay as they are, because it is then offered only the pages that gave them.
import type { FileDescription } from '../../../lib/music/song.ts';
import { CODE_PAGES, type CodePage, pagesNamedIn, TAG_PAGES } from '../../../lib/text/code-pages.ts';
import { convert, decodeFields, type Decoder, type Guess, Sample } from '../../../lib/text/decode.ts';
import type { Problem } from '../folders/folder.ts';

/** The text that an earlier scan stored for the same file, or for others from the same album. */
export interface EarlierReading {
  readonly text: string;
  /** The `--tag-encoding` of that scan; empty if there was none. */
  readonly tagEncoding: string;
}

export interface DecodeHints {
  /** The code pages that the user named, separated by commas. */
  readonly tagEncoding?: string | undefined;
  readonly earlier?: EarlierReading | undefined;
}

/** Longer than any title. Only this much of a field is looked for in the earlier text. */
const COMPARED_CHARACTERS_MAX = 100;

/** Whether this reading of a field is in the earlier text. ASCII words at its ends may be syntax, and don't count. */
function isInEarlier(reading: string, { text }: EarlierReading): boolean {
  const start = reading.slice(0, COMPARED_CHARACTERS_MAX).normalize();
  const words = /[a-z]*[^\0-\x7f](?:.*[^\0-\x7f])?[a-z]*/i.exec(start)?.[0].trim();
  return words !== undefined && words !== '' && text.includes(words);
}

/** The pages that give the most of the earlier text: all of them, if none gives any. */
function pagesThatGave(earlier: EarlierReading, { legacy }: Sample): CodePage[] {
  const counts = CODE_PAGES.map((page) => legacy.filter((field) => isInEarlier(convert(field, page), earlier)).length);
  return CODE_PAGES.filter((_, i) => counts[i] === Math.max(...counts));
}

interface Choice extends Guess {
  /** Set if the earlier text doesn't count. */
  readonly isFresh?: boolean;
}

function choose(sample: Sample, { tagEncoding = '', earlier }: DecodeHints): Choice {
  const named = pagesNamedIn(tagEncoding);
  const offered: readonly CodePage[] = named.length > 0 ? ['windows-1252', ...named] : TAG_PAGES;
  if (earlier === undefined) return sample.guess(offered);

  const gave = pagesThatGave(earlier, sample);
  const preferred = gave.filter((page) => offered.includes(page));
  const stored = sample.guess(preferred.length > 0 ? preferred : gave);
  if (earlier.tagEncoding === tagEncoding) return stored;

  // Removing the option must undo it, because a named page garbles the albums whose own page wasn't named.
  const fresh = sample.guess(offered);
  const isConfirmed = fresh.isSure && (named.length === 0 || named.some((page) => page === fresh.page));
  return isConfirmed || !stored.isSure ? { ...fresh, isFresh: true } : stored;
}

/** Makes a decoder for the tags of one album, or for a cue sheet. */
export function tagDecoderFor(texts: readonly Uint8Array[], hints: DecodeHints = {}): Decoder {
  const { earlier } = hints;
  const sample = new Sample(texts);
  let choice: Choice | undefined;

  const read = (field: string): string => {
    const text = sample.read(field, () => (choice ??= choose(sample, hints)));
    if (earlier === undefined || choice?.isFresh || isInEarlier(text, earlier)) return text;

    // Releases up to 0.9 could store one text of an album in another page than the rest.
    const others = (['utf-8', ...CODE_PAGES] as const).map((page) => convert(field, page));
    return others.find((other) => isInEarlier(other, earlier)) ?? text;
  };
  return { decode: (bytes) => decodeFields(bytes, read), isUnsure: () => choice?.isSure === false };
}

/** The line in `status --files`. It is the same for all songs of an album, which is therefore listed once. */
export function unsureRemark(path: string, { tags }: Pick<FileDescription, 'tags'>): Problem {
  const name = tags.album === '' ? `the song "${tags.title}"` : `the album "${tags.album}"`;
  return { path, reason: `may have garbled text in ${name}; if so, name its code page with start --tag-encoding` };
}
