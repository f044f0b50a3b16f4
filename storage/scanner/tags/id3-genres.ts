// Reads ID3v2 genres. music-metadata takes every bracket and number in them for an ID3v1 code, and so drops "1980" and
// half of "Blues (Delta)". Only a known number is a code, either alone or in brackets at the start.
import type { IAudioMetadata } from 'music-metadata';
import { broaderGenres } from '../../../lib/music/broader-genres.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';
import { cleanText } from './clean-text.ts';
import type { TagText } from './id3v2-texts.ts';

const LEADING_CODE = /^(?:\((\d{1,3}|RX|CR)\)|(\d{1,3})$)\s*/;
const NO_GENRE = '255';

/** Resolves to undefined for an unknown code. */
type NameOfCode = (code: string) => Promise<string | undefined>;

async function genresIn(text: string, nameOf: NameOfCode): Promise<string[]> {
  const [written = '', bracketed, bare] = LEADING_CODE.exec(text) ?? [];
  const code = bracketed ?? bare;
  const name = code === NO_GENRE ? '' : code && (await nameOf(code));
  if (name !== undefined) return [name, ...(await genresIn(text.slice(written.length), nameOf))];
  // "((" is an escaped bracket. "Audiobook (Crime)" needs its broader genre to count as an audiobook.
  return [text.replaceAll('((', '('), ...broaderGenres(text).filter(isAudiobookGenre)];
}

/** @returns undefined if the parser's genres are right */
export async function id3Genres(
  { native }: Pick<IAudioMetadata, 'native'>,
  texts: readonly TagText[],
  nameOf: NameOfCode,
): Promise<string[] | undefined> {
  const written = texts.filter(({ id }) => /^(TCON?|TXXX:STYLE)$/i.test(id)).map(({ value }) => cleanText(value));
  if (!written.some((text) => /\(|^\d+$/.test(text))) return undefined;
  // The parser prefers a genre in an APEv2 tag or a Vorbis comment to that of ID3v2.
  const preferredTags = [...(native['APEv2'] ?? []), ...(native['vorbis'] ?? [])];
  if (preferredTags.some(({ id }) => /^genre$/i.test(id))) return undefined;
  const genres = (await Promise.all(written.map((text) => genresIn(text, nameOf)))).flat().filter(Boolean);
  return genres.length > 0 ? genres : undefined;
}
