// The launcher's data in `localStorage`. A cached launcher may be a year old, so only add fields.

export const LAUNCH_KEY = 'launch';
export const PLAYER_KEY = 'offline-player';
/** With this query parameter, an address isn't the one under which the launcher is cached. */
export const ONLINE = 'online';

export interface Launch {
  readonly networkTags: readonly string[];
  readonly computers: readonly string[];
  /** The listener's name, on an open network. */
  readonly listener: string | undefined;
  readonly unreachable: string;
}

export interface StoredPlayer<Words = unknown> {
  /** A module whose default export is an `OpenPlayer`. */
  readonly script: string;
  readonly store: string;
  readonly language: string;
  readonly mayLike: boolean;
  readonly words: Words;
}

/** @returns a function that gets the app's address whenever a computer answers, and undefined when none does */
export type OpenPlayer<Words = unknown> = (stored: StoredPlayer<Words>) => (appUrl: string | undefined) => void;
