// Lists what a backup has and the library lacks, as in "248 songs and 5 playlists".
import type { RestoreDiskJson } from '../../../lib/api/restore-offers.ts';

export type Missing = Omit<RestoreDiskJson['missing'], 'bytes'>;
type Nouns = Record<keyof Missing, (count: number) => string>;

export const missingList =
  (language: string, nouns: Nouns) =>
  (missing: Missing): string => {
    const kinds = (Object.keys(nouns) as (keyof Missing)[]).filter((kind) => missing[kind] > 0);
    return new Intl.ListFormat(language).format(kinds.map((kind) => nouns[kind](missing[kind])));
  };
