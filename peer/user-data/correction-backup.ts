// Backs up edits of songs, with the covers that they chose.
import type { SongId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import { isGroupingField } from '../../storage/library/manual-grouping.ts';
import { defineLine } from './base/backup-line.ts';
import type { Backup, Fields } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { profileField } from './base/profile.ts';
import {
  CORRECTION_KEY,
  decodeCorrection,
  encodeCorrection,
  type Field,
  FIELDS,
  fingerprintsField,
} from './correction-records.ts';
import type { corrections } from './correction.ts';

const EDIT_LINE = defineLine('edit', {
  song: codec.hexId<SongId>(),
  field: codec.oneOf(FIELDS),
  value: codec.unchecked,
  profile: profileField,
  atMs: codec.count,
  track: codec.optional(codec.hexId<SongId>()),
  replaced: codec.optional(fingerprintsField),
});

interface EditRecord extends Omit<codec.Decoded<typeof EDIT_LINE>, 'type'> {
  /** Release 0.3 skips an unknown type, but refuses an `edit` of an unknown field. */
  readonly type: 'edit' | 'dateAdded' | 'grouping';
  readonly value: string | number;
}

function typeOf(field: Field): EditRecord['type'] {
  if (isGroupingField(field)) return 'grouping';
  return field === 'added' ? 'dateAdded' : 'edit';
}

/** The field decides the type, and the value must be one that the field's register would accept. */
function parseEdit(line: Fields): EditRecord {
  const edit = EDIT_LINE.decode(line);
  const stored = encodeCorrection({ value: edit.value as string, by: edit.profile, at: edit.atMs, rest: [] });
  return { ...edit, type: typeOf(edit.field), value: decodeCorrection(edit.field, stored).value };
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
          key: CORRECTION_KEY.of({ song, field }),
          value: encodeCorrection({ value, by, at, madeFor, replaced, rest: [] }),
        },
      ];
    },
  coverIn: ({ field, value }) => (field === 'cover' ? String(value) : ''),
};
