// Measures how long http://spotify-peer.local:7700 takes to lead to another computer after the gateway is lost, as seen by a
// host that only has Avahi.
//   node bench/coordination/gateway-name.ts [rounds]
import { skip } from '../../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { setTimeout as sleep } from 'node:timers/promises';
import { avahiMissing, startAvahi } from '../../test/lab/avahi.ts';
import { NamePoll, type Opened } from '../../test/lab/by-name.ts';
import { holdersAmong } from '../../test/lab/homes.ts';
import { type Host, Lab } from '../../test/lab/lab.ts';
import { meet } from '../../test/lab/network.ts';
import { type Peer, startPeer, status } from '../../test/lab/peers.ts';
import { until } from '../../test/lab/until.ts';
import { Goals } from '../goals.ts';

const ROUNDS = Number(process.argv[2] ?? 10);
/** For a restarted peer's connections, and for Avahi to forget the previous address. */
const SETTLE_MS = 2_000;

const goals = new Goals({
  'a computer alone holds every role': { limitMs: 2_000 },
  'a computer alone stops': { limitMs: 1_000 },
  'the gateway hands over and stops': { limitMs: 2_500 },
  'page back after a stop': { limitMs: 2_000 },
  'page back after a kill': { limitMs: 2_000, baseline: 'page back after a stop' },
  'page back after an unplugged cable': { limitMs: 4_000, baseline: 'page back after a stop' },
});

const missing = skip || avahiMissing();
if (missing) throw new Error(`this benchmark can't run here: ${missing}`);
const lab = await Lab.create({ name: 'gateway-name', hosts: 4 });
try {
  const [observer, ...hosts] = lab.hosts as [Host, Host, Host, Host];
  const start = (host: Host): Promise<Peer> => startPeer(host, { folders: [] });
  for (let round = 0; round < ROUNDS; round++) {
    const alone = await start(hosts[0]);
    const holders = async (): Promise<unknown[]> => Object.values((await status(alone)).roles);
    await goals.time('a computer alone holds every role', () =>
      until('it holds every role', holders, (ids) => ids.every((id) => id === alone.id)),
    );
    await goals.time('a computer alone stops', () => alone.process.kill('SIGTERM'));
  }

  await startAvahi(observer);
  const poll = new NamePoll(observer, 'spotify-peer.local', 'nss');
  const peers = await Promise.all(hosts.map(start));
  for (let round = 0; round < ROUNDS; round++) {
    for (const way of ['a stop', 'a kill', 'an unplugged cable'] as const) {
      await meet(peers);
      await sleep(SETTLE_MS);
      const { gateway } = await holdersAmong(peers);
      const { host } = gateway;
      const lostAt = Date.now();
      if (way === 'a stop') await goals.time('the gateway hands over and stops', () => gateway.process.kill('SIGTERM'));
      else if (way === 'a kill') await gateway.process.kill('SIGKILL');
      else await lab.cable(host, 'down');
      const elsewhere = (): Opened | undefined =>
        poll.since(lostAt).find(({ address, page }) => page !== null && address !== host.address);
      const { value } = await until('the page comes from another computer', elsewhere, Boolean);
      goals.record(`page back after ${way}`, (value as Opened).to - lostAt);
      if (way === 'an unplugged cable') await lab.cable(host, 'up');
      else peers[peers.indexOf(gateway)] = await start(host);
    }
  }
  goals.report();
} finally {
  await lab.close();
}
