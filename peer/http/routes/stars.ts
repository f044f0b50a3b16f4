// Routes for likes, which the API calls stars.
import type { starRoutes } from '../../../lib/api/stars.ts';
import { PeerError } from '../../../lib/errors.ts';
import { allIdsOf } from '../../user-data/base/song-relations.ts';
import type { NamedStar } from '../../user-data/star.ts';
import { readableProfile } from '../auth/viewers.ts';
import { limitTest } from '../auth/request-scope.ts';
import type { Handlers } from '../route.ts';
import { pageOf, songData, thingsOf, withNames, withSongsOrTags, written } from '../shared.ts';
import { checkNetworkTag } from '../network-tags.ts';

const toJson = ({ id: thing, name, at }: NamedStar) => ({ id: thing, name, starredAtMs: at });

export const starHandlers: Handlers<typeof starRoutes> = {
  'GET /api/stars': async (call) => {
    const { query, core } = call;
    const who = await readableProfile(call, query.profile);
    const { all, albums, artists } = await songData(core, ({ stars }) => ({
      all: stars.of(who),
      albums: stars.albumsOf(who),
      artists: stars.artistsOf(who),
    }));
    const { recordings } = (await core.session()).catalog;
    const page = pageOf(all, query).map(({ song: songId, at }) => {
      const otherIds = allIdsOf(songId, recordings).filter((id) => id !== songId);
      return { songId, starredAtMs: at, ...(otherIds.length > 0 && { otherIds }) };
    });
    const isWithinLimit = await limitTest(core, call.scope);
    return {
      total: all.length,
      stars: await withSongsOrTags(call, page),
      albums: albums.filter(({ id }) => isWithinLimit(id)).map(toJson),
      artists: artists.filter(({ id }) => isWithinLimit(id)).map(toJson),
    };
  },

  'GET /api/stars/ids': async (call) => {
    const who = await readableProfile(call, call.query.profile);
    return songData(call.core, async ({ stars }) => ({
      songs: await stars.songIdsOf(who),
      albums: stars.albumsOf(who).map(({ id }) => id),
      artists: stars.artistsOf(who).map(({ id }) => id),
    }));
  },

  'POST /api/stars': async ({ body, who, core }) => {
    const things = [
      ...thingsOf('song', body.songs),
      ...thingsOf('album', body.albums),
      ...thingsOf('artist', body.artists),
    ];
    if (things.length === 0) throw new PeerError('BAD_USAGE', 'specify a song, an album or an artist');
    await checkNetworkTag(core, body.networkTag);
    if (!body.starred) return written(core.people(({ stars }) => stars.unstar(who, things, body.at)));
    // A phone may report a like from before its person was limited, so the whole library is searched.
    const named = await withNames((await core.session()).library, things);
    return written(core.people(({ stars }) => (body.isUndo ? stars.starAgain : stars.star)(who, named, body.at)));
  },
};
