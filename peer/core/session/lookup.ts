// Opens the client that looks up lyrics and covers on the internet. It keeps the client informed of the switch that
// turns lookups on for the whole house, and of which computer does the background work.
import type { PeerId } from '../../../lib/ids.ts';
import type { Millis } from '../../../lib/time.ts';
import { LookupClient } from '../../lookup/client.ts';
import { Turns } from '../../lookup/turns.ts';
import { FeatureRegister } from '../../replication/feature-register.ts';
import { LOOKUP_SWITCH_KEY } from '../../user-data/lookup.ts';
import type { MemberParts } from './members.ts';
import type { SessionContext } from './stores.ts';
import type { Views } from './views.ts';

/** The time for the other computers' announcements to arrive, after the switch was turned on. */
const ANNOUNCEMENT_MS: Millis = 1_000;

export interface LookupParts {
  readonly lookup: LookupClient;
  /** Resolves when the client knows the stored switch. */
  readonly readLookupSwitch: () => Promise<void>;
}

export function openLookup(context: SessionContext & MemberParts & Views): LookupParts {
  const { self, members, neighbours, people, replica, tasks, shutdown, trouble } = context;
  const turns: Turns = new Turns({ ...context, isOn: () => lookup.isOn });
  const lookup = new LookupClient({ ...context, turns, env: process.env });
  const support = new FeatureRegister('lookup', context);
  const onError = trouble('cannot start looking up lyrics and covers');
  let others: readonly PeerId[] | undefined;

  // The online computer with the lowest id does the background work. If two briefly do, they still take turns.
  const choose = (): void =>
    lookup.update({ isBackgroundComputer: others?.every((peer) => peer > self || !members.isOnline(peer)) ?? false });
  const findOthers = tasks.add('lookup computers', { onError }, async () => {
    others = await support.having();
    choose();
  });
  const readLookupSwitch = async (): Promise<void> => {
    await people.settled().catch(onError);
    lookup.update({ isOn: people.lookup.isOn() && !shutdown.hasBegun });
    if (!lookup.isOn) return;
    support.announce().catch(onError);
    findOthers.request(ANNOUNCEMENT_MS);
  };

  neighbours.serve(turns.handlers());
  members.on('offline', (peer) => turns.lost(peer));
  members.on('beat', choose).on('change', choose);
  replica.listen({
    changed: (_changes, winners) => {
      if (winners.some(({ key }) => key === LOOKUP_SWITCH_KEY || key === support.key)) void readLookupSwitch();
    },
  });
  shutdown.addFirst(() => lookup.update({ isOn: false }));
  return { lookup, readLookupSwitch };
}
