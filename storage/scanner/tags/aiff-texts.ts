// Reads the text chunks of an AIFF file again. They are meant to be ASCII, and music-metadata drops the highest bit of
// each byte, but taggers write accents into them anyway.
import type { IAudioMetadata } from 'music-metadata';
import { TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Decode } from '../../../lib/text/decode.ts';
import type { ByteSource } from '../byte-source.ts';
import { findChunk } from '../formats/layout-riff.ts';

const FIELDS = { NAME: 'title', AUTH: 'artist', ANNO: undefined } as const;

interface Parsed {
  readonly common: Partial<IAudioMetadata['common']>;
  readonly native: IAudioMetadata['native'];
}

export function withAiffTexts<Tags extends Parsed>(parsed: Tags, source: ByteSource, decode: Decode): Tags {
  const tags = [...(parsed.native['AIFF'] ?? [])];
  const common = { ...parsed.common };

  for (const [id, field] of Object.entries(FIELDS)) {
    const index = tags.findIndex((tag) => tag.id === id);
    const at = index < 0 ? undefined : findChunk(source, 0, new RegExp(`^${id}`));
    if (at === undefined) continue;

    const size = Math.min(source.read(at - 4, 4).readUInt32BE(), 4 * TAG_CHARACTERS_MAX);
    const [written = ''] = source.read(at, size).toString('latin1').split('\0');
    if (!/[\x80-\xff]/.test(written)) continue;

    const value = decode(Buffer.from(written, 'latin1'));
    // An ID3v2 tag in the same file may have given the field instead.
    if (field && common[field] === tags[index]?.value) common[field] = value;
    tags[index] = { id, value };
  }
  return { ...parsed, common, native: { ...parsed.native, AIFF: tags } };
}
