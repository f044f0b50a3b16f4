// Routes for plays and skips.
import type { playRoutes } from '../../../lib/api/plays.ts';
import type { SongId } from '../../../lib/ids.ts';
import type { Report } from '../../user-data/play.ts';
import { type NamedProfile, profileNamed } from '../../user-data/profile.ts';
import type { Handlers, InputOf } from '../route.ts';
import { pageOf, withSongs, written } from './shared.ts';

const heardIn = ({
  profile: who,
  song: songId,
  listenedMs,
  at,
}: InputOf<'POST /api/plays', 'body'>): [NamedProfile, SongId, Report] => [
  profileNamed(who),
  songId,
  { listenedMs, at },
];

export const playHandlers: Handlers<typeof playRoutes> = {
  'GET /api/plays': async ({ query, core }) => {
    const { profile: who } = profileNamed(query.profile);
    const { all, skips } = await core.people(({ plays }) => ({ all: plays.of(who), skips: plays.skipsOf(who) }));
    const page = pageOf(all, query).map(({ song: songId, times, lastAt }) => ({
      songId,
      plays: times,
      skips: skips.get(songId)?.times ?? 0,
      lastPlayedAtMs: lastAt,
    }));
    return { total: all.length, plays: await withSongs(core, page) };
  },

  'POST /api/plays': ({ body, core }) => written(core.people(({ plays }) => plays.played(...heardIn(body)))),

  'POST /api/skips': ({ body, core }) => written(core.people(({ plays }) => plays.skipped(...heardIn(body)))),

  'GET /api/history': ({ query, core }) => {
    const { profile: who } = profileNamed(query.profile);
    return core.people(({ plays }) => ({
      counts: plays.historyOf(who).counts,
      plays: plays.of(who).reduce((sum, { times }) => sum + times, 0),
    }));
  },

  'POST /api/history': ({ body, core }) =>
    written(core.people(({ plays }) => plays.setCounts(profileNamed(body.profile), body.counts))),

  'POST /api/history/forget': ({ body, core }) =>
    written(core.people(({ plays }) => plays.clear(profileNamed(body.profile)))),
};
