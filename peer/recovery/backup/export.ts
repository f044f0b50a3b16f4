// Collects the records of a backup from the kinds of user data that are backed up.
import type { SongId } from '../../../lib/ids.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { BackupSource } from '../../user-data/base/backup.ts';
import type { People } from '../../user-data/user-data.ts';
import { type BackupRecord, KIND_BACKUPS, type SongRecord } from './records.ts';

export type UserData = BackupSource<People>;

function songRecord(id: SongId, library: Library): SongRecord | undefined {
  const song = library.song(id) ?? library.entry(id);
  return (
    song && {
      type: 'song',
      id,
      title: song.title,
      artist: song.credit.text,
      album: song.albumTags.name,
      durationMs: song.durationMs,
    }
  );
}

export async function* exportUserData(data: UserData): AsyncGenerator<BackupRecord> {
  const songs = new Set<SongId>();
  for (const backup of KIND_BACKUPS) {
    for await (const record of backup.export(data)) {
      if ('song' in record) songs.add(record.song);
      if (record.type !== 'cover') for (const song of backup.songsIn?.(record) ?? []) songs.add(song);
      yield record;
    }
  }
  for (const id of songs) {
    const record = songRecord(id, data.library);
    if (record) yield record;
  }
}
