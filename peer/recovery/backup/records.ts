// The records of a backup. Songs and covers are shared, and each kind of user data supplies its other records.
import type { SongId } from '../../../lib/ids.ts';
import { DECLARATIONS, offeredCountsOf } from '../../../lib/user-data/kinds.ts';
import { type Backup, parse, parseTags, type PeopleMap, type SongTags } from '../../user-data/base/backup.ts';
import { piecesOf } from '../../user-data/base/chosen-cover.ts';
import { type Profile, profileNamed } from '../../user-data/base/profile.ts';
import { type Actions, BACKUPS } from '../../user-data/kinds.ts';

export interface SongRecord extends SongTags {
  readonly type: 'song';
  readonly id: SongId;
  /** The song that an unfinished file grew into. A rebuilt library only knows that one. */
  readonly grewInto?: SongId;
}

/** A chosen cover. It comes before the first record that refers to it. */
interface CoverRecord {
  readonly type: 'cover';
  readonly base64: string;
}

type RecordOf<Code> = Code extends { readonly parsers: Readonly<Record<string, (line: never) => infer Saved>> }
  ? Saved
  : never;
export type KindRecord = RecordOf<(typeof BACKUPS)[keyof typeof BACKUPS]>;
export type BackupRecord = KindRecord | SongRecord | CoverRecord;
export type KindBackup = Backup<Actions, KindRecord>;

/** Each piece of backup code once, although several kinds may share it. */
export const KIND_BACKUPS = [...new Set(Object.values(BACKUPS))] as readonly KindBackup[];

/** The backup code of the kinds that cause a restore offer. */
export const OFFERING_BACKUPS = new Set(
  DECLARATIONS.filter(([, kind]) => offeredCountsOf(kind).length > 0).map(
    ([name]) => BACKUPS[name as keyof typeof BACKUPS],
  ),
) as ReadonlySet<KindBackup>;

const BY_TYPE = new Map(KIND_BACKUPS.flatMap((backup) => Object.keys(backup.parsers).map((type) => [type, backup])));

export const backupOf = ({ type }: KindRecord): KindBackup => BY_TYPE.get(type) as KindBackup;

export const isOffering = (record: { readonly type: string }): record is KindRecord =>
  OFFERING_BACKUPS.has(BY_TYPE.get(record.type) as KindBackup);

/** Stations and lookups belong to the house, and every other record to a person. */
const HOUSE_TYPES = ['station', 'foundCover', 'wrongCover', 'wrongLyrics'] as const;
export type PersonalRecord = Exclude<KindRecord, { type: (typeof HOUSE_TYPES)[number] }>;
export const hasOwner = (record: KindRecord): record is PersonalRecord =>
  !HOUSE_TYPES.some((type) => type === record.type);

/** This stops compiling if a kind adds a record that belongs to nobody. */
export const ownerOf = (record: PersonalRecord): Profile =>
  record.type === 'profile' ? profileNamed(record.name).profile : record.profile;

export const withPeople = <Saved extends KindRecord>(record: Saved, map: PeopleMap): Saved =>
  (backupOf(record).withPeople?.(record, map) ?? record) as Saved;

/** @returns undefined for a type that a later version has added @throws PeerError */
export function parseRecord(value: unknown): BackupRecord | undefined {
  const line = parse.object(value);
  const type = line['type'];
  if (typeof type !== 'string') return parse.fail('a type');
  if (type === 'song')
    return {
      type,
      id: parse.id(line['id']),
      ...(line['grewInto'] !== undefined && { grewInto: parse.id(line['grewInto']) }),
      ...parseTags(line),
    };
  if (type !== 'cover') return BY_TYPE.get(type)?.parsers[type as KindRecord['type']](line);
  const base64 = parse.text(line['base64'], Infinity);
  // This refuses a picture that is too large.
  piecesOf(Buffer.from(base64, 'base64'));
  return { type, base64 };
}
