// Logging in and out.
import { PROFILE_CHARACTERS_MAX } from '../limits.ts';
import { count, OkSchema, text } from './fields.ts';
import type { Routes } from './route.ts';
import { extend, flag, input, nullable, object, oneOf, string } from './schema.ts';
import { RANKS } from './users.ts';

const UserSchema = object({ name: text, rank: oneOf(RANKS) });

const SessionSchema = object({
  open: { ...flag, description: 'Whether everybody on this LAN may listen' },
  owner: {
    ...flag,
    description: "Whether this request proved that it may manage the machine, by the machine's token or a login",
  },
  user: { ...nullable(UserSchema), description: 'The person who is logged in' },
});
export const pass = { ...text, description: 'Login that all machines take as `Authorization: Bearer`, until it ends' };

const LoginSchema = extend(SessionSchema, { pass });

/** The limits leave room for names that get shorter when they are tidied, and for letters of several bytes. */
const LoginBodySchema = input({
  name: string({ maxLength: 4 * PROFILE_CHARACTERS_MAX }),
  password: string({ maxLength: 1_000 }),
});

const LoginLinkSchema = object({
  url: { ...text, description: 'Path on this server that works once' },
  expiresMs: count,
});

export const sessionRoutes = {
  'GET /login': {
    summary: 'Log in with a link that works once. Sets the session cookie and redirects to the web page.',
    audience: 'anybody',
    query: input({ token: string({ maxLength: 128 }) }),
    status: 303,
    noHead: true,
  },
  'POST /api/login': {
    summary: 'Log in with a name and a password, on a closed network. Sets a cookie that counts on all its machines.',
    audience: 'anybody',
    body: LoginBodySchema,
    response: LoginSchema,
    uncounted: true,
  },
  'POST /api/logout': {
    summary: 'End the login of this browser, on all machines',
    audience: 'anybody',
    response: OkSchema,
  },
  'GET /api/session': {
    summary: 'Show what this client may do',
    audience: 'anybody',
    response: SessionSchema,
  },
  'POST /api/login-link': {
    summary: 'Create a link that logs in one browser',
    audience: 'owner',
    response: LoginLinkSchema,
  },
} as const satisfies Routes;
