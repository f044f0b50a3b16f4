// Edits of song tags, and reverting them.
import type { CorrectionsJson } from '../../../lib/api/corrections.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api, base64Of, type BodyOf, inGroups, urlOf } from '../../api/client.ts';
import { fetchWithFailover } from '../../api/machines.ts';
import { profile } from '../../api/session.ts';

/** Corrected tags. Numbers are 0 for none, and the cover is in base64. */
export type Tags = Omit<BodyOf<'POST /api/corrections'>, 'profile' | 'songs'>;

export type Correction = CorrectionsJson['corrections'][number];

/** Ids of some songs and of their other encodings, which belong to the same album. */
export const idsOf = (songs: readonly SongJson[]): string[] =>
  songs.flatMap((song) => [song.id, ...(song.versions ?? [])]);

export async function correctTags(ids: readonly string[], tags: Tags): Promise<void> {
  for (const songs of inGroups(ids))
    await api('POST /api/corrections', { body: { profile: profile.value, songs, ...tags } });
}

/** Reverts all of this person's corrections of these songs. */
export async function revertCorrections(ids: readonly string[]): Promise<void> {
  for (const songs of inGroups(ids))
    await api('POST /api/corrections/undo', { body: { profile: profile.value, songs } });
}

/** Reapplies corrections that were reverted. */
export async function correctAgain(before: readonly Correction[]): Promise<void> {
  const songsOf = new Map<string, string[]>();
  for (const { songId, fields } of before) {
    const tags = JSON.stringify(Object.fromEntries(fields.map(({ field, value }) => [field, value])));
    songsOf.set(tags, [...(songsOf.get(tags) ?? []), songId]);
  }
  for (const [text, songs] of songsOf) {
    const tags = JSON.parse(text) as Tags;
    const url = tags.cover === undefined ? undefined : urlOf('GET /api/covers/:id', { params: { id: tags.cover } });
    const picture = url === undefined ? undefined : await (await fetchWithFailover(url)).blob();
    await correctTags(songs, { ...tags, ...(picture && { cover: await base64Of(picture) }) });
  }
}

/** Undoes an edit: reverts this person's corrections of some songs, and reapplies the earlier ones. */
export async function restore(ids: readonly string[], before: readonly Correction[]): Promise<void> {
  await revertCorrections(ids);
  await correctAgain(before);
}
