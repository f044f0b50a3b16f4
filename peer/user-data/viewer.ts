// Decides which playlists, and whose listening, a person may see. Every route that returns such data asks a `Viewer`.
// docs/internals/SECURITY.md describes the rules.
import { runHere, say } from '../../lib/advice.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PlaylistId } from '../../lib/ids.ts';
import { OWNED_EVENTS } from '../../lib/protocol/kinds.ts';
import { declarationOf, type KindName, USER_DATA_KINDS } from '../../lib/user-data/kinds.ts';
import type { HiddenThing } from './hidden.ts';
import type { Playlist } from './playlists/playlist.ts';
import { textTest } from './playlists/smart/fits.ts';
import { sourcesOf } from './playlists/smart/sources.ts';
import { PARTY, type Profile } from './base/profile.ts';
import type { People } from './user-data.ts';

/** Who is asking. A computer's own login is unrestricted, because whoever has its token can also read its database. */
export type Identity =
  | { readonly kind: 'unrestricted' }
  | { readonly kind: 'member'; readonly profile: Profile }
  | { readonly kind: 'guest'; readonly profile: Profile | undefined };

/** Events about computers and the network's settings, which everyone may see. */
const NETWORK_EVENTS: ReadonlySet<unknown> = new Set([...OWNED_EVENTS, 'setting']);

/** Caches what it looks up, so create one for each request. */
export class Viewer {
  /** Without accounts, anyone can use any profile, so nothing is private. */
  readonly hasAccounts: boolean;
  readonly #people: People;
  readonly #identity: Identity;
  #byId: ReadonlyMap<PlaylistId, boolean> | undefined;

  constructor(people: People, identity: Identity) {
    this.hasAccounts = people.accounts.all().length > 0;
    this.#people = people;
    this.#identity = this.hasAccounts ? identity : { kind: 'unrestricted' };
  }

  static of(people: People, profile: Profile): Viewer {
    return new Viewer(people, { kind: 'member', profile });
  }

  get isUnrestricted(): boolean {
    return this.#identity.kind === 'unrestricted';
  }

  get isGuest(): boolean {
    return this.#identity.kind === 'guest';
  }

  get profile(): Profile | undefined {
    return this.#identity.kind === 'unrestricted' ? undefined : this.#identity.profile;
  }

  /** Identifies the viewer if their listening is private. A computer's login may be in use by anyone, so it counts as
   *  private if anyone's is. */
  get privateListener(): string | undefined {
    const { accounts, privacy } = this.#people;
    const profiles = this.profile === undefined ? accounts.all().map(({ profile }) => profile) : [this.profile];
    return profiles.some(privacy.isListeningPrivate) ? JSON.stringify(this.profile ?? null) : undefined;
  }

  /** @throws PeerError BAD_USAGE if nothing can be private on this network */
  requireAccounts(what: string): void {
    if (this.hasAccounts) return;
    throw new PeerError(
      'BAD_USAGE',
      say`${what} requires a private house with logins, because otherwise anyone can use any name; to set that up, ${runHere('house close')}`,
      { reason: 'needsPrivateHouse' },
    );
  }

  /** Listening is what a person plays, skips, likes, rates and hides, and their queues and bookmarks.
   *  @param person a profile, or the name of one */
  seesListeningOf(person: string): boolean {
    const profile = this.#people.profiles.idOf(person);
    if (this.#actsAs(profile) || profile === PARTY.profile) return true;
    return !this.isGuest && !this.#people.privacy.isListeningPrivate(profile);
  }

  /** Applies the privacy class of a kind that is stored for each person. */
  seesDataOf(profile: Profile, kind: KindName): boolean {
    return USER_DATA_KINDS[kind].privacy === 'listening' ? this.seesListeningOf(profile) : this.#actsAs(profile);
  }

  seesPlaylist(playlist: Playlist): boolean {
    const { profile, visibility, rules } = playlist;
    if (this.#actsAs(profile)) return true;
    if (visibility === 'private') return false;
    if (rules === null) return true;
    const { usesListening, playlists } = sourcesOf(rules);
    return (
      (!usesListening || this.seesListeningOf(profile)) && !playlists.some((name) => this.#isPrivate(profile, name))
    );
  }

  /** Whether the viewer may know that a person has hidden a playlist. That mark, its events and its effect on songs
   *  need access to both the playlist and the person's listening. The mark is dormant while that person can't see the
   *  playlist, or it would reveal the songs to them. */
  seesHiddenPlaylist(person: string, id: string): boolean {
    const { playlists, profiles } = this.#people;
    const playlist = playlists.find(playlists.currentId(id as PlaylistId));
    if (!playlist || !this.seesListeningOf(person) || !this.seesPlaylist(playlist)) return false;
    return Viewer.of(this.#people, profiles.idOf(person)).seesPlaylist(playlist);
  }

  /** The things that a person has hidden, as far as the viewer may know of them. */
  hiddenBy(profile: Profile, only?: HiddenThing['what']): readonly HiddenThing[] {
    const things = this.seesListeningOf(profile) ? this.#people.hidden.of(profile, only) : [];
    return things.filter(({ what, id }) => what !== 'playlist' || this.seesHiddenPlaylist(profile, id));
  }

  mayEdit({ profile, visibility }: Playlist): boolean {
    return !this.isGuest && (this.#actsAs(profile) || visibility === 'collaborative');
  }

  /** The visibility that is actually enforced. */
  visibilityOf({ visibility }: Playlist): Playlist['visibility'] {
    return this.hasAccounts ? visibility : 'collaborative';
  }

  playlists(owner?: Profile): readonly Playlist[] {
    return this.#people.playlists.all(owner).filter((playlist) => this.seesPlaylist(playlist));
  }

  /** A restored playlist is also found by its earlier ids, so go on with the id of the result.
   *  @throws PeerError NOT_FOUND, the same for a playlist that is hidden as for one that doesn't exist */
  playlist(id: PlaylistId): Playlist {
    const { playlists } = this.#people;
    const playlist = playlists.playlist(playlists.currentId(id));
    if (this.seesPlaylist(playlist)) return playlist;
    throw new PeerError('NOT_FOUND', 'there is no such playlist; it may have been deleted');
  }

  /** @throws PeerError FORBIDDEN, NOT_FOUND */
  editablePlaylist(id: PlaylistId): Playlist {
    const playlist = this.playlist(id);
    if (this.mayEdit(playlist)) return playlist;
    throw new PeerError('FORBIDDEN', `only ${playlist.owner} can edit ${playlist.shownName}`);
  }

  /** An event of an undeclared kind is hidden, because a newer version may have written private data. */
  seesEvent({ kind, playlist, profile }: Readonly<Record<string, unknown>>): boolean {
    if (this.isUnrestricted || NETWORK_EVENTS.has(kind)) return true;
    if (kind === 'hidden' && typeof playlist === 'string') return this.seesHiddenPlaylist(String(profile), playlist);
    switch (declarationOf(String(kind))?.privacy) {
      case 'public':
        return true;
      case 'listening':
        return typeof profile === 'string' && this.seesListeningOf(profile);
      case 'personal':
        return typeof profile === 'string' && this.#actsAs(this.#people.profiles.idOf(profile));
      case 'playlist':
        return typeof playlist === 'string' && this.#seesEventsOf(playlist as PlaylistId);
      case undefined:
        return false;
    }
  }

  #seesEventsOf(playlist: PlaylistId): boolean {
    const { playlists } = this.#people;
    this.#byId ??= new Map(playlists.all().map((one) => [one.id, this.seesPlaylist(one)]));
    // An item can arrive before its playlist, whose visibility is then unknown.
    return this.#byId.get(playlist) ?? playlists.wasShared(playlist);
  }

  #actsAs(profile: Profile): boolean {
    return this.isUnrestricted || this.profile === profile;
  }

  /** Whether a rule that mentions `name` would match one of the owner's private playlists. */
  #isPrivate(owner: Profile, name: string): boolean {
    const isMeant = textTest('is', name);
    return this.#people.playlists.all(owner).some((one) => one.visibility === 'private' && isMeant(one.shownName));
  }
}
