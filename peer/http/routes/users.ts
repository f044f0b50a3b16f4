// Routes for the people of a closed network. Owners manage everybody, and members their own password and apps. The
// machine's login makes the first owner. Afterwards it does two things:
// - It gives an account to a profile that never had one. So people who listened before claim what they made.
// - It changes passwords and apps of accounts that were made on this machine. So nobody is locked out by a forgotten
//   password, not even the only owner.
import type { XStatic } from 'typebox/schema';
import { PeerError } from '../../../lib/errors.ts';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import { LABEL_CHARACTERS_MAX, type Rank, RANKS } from '../../user-data/accounts/account-records.ts';
import type { People } from '../../user-data/user-data.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { Visitor } from '../auth/access.ts';
import type { Route, RouteContext } from './index.ts';
import { count, text, time, written, WrittenSchema } from './fields.ts';

const DAY_MS = 86_400_000;
const DAYS_MAX = 3_650;

const AppSchema = {
  type: 'object',
  required: ['id', 'label', 'createdAtMs', 'lastUsedOn'],
  properties: {
    id: text,
    label: text,
    createdAtMs: time,
    lastUsedOn: { type: ['string', 'null'], description: 'Day of the last use, as 2026-01-31 (UTC); null for never' },
  },
} as const;

const UserSchema = {
  type: 'object',
  required: ['id', 'name', 'rank', 'createdAtMs', 'endsAtMs'],
  properties: {
    id: text,
    name: text,
    rank: { enum: RANKS },
    createdAtMs: time,
    endsAtMs: { ...count, type: ['integer', 'null'], description: 'Time at which the account of a guest ends' },
    wanted: { ...text, description: 'Name that the person asked for, and somebody else had first' },
    apps: {
      type: 'array',
      items: AppSchema,
      description: 'Music apps with a password. Left out where they are not yours to see.',
    },
    changeable: { type: 'boolean', description: 'Whether you may change the password and the apps of this person' },
  },
} as const;
const UsersSchema = { type: 'array', items: UserSchema } as const;
export type UserJson = XStatic<typeof UserSchema>;

const AppPasswordSchema = {
  type: 'object',
  required: ['user', 'label', 'password'],
  properties: { user: text, label: text, password: { ...text, description: 'Shown this once' } },
} as const;
export type AppPasswordJson = XStatic<typeof AppPasswordSchema>;

const name = { type: 'string', minLength: 1, maxLength: 4 * PROFILE_CHARACTERS_MAX } as const;
const user = { ...name, description: 'Name or id' } as const;
const label = {
  type: 'string',
  minLength: 1,
  maxLength: 4 * LABEL_CHARACTERS_MAX,
  description: 'Name of the app or device',
} as const;
const password = { type: 'string', maxLength: 1_000 } as const;
const body = <const Properties extends object, Name extends keyof Properties>(
  properties: Properties,
  ...required: readonly Name[]
) => ({ type: 'object', additionalProperties: false, required, properties }) as const;

const AddBodySchema = body(
  {
    name,
    rank: { type: 'string', pattern: `^(${RANKS.join('|')})$`, description: `${RANKS.join(', ')}. Default: member.` },
    password,
    days: {
      type: 'integer',
      minimum: 1,
      maximum: DAYS_MAX,
      description: 'Days until the account of a guest ends. Default: it stays.',
    },
  },
  'name',
  'password',
);

const isOwner = (visitor: Visitor): boolean => visitor.kind === 'person' && visitor.account.rank === 'owner';

/** Owners manage people. Until there is one, every machine's own login does. */
const manages = (visitor: Visitor, { accounts }: People): boolean =>
  isOwner(visitor) || (visitor.kind === 'machine' && !accounts.all().some(({ rank }) => rank === 'owner'));

/** @param account of whoever may do it too */
function forbidden(visitor: Visitor, { accounts }: People, account?: Account): PeerError {
  const who = account ?? accounts.all().find(({ rank }) => rank === 'owner');
  const help = visitor.kind === 'machine' && who ? `; add: --as '${who.name}'` : '';
  return new PeerError('FORBIDDEN', `only ${account ? `${account.name} and ` : ''}owners may do this${help}`);
}

/** @throws PeerError NOT_FOUND */
function userNamed({ accounts }: People, nameOrId: string): Account {
  const account = accounts.all().find(({ id }) => id === nameOrId) ?? accounts.named(nameOrId);
  if (account) return account;
  throw new PeerError('NOT_FOUND', `nobody here is called ${nameOrId}`);
}

function toJson({ accounts }: People, account: Account, { withApps }: { readonly withApps: boolean }): UserJson {
  const { id, name: shownName, rank, createdAt, endsAt, wanted } = account;
  const apps = accounts.apps(id).map(({ id: app, label: appLabel, createdAt: madeAt, lastDay }) => ({
    id: app,
    label: appLabel,
    createdAtMs: madeAt,
    lastUsedOn: lastDay === undefined ? null : new Date(lastDay * DAY_MS).toISOString().slice(0, 10),
  }));
  return {
    id,
    name: shownName,
    rank,
    createdAtMs: createdAt,
    endsAtMs: endsAt || null,
    ...(wanted !== undefined && { wanted }),
    ...(withApps && { apps }),
  };
}

export function userRoutes({ peer, access }: Pick<RouteContext, 'access' | 'peer'>): readonly Route[] {
  const inClosed = <T>(work: (people: People) => T | Promise<T>): Promise<T> => {
    if (peer.open)
      throw new PeerError(
        'BAD_USAGE',
        'people have accounts on closed networks only; close this one with: spotify-peer network close',
      );
    return peer.people(work);
  };
  /** Whether a visitor may change the password and the apps of an account. */
  const mayChange = (visitor: Visitor, people: People, account: Account): boolean => {
    const isOwn = visitor.kind === 'person' && visitor.account.id === account.id && account.rank !== 'guest';
    const isMadeHere = visitor.kind === 'machine' && account.madeOn === peer.id;
    return isOwn || isMadeHere || manages(visitor, people);
  };
  /** Finds the account whose password or apps somebody wants to change. Throws FORBIDDEN, NOT_FOUND. */
  const changeable = (visitor: Visitor, people: People, nameOrId: unknown): Account => {
    const account = userNamed(people, nameOrId as string);
    if (mayChange(visitor, people, account)) return account;
    throw forbidden(visitor, people, account);
  };

  return [
    {
      method: 'GET',
      path: '/api/users',
      summary: 'List the people of a closed network. An open one has none.',
      audience: 'listener',
      answer: UsersSchema,
      handle: async (_checked, request): Promise<readonly UserJson[]> => {
        if (peer.open) return [];
        const visitor = await access.visitorOf(request);
        const seesAll = visitor.kind === 'machine' || isOwner(visitor);
        const isOwn = ({ id }: Account): boolean => visitor.kind === 'person' && visitor.account.id === id;
        return peer.people((people) =>
          people.accounts.all().map((account) => ({
            ...toJson(people, account, { withApps: seesAll || isOwn(account) }),
            changeable: mayChange(visitor, people, account),
          })),
        );
      },
    },
    {
      method: 'POST',
      path: '/api/users/add',
      summary: 'Give a person an account',
      audience: 'member',
      body: AddBodySchema,
      answer: UserSchema,
      handle: async (
        { body: { name: wanted, rank = 'member', password: secret, days } },
        request,
      ): Promise<UserJson> => {
        const visitor = await access.visitorOf(request);
        if (days !== undefined && rank !== 'guest')
          throw new PeerError('BAD_USAGE', 'only the account of a guest ends after some days');
        return inClosed(async (people) => {
          const { accounts, profiles } = people;
          const named = profileNamed(wanted as string);
          const isClaim =
            rank === 'member' &&
            !accounts.hadAccount(named) &&
            profiles.all().some(({ profile }) => profile === named.profile);
          if (!manages(visitor, people) && !(visitor.kind === 'machine' && isClaim))
            throw forbidden(visitor, people);
          const endsAt = days === undefined ? undefined : Date.now() + (days as number) * DAY_MS;
          const account = await accounts.add({
            name: named.name,
            rank: rank as Rank,
            password: secret as string,
            endsAt,
          });
          return toJson(people, account, { withApps: true });
        });
      },
    },
    {
      method: 'POST',
      path: '/api/users/password',
      summary: 'Change the password of a person, which ends all logins of that person',
      audience: 'member',
      body: body({ user, password }, 'user', 'password'),
      answer: WrittenSchema,
      handle: async ({ body: { user: who, password: secret } }, request) => {
        const visitor = await access.visitorOf(request);
        return written(
          inClosed((people) => people.accounts.setPassword(changeable(visitor, people, who).id, secret as string)),
        );
      },
    },
    {
      method: 'POST',
      path: '/api/users/remove',
      summary: 'Remove the account of a person. What the person made stays.',
      audience: 'member',
      body: body({ user }, 'user'),
      answer: WrittenSchema,
      handle: async ({ body: { user: who } }, request) => {
        const visitor = await access.visitorOf(request);
        return written(
          inClosed((people) => {
            if (!manages(visitor, people)) throw forbidden(visitor, people);
            return people.accounts.remove(userNamed(people, who as string).id);
          }),
        );
      },
    },
    {
      method: 'POST',
      path: '/api/users/app-password',
      summary: 'Make a password for one music app of a person',
      audience: 'member',
      body: body({ user, label }, 'user', 'label'),
      answer: AppPasswordSchema,
      handle: async ({ body: { user: who, label: wanted } }, request): Promise<AppPasswordJson> => {
        const visitor = await access.visitorOf(request);
        return inClosed(async (people) => {
          const account = changeable(visitor, people, who);
          return {
            user: account.name,
            label: (wanted as string).trim(),
            password: await peer.logins.addApp(people, account.id, wanted as string),
          };
        });
      },
    },
    {
      method: 'POST',
      path: '/api/users/app-remove',
      summary: 'Take the password from a music app, which ends what it plays',
      audience: 'member',
      body: body({ user, app: { ...label, description: 'Id or label of the app' } }, 'user', 'app'),
      answer: WrittenSchema,
      handle: async ({ body: { user: who, app: wanted } }, request) => {
        const visitor = await access.visitorOf(request);
        return written(
          inClosed((people) => {
            const account = changeable(visitor, people, who);
            const apps = people.accounts.apps(account.id);
            const found = apps.filter(({ id, label: appLabel }) => id === wanted || appLabel === wanted);
            const [app, more] = found;
            if (!app) throw new PeerError('NOT_FOUND', `${account.name} has no app ${wanted as string}`);
            if (more)
              throw new PeerError(
                'BAD_USAGE',
                `${account.name} has several apps ${wanted as string}; name one by its id`,
              );
            return people.accounts.removeApp(account.id, app.id);
          }),
        );
      },
    },
  ];
}
