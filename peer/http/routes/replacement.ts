// Routes for replacing a computer. Each step needs the same rights as it does on its own.
import type { replacementRoutes } from '../../../lib/api/replacement.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { speakerIdOf } from '../../playback/open-devices.ts';
import { checkSuccessor } from '../auth/password-resets.ts';
import { type Caller, viewerOf } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';

async function takeOverAlarms(caller: Caller, retired: PeerId): Promise<void> {
  const { core } = caller;
  const viewer = await viewerOf(caller);
  const move = { from: speakerIdOf(retired), to: speakerIdOf(core.id), name: core.name };
  await core.people(({ alarms }) =>
    alarms.moveSpeaker(move, ({ profile }) => viewer.isUnrestricted || viewer.profile === profile),
  );
}

export const replacementHandlers: Handlers<typeof replacementRoutes> = {
  'GET /api/replacement': ({ core }) => core.replacement.describe(),

  'POST /api/replacement': async (call) => {
    await call.core.replacement.start(call.body);
    await takeOverAlarms(call, call.body.peer);
    return { ok: true };
  },

  'POST /api/replacement/decline': async ({ body, core }) => {
    await core.replacement.close(body.peer);
    return { ok: true };
  },

  'POST /api/replacement/finish': async (call) => {
    const { body, core, access, request } = call;
    const change = { retired: body.peer, successor: core.id };

    const visitor = await access.visitorOf(request);
    const everyone = core.open ? [] : await core.people(({ accounts }) => accounts.all());
    const resetsPasswords = everyone.some(({ resetsOn }) => resetsOn.computer === body.peer);
    if (resetsPasswords && (visitor.kind !== 'person' || visitor.account.rank !== 'owner'))
      throw new PeerError('FORBIDDEN', "taking over password resets requires an owner's login", {
        reason: 'needsOwner',
      });
    await checkSuccessor(core, change);
    await core.replacement.checkComplete(body);

    // Some alarms may not have synced yet at the start.
    await takeOverAlarms(call, body.peer);
    if (resetsPasswords) await core.people(({ accounts }) => accounts.replaceComputer(change));
    await core.forget(body.peer);
    await core.replacement.close(body.peer);
    return { ok: true };
  },
};
