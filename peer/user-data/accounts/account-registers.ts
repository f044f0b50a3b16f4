// Reads the registers of accounts into the state that account.ts works with.
import type { Operation } from '../../../lib/protocol/operation.ts';
import { defineKind, defineRegister, type Register } from '../base/kind.ts';
import { isDeleted, newest, readable, setOrDelete, setWithin } from '../base/merge.ts';
import { unchanged } from '../base/move.ts';
import { defineSharedRegister, recordAt } from '../base/shared-register.ts';
import {
  ACCOUNT,
  ACCOUNT_KEY,
  ACCOUNT_PASSWORD,
  APP,
  APP_DAY,
  APP_DAY_KEY,
  APP_KEY,
  LOGOUT_KEY,
  PASSWORD_KEY,
  REMOVAL,
  REMOVAL_KEY,
  RESETS_ON,
  RESETS_ON_KEY,
} from './account-records.ts';
import { INVITATION, INVITATION_KEY } from './invitation-records.ts';
import { JOIN_KEY, JOIN_RECORD } from './join-records.ts';
import { type AccountData, Accounts } from './account.ts';

const register = <Parts extends object>(options: Omit<Register<AccountData, Parts>, 'move'>): Register<AccountData> =>
  defineRegister<AccountData, Parts>({ ...options, move: unchanged });

export const accounts = defineKind({
  registers: {
    removed: register({
      parts: REMOVAL_KEY.parse,
      // Both sides of a split network may remove the same person. The first removal frees the name.
      put: ({ removed }, { account }, winners) => {
        const times = winners.map(({ value, lamport }) => (value && readable(value, REMOVAL.decode)?.at) ?? lamport);
        removed.set(account, Math.min(...times));
      },
      facts: (value) => ({ accountName: REMOVAL.decode(value).name }),
      sentence: { needs: ['account'], words: ({ accountName = 'an account' }) => `removed ${accountName}` },
    }),
    account: register({
      parts: ACCOUNT_KEY.parse,
      // Only the computer that created the account writes this key, so the one winner's origin is that computer.
      put: ({ accounts: all }, { account }, winners) => {
        const record = newest(winners, ACCOUNT.decode)?.record;
        setOrDelete(all, account, record && { ...record, madeOn: (winners[0] as Operation).origin });
      },
      facts: (value) => {
        const { name, rank, createdAt } = ACCOUNT.decode(value);
        return { accountName: name, rank, at: createdAt };
      },
      sentence: {
        needs: ['account'],
        words: ({ accountName = 'somebody', rank = 'person' }) =>
          `made ${accountName} ${rank === 'owner' ? 'an' : 'a'} ${rank}`,
      },
    }),
    password: register({
      parts: PASSWORD_KEY.parse,
      put: ({ passwords }, { account }, winners) =>
        setOrDelete(passwords, account, newest(winners, ACCOUNT_PASSWORD.decode)?.record.hash),
      facts: (value) => ({ accountName: ACCOUNT_PASSWORD.decode(value).name }),
      sentence: {
        needs: ['account'],
        words: ({ accountName = 'an account' }) => `set the password for ${accountName}`,
      },
    }),
    app: register({
      parts: APP_KEY.parse,
      put: ({ apps }, { account, part: app }, winners) =>
        setWithin(apps, account, app, isDeleted(winners) ? undefined : newest(winners, APP.decode)?.record),
      facts: (value) => ({ label: APP.decode(value).label }),
      sentence: {
        needs: ['account'],
        words: ({ label = 'a music app' }, { deleted }) =>
          deleted ? `revoked the password for the music app ${label}` : `created a password for the music app ${label}`,
      },
    }),
    'app-day': defineSharedRegister<AccountData>(unchanged, [
      recordAt(APP_DAY_KEY, ({ days }, { account, app }, winners) =>
        setWithin(days, account, app, newest(winners, APP_DAY.decode)?.record.day),
      ),
      recordAt(RESETS_ON_KEY, ({ successors }, { account }, winners) =>
        setOrDelete(successors, account, newest(winners, RESETS_ON.decode)?.record),
      ),
      recordAt(INVITATION_KEY, ({ invitations }, { id }, winners) => {
        const record = isDeleted(winners) ? undefined : newest(winners, INVITATION.decode)?.record;
        setOrDelete(invitations, id, record && { ...record, madeOn: (winners[0] as Operation).origin });
      }),
      recordAt(JOIN_KEY, ({ joinRecords }, { account }, winners) => {
        const records = winners.flatMap(({ value }) => (value && readable(value, JOIN_RECORD.decode)) ?? []);
        joinRecords.set(account, records);
      }),
    ]),
    logout: register({
      parts: LOGOUT_KEY.parse,
      put: ({ logouts }, { account, login }) => setWithin(logouts, account, login, true),
    }),
  },
  empty: (): AccountData => ({
    accounts: new Map(),
    passwords: new Map(),
    successors: new Map(),
    apps: new Map(),
    days: new Map(),
    logouts: new Map(),
    invitations: new Map(),
    joinRecords: new Map(),
    removed: new Map(),
  }),
  actions: (writer, shown) => new Accounts(writer, shown),
});
