// The first reading of a backup. It validates the whole file, and collects what must be known before anything is written.
import { PeerError } from '../../../lib/errors.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { type Identity, NO_IDENTITY } from '../../user-data/base/identity.ts';
import type { PlaylistLine } from '../../user-data/playlists/playlist-line.ts';
import { isRedacted } from '../../user-data/stations/station-secrets.ts';
import { type BackupFile, decodeBackup, type Header } from './file.ts';
import { backupOf, hasOwner, type KindRecord, ownerOf, type SongRecord } from './records.ts';

interface SavedPlaylist extends Pick<PlaylistLine, 'id' | 'name' | 'createdAtMs'> {
  readonly songs: number;
  readonly isPrivate: boolean;
}

export interface SavedPerson {
  readonly profile: Profile;
  firstName: string;
  laterNames: readonly string[];
  /** A hash of their account's id, if they had an account. */
  fingerprint?: string | undefined;
  /** The hashes by which their profile is recognised under any name. Empty in backups of release 0.4 and earlier. */
  identity: Identity;
  hasPrivateData: boolean;
  readonly playlists: SavedPlaylist[];
  readonly counts: Partial<Record<KindRecord['type'], number>>;
  /** The number of their records and playlist entries. */
  items: number;
}

export interface Contents extends Omit<Header, 'type'> {
  readonly persons: readonly SavedPerson[];
  /** The names of the radio stations whose secrets were left out of the backup. */
  readonly incompleteStations: readonly string[];
  /** The songs whose ids the library doesn't have. */
  readonly missing: readonly SongRecord[];
}

export const currentNameOf = ({ firstName, laterNames }: SavedPerson): string => laterNames.at(-1) ?? firstName;

function addTo(persons: Map<Profile, SavedPerson>, record: KindRecord): void {
  if (!hasOwner(record)) return;

  const profile = ownerOf(record);
  const person = persons.getOrInsertComputed(profile, () => ({
    profile,
    firstName: profile,
    laterNames: [],
    identity: NO_IDENTITY,
    hasPrivateData: false,
    playlists: [],
    counts: {},
    items: 0,
  }));

  person.hasPrivateData ||= backupOf(record).isPrivate?.(record) ?? false;
  person.counts[record.type] = (person.counts[record.type] ?? 0) + 1;
  person.items += 1 + (record.type === 'playlist' ? record.items.length : 0);
  if (record.type === 'playlist')
    person.playlists.push({
      id: record.id,
      name: record.name,
      createdAtMs: record.createdAtMs,
      songs: record.items.length,
      isPrivate: record.visibility === 'private',
    });

  if (record.type !== 'profile') return;
  person.firstName = record.name;
  person.laterNames = record.laterNames ?? [];
  person.fingerprint = record.fingerprint;
  person.identity = { ...NO_IDENTITY, ...record.identity };
}

/** @throws PeerError BAD_FILE */
export async function readContents(file: BackupFile, library?: Library): Promise<Contents> {
  const missing: SongRecord[] = [];
  const incompleteStations: string[] = [];
  const persons = new Map<Profile, SavedPerson>();
  let header: Omit<Header, 'type'> = { createdAtMs: 0, isPersonal: false };

  for await (const record of decodeBackup(file)) {
    if (record.type === 'header') header = record;
    else if (record.type === 'song') {
      if (library && !library.entry(record.id)) missing.push(record);
    } else if (record.type === 'station') {
      if (isRedacted(record)) incompleteStations.push(record.name);
    } else if (record.type !== 'cover' && record.type !== 'unknown') addTo(persons, record);
  }

  if (header.isPersonal && persons.size > 1)
    throw new PeerError('BAD_FILE', "this one-person backup has several people's data, so nothing was restored", {
      reason: 'badBackup',
    });
  return { ...header, persons: [...persons.values()], incompleteStations, missing };
}
