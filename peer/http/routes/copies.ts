// Routes for copies of songs, the space for them, pins, and machines that leave.
import type { copyRoutes, PinnedCollectionJson } from '../../../lib/api/copies.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PlaylistId } from '../../../lib/ids.ts';
import { withoutFolderNames } from '../../copies/holders/unreadable-json.ts';
import { checkSuccessor } from '../auth/password-resets.ts';
import { readableProfile, type ScopedCaller, viewerOf } from '../auth/viewers.ts';
import { playlistsWithin } from '../playlist-scope.ts';
import { limitTest } from '../auth/request-scope.ts';
import type { Handlers } from '../route.ts';

/** An owner doesn't see which private playlists others have pinned with the computer's own login. */
async function visibleTo(call: ScopedCaller, pins: readonly PinnedCollectionJson[]): Promise<PinnedCollectionJson[]> {
  const viewer = await viewerOf(call);
  const playlists = new Set<string>((await playlistsWithin(call, viewer.playlists())).map(({ id }) => id));
  const isWithinLimit = await limitTest(call.core, call.scope);
  return pins.filter(({ kind, id }) => {
    if (kind === 'likes') return viewer.seesListeningOf(id);
    return kind === 'album' ? isWithinLimit(id) : playlists.has(id);
  });
}

export const copyHandlers: Handlers<typeof copyRoutes> = {
  'GET /api/safe': async ({ query, core, scope, access, request }) => {
    const safe = await (await core.session()).copiesApi.safe(query.peer);
    const shown = (await access.managesComputer(request)) ? safe : withoutFolderNames(safe);
    if (!safe.vanishing) return shown;

    const isAllowed = await limitTest(core, scope);
    const narrow = <T extends { readonly songs: readonly { readonly id: string }[] }>(list: T): T => ({
      ...list,
      songs: list.songs.filter(({ id }) => isAllowed(id)),
    });
    const { lost } = safe.vanishing;
    return { ...shown, vanishing: { ...narrow(safe.vanishing), ...(lost && { lost: narrow(lost) }) } };
  },

  'GET /api/pins': async (call) => {
    const isWithinLimit = await limitTest(call.core, call.scope);
    const pins = await (await call.core.session()).copiesApi.pins();
    return pins.filter(({ songId }) => isWithinLimit(songId));
  },

  'POST /api/pins': async ({ body, core }) => (await core.session()).copiesApi.pin(body.song, body.pinned),

  'GET /api/pins/collections': async (call) => visibleTo(call, await (await call.core.session()).copies.offline.list()),

  'POST /api/pins/collections': async (call) => {
    const { kind, pinned } = call.body;
    const viewer = await viewerOf(call);
    const id = kind === 'likes' ? await readableProfile(call, call.body.id) : call.body.id;
    if (kind === 'playlist' && pinned) viewer.playlist(id as PlaylistId);
    const { offline } = (await call.core.session()).copies;
    await offline.set({ kind, id }, pinned);
    call.core.emit('cache');
    return visibleTo(call, await offline.list());
  },

  'GET /api/storage': ({ core }) => core.storage.describe(),

  'POST /api/storage': ({ body, core }) => core.storage.setLimits(body),

  'POST /api/storage/folder': ({ body, core }) => core.storage.moveTo(body.folder),

  'GET /api/leave': async ({ core }) => (await core.session()).copiesApi.leaving(),

  'POST /api/leave': async ({ body: { leaving, successor }, core }) => {
    if (!leaving) await core.people(({ accounts }) => accounts.cancelSuccessor());
    else if (successor) {
      await checkSuccessor(core, { retired: core.id, successor });
      await core.people(({ accounts }) => accounts.nameSuccessor(successor));
    }
    return (await core.session()).copiesApi.setLeaving(leaving);
  },

  'POST /api/network/set': async ({ body: { copies, lookup }, core }) => {
    const session = await core.session();
    if (copies !== undefined && lookup === undefined) return session.copiesApi.setCopies(copies);
    if (copies !== undefined || lookup === undefined)
      throw new PeerError('BAD_USAGE', 'specify either copies or lookup');
    const acknowledged = await core.people((people) => people.lookup.setOn(lookup));
    return { copies: session.copies.wanted, lookup, acknowledged };
  },
};
