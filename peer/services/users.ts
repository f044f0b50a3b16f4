// The service of the role `users`. It reserves the names of new accounts, so that two people on two computers don't get
// the same name at the same moment. The reservations are lost when the service's thread ends. Two accounts may then get
// one name, and user-data/accounts/account.ts tells them apart.
import { checker } from '../../lib/check.ts';
import { PROFILE_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';
import { comparable } from '../../lib/typed-names.ts';
import { type Service, unknownMethod } from './service.ts';

/** `take-name` [name, account] -> the account that has the name */
const TAKE_NAME = 'take-name';

/** A reservation lasts this long. By then, the computers that are online know the account itself. */
const TAKEN_MS: Millis = 60_000;
/** Bounds the memory. No household creates more accounts than this within a minute. */
const NAMES_MAX = 1_000;
const ACCOUNT_DIGITS = 16;

const check = checker('BAD_MESSAGE');
/** The reserved names, the oldest first. */
const taken = new Map<string, { readonly account: string; readonly until: Millis }>();

export const service: Service = {
  start() {},
  renew() {},
  stop() {},
  handle(method, params) {
    if (method !== TAKE_NAME) throw unknownMethod(method);
    const [typed, account] = check.list(params, 2);
    const name = comparable(check.text(typed, PROFILE_CHARACTERS_MAX));
    const now = performance.now();
    for (const [old, { until }] of taken) if (until <= now || taken.size >= NAMES_MAX) taken.delete(old);
    const found = taken.getOrInsertComputed(name, () => ({
      account: check.text(account, ACCOUNT_DIGITS),
      until: now + TAKEN_MS,
    }));
    return found.account;
  },
  health: () => ({ healthy: true }),
};
