// The records of a backup. Songs and covers are shared, and each kind of user data supplies its other records.
import type { SongId } from '../../../lib/ids.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { DECLARATIONS, offeredCountsOf } from '../../../lib/user-data/kinds.ts';
import { defineLine, SONG_TAG_FIELDS } from '../../user-data/base/backup-line.ts';
import type { Backup, Fields, PeopleMap } from '../../user-data/base/backup.ts';
import { piecesOf } from '../../user-data/base/chosen-cover.ts';
import { type Profile, profileNamed } from '../../user-data/base/profile.ts';
import { type Actions, BACKUPS } from '../../user-data/kinds.ts';

const songField = codec.hexId<SongId>();

const SONG_LINE = defineLine('song', {
  id: songField,
  /** The song that an unfinished file grew into. A rebuilt library only knows that one. */
  grewInto: codec.withDefault<SongId | undefined>(songField, undefined),
  ...SONG_TAG_FIELDS,
});

const pictureField = codec.checked((wire) => {
  const base64 = codec.check.text(wire, Infinity);
  // This refuses a picture that is too large.
  piecesOf(Buffer.from(base64, 'base64'));
  return base64;
});

/** A chosen cover. It comes before the first record that refers to it. */
const COVER_LINE = defineLine('cover', { base64: pictureField });

/** What every line has. */
const ANY_LINE = codec.object({ type: codec.text(Infinity) });

export type SongRecord = codec.Decoded<typeof SONG_LINE>;
type CoverRecord = codec.Decoded<typeof COVER_LINE>;

type RecordOf<Code> = Code extends { readonly parsers: Readonly<Record<string, (line: never) => infer Saved>> }
  ? Saved
  : never;
export type KindRecord = RecordOf<(typeof BACKUPS)[keyof typeof BACKUPS]>;
export type BackupRecord = KindRecord | SongRecord | CoverRecord;
export type KindBackup = Backup<Actions, KindRecord>;

/** Each piece of backup code once, although several kinds may share it. */
export const KIND_BACKUPS = [...new Set(Object.values(BACKUPS))] as readonly KindBackup[];

/** The backup code of the kinds whose missing data makes the app offer a restore. */
export const OFFERING_BACKUPS = new Set(
  DECLARATIONS.filter(([, kind]) => offeredCountsOf(kind).length > 0).map(
    ([name]) => BACKUPS[name as keyof typeof BACKUPS],
  ),
) as ReadonlySet<KindBackup>;

const BY_TYPE = new Map(KIND_BACKUPS.flatMap((backup) => Object.keys(backup.parsers).map((type) => [type, backup])));

export const backupOf = ({ type }: KindRecord): KindBackup => BY_TYPE.get(type) as KindBackup;

export const isOffering = (record: { readonly type: string }): record is KindRecord =>
  OFFERING_BACKUPS.has(BY_TYPE.get(record.type) as KindBackup);

/** Stations, lookups, libraries and former ids belong to the house, and every other record to a person. */
const HOUSE_TYPES = ['station', 'foundCover', 'wrongCover', 'wrongLyrics', 'library', 'formerId'] as const;
export type PersonalRecord = Exclude<KindRecord, { type: (typeof HOUSE_TYPES)[number] }>;
export const hasOwner = (record: KindRecord): record is PersonalRecord =>
  !HOUSE_TYPES.some((type) => type === record.type);

/** This stops compiling if a kind adds a record that belongs to nobody. */
export const ownerOf = (record: PersonalRecord): Profile =>
  record.type === 'profile' ? profileNamed(record.name).profile : record.profile;

export const withPeople = <Saved extends KindRecord>(record: Saved, map: PeopleMap): Saved =>
  (backupOf(record).withPeople?.(record, map) ?? record) as Saved;

/** Only a song that has grown has the field `grewInto`. */
function parseSong(line: Fields): SongRecord {
  const song = SONG_LINE.decode(line);
  const { grewInto, ...withoutGrowth } = song;
  return grewInto === undefined ? withoutGrowth : song;
}

/** @returns undefined for a type that a later version has added @throws PeerError */
export function parseRecord(value: unknown): BackupRecord | undefined {
  const { type } = codec.failingAs('BAD_FILE', () => ANY_LINE.decode(value));
  const line = value as Fields;
  if (type === 'song') return parseSong(line);
  if (type === 'cover') return COVER_LINE.decode(line);
  return BY_TYPE.get(type)?.parsers[type as KindRecord['type']](line);
}
