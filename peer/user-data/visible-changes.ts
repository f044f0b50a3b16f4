// Decides which changes of user data one subscriber is told about. It follows the rules in viewer.ts.
import type { UserDataChange } from '../../lib/api/events.ts';
import { HTTP_EVENT_CHANGES_MAX } from '../../lib/limits.ts';
import { USER_DATA_KINDS } from '../../lib/user-data/kinds.ts';
import type { Profile } from './base/profile.ts';
import type { Playlist } from './playlists/playlist.ts';
import { sourcesOf } from './playlists/smart/sources.ts';
import type { People } from './user-data.ts';
import { type Identity, Viewer } from './viewer.ts';

export class VisibleChanges {
  readonly #identity: Identity;
  /** The playlists that the subscriber could see last time, each with the state that depends on other data. This is
   *  how it learns that one was deleted or made private, and nothing about those that were private all along. */
  #playlists: ReadonlyMap<string, string> = new Map();

  constructor(identity: Identity) {
    this.#identity = identity;
  }

  start(people: People): void {
    const viewer = new Viewer(people, this.#identity);
    this.#playlists = statesOf(viewer.playlists(), viewer);
  }

  /** @param changes undefined if anything may have changed
   *  @returns undefined if the subscriber should fetch everything again */
  of(changes: readonly UserDataChange[] | undefined, people: People): readonly UserDataChange[] | undefined {
    const viewer = new Viewer(people, this.#identity);
    const playlists = viewer.playlists();
    const before = this.#playlists;
    const now = statesOf(playlists, viewer);
    this.#playlists = now;
    if (changes === undefined) return undefined;

    const edited = new Set(changes.flatMap(({ kind, playlist }) => (kind === 'hidden' ? [] : playlist)));
    const changed = [...new Set([...before.keys(), ...now.keys()])].filter(
      (id) => edited.has(id) || before.get(id) !== now.get(id),
    );
    const visible: UserDataChange[] = [
      ...changes.filter((change) => change.kind !== 'playlists' && seesChange(viewer, change)),
      ...changed.map((playlist) => ({ kind: 'playlists', playlist }) as const),
    ];

    const smart = playlists.filter((playlist) => mayHaveOtherSongs(playlist, visible));
    visible.push(...smart.map(({ id }) => ({ kind: 'smartSongs', playlist: id }) as const));
    visible.push(...hiddenSongChanges(changed, viewer, people));

    return visible.length > HTTP_EVENT_CHANGES_MAX ? undefined : visible;
  }
}

function seesChange(viewer: Viewer, { kind, profile, playlist }: UserDataChange): boolean {
  if (!profile || kind === 'smartSongs') return true;
  return playlist ? viewer.seesHiddenPlaylist(profile, playlist) : viewer.seesDataOf(profile as Profile, kind);
}

/** A change to a playlist also changes the hidden songs of everyone who has hidden it. */
function hiddenSongChanges(changed: readonly string[], viewer: Viewer, { hidden, profiles }: People): UserDataChange[] {
  if (changed.length === 0) return [];
  const ids = new Set(changed.map((id) => hidden.currentId({ what: 'playlist', id })));
  return profiles
    .all()
    .filter(({ profile }) => viewer.seesListeningOf(profile))
    .filter(({ profile }) => hidden.of(profile, 'playlist').some(({ id }) => ids.has(id)))
    .map(({ profile }) => ({ kind: 'hidden', profile }));
}

/** The state of each playlist that can change without an edit to it: its shown name depends on its namesakes, and the
 *  right to edit it on whether there are accounts. */
const statesOf = (playlists: readonly Playlist[], viewer: Viewer): ReadonlyMap<string, string> =>
  new Map(playlists.map((one) => [one.id, `${viewer.mayEdit(one)} ${viewer.visibilityOf(one)} ${one.shownName}`]));

function mayHaveOtherSongs({ rules, profile: owner }: Playlist, changes: readonly UserDataChange[]): boolean {
  if (rules === null) return false;
  const { usesListening, playlists } = sourcesOf(rules);
  return changes.some(({ kind, profile = owner }) => {
    if (kind === 'playlists') return playlists.length > 0;
    // The owner's limit to libraries is a privacy setting.
    if (kind === 'privacy') return profile === owner;
    return (
      usesListening && profile === owner && kind !== 'smartSongs' && USER_DATA_KINDS[kind].songLists === 'announce'
    );
  });
}
