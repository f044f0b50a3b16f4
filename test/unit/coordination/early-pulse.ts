// A peer opens its sockets before it starts its election, so it may hear the coordinator first.
import t from 'tap';
import { type BootId, type PeerId, randomId } from '../../../lib/ids.ts';
import { Election, LISTEN_MS } from '../../../peer/coordination/election.ts';

const coordinator = randomId<PeerId>();
const self = randomId<PeerId>();
const newcomer = (): Election => new Election({ self, random: () => 0, stored: { term: 0, coordinator: null } });

function claimsAfterStart(election: Election): boolean {
  election.step({ kind: 'started', now: 1 });
  return [1, 2, 3, 4]
    .flatMap((turn) => election.step({ kind: 'expired', timer: 'election', now: 1 + turn * LISTEN_MS }))
    .some(({ kind }) => kind === 'persist');
}

t.test('a peer that hears the coordinator before its own start does not unseat it', async (t) => {
  const election = newcomer();
  election.step({
    kind: 'pulse',
    from: coordinator,
    bootId: randomId<BootId>(),
    pulse: { number: 1, coordinator, term: 1, ageMs: 0, rank: 2, lone: false, asks: false, claims: [], renewals: [] },
    now: 0,
  });
  t.notOk(claimsAfterStart(election));
  t.strictSame([election.coordinator, election.phase], [coordinator, 'following']);
  t.ok(claimsAfterStart(newcomer()), 'one that hears nobody still claims');
});
