// Routes for closing, opening and joining networks.
import type { networkRoutes } from '../../../lib/api/network.ts';
import { checkPassword } from '../../../lib/crypto/passwords.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import type { SameRequest } from '../../core/networks/people/choices.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import type { People } from '../../user-data/user-data.ts';
import { joinNearby } from '../auth/join-nearby.ts';
import { addressOf } from '../auth/origins.ts';
import { checkSuccessor } from '../auth/password-resets.ts';
import { checkSamePerson } from '../auth/former-people.ts';
import type { Handlers, RouteCall } from '../route.ts';
import { forbidden, manages } from './users.ts';

type Call = Pick<RouteCall<unknown>, 'access' | 'persons' | 'request'>;

async function accountOf({ access, request }: Call): Promise<Account | undefined> {
  const visitor = await access.visitorOf(request);
  return visitor.kind === 'person' ? visitor.account : undefined;
}

/** Someone who is logged in to an account acts as that person. */
const asCaller = async <Input extends { readonly self?: string | undefined }>(
  call: Call,
  input: Input,
): Promise<Input> => ({
  ...input,
  self: (await accountOf(call))?.profile ?? input.self,
});

/** Returns a check that the caller may treat an account as their own: they know its password, or, if none is given, are
 *  logged in to it. A password is checked by logging in, which limits guessing. */
const consentBy =
  (call: Call, password: string | undefined): SameRequest['hasConsent'] =>
  async ({ id, name }) => {
    if (password === undefined) return (await accountOf(call))?.id === id;
    try {
      return (await call.persons.logIn(call.request, name, password)).account.id === id;
    } catch (error) {
      if (codeOf(error) === 'FORBIDDEN') return false;
      throw error;
    }
  };

const hasOwner = ({ accounts }: People): boolean => accounts.all().some(({ rank }) => rank === 'owner');

export const networkHandlers: Handlers<typeof networkRoutes> = {
  'GET /api/network': ({ core }) => core.network.show(),

  // Calling this again finishes what an interrupted call began.
  'POST /api/network/close': async ({ body: { newKey = false, owner, ...options }, core, access, request }) => {
    if (owner === undefined) return core.network.close({ newKey, ...options });

    const visitor = await access.visitorOf(request);
    checkPassword(owner.password);
    await core.people((people) => {
      if (hasOwner(people)) return;
      if (!manages(visitor, people)) throw forbidden(visitor, people);
      people.accounts.checkFree(owner.name);
    });

    const wasOpen = core.open;
    const network = await core.network.close({ newKey, ...options });
    // `heldBack` names people whose accounts and private data from before the house was opened have not returned. No
    // owner is created meanwhile, because a restored account would take the new owner's name and profile.
    if (wasOpen && network.heldBack) return network;

    await core.people(async (people) => {
      await people.settled();
      if (hasOwner(people)) return;
      checkSamePerson(people, owner);
      await people.accounts.add({ ...owner, rank: 'owner' });
    });
    return network;
  },

  'GET /api/network/preview': async (call) => {
    const { network } = call.core;
    const { action, id } = call.query;
    if (action === 'bring') return network.previewBringing(call.query);
    if (action !== 'merge') return network.previewSwitch(action, await asCaller(call, call.query));
    if (id === undefined) throw new PeerError('BAD_USAGE', 'the ID of the other house is required');
    return network.previewMerge(id);
  },

  'POST /api/network/open': async (call) => call.core.network.open(await asCaller(call, call.body)),

  'POST /api/network/back': async (call) => call.core.network.back(await asCaller(call, call.body)),

  'POST /api/network/join': (call) => {
    const { code, bring, profile } = call.body;
    const same = call.body.same?.map(({ password, ...names }) => ({ ...names, hasConsent: consentBy(call, password) }));
    if (code === undefined && !bring) throw new PeerError('BAD_USAGE', 'a join code is required');
    if (!bring && (profile ?? same) !== undefined) throw new PeerError('BAD_USAGE', 'profile and same require bring');
    return call.core.network.join(code, { ...call.body, same });
  },

  'POST /api/network/join-nearby': ({ body: { peer, ...owner }, core }) => joinNearby(core, peer, owner),

  'POST /api/join-attempts': ({ body, joinAttempts, request }) =>
    joinAttempts.start(addressOf(request), body.name, body.request),

  'POST /api/network/trust': async ({ body, core }) => {
    await core.lans.decide('confirmed', body.interface);
    return core.network.show();
  },

  'POST /api/network/untrust': async ({ body, core }) => {
    await core.lans.decide('refused', body.interface);
    return core.network.show();
  },

  'POST /api/forget': async (call) => {
    const { core } = call;
    const { peer: retired, successor } = call.body;
    if (successor) {
      if ((await accountOf(call))?.rank !== 'owner')
        throw new PeerError('FORBIDDEN', "naming a successor requires an owner's login; add: --as OWNER", {
          reason: 'needsOwner',
        });
      await checkSuccessor(core, { retired, successor });
    }

    await core.forget(retired);
    if (successor) await core.people(({ accounts }) => accounts.replaceComputer({ retired, successor }));
    return { ok: true };
  },
};
