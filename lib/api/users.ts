// People: profiles, and on a closed network their accounts and app passwords.
import { RANKS } from '../user-data/ranks.ts';
import { acknowledged, count, personName, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, flag, type Infer, input, integer, object, oneOf, orNull, string } from './schema.ts';

export const LABEL_CHARACTERS_MAX = 64;
const DAYS_MAX = 3_650;

const AppSchema = object({
  id: text,
  label: text,
  createdAtMs: time,
  lastUsedOn: { ...orNull(text), description: 'Date of last use (UTC), such as 2026-01-31; null if never used' },
});

const UserSchema = object(
  {
    id: text,
    name: text,
    rank: oneOf(RANKS),
    createdAtMs: time,
    endsAtMs: { ...orNull(count), description: 'When the guest account expires' },
  },
  {
    wanted: { ...text, description: 'Name that the person requested but that was already taken' },
    apps: array(AppSchema, {
      description: 'Music apps that have an app password. Omitted if you are not allowed to see them.',
    }),
    explicitLocked: { ...flag, description: 'Set if an owner has turned off explicit songs. Shown with `apps`.' },
    libraries: array(text, { description: 'Libraries that an owner has limited them to. Shown with `apps`.' }),
    resetsOn: { ...text, description: 'ID of the computer whose own login can reset the password. Shown with `apps`.' },
    changeable: { ...flag, description: "Whether you can change this person's password and app passwords" },
  },
);

const UsersSchema = array(UserSchema);
export type UserJson = Infer<typeof UserSchema>;

const AppPasswordSchema = object({ user: text, label: text, password: { ...text, description: 'Shown only once' } });
export type AppPasswordJson = Infer<typeof AppPasswordSchema>;

const user = { ...personName, description: 'Name or ID' };
const label = string({ minLength: 1, maxLength: 4 * LABEL_CHARACTERS_MAX, description: 'Name of the app or device' });
export const password = string({ maxLength: 1_000 });

export const samePerson = {
  ...flag,
  description: "Required for a removed person's name. Confirms that it is the same person, who gets their data back.",
};

/** The options of a new account: its rank, when a guest's expires, and whether it is for someone who was removed. */
export const accountChoices = {
  samePerson,
  rank: { ...choice(RANKS), description: `${RANKS.join(', ')}. Default: member.` },
  days: integer({ minimum: 1, maximum: DAYS_MAX, description: 'Days until a guest account expires. Default: never.' }),
};

const ProfilesSchema = array(
  object(
    {
      id: {
        ...text,
        description: 'The first name in lower case. It never changes, and is accepted in place of the name.',
      },
      name: { ...text, description: 'Name as its owner typed it' },
    },
    {
      formerNames: array(text, { description: 'Earlier names, which still mean this person' }),
      wanted: { ...text, description: 'Name that the person chose while someone else took it too' },
      locked: {
        ...flag,
        description:
          'True if its invitation was used twice, which locks both accounts. Invite or remove the person to clear it.',
      },
      unlisted: { ...flag, description: 'True for a name that was removed while the house was open. Do not show it.' },
      formerAccount: {
        ...flag,
        description:
          'True if the person was removed, or their account is locked or has expired. A new account with this name needs `samePerson`, and inherits their data, including private data.',
      },
    },
  ),
);

export type ProfileJson = Infer<typeof ProfilesSchema>[number];

export const userRoutes = {
  'GET /api/profiles': {
    summary: 'List all profiles by name',
    audience: 'listener',
    scope: 'none',
    response: ProfilesSchema,
  },
  'POST /api/profiles/rename': {
    summary: 'Rename a profile and its account. Its data and logins are kept, and the old name still works.',
    audience: 'member',
    scope: 'none',
    body: input({ from: personName, to: personName }),
    response: object({ id: text, name: text, acknowledged }),
  },
  'POST /api/profiles/remove': {
    summary:
      "Take a name without playlists or likes off an open network's list until it is used again. Nothing is deleted.",
    audience: 'member',
    scope: 'none',
    body: input({ name: personName }),
    response: WrittenSchema,
  },
  'GET /api/users': {
    summary: 'List the accounts of a private network. An open network has none.',
    audience: 'listener',
    scope: 'none',
    response: UsersSchema,
  },
  'POST /api/users/add': {
    summary: 'Create an account',
    audience: 'member',
    scope: 'none',
    body: input({ name: personName, password }, accountChoices),
    response: UserSchema,
  },
  'POST /api/users/password': {
    summary: "Change a person's password, which ends their logins and revokes their app passwords",
    audience: 'member',
    scope: 'none',
    body: input({ user, password }),
    response: WrittenSchema,
  },
  'POST /api/users/explicit': {
    summary: 'As an owner, turn explicit songs off for a member or guest, or leave the choice to them again',
    audience: 'member',
    scope: 'none',
    body: input({ user, allowed: flag }),
    response: WrittenSchema,
  },
  'POST /api/users/remove': {
    summary: "Remove an account. The person's data is kept.",
    audience: 'member',
    scope: 'none',
    body: input({ user }),
    response: WrittenSchema,
  },
  'POST /api/users/app-password': {
    summary: 'Create an app password for a music app',
    audience: 'member',
    scope: 'none',
    body: input({ user, label }),
    response: AppPasswordSchema,
  },
  'POST /api/users/app-remove': {
    summary: "Revoke an app password, which stops that app's playback",
    audience: 'member',
    scope: 'none',
    body: input({ user, app: { ...label, description: 'ID or label of the app' } }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
