// Routes for suggestions: similar songs, radio, mixes and charts.
import type { MixesJson, MixJson, recommendationRoutes, SuggestionJson } from '../../../lib/api/recommendations.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PlaylistId } from '../../../lib/ids.ts';
import { mixKey } from '../../../lib/music/mix-keys.ts';
import type { MixesQuery, SuggestionQuery } from '../../recommendations/suggestions.ts';
import { visibleReason, reasonText } from '../../recommendations/words.ts';
import { seesMix } from '../../recommendations/mix-access.ts';
import { type Caller, readableProfile, type ScopedCaller, viewerOf } from '../auth/viewers.ts';
import type { Handlers, InputOf } from '../route.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { rankedSongs } from './library.ts';

const LIMIT_DEFAULT = 20;
/** How far a radio may stray from its seeds, from 0 to 100. */
const FAR_DEFAULT = 35;
const PLAYLIST = 'pl-';

const queryOf = async (
  caller: ScopedCaller,
  { limit = LIMIT_DEFAULT, profile }: InputOf<'GET /api/songs/:id/similar', 'query'>,
): Promise<SuggestionQuery> => ({
  limit,
  profile: profile === undefined ? undefined : await readableProfile(caller, profile),
  viewer: await viewerOf(caller),
  scope: caller.scope,
});

/** First moment of the present month, by the clock of this machine. */
const monthBegan = (): number => new Date(new Date().getFullYear(), new Date().getMonth()).getTime();

/** Replaces the reasons that describe listening which the caller may not see. */
async function screened(caller: Caller, suggestions: readonly SuggestionJson[]): Promise<readonly SuggestionJson[]> {
  const viewer = await viewerOf(caller);
  return suggestions.map((suggestion) => {
    const reason = visibleReason(suggestion.reason, suggestion.song, viewer);
    return reason === suggestion.reason
      ? suggestion
      : { ...suggestion, reason, why: reasonText(reason, suggestion.song) };
  });
}

const withKey = (mix: MixJson['mix']): MixJson['mix'] => ({ ...mix, key: mixKey(mix) });

export async function visibleMixes(caller: ScopedCaller, profile: Profile, options?: MixesQuery): Promise<MixesJson> {
  const viewer = await viewerOf(caller);
  const { day, mixes } = await (
    await caller.core.session()
  ).suggestions.mixes(profile, { ...options, viewer, scope: caller.scope });
  return { day, mixes: mixes.filter((mix) => seesMix(viewer, mix)).map(withKey) };
}

export const recommendationHandlers: Handlers<typeof recommendationRoutes> = {
  'GET /api/songs/:id/similar': async (call) => {
    const { suggestions } = await call.core.session();
    return screened(call, await suggestions.similar(call.params.id, await queryOf(call, call.query)));
  },

  'GET /api/songs/:id/path': async (call) => {
    const { params, query, core } = call;
    const { suggestions } = await core.session();
    return screened(call, await suggestions.path(params.id, query.to, await queryOf(call, query)));
  },

  'POST /api/radio': async (call) => {
    const { body, core } = call;
    const viewer = await viewerOf(call);
    // `viewer.playlist` throws for a playlist that the caller may not see.
    for (const seed of body.from)
      if (seed.startsWith(PLAYLIST)) viewer.playlist(seed.slice(PLAYLIST.length) as PlaylistId);
    const { suggestions } = await core.session();
    const songs = await suggestions.radio({
      ...(await queryOf(call, body)),
      from: body.from,
      heard: body.heard ?? [],
      liked: body.liked ?? [],
      skipped: body.skipped ?? [],
      far: (body.far ?? FAR_DEFAULT) / 100,
    });
    return screened(call, songs);
  },

  'GET /api/artists/:id/top': async (call) => {
    const { limit, profile } = await queryOf(call, call.query);
    const ranked = await rankedSongs(call, call.params.id, profile);
    return ranked.flatMap(({ song, times }) => (times > 0 ? song : [])).slice(0, limit);
  },

  'GET /api/mixes': async (call) => visibleMixes(call, await readableProfile(call, call.query.profile)),

  'GET /api/mixes/:id': async (call) => {
    const { params, query, core } = call;
    const { suggestions } = await core.session();
    const profile = await readableProfile(call, query.profile);
    const mix = (await visibleMixes(call, profile)).mixes.find(({ id, key }) => [id, key].includes(params.id));
    const viewer = await viewerOf(call);
    const found = mix && (await suggestions.mix(profile, mix.id, { viewer, scope: call.scope }));
    if (found === undefined || !seesMix(viewer, found.mix))
      throw new PeerError('NOT_FOUND', 'there is no such mix today');
    return { ...found, mix: withKey(found.mix), suggestions: await screened(call, found.suggestions) };
  },

  'GET /api/charts': async (call) => {
    const { from = monthBegan(), to = Date.now(), limit = LIMIT_DEFAULT } = call.query;
    const { isGuest, profile } = await viewerOf(call);
    const { catalog, suggestions } = await call.core.session();
    const computer = call.query.computer && catalog.currentComputer(call.query.computer);
    const libraries = call.scope.listed;
    return suggestions.charts({ from, to, limit, computer, libraries, only: isGuest ? profile : undefined });
  },
};
