// Remembers what this browser saves before it has a name. All unnamed browsers share the Guest profile, so only this
// record says which of its likes, plays and playlists belong to the person who then enters a name.
import { signal } from '@preact/signals';
import type { Input, RouteName } from '../../lib/api/request.ts';
import { UNNAMED_PROFILE } from '../../lib/typed-names.ts';
import { store, stored, storedJson } from './stored.ts';

/** The profile of a listener who hasn't entered a name. It is the same in every language. */
export const NOBODY = UNNAMED_PROFILE;

const STORED = 'guest-activity';
/** Keeps the record to a few hundred kilobytes. Older actions stay with Guest. */
const ACTIONS_MAX = 2_000;

const REPEATABLE = ['POST /api/stars', 'POST /api/ratings', 'POST /api/hidden', 'POST /api/plays'] as const;
type Repeatable = (typeof REPEATABLE)[number];

export type GuestAction =
  | { [Route in Repeatable]: { readonly route: Route; readonly body: Input<Route>['body'] } }[Repeatable]
  | { readonly route: 'POST /api/playlists'; readonly id: string };

export interface GuestActivity {
  readonly actions: readonly GuestAction[];
  /** The name that the actions are being moved to. */
  readonly owner?: string;
}

export const guestActivity = (): GuestActivity => storedJson<GuestActivity>(STORED) ?? { actions: [] };
export const saveGuestActivity = (activity: GuestActivity): void => store(STORED, JSON.stringify(activity));

/** Set while there is activity to move. It survives a reload, so that an interrupted move continues. */
export const movingTo = signal(guestActivity().owner);

export function claimGuestActivity(owner: string): void {
  const { actions } = guestActivity();
  if (actions.length === 0) return;
  saveGuestActivity({ actions, owner });
  movingTo.value = owner;
}

/** Records a successful request if it saved something as Guest. */
export function recordGuestRequest(route: RouteName, body: unknown, response: unknown): void {
  if ((body as { profile?: string } | undefined)?.profile !== NOBODY || stored('profile') !== null) return;
  const isPlaylist = route === 'POST /api/playlists' || route === 'POST /api/playlists/import';
  if (!isPlaylist && !REPEATABLE.includes(route as Repeatable)) return;
  const action = isPlaylist ? { route: 'POST /api/playlists', id: (response as { id: string }).id } : { route, body };
  saveGuestActivity({ actions: [...guestActivity().actions, action as GuestAction].slice(-ACTIONS_MAX) });
}
