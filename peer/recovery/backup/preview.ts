// Lists the people and playlists in a backup.
import type { BackupPreviewJson } from '../../../lib/api/backups.ts';
import { currentNameOf, readContents } from './contents.ts';
import type { BackupFile } from './file.ts';
import { type Selection, selectPart } from './selection.ts';

/** @throws PeerError BAD_FILE, BAD_USAGE, NOT_FOUND */
export async function previewOf(file: BackupFile, selection: Selection = {}): Promise<BackupPreviewJson> {
  const whole = await readContents(file);
  const { createdAtMs, persons } = (await selectPart(file, whole, selection))?.contents ?? whole;
  return {
    createdAtMs,
    people: persons.map((person) => ({
      name: currentNameOf(person),
      likes: person.counts.like ?? 0,
      plays: person.counts.play ?? 0,
      alarms: person.counts.alarm ?? 0,
      playlists: person.playlists.map(({ id, name, songs, isPrivate }) => ({ id, name, songs, isPrivate })),
    })),
  };
}
