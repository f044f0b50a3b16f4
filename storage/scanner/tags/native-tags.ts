// Looks up a file's tags by the names that they have in the file. music-metadata maps only some names of each format
// to its common fields, and converts dates, gains and track numbers with a loss.
import { CONTRIBUTORS_MAX, TAG_CHARACTERS_MAX, TAG_VALUES_MAX } from '../../../lib/limits.ts';
import type { Decode } from '../../../lib/text/decode.ts';
import { cleanText } from './clean-text.ts';
import type { TagText } from './id3v2-texts.ts';
import type { ParsedTags } from './parse-tags.ts';

/** If a file has several kinds of tag, the first one that has a field counts, as in music-metadata. */
const PRIORITY = 'matroska APEv2 vorbis ID3v2.4 ID3v2.3 ID3v2.2 exif asf iTunes AIFF ID3v1'.split(' ');

/** ID3v2 before 2.4 separates several names by '/', which is why 'AC/DC' would come out as two. */
export const SLASHED = new Set(['ID3v2.2', 'ID3v2.3']);

/** The kinds of tag that declare no encoding. The parser reads them as Latin-1. */
export const WITHOUT_ENCODING = new Set(['ID3v1', 'exif']);

/** What ID3v2, MP4 and Matroska put in front of a free-form name. */
const PREFIX = /^(?:TXXX?:|----:[^:]*:|track:|album:)/;

/** Equal for 'TXXX:Album Version', '----:com.apple.iTunes:ALBUMVERSION' and 'album_version'. */
const keyOf = (id: string): string =>
  id
    .replace(PREFIX, '')
    .replace(/[ _/-]|:$/g, '')
    .toUpperCase();

/** The names of one field in all formats, the preferred one first, as `tagNames` returns them. */
export type TagNames = readonly string[];

/** @param names separated by spaces. Letter case, underscores, hyphens and slashes don't matter. */
export const tagNames = (names: string): TagNames => names.split(' ').map(keyOf);

function textsOfValue(id: string, value: unknown): TagText[] {
  if (typeof value === 'string') return value.split('\0', TAG_VALUES_MAX).map((text) => ({ id, value: text }));
  if (typeof value === 'number' || typeof value === 'bigint') return [{ id, value: String(value) }];
  if (typeof value !== 'object' || value === null) return [];
  if ('text' in value) return textsOfValue(`${id}:${'descriptor' in value ? value.descriptor : ''}`, value.text);
  if (!/^(?:TIPL|TMCL|IPLS)$/.test(id)) return [];
  return Object.entries(value).flatMap(([role, names]) => textsOfValue(`${id}:${role}`, String(names)));
}

function textsOfTag(type: string, tags: ParsedTags['native'][string], decode: Decode): TagText[] {
  const texts: TagText[] = [];
  for (const { id, value } of tags.flatMap((tag) => textsOfValue(tag.id, tag.value))) {
    const last = texts.at(-1);
    // The parser has split these text frames at every '/', so their parts are joined again.
    if (SLASHED.has(type) && last?.id === id && id.startsWith('T'))
      texts[texts.length - 1] = { id, value: `${last.value}/${value}` };
    else if (WITHOUT_ENCODING.has(type) && /^[\0-\xff]*$/.test(value) && /[\x80-\xff]/.test(value))
      texts.push({ id, value: decode(Buffer.from(value.slice(0, TAG_CHARACTERS_MAX), 'latin1')) });
    else texts.push({ id, value });
  }
  return texts;
}

export interface FoundTexts {
  readonly texts: readonly string[];
  /** Whether the format separates names by a bare '/'. */
  readonly isSlashed: boolean;
}

interface Tag {
  readonly isSlashed: boolean;
  readonly texts: readonly TagText[];
  readonly byKey: ReadonlyMap<string, readonly string[]>;
}

function indexed(type: string, written: readonly TagText[]): Tag {
  const texts = written
    .map(({ id, value }) => ({ id: cleanText(id), value: cleanText(value) }))
    .filter(({ value }) => value !== '');
  const byKey = new Map<string, string[]>();
  for (const { id, value } of texts) {
    const key = keyOf(id);
    const values = byKey.getOrInsert(key, []);
    // No field keeps more values than that.
    if (values.length < CONTRIBUTORS_MAX) values.push(value);
  }
  return { isSlashed: SLASHED.has(type), texts, byKey };
}

/** All texts that it returns are cleaned, and none is empty. */
export class NativeTags {
  readonly #tags: readonly Tag[];

  constructor({ native, id3v2 }: ParsedTags, decode: Decode) {
    this.#tags = PRIORITY.flatMap((type) => {
      if (type === id3v2?.type) return indexed(type, id3v2.texts);
      return native[type] === undefined ? [] : indexed(type, textsOfTag(type, native[type], decode));
    });
  }

  /** The values under the first of these names that the file has. */
  find(names: TagNames): FoundTexts {
    for (const { byKey, isSlashed } of this.#tags) {
      for (const name of names) {
        const texts = byKey.get(name);
        if (texts !== undefined) return { texts, isSlashed };
      }
    }
    return { texts: [], isSlashed: false };
  }

  first(names: TagNames): string {
    return this.find(names).texts[0] ?? '';
  }

  /** The first value that makes sense, so that rubbish in one tag doesn't hide a good value in another. */
  parse<T>(names: TagNames, read: (text: string) => T | undefined): T | undefined {
    for (const { byKey } of this.#tags) {
      for (const text of names.flatMap((name) => byKey.get(name) ?? [])) {
        const value = read(text);
        if (value !== undefined) return value;
      }
    }
    return undefined;
  }

  /** The values of all tags whose ids match. */
  matching(pattern: RegExp): TagText[] {
    return this.#tags.flatMap(({ texts }) => texts.filter(({ id }) => pattern.test(id)));
  }
}

/** Trims the texts, drops repeats and empty ones, and keeps as many as one field of a song may have. */
export const distinct = (texts: readonly string[]): string[] =>
  [...new Set(texts.map((text) => text.trim()))].filter((text) => text !== '').slice(0, TAG_VALUES_MAX);
