// What the person behind a music app may see.
import { Viewer } from '../../user-data/viewer.ts';
import { identityOfAccount } from '../auth/viewers.ts';
import type { Call } from './endpoint.ts';

export const viewerOf = ({ peer, who }: Call): Promise<Viewer> =>
  peer.people(
    (people) =>
      new Viewer(people, who.app ? identityOfAccount(who.app.account) : { kind: 'guest', profile: who.profile }),
  );
