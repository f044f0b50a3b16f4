// Recognises a playlist's file under another name or in another folder.
import { contentId, type PlaylistId, type SongId } from '../../../../lib/ids.ts';
import type { People } from '../../../user-data/user-data.ts';
import type { ReadFile } from './files.ts';

export interface Candidate {
  readonly file: ReadFile;
  readonly songs: readonly (SongId | undefined)[];
}

export const hasSameBytes = ({ playlists }: People, id: PlaylistId, { bytes }: ReadFile): boolean =>
  playlists.following.sourcesOf(id).some(({ name, content }) => contentId(name, bytes) === content);

/** Many albums have a playlist.m3u that lists 01.flac, 02.flac and so on, so equal bytes are not enough. */
export function isExactCopy(people: People, id: PlaylistId, { file, songs }: Candidate): boolean {
  const recordings = people.recordings();
  const agrees = (song: SongId | undefined, i: number): boolean =>
    !song || !songs[i] || recordings.idOf(song) === recordings.idOf(songs[i]);
  return hasSameBytes(people, id, file) && people.playlists.following.songsOf(id, file.entries).every(agrees);
}

/** Whether the file keeps most of the playlist's songs, and at most doubles them. */
export async function isEditedCopy(people: People, id: PlaylistId, { songs }: Candidate): Promise<boolean> {
  const items = await people.playlists.items(id);
  const recordings = people.recordings();
  const listed = new Set(songs.map((song) => song && recordings.idOf(song)));
  const kept = items.filter(({ track }) => listed.has(recordings.idOf(track))).length;
  return 2 * kept > items.length && 2 * kept >= songs.length;
}

export async function lacksSongsOf(people: People, id: PlaylistId, songs: Candidate['songs']): Promise<boolean> {
  const items = await people.playlists.items(id);
  const recordings = people.recordings();
  const listed = new Set(songs.map((song) => song && recordings.idOf(song)));
  return items.some(({ track }) => !listed.has(recordings.idOf(track)));
}

/** Chooses the candidate that is the playlist's file. Exact copies beat edited ones, and the file's name breaks a tie.
 *  @returns its path; undefined unless one candidate fits better than all others */
export async function movedFile(
  people: People,
  id: PlaylistId,
  candidates: readonly Candidate[],
): Promise<string | undefined> {
  const fitting = candidates.filter((one) => isExactCopy(people, id, one));
  if (fitting.length === 0) for (const one of candidates) if (await isEditedCopy(people, id, one)) fitting.push(one);
  const names = people.playlists.following.sourcesOf(id).map(({ name }) => name);
  const best = fitting.length > 1 ? fitting.filter(({ file }) => names.includes(file.source.name)) : fitting;
  return best.length === 1 ? best[0]?.file.path : undefined;
}
