// Edits of releases up to 0.10 record only the exact tag that they replaced (replaced-tags.ts). A better file that
// spells a name differently, such as "Down By The Weir" for "Down by the Weir", would seem to have a new tag, and would
// leave its edited album. But twins have the same names apart from their spelling, so such an edit holds for a later
// twin as long as it holds for the edited entry.
import type { LibrarySong } from './album-artist-genre.ts';
import type { Correction } from './correction.ts';
import { coversEncoding, hasPlainTags } from './replaced-tags.ts';

interface Edit {
  readonly field: string;
  readonly value: unknown;
  readonly replaced?: readonly string[] | undefined;
}

/** An entry's shown values in the fields that twins may spell differently. */
export const shownNamesOf = ({ title, credit, albumTags, disc }: LibrarySong): Readonly<Record<string, unknown>> => ({
  title,
  artist: credit.text,
  album: albumTags.name,
  disc,
});

export function holdsThroughTwin(
  { field, value, replaced }: Edit,
  song: LibrarySong,
  twins: readonly LibrarySong[],
): boolean {
  if (!replaced || hasPlainTags(replaced) || coversEncoding(replaced, song.audio)) return false;
  return twins.some((twin) => coversEncoding(replaced, twin.audio) && shownNamesOf(twin)[field] === value);
}

/** Removes the fingerprints of the fields that hold through a twin, so that they can't lapse. */
export function withoutRespelledLapsing(
  correction: Correction,
  song: LibrarySong,
  twins: readonly LibrarySong[],
): Correction {
  if (!correction.replaced || twins.length === 0) return correction;

  const lapsing = Object.entries(correction.replaced).filter(
    ([field, replaced]) =>
      !holdsThroughTwin({ field, value: correction[field as keyof Correction], replaced }, song, twins),
  );
  return { ...correction, replaced: Object.fromEntries(lapsing) };
}
