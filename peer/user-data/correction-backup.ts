// Backs up edits of songs, with the covers that they chose.
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import { isGroupingField } from '../../storage/library/manual-grouping.ts';
import { areFingerprints } from '../../storage/library/replaced-tags.ts';
import { type Backup, type Fields, parse } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { checkProfile, type Profile } from './base/profile.ts';
import {
  correctionKey,
  type corrections,
  decodeCorrection,
  encodeCorrection,
  type Field,
  parseCorrectionKey,
} from './correction.ts';

interface EditRecord {
  /** Release 0.3 skips an unknown type, but refuses an `edit` of an unknown field. */
  readonly type: 'edit' | 'dateAdded' | 'grouping';
  readonly song: SongId;
  readonly field: Field;
  readonly value: string | number;
  readonly profile: Profile;
  readonly atMs: WallClock;
  readonly track?: SongId | undefined;
  readonly replaced?: readonly string[] | undefined;
}

function typeOf(field: Field): EditRecord['type'] {
  if (isGroupingField(field)) return 'grouping';
  return field === 'added' ? 'dateAdded' : 'edit';
}

function parseEdit(line: Fields): EditRecord {
  const { song, field } =
    parseCorrectionKey(`correction/${parse.tag(line['song'])}/${parse.tag(line['field'])}`) ?? parse.fail('a field');
  const stored = {
    value: line['value'] as string,
    by: checkProfile(line['profile']),
    at: parse.count(line['atMs']),
    rest: [],
  };
  const { value, by, at } = decodeCorrection(field, encodeCorrection(stored));
  return {
    type: typeOf(field),
    song,
    field,
    value,
    profile: by,
    atMs: at,
    track: parse.optional(line['track'], parse.id<SongId>),
    replaced: parse.optional(line['replaced'], (list) => (areFingerprints(list) ? list : parse.fail('fingerprints'))),
  };
}

export const correctionBackup: Backup<{ readonly corrections: ActionsOf<typeof corrections> }, EditRecord> = {
  parsers: { edit: parseEdit, dateAdded: parseEdit, grouping: parseEdit },
  *export({ people }) {
    const all = [...people.corrections.all()].flatMap(([song, fields]) =>
      [...fields].map(([field, edit]) => ({ song, field, ...edit })),
    );
    for (const { song, field, value, by, at, madeFor, replaced } of all.sort((a, b) => a.lamport - b.lamport))
      yield { type: typeOf(field), song, field, value, profile: by, atMs: at, track: madeFor, replaced };
  },
  merger:
    ({ people, library, idOf, count, skip }) =>
    (record) => {
      const { song: backedUp, field, value, profile: by, atMs: at, track, replaced } = record;
      const { id: song, madeFor } =
        idOf(backedUp) === backedUp
          ? { id: backedUp, madeFor: track }
          : library.recordings.correctionTarget(idOf(backedUp));
      const current = people.corrections.all().get(song)?.get(field)?.value ?? library.correctionOf(song)?.[field];
      if (current !== undefined) {
        if (current !== value) skip('changedSince');
        return [];
      }
      count('edits');
      return [
        {
          key: correctionKey({ song, field }),
          value: encodeCorrection({ value, by, at, madeFor, replaced, rest: [] }),
        },
      ];
    },
  coverIn: ({ field, value }) => (field === 'cover' ? String(value) : ''),
};
