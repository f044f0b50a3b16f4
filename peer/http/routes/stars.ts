// Routes for stars.
import type { starRoutes } from '../../../lib/api/stars.ts';
import { PeerError } from '../../../lib/errors.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { NamedStar } from '../../user-data/star.ts';
import type { Handlers } from '../route.ts';
import { pageOf, thingsOf, withNames, withSongs, written } from './shared.ts';

const toJson = ({ id: thing, name, at }: NamedStar) => ({ id: thing, name, starredAtMs: at });

export const starHandlers: Handlers<typeof starRoutes> = {
  'GET /api/stars': async ({ query, core }) => {
    const { profile: who } = profileNamed(query.profile);
    const { all, albums, artists } = await core.people(({ stars }) => ({
      all: stars.of(who),
      albums: stars.albumsOf(who),
      artists: stars.artistsOf(who),
    }));
    const page = pageOf(all, query).map(({ song: songId, at }) => ({ songId, starredAtMs: at }));
    return {
      total: all.length,
      stars: await withSongs(core, page),
      albums: albums.map(toJson),
      artists: artists.map(toJson),
    };
  },

  'POST /api/stars': async ({ body, core }) => {
    const who = profileNamed(body.profile);
    const things = [
      ...thingsOf('song', body.songs),
      ...thingsOf('album', body.albums),
      ...thingsOf('artist', body.artists),
    ];
    if (things.length === 0) throw new PeerError('BAD_USAGE', 'name a song, an album or an artist');
    if (!body.starred) return written(core.people(({ stars }) => stars.unstar(who, things)));
    const named = await withNames(core, things);
    return written(core.people(({ stars }) => stars.star(who, named)));
  },
};
