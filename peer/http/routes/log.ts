// The event log over HTTP: clients read it in pages, or follow it. To miss nothing, follow first and then read; an event that
// arrives both ways has the same stamp. Most followed events are not settled yet. The stream does not repeat an event when
// it is settled: read the log again for that. A change of networks ends the stream, since another network has another log.
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { stampFromText } from '../../../lib/protocol/stamp-text.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { ApiPeer, LogQuery } from '../api-peer.ts';
import { withNames } from './log-names.ts';
import { LogQuerySchema, LogSchema } from '../log-schemas.ts';
import type { LogStreams } from '../log-streams.ts';
import type { Checked, Route } from './index.ts';

const LIMIT_DEFAULT = 100;

function queryOf({ after, limit, last, before, kinds, profile, peer }: Checked['query']): LogQuery {
  if (last === undefined) {
    if ([before, kinds, profile, peer].some((value) => value !== undefined)) throw new PeerError('BAD_USAGE', 'before, kinds, profile and peer need last');
    return { kind: 'after', stamp: after === undefined ? null : stampFromText(after as string), limit: (limit as number | undefined) ?? LIMIT_DEFAULT };
  }
  if (after !== undefined || limit !== undefined) throw new PeerError('BAD_USAGE', 'last cannot be combined with after or limit');
  return {
    kind: 'last',
    count: last as number,
    before: before === undefined ? undefined : stampFromText(before as string),
    only: {
      kinds: (kinds as string | undefined)?.split(','),
      profile: profile === undefined ? undefined : profileNamed(profile as string).profile,
      peer: peer as PeerId | undefined,
    },
  };
}

export const logRoutes = ({ peer, logStreams }: { readonly peer: ApiPeer; readonly logStreams: LogStreams }): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/log',
    summary: 'Read the event log: what people did, who coordinated and who held roles. The order is the same on every peer.',
    audience: 'listener',
    query: LogQuerySchema,
    answer: LogSchema,
    handle: async ({ query: { names = false, ...query } }) => {
      const log = await peer.eventLog.read(queryOf(query));
      return names ? { ...log, events: await withNames(peer, log.events) } : log;
    },
  },
  {
    method: 'GET',
    path: '/api/log/follow',
    summary: 'Follow new events of the log (Server-Sent Events). Events may arrive out of order: sort them by lamport, origin, epoch and seq.',
    audience: 'listener',
    type: 'text/event-stream',
    noHead: true,
    handle: (_checked, _request, reply) => logStreams.follow(reply),
  },
];
