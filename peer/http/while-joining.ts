// Refuses the requests that a new computer could only answer in part, until it has fetched its house's data.
import type { RouteName } from '../../lib/api/request.ts';
import type { Route } from '../../lib/api/route.ts';
import { PeerError } from '../../lib/errors.ts';
import type { Core } from '../core/core.ts';
import type { JoiningProgress } from '../replication/joining.ts';
import type { Caller } from './auth/viewers.ts';

/** The routes that read the house's data, although they have no scope. */
const ALSO_INCOMPLETE: ReadonlySet<RouteName> = new Set([
  'GET /api/backup',
  'GET /api/profiles',
  'GET /api/stations',
  'GET /api/users',
  'GET /api/wishlist',
  'GET /api/wishlist.csv',
  'POST /api/login',
]);

/** The routes that change accounts. A computer that doesn't know the owners yet would let its own login act as one. */
const CHANGES_ACCOUNTS = /^POST \/api\/(invitations|network\/close|profiles|users)\b/;

const progressOf = async (core: Core): Promise<JoiningProgress | undefined> =>
  (await core.session().catch(() => undefined))?.joining.progress;

const refusal = ({ percent }: JoiningProgress): PeerError =>
  new PeerError('BUSY', `this computer is still fetching the house's library (${percent}%); try again later`, {
    reason: 'joining',
  });

/** A music app would take a part of the library for all of it, and drop the rest from its own copy. */
export async function refuseAppWhileJoining(core: Core): Promise<void> {
  const progress = await progressOf(core);
  if (progress) throw refusal(progress);
}

/** @throws PeerError BUSY */
export async function refuseWhileJoining(caller: Caller, name: RouteName, { scope }: Route): Promise<void> {
  const { core, access, request } = caller;
  const changesAccounts = !core.open && CHANGES_ACCOUNTS.test(name);
  if (scope === 'none' && !ALSO_INCOMPLETE.has(name) && !changesAccounts) return;
  const progress = await progressOf(core);
  if (!progress) return;

  // A person's limit, or their new password, may be among what is missing, so accounts always wait for the end.
  const needsAccount = !core.open && !(await access.managesComputer(request));
  if (needsAccount || changesAccounts) throw refusal(progress);
  if (name === 'GET /api/status') return;

  const isPerson = (await access.visitorOf(request)).kind === 'person';
  if (isPerson || !progress.isPaused) throw refusal(progress);
}
