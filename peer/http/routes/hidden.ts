// Routes for hidden songs and artists, which a person never wants to hear.
import type { HiddenJson, hiddenRoutes } from '../../../lib/api/hidden.ts';
import { PeerError } from '../../../lib/errors.ts';
import { parseId, type SongId } from '../../../lib/ids.ts';
import type { Core } from '../../core/core.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { allIdsOf } from '../../user-data/base/song-relations.ts';
import { readableProfile } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { songData, thingsOf, withNames, written } from '../shared.ts';

/** Songs that a person never wants to hear: hidden ones under all their ids, and all of hidden artists. */
export async function songsHiddenBy(core: Core, who: Profile): Promise<ReadonlySet<string>> {
  const things = await songData(core, ({ hidden }) => hidden.of(who));
  const { library, catalog } = await core.session();
  const ids = things.map(({ what, id: thing }) =>
    what === 'song' ? allIdsOf(thing as SongId, catalog.recordings) : library.songIdsOfArtist(thing),
  );
  return new Set((await Promise.all(ids)).flat());
}

export const hiddenHandlers: Handlers<typeof hiddenRoutes> = {
  'GET /api/hidden': async (call) => {
    const { query, core } = call;
    const who = await readableProfile(call, query.profile);
    const shown: HiddenJson['hidden'][number][] = [];
    const things = await songData(core, ({ hidden }) => hidden.of(who));
    const { recordings } = (await core.session()).catalog;
    for (const { what, id: thing, name, at } of things) {
      const found = what === 'song' ? await core.songs.get(parseId<SongId>(thing)) : null;
      const title = what === 'song' ? (found ?? recordings.missing(thing as SongId))?.title : undefined;
      shown.push({ what, id: thing, name: title ?? name, hiddenAtMs: at, song: found });
    }
    return { hidden: shown, songs: [...(await songsHiddenBy(core, who))] };
  },

  'POST /api/hidden': async ({ body, who, core }) => {
    const things = [...thingsOf('song', body.songs), ...thingsOf('artist', body.artists)];
    if (things.length === 0) throw new PeerError('BAD_USAGE', 'specify a song or an artist');
    if (!body.hidden) return written(core.people(({ hidden }) => hidden.unhide(who, things)));
    const named = await withNames(core, things);
    return written(core.people(({ hidden }) => hidden.hide(who, named)));
  },
};
