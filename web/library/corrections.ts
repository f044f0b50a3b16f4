// Corrections of tags, and the way back from them.
import type { TrackJson } from '../../lib/api/library.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { base64Of, inGroups, post } from '../api/client.ts';
import { ask } from '../api/machines.ts';
import { profile } from '../api/session.ts';

/** Corrected tags. Numbers are 0 for none. */
export interface Tags {
  readonly title?: string;
  readonly artist?: string;
  readonly album?: string;
  readonly track?: number;
  readonly year?: number;
  /** Picture in base64. */
  readonly cover?: string;
}

/** Correction of a song, as the house keeps it. */
export interface Correction {
  readonly songId: string;
  readonly fields: readonly {
    readonly field: keyof Tags;
    readonly value: string | number;
    readonly by: string;
    readonly correctedAtMs: number;
  }[];
}

/** Ids of some songs and of their other encodings, which belong to the same album. */
export const idsOf = (songs: readonly (SongJson | TrackJson)[]): string[] =>
  songs.flatMap((song) => [song.id, ...('versions' in song ? song.versions : [])]);

export async function correctTags(ids: readonly string[], tags: Tags): Promise<void> {
  for (const songs of inGroups(ids)) await post('/api/corrections', { profile: profile.value, songs, ...tags });
}

/** Takes back all that this person corrected of some songs. */
export async function takeBack(ids: readonly string[]): Promise<void> {
  for (const songs of inGroups(ids)) await post('/api/corrections/undo', { profile: profile.value, songs });
}

/** Makes corrections again that somebody took back. */
export async function correctAgain(before: readonly Correction[]): Promise<void> {
  const songsOf = new Map<string, string[]>();
  for (const { songId, fields } of before) {
    const tags = JSON.stringify(Object.fromEntries(fields.map(({ field, value }) => [field, value])));
    songsOf.set(tags, [...(songsOf.get(tags) ?? []), songId]);
  }
  for (const [text, songs] of songsOf) {
    const tags = JSON.parse(text) as Tags;
    const picture = tags.cover === undefined ? undefined : await (await ask(`/api/covers/${tags.cover}`)).blob();
    await correctTags(songs, { ...tags, ...(picture && { cover: await base64Of(picture) }) });
  }
}

/** Takes back the latest corrections of some songs, and makes those again that they had before. */
export async function restore(ids: readonly string[], before: readonly Correction[]): Promise<void> {
  await takeBack(ids);
  await correctAgain(before);
}
