// Measures what an idle laptop abroad sends and receives over WireGuard, linked to two and to three home computers.
// Counts IP packets on the laptop's uplink, tunnel headers included.
//   node bench/idle-abroad.ts [seconds]
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import { holdersAmong, startPrivatePeer } from '../test/lab/homes.ts';
import type { Host } from '../test/lab/lab.ts';
import { generate } from '../test/lab/music.ts';
import { agree, meet } from '../test/lab/network.ts';
import { type Site, Sites } from '../test/lab/sites.ts';

const SONGS_EACH = 5;
/** The shared clock takes three minutes to reach its slowest pace. Audio analysis is over by then, too. */
const SETTLE_MS = 200_000;
/** WireGuard renews its keys every two minutes, so the default covers that twice. */
const seconds = Number(process.argv[2] ?? 240);

async function measure(homeComputers: number): Promise<string> {
  const sites = await Sites.create({
    name: `idle-abroad-${homeComputers}`,
    sites: [
      { subnet: '192.168.1', hosts: homeComputers },
      { subnet: '192.168.2', hosts: 1 },
    ],
  });
  try {
    const [home, hotel] = sites.sites as [Site, Site];
    const { length: files } = generate(home.hosts, { each: SONGS_EACH, soundBytes: 2_000 });
    const atHome = await Promise.all(home.hosts.map((host) => startPrivatePeer(host)));
    await holdersAmong(atHome);
    const args = home.hosts.flatMap((host) => ['--join', sites.tunnelAddress(host)]);
    const peers = [...atHome, await startPrivatePeer(hotel.hosts[0] as Host, { args })];
    await meet(peers);
    await agree(peers, files);
    await sleep(SETTLE_MS);

    const before = await sites.traffic(hotel);
    await sleep(seconds * 1_000);
    const after = await sites.traffic(hotel);
    // A laptop that had lost its links would be cheap for the wrong reason.
    await meet(peers, 0);
    const bytes = after.sentBytes + after.receivedBytes - before.sentBytes - before.receivedBytes;
    const megabytesPerHour = ((bytes / seconds) * 3_600) / 1e6;
    const packetsPerSecond = (after.packets - before.packets) / seconds;
    const figures = `${megabytesPerHour.toFixed(2)} MB an hour, ${packetsPerSecond.toFixed(1)} packets a second`;
    return `${homeComputers} home computers: ${figures}`;
  } finally {
    await sites.close();
  }
}

const missing = skip || Sites.missing();
if (missing) {
  console.log(`skipped: ${missing}`);
} else {
  const lines = await Promise.all([2, 3].map(measure));
  console.log(`an idle laptop abroad, over ${seconds} s\n${lines.join('\n')}`);
}
