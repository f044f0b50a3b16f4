// Whole networks of peers in virtual time: one seed of every family on each run of the tests, more in `npm run soak`. `npm run simulate -- network`
// plays as many as there is time for.
//   SEED=4000 npm test -- sim/simulation   from another seed on
import t from 'tap';
import { effort } from '../../fixtures/effort.ts';
import { campaign, explainFailure } from '../../sim/campaign.ts';
import { CALM } from '../../sim/network.ts';
import type { SimEnv } from '../../sim/peer.ts';
import { REAL, ReplicatingPeer } from '../../sim/replicating-peer.ts';
import { type SubjectName, SUBJECTS } from '../../sim/subjects.ts';
import { World } from '../../sim/world.ts';

const FIRST = Number(process.env['SEED'] ?? 0);
const SEEDS_OF_EACH = effort({ short: 1, long: 20 });

function plays(name: SubjectName, { claim, seedsOfEach }: { readonly claim: string; readonly seedsOfEach: number }): void {
  t.test(claim, async (t) => {
    const seeds = SUBJECTS[name].families.length * seedsOfEach;
    t.comment(`seeds ${FIRST} to ${FIRST + seeds - 1} (SEED=${FIRST} replays them)`);
    const failure = campaign({ repertoires: [SUBJECTS[name]], seeds: Array.from({ length: seeds }, (_, i) => FIRST + i) });
    if (failure) t.comment(explainFailure(failure, 'build/sim'));
    t.equal(failure?.seed, undefined, failure ? `seed ${failure.seed} violates '${failure.violation.invariant}'` : `${seeds} seeds without a violation`);
  });
}

plays('replication', { claim: 'peers that crash, are parted, copied, wiped and set back agree in the end, and lose nothing', seedsOfEach: SEEDS_OF_EACH });
plays('coordination', { claim: 'peers that crash, are parted, paused and deafened have one coordinator in the end, and one holder for each role', seedsOfEach: SEEDS_OF_EACH });

t.test('two machines that start together in a new network hold each other’s songs within half a second', async (t) => {
  const subject = { make: (env: SimEnv) => new ReplicatingPeer(env, REAL), invariants: () => [], healMs: 0, stableMs: 0, quietMs: 0, show: String };
  const disk = { leastMs: 1, mostMs: 5, syncless: false };
  for (let seed = FIRST; seed < FIRST + 20; seed++) {
    const world = new World(subject, { name: 'meeting', peers: 2, seconds: 0, network: CALM, disk, faults: [], workload: [] }, { seed });
    for (const song of ['one', 'other']) {
      const machine = world.add();
      machine.files.add(song);
      machine.start();
    }
    world.scheduler.runTo(500);
    t.same(world.running.map(({ peer }) => peer?.life.store.registers('holding/').length), [2, 2], `seed ${seed}`);
  }
});
