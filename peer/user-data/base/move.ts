// How the values of user data change on their way to another network, where people and playlists may have other ids.
// peer/core/networks/people/transfer.ts decides what may go, and renames the profile or playlist in each key.
import { decodeTuple, encode } from '../../../lib/codec.ts';
import type { PlaylistId } from '../../../lib/ids.ts';
import type { Operation, Value } from '../../../lib/protocol/operation.ts';
import type { ListFormat } from '../../../lib/records/values.ts';
import type { WallClock } from '../../../lib/time.ts';
import { readable } from './merge.ts';
import type { Profile } from './profile.ts';

export interface Destination {
  /** False if only the network's key changes, as when a house is made private. */
  readonly isAnotherHousehold: boolean;
  /** Maps the stored author of something. Someone who stays behind becomes null, because their name may be taken. */
  readonly credit: (by: unknown) => unknown;
  /** @returns undefined if the playlist keeps its id */
  readonly newPlaylistId: (id: PlaylistId) => PlaylistId | undefined;
  /** The id that a playlist has there, even if it was deleted and restored. Undefined if it stays behind. */
  readonly arrivingPlaylist: (id: PlaylistId) => PlaylistId | undefined;
  readonly playlistOwner: (id: PlaylistId, stored: Profile) => Profile;
  /** When a person last cleared their history, here and there. */
  readonly clearingsOf: (profile: Profile) => { readonly from: WallClock; readonly to: WallClock };
}

/** Gets an operation under its old key, including deletions and values of newer versions.
 *  @param data the kind's merged data in the old network @returns undefined if it would mean nothing there */
export type Move<Data = unknown> = (operation: Operation, to: Destination, data: Data) => Operation | undefined;

/** The rule for values that name no person and no playlist. */
export const unchanged: Move = (operation) => operation;

/** The second part of a key, which names the profile, playlist or station that the register belongs to. */
export const subjectOf = ({ key }: Operation): string => key.split('/')[1] ?? '';

/** The elements of a value as they are stored, without checking them. */
export const elementsOf = (value: Value): unknown[] => decodeTuple(value, 1);

/** Replaces one element of a value, and keeps any that a newer version has added. */
export function withElement(operation: Operation, index: number, change: (element: unknown) => unknown): Operation {
  const elements = operation.value && readable(operation.value, elementsOf);
  if (!elements) return operation;
  const next = change(elements[index]);
  return next === elements[index] ? operation : { ...operation, value: encode(elements.toSpliced(index, 1, next)) };
}

/** Replaces one field of a value. It keeps all others as they are, even if they are damaged or from a newer version. */
export const withField = <Name>(
  operation: Operation,
  format: Pick<ListFormat<never, Name>, 'positionOf'>,
  name: NoInfer<Name>,
  change: (element: unknown) => unknown,
): Operation => withElement(operation, format.positionOf(name), change);
