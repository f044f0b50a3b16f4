// Edits of song tags, and reverting them.
import type { CorrectionsJson } from '../../../lib/api/corrections.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api, type BodyOf, inGroups } from '../../api/client.ts';
import { profile } from '../../api/session.ts';

/** Corrected tags. Numbers are 0 for none, and the cover is in base64. */
export type Tags = Omit<BodyOf<'POST /api/corrections'>, 'profile' | 'songs'>;

export type Correction = CorrectionsJson['corrections'][number];

/** Ids of some songs and of their other encodings, which belong to the same album. */
export const idsOf = (songs: readonly SongJson[]): string[] =>
  songs.flatMap((song) => [song.id, ...(song.versions ?? [])]);

/** The times that identify the requests of one change. */
export type Edits = number[];

/** @param edits gets each request's time, also if a later one fails */
export async function correctTags(ids: readonly string[], tags: Tags, edits: Edits): Promise<void> {
  for (const songs of inGroups(ids))
    edits.push((await api('POST /api/corrections', { body: { profile: profile.value, songs, ...tags } })).editedAtMs);
}

/** Removes all of this person's corrections of these songs. */
export async function removeCorrections(ids: readonly string[]): Promise<Edits> {
  const edits: Edits = [];
  for (const songs of inGroups(ids))
    edits.push((await api('POST /api/corrections/undo', { body: { profile: profile.value, songs } })).editedAtMs);
  return edits;
}

/** Restores exactly what these requests replaced. */
export async function revert(edits: Edits): Promise<void> {
  for (const editedAtMs of edits.toReversed())
    await api('POST /api/corrections/revert', { body: { profile: profile.value, editedAtMs } });
}
