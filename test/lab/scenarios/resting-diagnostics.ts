// The diagnostic commands in a house that rests, where computers are only heard every four seconds.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import t from 'tap';
import { examine, idsOf } from '../doctor.ts';
import { type Host, Lab } from '../lab.ts';
import { meet } from '../network.ts';
import { command, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

const DROP_INCOMING = `table inet firewall {
  chain in {
    type filter hook input priority 0; policy drop;
    iifname "lo" accept
  }
}
`;

const paceOf = async (peer: Peer): Promise<string | undefined> => (await status(peer)).network.pace;

t.test('a resting house shows only real faults', { skip: skip || programMissing() }, async (t) => {
  const lab = await Lab.create({ name: 'resting', hosts: 3 });
  t.teardown(() => lab.close());
  const firewalled = lab.hosts[2] as Host;
  await firewalled.run('nft', ['-f', '-'], DROP_INCOMING);
  const peers = await Promise.all(lab.hosts.map((host) => startPeer(host, { folders: [] })));
  const [first, second, deaf] = peers as [Peer, Peer, Peer];
  await meet([first, second]);
  const paces = (): Promise<(string | undefined)[]> => Promise.all(peers.map(paceOf));
  await until('all computers rest', paces, (all) => !all.includes('active'));

  for (const peer of [first, second]) {
    const { findings } = await examine(peer);
    t.match(findings, [{ id: 'one-way' }], 'doctor hears the computer that nothing reaches');
    t.notMatch((await command(peer, ['status'])).stdout, ', seen ', 'status calls nobody late');
    t.notMatch((await command(peer, ['roles'])).stdout, 'unhealthy');
  }
  await deaf.process.kill('SIGKILL');
  t.same(idsOf(await examine(first)), [], 'the others have no fault');
  t.same([await paceOf(first), await paceOf(second)], ['resting', 'resting'], 'none of this wakes the house');
});
