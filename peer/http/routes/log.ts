// The event log over HTTP: clients read it in pages, or follow it. To miss nothing, follow first and then read; an event that
// arrives both ways has the same stamp. Most followed events are not settled yet. The stream does not repeat an event when
// it is settled: read the log again for that. A change of networks ends the stream, since another network has another log.
import type { logRoutes } from '../../../lib/api/log.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PlaylistId } from '../../../lib/ids.ts';
import { kindOf } from '../../../lib/protocol/kinds.ts';
import { stampFromText } from '../../../lib/protocol/stamp-text.ts';
import { type LogQuery, withDeletion } from '../../core/event-log.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { REGISTERS } from '../../user-data/kinds.ts';
import { Viewer } from '../../user-data/viewer.ts';
import { identityOf, viewerOf } from '../auth/viewers.ts';
import { playlistLimitTest } from '../playlist-scope.ts';
import { limitTest, openScope } from '../auth/request-scope.ts';
import type { Handlers, InputOf } from '../route.ts';
import type { ScopedCall } from '../shared.ts';
import { withEventNames } from './log-names.ts';

const LIMIT_DEFAULT = 100;

function queryOf(
  { after, limit, last, before, kinds, peer }: InputOf<'GET /api/log', 'query'>,
  profile: Profile | undefined,
): LogQuery {
  if (last === undefined) {
    if ([before, kinds, profile, peer].some((value) => value !== undefined))
      throw new PeerError('BAD_USAGE', 'before, kinds, profile and peer require last');
    return { kind: 'after', stamp: after === undefined ? null : stampFromText(after), limit: limit ?? LIMIT_DEFAULT };
  }
  if (after !== undefined || limit !== undefined)
    throw new PeerError('BAD_USAGE', 'last cannot be combined with after or limit');
  return {
    kind: 'last',
    count: last,
    before: before === undefined ? undefined : stampFromText(before),
    only: {
      kinds: kinds?.split(','),
      profile,
      peer,
    },
  };
}

/** The id of an album, artist or genre in the key of a mark, whose event has the name. */
const MARKED_ID = /\b(?:al|ar|ge)-[0-9a-f]{32}\b/;

/** Returns a test of whether the limit lets a key's song be named. With a small library, most plays fail it. */
async function keyTest({ core, scope }: ScopedCall): Promise<(key: string) => boolean> {
  const isAllowed = await limitTest(core, scope);
  return (key) => {
    const parts = REGISTERS.get(kindOf(key))?.register.parts(key);
    const song: unknown = parts && Reflect.get(parts, 'song');
    return typeof song !== 'string' || isAllowed(song);
  };
}

/** Returns a test of whether the caller may see an event, which needs its person, its music and its playlist. */
async function eventTest(
  call: ScopedCall,
  viewer: Viewer,
): Promise<(event: Readonly<Record<string, unknown>>) => boolean> {
  const isAllowed = await limitTest(call.core, call.scope);
  const isPlaylistAllowed = await playlistLimitTest(call, viewer);
  return (event) => {
    const music = event['song'] ?? MARKED_ID.exec(String(event['key']))?.[0];
    const { playlist } = event;
    return (
      viewer.seesEvent(event) &&
      (typeof music !== 'string' || isAllowed(music)) &&
      (typeof playlist !== 'string' || isPlaylistAllowed(playlist as PlaylistId))
    );
  };
}

export const logHandlers: Handlers<typeof logRoutes> = {
  'GET /api/log': async (call) => {
    const { core } = call;
    const { names = false, ...query } = call.query;
    const viewer = await viewerOf(call);
    const log = await core.eventLog.read(
      queryOf(query, query.profile === undefined ? undefined : (await core.person(query.profile)).profile),
      viewer.isUnrestricted ? undefined : await eventTest(call, viewer),
      call.scope.limit && (await keyTest(call)),
    );
    return names ? { ...log, events: await withEventNames(call, log.events) } : log;
  },

  'GET /api/log/follow': async (call) => {
    const identity = await identityOf(call);
    // Privacy settings and limits can change while the stream is open, so each batch is checked again.
    call.logStreams.follow(call.reply, async (events) => {
      const scope = await openScope(call.core, identity.kind === 'unrestricted' ? undefined : identity.profile);
      return call.core.people(async (people) => {
        const isShown = await eventTest({ core: call.core, scope }, new Viewer(people, identity));
        return events.filter(isShown).map((event) => withDeletion(event, people.playlists));
      });
    });
  },
};
