// The ids that music apps see. Some apps treat an id without letters as a number or a folder, and others truncate it at
// any punctuation except a dash. So each has a prefix for its kind: so- song, al- album, ar- artist, pl- playlist, co-
// cover, fo- folder (folder-ids.ts).
import { isId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import { Refusal } from './response.ts';

export const toSubsonicSongId = (id: string): string => `so-${id}`;
export const toSubsonicPlaylistId = (id: string): string => `pl-${id}`;
export const toSubsonicCoverId = (id: string): string => `co-${id}`;

export type Kind = 'album' | 'artist' | 'cover' | 'playlist' | 'song';

const KINDS: ReadonlyMap<string, Kind> = new Map([
  ['al', 'album'],
  ['ar', 'artist'],
  ['co', 'cover'],
  ['pl', 'playlist'],
  ['so', 'song'],
]);

/** An id received from an app. */
export interface ParsedId {
  readonly kind: Kind;
  /** The internal id. Albums and artists keep their prefix. */
  readonly id: string;
}

/** @returns undefined if the id isn't in our format */
export function parseSubsonicId(shown: string): ParsedId | undefined {
  const kind = KINDS.get(shown.slice(0, 2));
  const id = shown.slice(3);
  if (kind === undefined || shown[2] !== '-' || !isId(id)) return undefined;
  return { kind, id: kind === 'album' || kind === 'artist' ? shown : id };
}

const idOf = (shown: string, kind: Kind): string => {
  const thing = parseSubsonicId(shown);
  if (thing?.kind !== kind) throw new Refusal('notFound', `there is no such ${kind}`);
  return thing.id;
};

export const songIdOf = (shown: string): SongId => idOf(shown, 'song') as SongId;
export const playlistIdOf = (shown: string): PlaylistId => idOf(shown, 'playlist') as PlaylistId;
export const albumIdOf = (shown: string): string => idOf(shown, 'album');
export const artistIdOf = (shown: string): string => idOf(shown, 'artist');
