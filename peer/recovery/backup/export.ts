// Collects the records of a backup from the kinds of user data that are backed up.
import type { SongId } from '../../../lib/ids.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { BackupSource } from '../../user-data/base/backup.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import type { People } from '../../user-data/user-data.ts';
import { Viewer } from '../../user-data/viewer.ts';
import {
  backupOf,
  type BackupRecord,
  hasOwner,
  KIND_BACKUPS,
  type KindRecord,
  ownerOf,
  type SongRecord,
  withPeople,
} from './records.ts';

export type UserData = BackupSource<People>;

/** A file that was scanned while unfinished becomes another song as it grows. Follows those steps to the song that
 *  exists, or else to the last one known. */
function finishedSongOf(id: SongId, library: Library): SongId {
  const songs = new Set([id]);
  for (const song of songs) {
    if (library.entry(song)?.exists) return song;
    for (const { grewInto } of library.holders.deletedFilesOf(song)) if (grewInto) songs.add(grewInto);
  }
  return [...songs].at(-1) ?? id;
}

function songRecord(id: SongId, library: Library): SongRecord | undefined {
  const song = library.song(id) ?? library.entry(id);
  const grewInto = finishedSongOf(id, library);
  return (
    song && {
      type: 'song',
      id,
      title: song.title,
      artist: song.credit.text,
      album: song.albumTags.name,
      durationMs: song.durationMs,
      ...(grewInto !== id && { grewInto }),
    }
  );
}

const isVisibleToOwner = (record: KindRecord, people: People): boolean =>
  record.type !== 'hiddenPlaylist' || Viewer.of(people, record.profile).seesHiddenPlaylist(record.profile, record.id);

/** Everyone's records, or those of one person without anyone else's name. */
export async function* recordsOf(data: UserData, only?: Profile): AsyncGenerator<KindRecord> {
  for (const backup of KIND_BACKUPS) {
    for await (const record of backup.export(data)) {
      if (only === undefined) yield record;
      else if (hasOwner(record) && ownerOf(record) === only && isVisibleToOwner(record, data.people))
        yield withPeople(record, (profile) => (profile === only ? only : undefined));
    }
  }
}

/** Adds the covers and song tags that the records refer to, and no others. */
export async function* exportUserData(data: UserData, only?: Profile): AsyncGenerator<BackupRecord> {
  const songs = new Set<SongId>();
  const covers = new Set<string>();
  for await (const record of recordsOf(data, only)) {
    const { songsIn, coverIn } = backupOf(record);
    if ('song' in record) songs.add(record.song);
    for (const song of songsIn?.(record) ?? []) songs.add(song);
    const cover = coverIn?.(record);
    if (cover && !covers.has(cover)) {
      covers.add(cover);
      const picture = await data.people.corrections.cover(cover);
      if (picture) yield { type: 'cover', base64: Buffer.from(picture).toString('base64') };
    }
    yield record;
  }
  for (const id of songs) {
    const record = songRecord(id, data.library);
    if (record) yield record;
  }
}
