// Decides which songs, covers and queues a request may reach: those within its person's limit, and beyond it the music
// that someone else is playing for them. Every route that sends audio, lyrics, a cover or a queue asks here.
import type { SongJson } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { isId, type SongId } from '../../../lib/ids.ts';
import { isStationId } from '../../../lib/playback/station-id.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Core } from '../../core/core.ts';
import { isCoverOutside, showsCover } from '../../library/cover-limit.ts';
import { songWithin } from '../../library/scope.ts';
import type { HouseQueue } from '../../playback/remote.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import { isParty } from '../../user-data/party.ts';
import { Viewer } from '../../user-data/viewer.ts';
import { openScope, type RequestScope } from './request-scope.ts';
import { devicesOf, isSpeaker, queuesFor } from './device-access.ts';
import { identityOfAccount, type ScopedCaller, viewerOf } from './viewers.ts';

export class PlaybackAccess {
  readonly #core: Core;
  readonly #scope: RequestScope;
  readonly #viewer: () => Promise<Viewer>;

  constructor(core: Core, scope: RequestScope, viewer: () => Promise<Viewer>) {
    this.#core = core;
    this.#scope = scope;
    this.#viewer = viewer;
  }

  /** The queues that the person may see and control. With a limit, these are their own, those that are playing for
   *  them, and those that stay within it. */
  async queues(): Promise<readonly HouseQueue[]> {
    const all = await queuesFor(this.#core, await this.#viewer());
    const { limit, profile } = this.#scope;
    if (limit === undefined) return all;

    const library = await this.#library();
    const staysWithin = ({ queue }: HouseQueue): boolean =>
      queue.songs.every((song) => isStationId(song) || songWithin(library, limit, song) === song);
    const isOpen = await Promise.all(
      all.map(async (one) => one.profile === profile || (await this.#isPlayedForThem(one)) || staysWithin(one)),
    );
    return all.filter((_, i) => isOpen[i]);
  }

  /** The id under which a song is sent. Without a limit, it isn't looked up.
   *  @param id the full id, or its beginning
   *  @returns undefined if the person may not hear it */
  async findId(id: SongId): Promise<SongId | undefined> {
    if (this.#scope.limit === undefined || isStationId(id)) return id;

    const { catalog } = await this.#core.session();
    if (isId(id) && songWithin(await catalog.soFar(), this.#scope.limit, id) === id) return id;

    const library = await catalog.library();
    const fullId = isId(id) ? id : library.idStartingWith(id);
    if (fullId === undefined) return undefined;
    return (await this.#hasQueued((song) => song === fullId)) ? fullId : songWithin(library, this.#scope.limit, fullId);
  }

  /** Like `findId`. @throws PeerError NOT_FOUND, as for a song that doesn't exist */
  async id(id: SongId): Promise<SongId> {
    const allowed = await this.findId(id);
    if (allowed === undefined) throw new PeerError('NOT_FOUND', 'there is no such song');
    return allowed;
  }

  /** @returns null for a song that nobody has, or that the person may not hear */
  async song(id: SongId): Promise<SongJson | null> {
    const allowed = await this.findId(id);
    return allowed === undefined ? null : this.#core.songs.get(allowed);
  }

  /** @param cover the id of a cover or of an artist's picture */
  async seesCover(cover: string): Promise<boolean> {
    const { limit } = this.#scope;
    if (limit === undefined) return true;

    const library = await this.#library();
    const isOutside = await this.#core.people((people) => isCoverOutside(cover, limit, { library, people }));
    return !isOutside || this.#hasQueued((song) => showsCover(library.song(song), cover));
  }

  /** Checks songs that the person adds to a party or to someone else's queue, where no limit would skip them.
   *  @throws PeerError NOT_FOUND */
  async checkAdded(songs: readonly SongId[]): Promise<void> {
    const { limit } = this.#scope;
    if (limit === undefined) return;

    const library = await this.#library();
    if (songs.some((song) => !isStationId(song) && songWithin(library, limit, song) !== song))
      throw new PeerError('NOT_FOUND', 'there is no such song');
  }

  /** Whether a queue is the party's, is on a speaker, or was sent to one of the person's devices. */
  async #isPlayedForThem(house: HouseQueue): Promise<boolean> {
    if (isParty(house)) return true;
    for (const device of house.devices) if (await isSpeaker(this.#core, device)) return true;

    const { profile } = this.#scope;
    if (!house.queue.sounding?.lentTo?.some((one) => one === profile)) return false;
    const own = await devicesOf(this.#core, profile);
    return house.devices.some((device) => own.has(device));
  }

  /** Whether one of the person's `queues` will play such a song. */
  async #hasQueued(isWanted: (song: SongId) => boolean): Promise<boolean> {
    return (await this.queues()).some(({ queue, rules }) =>
      queue.entries.some((entry) => isWanted(entry.song) && rules.isAvailable(entry)),
    );
  }

  async #library(): Promise<Library> {
    return (await this.#core.session()).catalog.library();
  }
}

export const playbackAccessOf = (call: ScopedCaller): PlaybackAccess =>
  new PlaybackAccess(call.core, call.scope, () => viewerOf(call));

/** Returns a check of whether a person may hear a song, for an address that outlives their request. */
export const laterCheck = (core: Core, account: Account, song: SongId) => async (): Promise<boolean> => {
  const viewer = (): Promise<Viewer> => core.people((people) => new Viewer(people, identityOfAccount(account)));
  const access = new PlaybackAccess(core, await openScope(core, account.profile), viewer);
  return (await access.findId(song)) === song;
};
