// Undoes changes that music-metadata 13 makes to fields that people can edit. The edits in a backup of release 0.9 only
// record how a tag was read, so in a new house another reading would make them lapse (library/replaced-tags.ts).
import type { IAudioMetadata } from 'music-metadata';

type Metadata = Pick<IAudioMetadata, 'format' | 'native' | 'common'>;

function valuesOf({ native }: Metadata, type: string, ids: RegExp): unknown[] {
  return (native[type] ?? []).filter(({ id }) => ids.test(id)).map(({ value }) => value);
}

/** Styles count as genres. In ID3v2.3 a slash separates them, and in ID3v2.2 they are ignored. */
function genresOf(parsed: Metadata): string[] {
  const slashed = valuesOf(parsed, 'ID3v2.3', /^TXXX:STYLE$/i);
  const ignored = valuesOf(parsed, 'ID3v2.2', /^TXX:STYLE$/i);
  const tagged = valuesOf(parsed, 'ID3v2.2', /^TCO$/);

  return (parsed.common.genres ?? [])
    .filter((genre) => !ignored.includes(genre) || tagged.includes(genre))
    .flatMap((genre) => (slashed.includes(genre) ? genre.split('/') : genre));
}

export function withKeptReadings(parsed: Metadata): Metadata {
  const common = { ...parsed.common, genres: genresOf(parsed) };

  // The track number of an ID3v1 tag overrules those of other tags.
  const [track] = valuesOf(parsed, 'ID3v1', /^track$/);
  if (track) common.trackNumber = Number(track);

  return { format: parsed.format, native: parsed.native, common };
}
