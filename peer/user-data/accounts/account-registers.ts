// Reads the registers of accounts into the state that account.ts works with.
import type { Operation } from '../../../lib/protocol/operation.ts';
import { defineKind, defineRegister, type Register } from '../base/kind.ts';
import { isDeleted, newest, readable, setOrDelete, setWithin } from '../base/merge.ts';
import { unchanged } from '../base/move.ts';
import {
  type AppId,
  decodeAccount,
  decodeApp,
  decodeDay,
  decodePassword,
  decodeRemoval,
  decodeResetsOn,
  type InvitationId,
  type LoginId,
  type AccountKeyParts,
  parseResetKey,
  parserOf,
  RESET_PART,
} from './account-records.ts';
import { decodeInvitation, INVITATION_PART, parseInvitationKey } from './invitation-records.ts';
import { decodeJoinRecord, JOIN_PART, parseJoinKey } from './join-records.ts';
import { Accounts, type Shown } from './account.ts';

const register = (options: Omit<Register<Shown, AccountKeyParts>, 'move'>): Register<Shown> =>
  defineRegister<Shown, AccountKeyParts>({ ...options, move: unchanged });

export const accounts = defineKind({
  registers: {
    removed: register({
      parts: parserOf('removed', 1),
      // two sides of a cut may both remove a person: the first removal frees the name
      put: ({ removed }, { account }, winners) => {
        const times = winners.map(({ value, lamport }) => (value && readable(value, decodeRemoval)?.at) ?? lamport);
        removed.set(account, Math.min(...times));
      },
      facts: (value) => ({ accountName: decodeRemoval(value).name }),
      sentence: { needs: ['account'], words: ({ accountName = 'an account' }) => `removed ${accountName}` },
    }),
    account: register({
      parts: parserOf('account', 1),
      // the machine that made the account has written its only register
      put: ({ accounts: all }, { account }, winners) => {
        const record = newest(winners, decodeAccount)?.record;
        setOrDelete(all, account, record && { ...record, madeOn: (winners[0] as Operation).origin });
      },
      facts: (value) => {
        const { name, rank, createdAt } = decodeAccount(value);
        return { accountName: name, rank, at: createdAt };
      },
      sentence: {
        needs: ['account'],
        words: ({ accountName = 'somebody', rank = 'person' }) =>
          `made ${accountName} ${rank === 'owner' ? 'an' : 'a'} ${rank}`,
      },
    }),
    password: register({
      parts: parserOf('password', 1),
      put: ({ passwords }, { account }, winners) =>
        setOrDelete(passwords, account, newest(winners, decodePassword)?.record.hash),
      facts: (value) => ({ accountName: decodePassword(value).name }),
      sentence: {
        needs: ['account'],
        words: ({ accountName = 'an account' }) => `set the password for ${accountName}`,
      },
    }),
    app: register({
      parts: parserOf('app', 2),
      put: ({ apps }, { account, part }, winners) =>
        setWithin(apps, account, part as AppId, isDeleted(winners) ? undefined : newest(winners, decodeApp)?.record),
      facts: (value) => ({ label: decodeApp(value).label }),
      sentence: {
        needs: ['account'],
        words: ({ label = 'a music app' }, { deleted }) =>
          deleted ? `revoked the password for the music app ${label}` : `created a password for the music app ${label}`,
      },
    }),
    'app-day': register({
      parts: (key) => parserOf('app-day', 2)(key) ?? parseResetKey(key) ?? parseInvitationKey(key) ?? parseJoinKey(key),
      put: ({ days, successors, invitations, joinRecords }, { account, part }, winners) => {
        if (part === RESET_PART) setOrDelete(successors, account, newest(winners, decodeResetsOn)?.record);
        else if (part === JOIN_PART)
          joinRecords.set(
            account,
            winners.flatMap(({ value }) => (value && readable(value, decodeJoinRecord)) ?? []),
          );
        else if (part === INVITATION_PART) {
          const record = isDeleted(winners) ? undefined : newest(winners, decodeInvitation)?.record;
          const madeOn = (winners[0] as Operation).origin;
          setOrDelete(invitations, account as string as InvitationId, record && { ...record, madeOn });
        } else setWithin(days, account, part as AppId, newest(winners, decodeDay)?.record);
      },
    }),
    logout: register({
      parts: parserOf('logout', 2),
      put: ({ logouts }, { account, part }) => setWithin(logouts, account, part as LoginId, true),
    }),
  },
  empty: (): Shown => ({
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
