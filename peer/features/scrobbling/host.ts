// The parts of a peer that scrobbling uses.
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { Clock } from '../../../lib/time.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Internet } from '../../internet/internet.ts';
import type { Members } from '../../members/members.ts';
import type { House } from '../../playback/house.ts';
import type { People } from '../../user-data/user-data.ts';
import type { TokenFiles } from './token-files.ts';

export interface ScrobblingSession {
  readonly people: People;
  readonly members: Members;
  readonly catalog: Catalog;
  readonly replica: { readonly networks: ReadonlySet<unknown>; isInSync(peer: PeerId): boolean };
}

export interface ScrobblingOptions {
  readonly core: {
    readonly id: PeerId;
    readonly internet: Internet;
    readonly house: House;
    nameOf(peer: PeerId): string;
    session(): Promise<ScrobblingSession>;
  };
  readonly files: TokenFiles;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly onError: (error: unknown) => void;
}

export async function settledSession({ core }: ScrobblingOptions): Promise<ScrobblingSession> {
  const session = await core.session();
  await session.catalog.library();
  await session.people.settled();
  return session;
}
