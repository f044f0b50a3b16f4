// A home whose cable and Wi-Fi are separate subnets, with a router between them.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { startPrivatePeer } from '../homes.ts';
import { type Host, Lab } from '../lab.ts';
import { musicFolder, wav } from '../music.ts';
import { command, type Peer, programMissing, status } from '../peers.ts';
import { until } from '../until.ts';

const options = { skip: skip || programMissing() || Lab.rawFrames() };
t.test('two subnets of one home exchange copies, unless the link between them is slow', options, async (t) => {
  const lab = await Lab.create({ name: 'subnets', hosts: 3 });
  t.teardown(() => lab.close());
  const [wired, wireless, router] = lab.hosts as [Host, Host, Host];
  // The router's first interface stays on the lab's own LAN, because only that can be slowed down.
  await lab.address(router, '192.168.1.1/24');
  await lab.addInterface(router, { name: 'wifi', lan: 'wifi', address: '192.168.2.1/24' });
  await router.run('sh', ['-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward']);
  await lab.address(wired, '192.168.1.10/24');
  await wired.run('ip', ['route', 'replace', 'default', 'via', '192.168.1.1']);
  await lab.move(wireless, { lan: 'wifi', address: '192.168.2.10/24', router: '192.168.2.1' });
  await lab.delay(router, 20);
  for (const { host, title } of [
    { host: wired, title: 'Cable' },
    { host: wireless, title: 'Air' },
  ])
    writeFileSync(join(musicFolder(host), 'song.wav'), wav({ title, artist: 'Noise', album: title }, title, 200_000));
  const copiesOn = async (peer: Peer) => (await status(peer)).copies;
  const startLaptop = () => startPrivatePeer(wireless, { args: ['--join', '192.168.1.10'] });

  const desktop = await startPrivatePeer(wired);
  const laptop = await startLaptop();
  await until(
    'the link is found slow',
    () => copiesOn(desktop),
    (copies) => copies?.elsewhere?.[0]?.link === 'slow' && copies.songs['1'] === 2,
  );
  for (const name of ['safe', 'doctor'])
    t.match((await command(desktop, [name])).stdout, /the connection to it is too slow\.\n.*storage --offsite/, name);
  t.equal((await copiesOn(desktop))?.protected, 0);

  await laptop.process.kill('SIGTERM');
  await lab.delay(router, 0);
  const restarted = await startLaptop();
  for (const peer of [desktop, restarted]) {
    const { value } = await until(
      'both songs are protected',
      () => status(peer),
      ({ copies }) => copies?.protected === 2,
    );
    t.strictSame([value.copies?.elsewhere, value.members.map(({ distant }) => distant)], [[], [true]]);
  }
});
