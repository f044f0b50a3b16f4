// The key and the value of a correction (correction.ts).
import { isId, type SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, idPart, oneOfPart, type PartsOf, textPart } from '../../lib/records/keys.ts';
import { withOmissible } from '../../lib/records/omissible.ts';
import { defineOpenValue } from '../../lib/records/values.ts';
import { GROUPING_FIELDS } from '../../storage/library/manual-grouping.ts';
import { areFingerprints } from '../../storage/library/replaced-tags.ts';
import { profileField } from './base/profile.ts';

export const FIELDS = [
  'title',
  'artist',
  'albumArtist',
  'album',
  'disc',
  'track',
  'year',
  'cover',
  'genre',
  'added',
  'inferredArtist',
  ...GROUPING_FIELDS,
] as const;
export type Field = (typeof FIELDS)[number];

const NUMBER_MAX = 9_999;

export const CORRECTION_KEY = defineKey('correction', { song: idPart<SongId>(), field: oneOfPart(FIELDS) });
export type Corrected = PartsOf<typeof CORRECTION_KEY>;

/** The correction that the edit or undo at this time replaced. Its value is that of a correction. */
export const REPLACED_KEY = defineKey('replaced-edit', {
  song: idPart<SongId>(),
  field: oneOfPart(FIELDS),
  atMs: textPart((text) => /^\d{1,16}$/.test(text)),
});
export type Replaced = PartsOf<typeof REPLACED_KEY>;

/** Fingerprints of the tag that the files had (storage/library/replaced-tags.ts). */
export const fingerprintsField = codec.checked((wire) =>
  areFingerprints(wire) ? wire : codec.check.fail('fingerprints'),
);

export const BASIC_CORRECTION = defineOpenValue({
  /** What it may be depends on the field in the key; see `checkValue`. */
  value: codec.unchecked,
  by: profileField,
  /** Wall time for people to read. Merging ignores it. */
  at: codec.count,
});

const CORRECTION = withOmissible(BASIC_CORRECTION, {
  /** The stable id of the album track that was corrected; the same audio may be on other albums too. */
  madeFor: { codec: codec.binaryId<SongId>(), isPresent: (element) => element instanceof Uint8Array },
  /** Older releases copy this into their own edits, so it only counts if its time is that of the correction. */
  replacedTag: {
    codec: codec.tuple({ at: codec.unchecked, fingerprints: fingerprintsField }),
    isPresent: (element) => Array.isArray(element) && areFingerprints(element[1]),
  },
  /** Older releases copy this too. */
  kept: {
    codec: codec.tuple({ at: codec.unchecked, albumArtist: codec.text(TAG_CHARACTERS_MAX) }),
    isPresent: (element) => Array.isArray(element) && typeof element[1] === 'string',
  },
});

export interface CorrectionRecord extends Omit<codec.Decoded<typeof CORRECTION>, 'replacedTag' | 'kept'> {
  readonly value: string | number;
  /** For the artist and the album artist: the album's artist before the edit (edit-plan.ts). */
  readonly keptAlbumArtist?: string | undefined;
  /** Fingerprints of the tag that the files had. The correction lapses once the files have another tag, and never
   *  without fingerprints. */
  readonly replaced?: readonly string[] | undefined;
}

function checkValue(field: Field, value: unknown): string | number {
  if (field === 'added') return codec.count.decode(value);
  if (field === 'disc' || field === 'track' || field === 'year') return codec.between(0, NUMBER_MAX).decode(value);
  if (field === 'cover') return isId(value) ? value : codec.check.fail('a cover');
  if (field === 'title' && value === '') return codec.check.fail('a title');
  return codec.check.text(value, TAG_CHARACTERS_MAX);
}

export const encodeCorrection = ({ replaced, keptAlbumArtist, ...record }: CorrectionRecord): Value =>
  CORRECTION.encode({
    ...record,
    replacedTag: replaced && { at: record.at, fingerprints: replaced },
    kept: keptAlbumArtist === undefined ? undefined : { at: record.at, albumArtist: keptAlbumArtist },
  });

/** @throws PeerError BAD_OPERATION */
export function decodeCorrection(field: Field, bytes: Value): CorrectionRecord {
  const { replacedTag, kept, ...record } = CORRECTION.decode(bytes);
  const value = codec.failingAs('BAD_OPERATION', () => checkValue(field, record.value));
  return {
    ...record,
    value,
    ...(replacedTag?.at === record.at && { replaced: replacedTag.fingerprints }),
    ...(kept?.at === record.at && { keptAlbumArtist: kept.albumArtist }),
  };
}
