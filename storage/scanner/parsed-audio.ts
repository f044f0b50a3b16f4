// A file's structure and tags, read without its audio. A file that isn't music is refused by its first kilobytes,
// however large it is.
import { isUtf8 } from 'node:buffer';
import { PeerError } from '../../lib/errors.ts';
import { type Decode, rawOf } from '../../lib/text/decode.ts';
import type { ByteSource } from './byte-source.ts';
import { formatOf } from './formats/formats.ts';
import { oggStreamAt } from './formats/layout-ogg.ts';
import { leadingTags } from './formats/layout-tags.ts';
import { findLayout, type Layout } from './formats/layout.ts';
import { video } from './formats/refusals.ts';
import { refuseUnsupported } from './formats/unsupported.ts';
import type { OpenFile } from './known-hashes.ts';
import type { FolderFacts } from './tags/folder-facts.ts';
import { type Id3v2, readId3v2 } from './tags/id3v2.ts';
import { type ParsedTags, parseTags } from './tags/parse-tags.ts';
import { infoTagsOf } from './tags/riff-info.ts';
import type { DecodeHints } from './tags/tag-decoder.ts';
import { saySomething } from './tags/tags.ts';

export interface ParsedAudio {
  readonly file: Omit<OpenFile, 'descriptor'>;
  /** The tags in front of the container. */
  readonly front: ReturnType<typeof leadingTags>;
  readonly id3v2: Id3v2 | undefined;
  readonly parsed: ParsedTags;
  readonly folder: FolderFacts;
  /** Decodes the text of tags that don't name their encoding. */
  readonly decode: Decode;
  /** Whether any of the texts that have been decoded so far was not UTF-8. */
  readonly hasLegacyText: () => boolean;
  /** Whether the code page of its names is a doubtful guess. */
  readonly isUnsure: () => boolean;
}

/** @throws PeerError NOT_AUDIO, BAD_FILE */
export function supportedLayout(path: string, source: ByteSource): Layout {
  refuseUnsupported(path, source);

  const layout = findLayout(source);
  if (layout === undefined) throw new PeerError('NOT_AUDIO', 'is not in a supported audio format');
  return layout;
}

/** The parser reads a WAV file's INFO tags as UTF-8 where they are. Only those that it left as bytes need a page. */
function infoDecoder(source: ByteSource, decode: Decode): Decode {
  const written = infoTagsOf(source).map(({ text }) => rawOf(text));
  return (bytes) => (written.some((text) => text.startsWith(rawOf(bytes))) ? decode(bytes) : rawOf(bytes));
}

export async function parseAudio(
  source: ByteSource,
  layout: Layout,
  { folder, ...hints }: { readonly folder: FolderFacts } & DecodeHints,
): Promise<ParsedAudio> {
  const front = leadingTags(source);
  const file = { source, layout, stream: layout.container === 'ogg' ? oggStreamAt(source, front.end) : undefined };

  const id3v2 = readId3v2(source);
  const { decode: decodeInAlbum, isUnsure } = folder.decoderFor({ source, id3v2 }, hints);
  let hasLegacyText = false;
  const decodeLegacy: Decode = (bytes) => {
    hasLegacyText ||= !isUtf8(bytes);
    return decodeInAlbum(bytes);
  };
  const parsed = await parseTags(file, { start: front.end, id3v2, decode: decodeLegacy });

  const decode = parsed.native['exif'] ? infoDecoder(source, decodeLegacy) : decodeLegacy;
  return { file, front, id3v2, parsed, folder, decode, hasLegacyText: () => hasLegacyText, isUnsure };
}

/** A video track makes a file a film, except in the MP4 brands M4A and M4B, where it holds chapter pictures. */
const isFilm = ({ format }: ParsedTags): boolean => format.hasVideo === true && !/^M4[AB]/.test(format.container ?? '');

/** @throws PeerError NOT_AUDIO, BAD_FILE */
export function refuseUnlessSong({ file, front, parsed }: ParsedAudio): void {
  if (!file.layout.audio && !saySomething(parsed)) {
    throw new PeerError('BAD_FILE', front.cut ? 'is truncated in the middle of its tags' : 'has tags but no audio');
  }
  if (isFilm(parsed)) throw video();
}

/** If the parser doesn't know the codec of an MP4 file, its name is found only in the audio track's information. */
const codecOf = ({ format }: ParsedTags): string =>
  format.codec ?? format.trackInfo?.find(({ audio }) => audio !== undefined)?.codecName ?? '';

export function codecAndSuffixOf({ file, parsed }: ParsedAudio): { readonly codec: string; readonly suffix: string } {
  const { codec, extensions } = formatOf(file.layout.container, file.stream?.codec ?? codecOf(parsed));
  return { codec, suffix: extensions[0] };
}
