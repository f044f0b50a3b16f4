// Routes for the wishlist. It is private even if listening is shared, because it draws on private playlists too.
import type { wishlistRoutes } from '../../../lib/api/wishlist.ts';
import { PeerError } from '../../../lib/errors.ts';
import { wishlistCsv } from '../../../lib/user-data/wishlist-csv.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { disposition } from '../../http/audio.ts';
import { type Caller, viewerOf } from '../../http/auth/viewers.ts';
import type { Handlers } from '../../http/route.ts';
import { written } from '../../http/shared.ts';
import type { Wishlists } from './wishlists.ts';

/** Excel reads a file as UTF-8 only if it begins with this. */
const BYTE_ORDER_MARK = '\uFEFF';

/** @throws PeerError FORBIDDEN */
async function wishlistOwner(caller: Caller, name: string): Promise<Profile> {
  const { profile } = await caller.core.person(name);
  if ((await viewerOf(caller)).seesDataOf(profile, 'wishlist')) return profile;
  throw new PeerError('FORBIDDEN', 'you can only see your own wishlist');
}

export const wishlistHandlers = (wishlists: Wishlists): Handlers<typeof wishlistRoutes> => ({
  'GET /api/wishlist': async (call) => wishlists.of(await wishlistOwner(call, call.query.profile), call.query),

  'GET /api/wishlist.csv': async (call) => {
    const { albums } = await wishlists.of(await wishlistOwner(call, call.query.profile));
    return call.reply
      .type('text/csv; charset=utf-8')
      .header('cache-control', 'no-store')
      .header('content-disposition', disposition('attachment', 'wishlist.csv'))
      .send(BYTE_ORDER_MARK + wishlistCsv(albums));
  },

  'POST /api/wishlist/dismiss': async ({ body: { id, dismissed }, who, core }) => {
    const ids = await wishlists.idsOf(who.profile, id);
    if (ids.size === 0) throw new PeerError('NOT_FOUND', 'this album or artist is not on your wishlist');
    return written(core.people(({ wishlist }) => wishlist.setDismissed(who, ids, dismissed)));
  },
});
