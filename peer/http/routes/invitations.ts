// Routes for inviting people, and for accepting an invitation.
import { runHere, say } from '../../../lib/advice.ts';
import type { InvitationJson, invitationRoutes } from '../../../lib/api/invitations.ts';
import { PeerError } from '../../../lib/errors.ts';
import { INVITATION_PAGE } from '../../../lib/text/http-address.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import type { Invitation } from '../../user-data/accounts/invitations.ts';
import type { People } from '../../user-data/user-data.ts';
import type { Visitor } from '../auth/access.ts';
import { checkSamePerson } from '../auth/former-people.ts';
import type { Handlers } from '../route.ts';
import { written } from '../shared.ts';
import { startSession } from './session.ts';
import { checkDays, forbidden, inClosed } from './users.ts';

const toJson = ({ id, name, rank, days, owner, expiresAt }: Invitation): InvitationJson => ({
  id,
  name,
  rank,
  days: days || null,
  invitedBy: owner.name,
  expiresAtMs: expiresAt,
});

/** Requires an owner's account, not a computer's login, because an invitation is tied to its creator's account. */
function ownerOf(visitor: Visitor, people: People): Account {
  if (visitor.kind === 'person' && visitor.account.rank === 'owner') return visitor.account;
  if (people.accounts.all().some(({ rank }) => rank === 'owner')) throw forbidden(visitor, people);
  throw new PeerError('FORBIDDEN', say`this house has no owner yet; ${runHere('user add NAME --owner')}`, {
    reason: 'noOwner',
  });
}

export const invitationHandlers: Handlers<typeof invitationRoutes> = {
  'GET /api/invitations': async ({ core, access, request }) => {
    const visitor = await access.visitorOf(request);
    return core.people((people) => {
      if (visitor.kind !== 'machine') ownerOf(visitor, people);
      return core.logins.invitations(people).pending().map(toJson);
    });
  },

  'POST /api/invitations': async ({ body: { name, rank = 'member', days, samePerson }, core, access, request }) => {
    const visitor = await access.visitorOf(request);
    checkDays(rank, days);
    return inClosed(core, async (people) => {
      const owner = ownerOf(visitor, people);
      checkSamePerson(people, { name, samePerson });
      const { invitation, secret } = await core.logins.invitations(people).create({ name, rank, days, owner });
      return { ...toJson(invitation), path: `${INVITATION_PAGE}#${secret}` };
    });
  },

  'POST /api/invitations/revoke': async ({ body, core, access, request }) => {
    const visitor = await access.visitorOf(request);
    return written(
      inClosed(core, (people) => {
        ownerOf(visitor, people);
        return core.logins.invitations(people).revoke(body.invitation);
      }),
    );
  },

  'POST /api/invitations/check': ({ body, core }) =>
    core.people((people) => toJson(core.logins.invitations(people).find(body.secret))),

  'POST /api/invitations/accept': async (call) => {
    const { logins } = call.core;
    const { token, account } = await call.core.people(async (people) =>
      logins.start(people, await logins.invitations(people).accept(call.body.secret, call.body.password)),
    );
    return startSession(call, { login: token, account });
  },
};
