// Causes each problem with a LAN that a laptop doesn't trust for certain, and follows its remedy.
import { skip } from '../world.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { expectFixed, expectProblem } from '../../fixtures/problems.ts';
import { type Host, Lab } from '../lab.ts';
import { apiOf, command, dataOf, programMissing, startPeer, status } from '../peers.ts';

t.test('a laptop on unfamiliar networks', { skip: skip || programMissing() }, async (t) => {
  const lab = await Lab.create({ name: 'untrusted-networks', hosts: 2 });
  t.teardown(() => lab.close());
  const [host, router] = lab.hosts as [Host, Host];
  // The home's router never answers, so the laptop can't identify it.
  await lab.move(host, { lan: 'home', address: '192.168.1.20/24', router: '192.168.1.1' });
  await lab.move(router, { lan: 'cottage', address: '192.168.2.1/24' });
  await (await startPeer(host, { folders: [] })).process.kill('SIGTERM');

  const path = join(dataOf(host), 'settings.json');
  const lans = [{ subnet: '192.168.1.0/24', trust: 'confirmed' }];
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), lans }));
  const peer = await startPeer(host, { folders: [] });
  const laptop = () => status(peer);
  const api = await apiOf(peer);

  await t.test('trust that release 0.3 stored for a subnet is confirmed', async (t) => {
    const { lan } = await expectProblem(t, laptop, 'assumed-network', { lan: { subnet: '192.168.1.0/24' } });
    await api.post('/api/network/trust', { interface: lan.interface });
    await expectFixed(t, laptop, 'assumed-network', 'trust-network');
  });

  await t.test('another LAN is trusted', async (t) => {
    await lab.move(host, { lan: 'cottage', address: '192.168.2.20/24', router: '192.168.2.1' });
    await expectProblem(t, laptop, 'away', { lans: [{ subnet: '192.168.2.0/24', identifiedBy: 'hardware' }] });
    await api.post('/api/network/trust', {});
    await expectFixed(t, laptop, 'away', 'trust-network');
  });

  await t.test('a second LAN can be trusted, but a VPN causes no notice', async (t) => {
    for (const [name, address] of Object.entries({ tun0: '10.8.0.2/24', eth1: '10.9.0.2/24' })) {
      await host.run('ip', ['link', 'add', name, 'type', 'veth', 'peer', 'name', `far-${name}`]);
      await host.run('ip', ['address', 'add', address, 'dev', name]);
      for (const end of [name, `far-${name}`]) await host.run('ip', ['link', 'set', end, 'up']);
    }
    await expectProblem(t, laptop, 'untrusted-network', { lan: { interface: 'eth1' } });
    t.notMatch(JSON.stringify(await api.get('/api/addresses')), /10\.[89]\.0\.2/);
    await api.post('/api/network/trust', { interface: 'eth1' });
    await expectFixed(t, laptop, 'untrusted-network', 'trust-network');
    t.match((await laptop()).network.lans, [{ trusted: true }, { vpn: true, trusted: false }, { trusted: true }]);
  });

  await t.test('house show lists the trusted networks, with a VPN once that is trusted', async (t) => {
    const shown = async () => (await command(peer, ['house', 'show'])).stdout;
    t.match(await shown(), /^Trusted networks.*\n {2}192\.168\.2\.0\/24 on \w+\n {2}10\.9\.0\.0\/24 on eth1$/m);
    await api.post('/api/network/trust', { interface: 'tun0' });
    t.match(await shown(), /^ {2}10\.8\.0\.0\/24 on tun0 \(VPN\)$/m);
  });
});
