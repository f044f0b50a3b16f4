// A computer that still runs release 0.2, which knows nothing about tunnels, joins an updated home through WireGuard.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import { releasedMissing, releasedProgram, SECOND } from '../../fixtures/released.ts';
import { holdersAmong, nameLeadsTo, startPrivatePeer } from '../homes.ts';
import type { Host } from '../lab.ts';
import { generate } from '../music.ts';
import { agree, playAll } from '../network.ts';
import { NO_COPIES, programMissing } from '../peers.ts';
import { type Site, Sites } from '../sites.ts';

const HANDOVER_MS = 3_000;
const PATIENCE_MS = 60_000;
const TEST_MS = 300_000;

t.setTimeout(TEST_MS);
const options = { skip: skip || programMissing() || releasedMissing() || Sites.missing(), timeout: TEST_MS };
t.test(`release ${SECOND} joins a home through a tunnel`, options, async (t) => {
  const sites = await Sites.create({
    name: 'distant-release',
    sites: [
      { subnet: '192.168.1', hosts: 2 },
      { subnet: '192.168.2', hosts: 1 },
    ],
  });
  t.teardown(() => sites.close());
  const [attic, phone, portable] = sites.hosts as [Host, Host, Host];
  const hotel = sites.sites[1] as Site;
  const originals = generate([attic, portable], { each: 2, soundBytes: 200_000 });
  const program = releasedProgram(SECOND);
  const current = await startPrivatePeer(attic, { args: NO_COPIES });
  await holdersAmong([current], PATIENCE_MS);
  const args = [...NO_COPIES, '--join', sites.tunnelAddress(attic)];
  const old = await startPrivatePeer(portable, { program, args });
  const peers = [current, old];

  const { songs } = await agree(peers, originals.length, PATIENCE_MS);
  const played = await playAll(peers, songs, originals, PATIENCE_MS);
  t.same(
    played.map(({ on, failure }) => failure ?? on.name).toSorted(),
    [current.name, current.name, old.name, old.name],
    "each plays the other's songs",
  );
  await nameLeadsTo(sites, { phone, gateway: current }, PATIENCE_MS);
  t.pass('the home has its name');

  await sites.cut(hotel);
  await holdersAmong([old], PATIENCE_MS);
  await sites.restore(hotel);
  t.comment(`the gateway is ${(await holdersAmong(peers, PATIENCE_MS)).gateway.name}`);
  // A gateway that has lost its role answers for two more seconds.
  await sleep(HANDOVER_MS);
  await nameLeadsTo(sites, { phone, gateway: current }, PATIENCE_MS);
  t.pass('the home still has its name after the old version elected itself during a cut');
});
