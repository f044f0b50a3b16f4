// Finds a playlist again after a restore.
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import type { Download } from '../../storage/downloads.ts';
import { type ChangedPlaylist, savedId } from '../../storage/outbox.ts';

/** A restored playlist may have a new id, but has the same name and time of creation. */
export function restoredId(old: ChangedPlaylist, playlists: readonly PlaylistJson[]): string {
  const id = savedId(old.id);
  if (playlists.some((one) => one.id === id)) return id;
  return playlists.find(({ name, createdAtMs }) => name === old.name && createdAtMs === old.createdAtMs)?.id ?? id;
}

/** A playlist that was put back from the trash keeps its owner, who may have another name in a rebuilt house. */
export function followRestore(download: Download, playlists: readonly PlaylistJson[] = []): Download {
  const { playlist: old, awaited } = download;
  if (!old) return download;
  const candidates = playlists.filter(({ id, owner }) => awaited || id === old.id || owner === old.owner);
  return { ...download, href: `/playlists/${restoredId(old, candidates)}` };
}
