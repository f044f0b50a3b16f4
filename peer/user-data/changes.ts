// Collects which user data has changed, and whose, so that pages fetch only that.
import type { UserDataChange } from '../../lib/api/events.ts';
import { PROFILE_TOPICS, USER_DATA_TOPICS } from '../../lib/user-data/kinds.ts';
import { NESTED_REGISTERS, registerOf } from './kinds.ts';
import { parseProfilePart } from './base/profile.ts';
import { startedPathOf } from './queues/started.ts';

const HIDDEN_PLAYLIST = /^hidden\/([^/]+)\/playlist\/([^/]+)/;

/** Lists each change once, however many registers it took. */
export class Changes {
  readonly #changes = new Map<string, UserDataChange>();
  #lastPrefix: string | undefined;

  add(change: UserDataChange): void {
    this.#changes.set(`${change.kind} ${change.profile} ${change.playlist}`, change);
  }

  /** Adds the change of a register. Queues, devices and parties have an event of their own, and are left out. */
  addKey(key: string): void {
    // Starting a playlist moves it to the top of the person's library.
    if (startedPathOf(key)?.startsWith('/playlists/'))
      return this.add({ kind: 'placements', profile: parseProfilePart(key.split('/')[1]) });

    // The change names the playlist, because who may learn that it was hidden depends on the playlist.
    const [, person, playlist] = HIDDEN_PLAYLIST.exec(key) ?? [];
    if (playlist) return this.add({ kind: 'hidden', profile: parseProfilePart(person), playlist });

    // A bulk edit has thousands of keys in a row that begin alike.
    if (this.#lastPrefix !== undefined && key.startsWith(this.#lastPrefix)) return;
    const [first = '', second = ''] = key.split('/', 2);
    this.#lastPrefix = NESTED_REGISTERS.has(first) ? undefined : `${first}/${second}/`;

    const name = registerOf(key)?.kind;
    const kind = USER_DATA_TOPICS.find((topic) => topic === name);
    if (kind === undefined) return;
    if (PROFILE_TOPICS.some((topic) => topic === kind)) this.add({ kind, profile: parseProfilePart(second) });
    else this.add(kind === 'playlists' ? { kind, playlist: second } : { kind });
  }

  all(): readonly UserDataChange[] {
    return [...this.#changes.values()];
  }
}
