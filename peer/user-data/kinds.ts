// The implementation of each kind that lib/user-data-kinds.ts declares.
import type { KindName, RegisterOf } from '../../lib/user-data-kinds.ts';
import { accounts } from './accounts/account.ts';
import { bookmarks } from './bookmark.ts';
import { corrections } from './correction.ts';
import { devices } from './device.ts';
import { hidden } from './hidden.ts';
import type { Kind, Register } from './base/kind.ts';
import { lateLikes } from './late-likes.ts';
import { party } from './party.ts';
import { plays } from './play.ts';
import { playlists } from './playlists/playlist.ts';
import { privacy } from './privacy.ts';
import { profiles } from './profiles.ts';
import { queues } from './queues/queues.ts';
import { ratings } from './rating.ts';
import { stars } from './star.ts';

export const KINDS = {
  profiles,
  privacy,
  playlists,
  stars,
  lateLikes,
  ratings,
  hidden,
  corrections,
  plays,
  bookmarks,
  queues,
  party,
  devices,
  accounts,
} satisfies { readonly [Name in KindName]: Kind<unknown, unknown, RegisterOf<Name>> };

/** Commands and queries of every kind. */
export type Actions = { readonly [Name in KindName]: ReturnType<(typeof KINDS)[Name]['actions']> };

export interface RegisterEntry {
  readonly kind: KindName;
  readonly register: Register<unknown>;
}

/** Registers of all kinds, by the first part of their keys. */
export const REGISTERS: ReadonlyMap<string, RegisterEntry> = new Map(
  (Object.entries(KINDS) as [KindName, Kind<unknown, unknown>][]).flatMap(([kind, { registers }]) =>
    Object.entries(registers).map(([first, register]) => [first, { kind, register }] as const),
  ),
);
