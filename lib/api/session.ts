// Logging in and out.
import { PROFILE_CHARACTERS_MAX } from '../limits.ts';
import { count, OkSchema, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, extend, flag, type Infer, input, nullable, object, oneOf, string } from './schema.ts';
import { RANKS } from '../user-data/ranks.ts';

const UserSchema = object({ name: text, rank: oneOf(RANKS) });

const RefusalReasonSchema = oneOf(['untrusted-lan', 'internet', 'tunnel', 'closed']);
export type RefusalReason = Infer<typeof RefusalReasonSchema>;

const SessionSchema = object(
  {
    open: { ...flag, description: 'Whether anyone on the local network can listen' },
    owner: {
      ...flag,
      description: 'Whether this request is authorised to manage the computer, by its token or a login',
    },
    user: { ...nullable(UserSchema), description: 'The person who is logged in' },
  },
  {
    machine: { ...flag, description: "Whether this request has the computer's own token or login" },
    command: {
      ...text,
      description: 'How to run spotify-peer in a terminal on this computer',
    },
    appMenu: { ...flag, description: "Whether an entry in this computer's app menu opens it with its login" },
    refused: {
      ...RefusalReasonSchema,
      description: 'Why the open network is not open to this client; absent if it is',
    },
    closed: {
      ...object({ computer: text, by: text }),
      description: "If `refused` is closed: this computer's name, and that of the one that made the network private",
    },
    needsPerson: {
      ...flag,
      description: 'True if this browser has joined the computer to a private network, and nobody has logged in yet',
    },
    networkTags: array(text, { description: 'Two computers are in one network if they have one of these in common' }),
    indexingPercent: { ...count, description: 'Progress of rebuilding the library index; absent if it is ready' },
    joining: {
      ...object(
        { percent: count, isPaused: { ...flag, description: 'Whether no computer is sending the rest' } },
        { source: { ...object({ name: text, url: text }), description: 'A computer that has the rest' } },
      ),
      description: "Present while this computer is new, and is still fetching the house's data",
    },
  },
);
export const pass = {
  ...text,
  description: 'Login token that all computers accept as `Authorization: Bearer` until it expires or is revoked',
};

export const LoginSchema = extend(SessionSchema, { pass });
export type LoginJson = Infer<typeof LoginSchema>;

/** The limits leave room for names that get shorter when they are tidied, and for letters of several bytes. */
const LoginBodySchema = input({
  name: string({ maxLength: 4 * PROFILE_CHARACTERS_MAX }),
  password: string({ maxLength: 1_000 }),
});

const LoginLinkSchema = object({
  url: { ...text, description: 'Single-use path on this server' },
  expiresMs: count,
});

export const sessionRoutes = {
  'GET /login': {
    summary: 'Log in with a single-use link. Sets the session cookie and redirects to the web app.',
    audience: 'anybody',
    scope: 'none',
    query: input({ token: string({ maxLength: 128 }) }),
    status: 303,
    noHead: true,
  },
  'POST /api/login': {
    summary: 'Log in to a private network with a name and password. Sets a cookie that is valid on all its computers.',
    audience: 'anybody',
    scope: 'none',
    body: LoginBodySchema,
    response: LoginSchema,
    uncounted: true,
  },
  'POST /api/logout': {
    summary: 'Log this browser out on all computers',
    audience: 'anybody',
    scope: 'none',
    query: input(
      {},
      { only: { ...choice(['computer']), description: "End only the computer's own login, and keep the account" } },
    ),
    response: OkSchema,
  },
  'POST /api/logout/others': {
    summary: "End this computer's login in all other browsers. Accounts stay logged in, and the token keeps working.",
    audience: 'machine',
    scope: 'none',
    response: OkSchema,
  },
  'GET /api/session': {
    summary: "Show this client's permissions",
    audience: 'anybody',
    scope: 'none',
    response: SessionSchema,
  },
  'POST /api/login-link': {
    summary: 'Create a link that logs in one browser',
    audience: 'owner',
    scope: 'none',
    response: LoginLinkSchema,
  },
  'POST /api/login-link/computer': {
    summary: "Create a link that gives one browser this computer's login, and the account of the person who is asking",
    audience: 'machine',
    scope: 'none',
    response: extend(LoginLinkSchema, { host: { ...text, description: "This computer's own .local name" } }),
  },
  'POST /api/login-link/own': {
    summary: 'Create a link that logs one browser in to this computer as the person who is asking',
    audience: 'listener',
    scope: 'none',
    query: input({}, { sameBrowser: { ...flag, description: 'Continue this session, instead of starting a new one' } }),
    response: LoginLinkSchema,
  },
} as const satisfies Routes;
