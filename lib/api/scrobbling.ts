// Sending a person's plays to ListenBrainz or Last.fm.
import { SCROBBLE_TOKEN_CHARACTERS_MAX, URL_CHARACTERS_MAX } from '../limits.ts';
import { count, id, profile, songId, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, extensible, flag, type Infer, input, nullable, object, string } from './schema.ts';
import { SCROBBLE_PROBLEMS, SCROBBLE_SERVICES } from './scrobbling-names.ts';

const service = choice(SCROBBLE_SERVICES);
const secret = string({ maxLength: SCROBBLE_TOKEN_CHARACTERS_MAX });

const SkippedPlaySchema = object({ song: songId, title: text, artist: text, atMs: time });

const ConnectionSchema = object(
  {
    service,
    url: text,
    user: text,
    computer: object({ id, name: text }),
    sinceMs: time,
    sent: count,
    skipped: { ...count, description: "Plays that the service doesn't accept, or whose song stayed unknown" },
    waiting: count,
    problem: nullable(extensible(SCROBBLE_PROBLEMS)),
  },
  {
    skippedPlays: array(SkippedPlaySchema, {
      description: 'The latest skipped plays, newest first. An unknown song has an empty title.',
    }),
  },
);
export type ScrobblingJson = Infer<typeof ConnectionSchema>;

export const scrobblingRoutes = {
  'GET /api/scrobbling': {
    summary: 'List your scrobbling connections',
    audience: 'member',
    scope: 'none',
    query: input({ profile }),
    response: array(ConnectionSchema),
  },
  'POST /api/scrobbling/connect': {
    summary: "Send your plays from this computer. Needs your account or the computer's login.",
    audience: 'member',
    scope: 'none',
    body: input(
      { profile, service },
      { url: string({ maxLength: URL_CHARACTERS_MAX }), token: secret, apiKey: secret, apiSecret: secret },
    ),
    response: object({ approveUrl: { ...nullable(text), description: 'For Last.fm, the page that grants access' } }),
  },
  'POST /api/scrobbling/finish': {
    summary: 'Finish connecting to Last.fm, if access has been granted',
    audience: 'member',
    scope: 'none',
    body: input({ profile }),
    response: object({ connected: flag }),
  },
  'POST /api/scrobbling/disconnect': {
    summary: "Stop sending your plays to one service, or to all. Needs your account or the computer's login.",
    audience: 'member',
    scope: 'none',
    body: input({ profile }, { service }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
