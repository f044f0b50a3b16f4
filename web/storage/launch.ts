// The data in `localStorage` for the launcher, the cached page that runs the stored app if no computer answers. A
// cached launcher may be a year old, so only add fields.
import type { Output } from '../../lib/api/request.ts';
import type { ProfileJson } from '../../lib/api/users.ts';

export const LAUNCH_KEY = 'launch';
export const PLAYER_KEY = 'offline-player';
/** A query parameter that gets past the cached launcher, so that a computer serves the app. */
export const ONLINE = 'online';
/** The stored app's last line. It distinguishes a complete app from a truncated one, and from 0.4's small player. */
export const APP_END = '/*! End of the app. Third-party licences: /LICENSES.txt */';

export interface Launch {
  readonly networkTags: readonly string[];
  readonly computers: readonly string[];
  /** The listener's name, on an open network. */
  readonly listener: string | undefined;
  /** The text to show if no computer answers and the stored app can't run. */
  readonly unreachable: string;
}

/** The person for whom the stored app opens. It holds no login. */
export interface Listener {
  readonly session: Pick<Output<'GET /api/session'>, 'open' | 'owner' | 'user' | 'networkTags'>;
  /** The permanent name, if the person has one. */
  readonly name: string | null;
  /** Only the person's own profile, which connects their names. */
  readonly profiles: readonly ProfileJson[];
}

/** The stored app: the whole app as one script, and whose downloads it opens. */
export interface StoredPlayer {
  /** A module whose default export is an `OpenPlayer`. */
  readonly script: string;
  readonly store: string;
  readonly mayLike: boolean;
  /** Pages of 0.4 store neither of these. */
  readonly listener?: Listener;
  readonly etag?: string | null;
}

/** @returns a function that gets the app's address whenever a computer answers, and undefined when none does */
export type OpenPlayer = (stored: StoredPlayer) => (appUrl: string | undefined) => void;
