// Five machines on a bad Wi-Fi: the library becomes whole, and everything plays. An access point sends multicast once, and
// 30 of 100 packets are lost. It repeats unicast packets, and 2 of 100 are lost all the same.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import t from 'tap';
import { Lab } from '../lab.ts';
import { generate } from '../music.ts';
import { claimWhole, startAll } from '../network.ts';
import { programMissing } from '../peers.ts';

/** Four chunks a song. */
const MUSIC = { each: 2, soundBytes: 200_001 };
const LOSS_PERCENT = { unicast: 2, multicast: 30 };

t.test('five hosts that lose 30% of multicast and 2% of unicast packets become one library, and play all of it', { skip: skip || programMissing() }, async (t) => {
  const lab = await Lab.create({ name: 'lossy', hosts: 5 });
  t.teardown(() => lab.close());
  const music = generate(lab.hosts, MUSIC);
  // a frame reaches one port, and is counted once
  await lab.loss('all', LOSS_PERCENT.unicast, { direction: 'in' });
  await lab.loss('all', LOSS_PERCENT.multicast, { direction: 'in', multicastOnly: true, more: true });
  await claimWhole(t, await startAll(lab.hosts, 'data'), music);
});
