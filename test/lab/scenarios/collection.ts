// The collection of real and of broken files that lies beside the repository of who develops this program, dealt out to
// five machines.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import t from 'tap';
import { effort } from '../../fixtures/effort.ts';
import { Lab } from '../lab.ts';
import { collectionMissing, deal } from '../music.ts';
import { claimWhole, startAll } from '../network.ts';
import { programMissing, status } from '../peers.ts';
import { until } from '../until.ts';

/** The soak holds the peers to five seconds. The short form must also pass on a busy CI machine. */
const GOOD_LAN = { withinMs: effort({ short: 20_000, long: 5_000 }), playMs: 20_000 };
const SCAN_MS = 60_000;
/** Only what hangs is stopped by it. */
const TEST_MS = 120_000;

t.setTimeout(TEST_MS);
t.test('five hosts, each with a part of the collection, become one library', { skip: skip || programMissing() || collectionMissing(), timeout: TEST_MS }, async (t) => {
  const lab = await Lab.create({ name: 'collection', hosts: 5 });
  t.teardown(() => lab.close());
  const originals = deal(lab.hosts);
  const peers = await startAll(lab.hosts, 'data');
  // The deadline is for the network. How long five hosts take to hash the collection depends on the CPU that they share.
  await until('all have scanned their folders', SCAN_MS, () => Promise.all(peers.map(status)), (all) => all.every(({ catalog }) => !catalog.scanning));
  await claimWhole(t, peers, originals, GOOD_LAN);
});
