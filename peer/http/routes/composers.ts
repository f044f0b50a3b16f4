// Routes for composers.
import type { ComposerJson, composerRoutes } from '../../../lib/api/composers.ts';
import type { Library } from '../../../storage/library/library.ts';
import { matching } from '../../../storage/library/matching.ts';
import { worksAmong } from '../../library/composer-works.ts';
import { type Composer, composersOf, coverOf, songsBy } from '../../library/composers.ts';
import type { Handlers } from '../route.ts';
import { found } from '../shared.ts';
import { pageOf } from './library.ts';

function toComposerJson(composer: Composer, library: Library): ComposerJson {
  const { id, name, rows } = composer;
  return { id, name, songs: rows.length, cover: coverOf(composer, library) };
}

export const composerHandlers: Handlers<typeof composerRoutes> = {
  'GET /api/composers': async (call) => {
    const { query, core, scope } = call;
    const library = await (await core.session()).catalog.soFar();

    const { offset, limit } = pageOf(query);
    const all = matching(await composersOf(library, scope.listed), query.q ?? '', library.version);
    return {
      total: all.length,
      composers: all.slice(offset, offset + limit).map((one) => toComposerJson(one, library)),
    };
  },

  'GET /api/composers/:id': async (call) => {
    const { params, query, core, scope } = call;
    const library = await (await core.session()).catalog.soFar();

    const { offset, limit } = pageOf(query);
    const composers = await composersOf(library, scope.listed);
    const composer = found(composers.find(({ id }) => id === params.id) ?? null, 'composer');

    const all = songsBy(composer, library);
    const grouped = query.works || query.otherSongs ? worksAmong(all) : undefined;
    const songs = grouped && query.otherSongs ? grouped.otherSongs : all;
    return {
      composer: toComposerJson(composer, library),
      total: songs.length,
      songs: scope.library.tracksOf(songs.slice(offset, offset + limit)),
      ...(grouped && query.works && { works: grouped.works }),
    };
  },
};
