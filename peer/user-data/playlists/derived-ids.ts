// Derives the ids that imports, restores and moves give a playlist, and finds a playlist again afterwards. Computers
// must agree on these ids without talking to each other, and they are stored, so the derivations can never change.
import { contentId, hex, idToBytes, type ItemId, type PlaylistId } from '../../../lib/ids.ts';
import type { Profile } from '../base/profile.ts';
import type { PlaylistRecord } from './playlist-records.ts';

type Traits = Pick<PlaylistRecord, 'profile' | 'createdAt'>;
type NamedTraits = Traits & Pick<PlaylistRecord, 'name'>;

/** @returns the id that the playlist had here before any deletion */
export type MovedFinder = (before: Traits & { readonly id: PlaylistId }) => PlaylistId | undefined;

/** @returns the id that the playlist had before any deletion; undefined unless exactly one playlist matches */
export type TwinFinder = (playlist: NamedTraits) => PlaylistId | undefined;

/** The id of an imported playlist. @param index tells a person's playlists with the same name apart */
export const importedId = (profile: Profile, name: string, index: number): PlaylistId =>
  contentId('import', JSON.stringify([profile, name, index]));

/** The id of a playlist that is created to follow a file. @param version identifies the file as it was then */
export const followingId = (profile: Profile, version: string, index: number): PlaylistId =>
  contentId('follow', JSON.stringify([profile, version, index]));

/** The id that a deleted playlist gets when it is put back. */
export const restoredId = (id: PlaylistId): PlaylistId => contentId('restored', id);

/** The id that a removed item gets when it returns. */
export const restoredItemId = (id: ItemId): ItemId => contentId('restored', id).slice(0, id.length) as ItemId;

/** The id that a playlist gets when a backup is restored to another profile. */
export const copiedId = (id: PlaylistId, profile: Profile): PlaylistId => contentId('restored', `${id}/${profile}`);

/** The id that a playlist gets when a move gives its owner another profile. XOR makes this reversible, so the playlist
 *  has its old id again if it returns. */
export const movedId = (id: PlaylistId, profiles: readonly [Profile, Profile]): PlaylistId => masked(id, profiles);

/** A client's id leads to another playlist for each person, and still leads to theirs after a move. */
export const requestedId = (profile: Profile, clientId: string): PlaylistId =>
  masked(contentId('client', clientId), [profile]);

export const requestedItemId = (clientId: string, index: number): ItemId =>
  contentId('client item', `${clientId}/${index}`).slice(0, 16) as ItemId;

function masked(id: PlaylistId, profiles: readonly Profile[]): PlaylistId {
  const masks = profiles.map((profile) => idToBytes(contentId<PlaylistId>('owner', profile)));
  return hex(idToBytes(id).map((byte, i) => masks.reduce((all, mask) => all ^ (mask[i] ?? 0), byte))) as PlaylistId;
}

/** Finds a playlist by its id and owner from before a move, even if it has been renamed or deleted since.
 *  @param records of existing and deleted playlists */
export function movedFinder(records: ReadonlyMap<PlaylistId, Traits>): MovedFinder {
  const restored = new Set([...records.keys()].map(restoredId));
  const byFormerOwner = new Map<Profile, ReadonlyMap<PlaylistId, PlaylistId>>();
  const idsUnder = (former: Profile): ReadonlyMap<PlaylistId, PlaylistId> => {
    const ids = new Map<PlaylistId, PlaylistId>();
    for (const [id, { profile }] of records) {
      if (profile === former || restored.has(id)) continue;
      let before = movedId(id, [profile, former]);
      for (let here = id; records.has(here); [here, before] = [restoredId(here), restoredId(before)])
        ids.set(before, id);
    }
    byFormerOwner.set(former, ids);
    return ids;
  };
  return ({ id, profile, createdAt }) => {
    const found = (byFormerOwner.get(profile) ?? idsUnder(profile)).get(id);
    return found && records.get(found)?.createdAt === createdAt ? found : undefined;
  };
}

/** Finds a playlist that has another id here by its owner, name and time of creation.
 *  @param records of existing and deleted playlists */
export function twinFinder(records: ReadonlyMap<PlaylistId, NamedTraits>): TwinFinder {
  const keyOf = ({ profile, name, createdAt }: NamedTraits): string => JSON.stringify([profile, name, createdAt]);
  const restored = new Set([...records.keys()].map(restoredId));
  const ids = new Map<string, PlaylistId | undefined>();
  for (const [id, record] of records)
    if (!restored.has(id)) ids.set(keyOf(record), ids.has(keyOf(record)) ? undefined : id);
  return (playlist) => ids.get(keyOf(playlist));
}

/** Pairs the playlists of two networks where one is the other's restored copy, even if it has been renamed since.
 *  @param ours, theirs existing and deleted playlists
 *  @returns a function that takes one of our ids and its owner there, and gives their id from before any deletion */
export function copyFinder(
  ours: ReadonlyMap<PlaylistId, Traits>,
  theirs: ReadonlyMap<PlaylistId, Traits>,
): (id: PlaylistId, owner: Profile) => PlaylistId | undefined {
  const restored = new Set([...theirs.keys()].map(restoredId));
  const byCopier = new Map<Profile, Map<PlaylistId, PlaylistId>>();
  const originalsOf = (copier: Profile): ReadonlyMap<PlaylistId, PlaylistId> => {
    const ids = byCopier.get(copier) ?? new Map<PlaylistId, PlaylistId>();
    for (const first of byCopier.has(copier) ? [] : theirs.keys())
      for (let id = first; !restored.has(first) && theirs.has(id); id = restoredId(id))
        ids.set(copiedId(id, copier), first);
    byCopier.set(copier, ids);
    return ids;
  };
  return (first, owner) => {
    const record = ours.get(first);
    const found = [record && originalsOf(record.profile).get(first)];
    for (let id = first; ours.has(id); id = restoredId(id)) found.push(copiedId(id, owner));
    return found.find((id) => id && theirs.get(id)?.profile === owner);
  };
}
