// People: profiles, and on a closed network their accounts and app passwords.
import { count, personName, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, flag, type Infer, input, integer, object, oneOf, orNull, string } from './schema.ts';

/** Guests listen, members also change what the house has made, owners also manage people and machines. */
export const RANKS = ['guest', 'member', 'owner'] as const;

export const LABEL_CHARACTERS_MAX = 64;
const DAYS_MAX = 3_650;

const AppSchema = object({
  id: text,
  label: text,
  createdAtMs: time,
  lastUsedOn: { ...orNull(text), description: 'Day of the last use, as 2026-01-31 (UTC); null for never' },
});

const UserSchema = object(
  {
    id: text,
    name: text,
    rank: oneOf(RANKS),
    createdAtMs: time,
    endsAtMs: { ...orNull(count), description: 'Time at which the account of a guest ends' },
  },
  {
    wanted: { ...text, description: 'Name that the person asked for, and somebody else had first' },
    apps: array(AppSchema, { description: 'Music apps with a password. Left out where they are not yours to see.' }),
    changeable: { ...flag, description: 'Whether you may change the password and the apps of this person' },
  },
);

const UsersSchema = array(UserSchema);
export type UserJson = Infer<typeof UserSchema>;

const AppPasswordSchema = object({ user: text, label: text, password: { ...text, description: 'Shown this once' } });
export type AppPasswordJson = Infer<typeof AppPasswordSchema>;

const user = { ...personName, description: 'Name or id' };
const label = string({ minLength: 1, maxLength: 4 * LABEL_CHARACTERS_MAX, description: 'Name of the app or device' });
const password = string({ maxLength: 1_000 });

const ProfilesSchema = array(
  object({
    id: { ...text, description: 'Name in the normal form in which names are compared' },
    name: { ...text, description: 'Name as its owner typed it' },
  }),
);

export const userRoutes = {
  'GET /api/profiles': {
    summary: 'List all profiles by name',
    audience: 'listener',
    response: ProfilesSchema,
  },
  'GET /api/users': {
    summary: 'List the people of a closed network. An open one has none.',
    audience: 'listener',
    response: UsersSchema,
  },
  'POST /api/users/add': {
    summary: 'Give a person an account',
    audience: 'member',
    body: input(
      { name: personName, password },
      {
        rank: { ...choice(RANKS), description: `${RANKS.join(', ')}. Default: member.` },
        days: integer({
          minimum: 1,
          maximum: DAYS_MAX,
          description: 'Days until the account of a guest ends. Default: it stays.',
        }),
      },
    ),
    response: UserSchema,
  },
  'POST /api/users/password': {
    summary: 'Change the password of a person, which ends all logins of that person',
    audience: 'member',
    body: input({ user, password }),
    response: WrittenSchema,
  },
  'POST /api/users/remove': {
    summary: 'Remove the account of a person. What the person made stays.',
    audience: 'member',
    body: input({ user }),
    response: WrittenSchema,
  },
  'POST /api/users/app-password': {
    summary: 'Make a password for one music app of a person',
    audience: 'member',
    body: input({ user, label }),
    response: AppPasswordSchema,
  },
  'POST /api/users/app-remove': {
    summary: 'Take the password from a music app, which ends what it plays',
    audience: 'member',
    body: input({ user, app: { ...label, description: 'Id or label of the app' } }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
