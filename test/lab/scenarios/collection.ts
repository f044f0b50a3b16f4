// The collection of real and of broken files that lies beside the repository of who develops this program, dealt out to
// several machines.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import t from 'tap';
import { Lab } from '../lab.ts';
import { collectionMissing, deal } from '../music.ts';
import { claimWhole, startAll } from '../network.ts';
import { programMissing } from '../peers.ts';

/** Some files share their audio, and with fewer hosts none would lack it. */
const HOSTS = 5;

t.test(`${HOSTS} hosts, each with a part of the collection, become one library`, { skip: skip || programMissing() || collectionMissing() }, async (t) => {
  const lab = await Lab.create({ name: 'collection', hosts: HOSTS });
  t.teardown(() => lab.close());
  const originals = deal(lab.hosts);
  const peers = await startAll(lab.hosts, 'data');
  await claimWhole(t, peers, originals);
});
