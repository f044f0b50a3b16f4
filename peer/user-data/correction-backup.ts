// Backs up edits of songs, with the covers that they chose.
import type { SongId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import { ROLES } from '../../storage/library/former-ids/ids-before-edits.ts';
import { isGroupingField } from '../../storage/library/manual-grouping.ts';
import type { CorrectionTarget } from '../../storage/library/recordings.ts';
import type { Change } from '../replication/transaction.ts';
import { defineLine, tagField } from './base/backup-line.ts';
import type { Backup, Fields, MergeContext } from './base/backup.ts';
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
import { FORMER_ID, FORMER_ID_KEY } from './former-id-records.ts';

const EDIT_LINE = defineLine('edit', {
  song: codec.hexId<SongId>(),
  field: codec.oneOf(FIELDS),
  value: codec.unchecked,
  profile: profileField,
  atMs: codec.count,
  track: codec.optional(codec.hexId<SongId>()),
  replaced: codec.optional(fingerprintsField),
  keptAlbumArtist: codec.optional(tagField),
  /** The better file that shows the edit, for a house that has never had the edited one. */
  shownAs: codec.optional(codec.hexId<SongId>()),
});

const FORMER_ID_LINE = defineLine('formerId', {
  song: codec.hexId<SongId>(),
  track: codec.hexId<SongId>(),
  role: codec.oneOf(ROLES),
  id: codec.hexId<string>(),
  position: codec.count,
});
type FormerIdLine = codec.Decoded<typeof FORMER_ID_LINE>;

interface EditRecord extends Omit<codec.Decoded<typeof EDIT_LINE>, 'type'> {
  /** Older releases skip an unknown type, but refuse an `edit` of an unknown field. */
  readonly type: 'edit' | 'albumEdit' | 'dateAdded' | 'grouping';
  readonly value: string | number;
}

function typeOf(field: Field): EditRecord['type'] {
  if (isGroupingField(field)) return 'grouping';
  if (field === 'albumArtist' || field === 'inferredArtist' || field === 'disc') return 'albumEdit';
  return field === 'added' ? 'dateAdded' : 'edit';
}

/** The field decides the type, and the value must be one that the field's register would accept. */
function parseEdit(line: Fields): EditRecord {
  const edit = EDIT_LINE.decode(line);
  const stored = encodeCorrection({ value: edit.value as string, by: edit.profile, at: edit.atMs, rest: [] });
  return { ...edit, type: typeOf(edit.field), value: decodeCorrection(edit.field, stored).value };
}

type People = { readonly corrections: ActionsOf<typeof corrections> };

/** Where this library stores what the backup has under a song. */
function targetOf(
  { song, track }: EditRecord | FormerIdLine,
  { library, idOf }: MergeContext<People>,
): CorrectionTarget {
  return idOf(song) === song
    ? { id: song, ...(track && { madeFor: track }) }
    : library.recordings.correctionTarget(idOf(song));
}

/** Names can't lead to the better file, because the backup has the edited names and the file has its own. */
function editTargetOf(line: EditRecord, context: MergeContext<People>): CorrectionTarget {
  const { library } = context;
  const { song, shownAs } = line;
  const hasOnlyBetterFile = shownAs !== undefined && !library.entry(song) && library.entry(shownAs) !== undefined;
  return hasOnlyBetterFile ? library.recordings.correctionTarget(shownAs) : targetOf(line, context);
}

function restoreFormerId(line: FormerIdLine, context: MergeContext<People>): Change[] {
  const { id: song, madeFor = song } = targetOf(line, context);
  const parts = { song, role: line.role, id: line.id };
  if (context.people.corrections.hasFormerId(parts)) return [];
  return [{ key: FORMER_ID_KEY.of(parts), value: FORMER_ID.encode({ position: line.position, madeFor, rest: [] }) }];
}

function restoreEdit(line: EditRecord, context: MergeContext<People>): Change[] {
  const { people, library, count, skip } = context;
  const { field, value, profile: by, atMs: at, replaced, keptAlbumArtist } = line;
  const { id: song, madeFor } = editTargetOf(line, context);

  const current = people.corrections.all().get(song)?.get(field)?.value ?? library.correctionOf(song)?.[field];
  if (current !== undefined) {
    if (current !== value) skip('changedSince');
    return [];
  }

  count('edits');
  const record = { value, by, at, madeFor, replaced, keptAlbumArtist, rest: [] };
  return [{ key: CORRECTION_KEY.of({ song, field }), value: encodeCorrection(record) }];
}

export const correctionBackup: Backup<People, EditRecord | FormerIdLine> = {
  parsers: {
    edit: parseEdit,
    albumEdit: parseEdit,
    dateAdded: parseEdit,
    grouping: parseEdit,
    formerId: FORMER_ID_LINE.decode,
  },
  *export({ people, library }) {
    const all = [...people.corrections.all()].flatMap(([song, fields]) =>
      [...fields].map(([field, edit]) => ({ song, field, ...edit })),
    );
    all.sort((a, b) => a.lamport - b.lamport);
    for (const edit of all) {
      const { song, field, value, by, at, madeFor, replaced, keptAlbumArtist } = edit;
      const track = library.recordings.correctedTrack(song, edit);
      const isOtherFile = library.entry(track)?.audio !== library.entry(song)?.audio;
      yield {
        type: typeOf(field),
        song,
        field,
        value,
        profile: by,
        atMs: at,
        track: madeFor,
        replaced,
        keptAlbumArtist,
        // A split may be what tells the two files apart.
        ...(isOtherFile && !isGroupingField(field) && { shownAs: track }),
      };
    }

    for (const { madeFor, ...former } of people.corrections.formerIds())
      yield { type: 'formerId', ...former, track: madeFor };
  },
  merger: (context) => (line) =>
    line.type === 'formerId' ? restoreFormerId(line, context) : restoreEdit(line, context),
  coverIn: (line) => (line.type === 'edit' && line.field === 'cover' ? String(line.value) : ''),
};
