// Routes for copies of songs, pinned songs and machines that leave.
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { ApiCopies } from '../api-copies.ts';
import { LeaveBodySchema, LeavingSchema, PinBodySchema, PinnedSchema, PinsSchema, SafeQuerySchema, SafeSchema, SettingBodySchema, SettingSchema } from '../copy-schemas.ts';
import type { Route } from './index.ts';

export function copyRoutesOf(copies: ApiCopies): readonly Route[] {
  return [
    {
      method: 'GET',
      path: '/api/safe',
      summary: 'Show how many machines hold the songs, and what would be lost with one of them',
      audience: 'listener',
      query: SafeQuerySchema,
      answer: SafeSchema,
      handle: ({ query }) => copies.safe(query.peer as PeerId | undefined),
    },
    {
      method: 'GET',
      path: '/api/pins',
      summary: 'List the songs that people keep on this machine',
      audience: 'owner',
      answer: PinsSchema,
      handle: () => copies.pins(),
    },
    {
      method: 'POST',
      path: '/api/pins',
      summary: 'Keep a song on this machine, or stop keeping it',
      audience: 'owner',
      body: PinBodySchema,
      answer: PinnedSchema,
      handle: ({ body }) => copies.pin(body.song as SongId, body.pinned as boolean),
    },
    {
      method: 'GET',
      path: '/api/leave',
      summary: 'Show whether this machine is leaving, and which songs only it has',
      audience: 'owner',
      answer: LeavingSchema,
      handle: () => copies.leaving(),
    },
    {
      method: 'POST',
      path: '/api/leave',
      summary: 'Announce that this machine is leaving, or that it stays. Before it leaves, others copy the songs that only it has.',
      audience: 'owner',
      body: LeaveBodySchema,
      answer: LeavingSchema,
      handle: ({ body }) => copies.setLeaving(body.leaving as boolean),
    },
    {
      method: 'POST',
      path: '/api/network/set',
      summary: 'Set how many machines should hold each song of this network',
      audience: 'owner',
      body: SettingBodySchema,
      answer: SettingSchema,
      handle: ({ body }) => copies.setCopies(body.copies as number),
    },
  ];
}
