// Narrows a backup down to one person or one playlist.
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { comparable, folded } from '../../../lib/typed-names.ts';
import { piecesOf } from '../../user-data/base/chosen-cover.ts';
import { NO_IDENTITY } from '../../user-data/base/identity.ts';
import { type Contents, currentNameOf, type SavedPerson } from './contents.ts';
import { type BackupFile, decodeBackup } from './file.ts';
import { backupOf, type BackupRecord, hasOwner, type KindRecord, ownerOf } from './records.ts';

export interface Selection {
  /** A person's current or former name in the backup. */
  readonly only?: string | undefined;
  /** A playlist's name or id. */
  readonly playlist?: string | undefined;
}

/** The selected part of a backup: a summary of it, and a test for its records. */
export interface Part {
  readonly contents: Contents;
  readonly includes: (record: BackupRecord) => boolean;
}

const isSame = (a: string, b: string): boolean => comparable(folded(a)) === comparable(folded(b));

const notFound = (what: string): PeerError =>
  new PeerError('NOT_FOUND', `this backup has ${what}, so nothing was restored; to see what it has, use --list`);

function personNamed(name: string, persons: readonly SavedPerson[]): SavedPerson {
  const person =
    persons.find((one) => isSame(currentNameOf(one), name)) ??
    persons.find(({ firstName, laterNames }) => [firstName, ...laterNames].some((former) => isSame(former, name)));
  if (person) return person;
  throw notFound(`nobody named ${name}`);
}

/** The playlist's owner, as if they had nothing else. Getting a playlist says nothing about who someone is. */
function withOnlyPlaylist(wanted: string, persons: readonly SavedPerson[]): SavedPerson {
  const found = persons.flatMap((person) =>
    person.playlists
      .filter(({ id, name }) => id === wanted || isSame(name, wanted))
      .map((playlist) => ({
        ...person,
        identity: NO_IDENTITY,
        playlists: [playlist],
        counts: {},
        hasPrivateData: playlist.isPrivate,
      })),
  );
  if (!found[0])
    throw notFound(`no playlist named '${wanted}' for ${persons.map(currentNameOf).join(' or ') || 'anyone'}`);
  if (found.length === 1) return found[0];
  const choices = found.map((one) => `${one.playlists[0]?.id} (${currentNameOf(one)})`).join(', ');
  throw new PeerError(
    'BAD_USAGE',
    `several playlists are named '${wanted}'; add --only NAME, or use one of these IDs: ${choices}`,
  );
}

/** @returns undefined if nothing is selected, which means everything @throws PeerError BAD_USAGE, NOT_FOUND */
export async function selectPart(
  file: BackupFile,
  whole: Contents,
  { only, playlist }: Selection,
): Promise<Part | undefined> {
  const named = only === undefined ? undefined : personNamed(only, whole.persons);
  const person = playlist === undefined ? named : withOnlyPlaylist(playlist, named ? [named] : whole.persons);
  if (!person) return undefined;
  const isSelected = (record: KindRecord): boolean => {
    if (!hasOwner(record) || ownerOf(record) !== person.profile) return false;
    if (playlist === undefined || record.type === 'profile') return true;
    return record.type === 'playlist' && record.id === person.playlists[0]?.id;
  };

  // Covers come before the records that use them, so finding the needed ones takes a reading of its own.
  const covers = new Set<string | undefined>();
  const songs = new Set<SongId>();
  for await (const record of decodeBackup(file)) {
    if (!('profile' in record) || !isSelected(record)) continue;
    const { coverIn, songsIn } = backupOf(record);
    covers.add(coverIn?.(record));
    if ('song' in record) songs.add(record.song);
    for (const song of songsIn?.(record) ?? []) songs.add(song);
  }
  return {
    contents: {
      ...whole,
      isPersonal: true,
      persons: [person],
      missing: whole.missing.filter(({ id }) => songs.has(id)),
    },
    includes: (record) =>
      record.type === 'cover'
        ? covers.has(piecesOf(Buffer.from(record.base64, 'base64')).cover)
        : record.type !== 'song' && isSelected(record),
  };
}
