// What the person behind a music app may see.
import { Viewer } from '../../user-data/viewer.ts';
import { PlaybackAccess } from '../auth/playback-access.ts';
import { identityOfAccount } from '../auth/viewers.ts';
import type { ScopedCall } from '../shared.ts';
import type { Call } from './endpoint.ts';

export const scoped = ({ peer, scope }: Call): ScopedCall => ({ core: peer, scope });

export const viewerOf = ({ peer, who }: Call): Promise<Viewer> =>
  peer.people(
    (people) =>
      new Viewer(people, who.app ? identityOfAccount(who.app.account) : { kind: 'guest', profile: who.profile }),
  );

export const playbackAccessOf = (call: Call): PlaybackAccess =>
  new PlaybackAccess(call.peer, call.scope, () => viewerOf(call));
