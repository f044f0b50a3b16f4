// Accounts and invitations are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import { RANKS } from '../../../lib/user-data/ranks.ts';
import { TRUE } from '../../../peer/replication/replication.ts';
import * as now from '../../../peer/user-data/accounts/account-records.ts';
import { accounts } from '../../../peer/user-data/accounts/account-registers.ts';
import { INVITATION, INVITATION_KEY } from '../../../peer/user-data/accounts/invitation-records.ts';
import { JOIN_KEY, JOIN_RECORD } from '../../../peer/user-data/accounts/join-records.ts';
import { any, compare, compareValues, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { compareKinds } from '../../fixtures/records/kinds.ts';

const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length }).map(Buffer.from);
const name = fc.constantFrom('Anna', 'A/b', 'Zoë \u{1f3b5}');
const rank = fc.constantFrom(...RANKS);

const earlierRecords = async (): Promise<Untyped> => ({
  ...(await earlier('peer/user-data/accounts/account-records.ts')),
  ...(await earlier('peer/user-data/accounts/invitation-records.ts')),
  ...(await earlier('peer/user-data/accounts/join-records.ts', 'joinKey')),
});

t.test('the records of accounts keep their keys', needsHistory, async (t) => {
  const before = await earlierRecords();
  const keys = {
    accountKey: now.ACCOUNT_KEY,
    passwordKey: now.PASSWORD_KEY,
    removedKey: now.REMOVAL_KEY,
    logoutKey: now.LOGOUT_KEY,
    appKey: now.APP_KEY,
    appDayKey: now.APP_DAY_KEY,
    resetKey: now.RESETS_ON_KEY,
    invitationKey: INVITATION_KEY,
    joinKey: JOIN_KEY,
  };
  for (const [earlierName, format] of Object.entries(keys)) {
    compare(t, earlierName, samplesOf(fc.tuple(any.halfId, any.halfId)), {
      before: ([first, second]) => before[earlierName](first, second),
      now: ([first, second]) => format.of({ account: first, id: first, part: second, app: second, login: second }),
    });
  }
});

t.test('the records of accounts keep their values', needsHistory, async (t) => {
  const before = await earlierRecords();
  const check = (what: string, format: Untyped, fields: Record<string, fc.Arbitrary<unknown>>): void =>
    compareValues(t, fc.record(fields), {
      before: { encode: before[`encode${what}`], decode: before[`decode${what}`] },
      now: format,
    });
  const { count } = any;
  const invitation = fc.option(any.halfId, { nil: undefined });
  check('Account', now.ACCOUNT, { name, rank, born: count, createdAt: count, endsAt: count, invitation });
  check('Password', now.ACCOUNT_PASSWORD, { hash: bytes(48), name });
  check('Removal', now.REMOVAL, { name, at: count });
  check('App', now.APP, { label: any.text, sealed: bytes(256), createdAt: count });
  const invited = { name, profile: any.profile, earlierAccounts: count, rank, days: count, by: any.halfId };
  check('Invitation', INVITATION, { hash: bytes(32), network: bytes(8), ...invited, expiresAt: count });

  compareValues(t, fc.record({ binding: bytes(16), serverSetup: any.text, registrationRecord: any.text }), {
    before: {
      encode: (record) => encode([record.binding, record.serverSetup, record.registrationRecord]),
      decode: before.decodeJoinRecord,
    },
    now: JOIN_RECORD,
  });
  compareValues(t, fc.record({ day: count }), {
    before: { encode: ({ day }) => before.encodeDay(day), decode: (value) => ({ day: before.decodeDay(value) }) },
    now: now.APP_DAY,
  });
  compareValues(t, fc.record({ computer: any.id, leaving: fc.option(any.id, { freq: 2 }) }), {
    before: {
      encode: ({ computer, leaving }) => before.encodeResetsOn([computer, leaving]),
      decode: (value) => withNames(before.decodeResetsOn(value)),
    },
    now: now.RESETS_ON,
  });
  t.same(TRUE, before.OVER);
});

/** The earlier code had a list for the computers that can reset a password. */
function withNames(resetsOn: Untyped): unknown {
  return Array.isArray(resetsOn) ? { computer: resetsOn[0], leaving: resetsOn[1] ?? null } : resetsOn;
}

t.test('each register of accounts is read as before', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/accounts/account-registers.ts');
  const account = 'ab'.repeat(8);
  const part = 'cd'.repeat(8);
  const samples = [
    [`account/${account}`, ['Anna', 0, 1, 2, 0, part]],
    [`password/${account}`, [Buffer.alloc(48), 'Anna']],
    [`removed/${account}`, ['Anna', 7]],
    [`logout/${account}/${part}`, true],
    [`app/${account}/${part}`, ['Phone', Buffer.alloc(20), 5]],
    [`app-day/${account}/${part}`, [20_000]],
    [`app-day/${account}/reset`, [Buffer.alloc(16, 1), null]],
    [`app-day/${account}/invite`, [Buffer.alloc(32), Buffer.alloc(8), 'Ben', 'ben', 0, 1, 0, part, 9]],
    [`app-day/${account}/join`, [Buffer.alloc(16), 'setup', 'record']],
  ] as const;
  const show = (data: Untyped) => ({
    ...data,
    successors: Array.from(data.successors, ([id, resetsOn]: Untyped) => [id, withNames(resetsOn)]),
  });
  compareKinds(t, samples, { before: before.accounts, now: accounts }, { show });
});
