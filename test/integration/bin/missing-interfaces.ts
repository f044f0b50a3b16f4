// `--interface` with a name that this machine does not have now.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import t from 'tap';
import { missingInterfaces } from '../../../bin/options/missing-interfaces.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { OwnRegisters } from '../../../peer/replication/own-registers.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('a missing interface is named beside those that there are', async (t) => {
  t.equal(
    missingInterfaces(['wlan9'], ['lo', 'eth0']),
    'waiting for network interface wlan9, which was not found (available: lo, eth0)',
  );
  t.equal(
    missingInterfaces(['eth0', 'wlan9'], ['lo', 'eth0']),
    'waiting for network interface wlan9, which was not found (available: lo, eth0)',
  );
  t.equal(missingInterfaces(['eth0'], ['lo', 'eth0']), undefined);
  t.equal(missingInterfaces([], ['lo']), undefined);
});

t.test('start says that it waits for a missing interface', async (t) => {
  const { music, data } = await home(t);
  const order = [
    music,
    '--data',
    data,
    '--network',
    networkOf(t),
    '--interface',
    'wlan9',
    '--port',
    '0',
    '--http',
    '127.0.0.1:0',
  ];
  const child = spawn(process.execPath, [PROGRAM, 'start', ...order, '--json'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'exit');
  t.teardown(() => child.kill('SIGKILL'));
  const troubles: unknown[] = [];
  for await (const line of createInterface({ input: child.stdout })) {
    const { event, what } = JSON.parse(line) as { readonly event: string; readonly what?: string };
    if (event === 'trouble') troubles.push(what);
    if (event === 'ready') child.kill('SIGTERM');
  }
  await ended;
  t.match(troubles, [/^waiting for network interface wlan9, which was not found \(available: /]);
});

t.test('a peer whose interface is missing uses no other one, however long its start takes', async (t) => {
  const one = await settledPeer(t, await home(t), { name: 'one' });
  const { reconcileCopies } = OwnRegisters.prototype;
  t.teardown(() => (OwnRegisters.prototype.reconcileCopies = reconcileCopies));
  // the next to start has a slow disk, and hears others meanwhile
  OwnRegisters.prototype.reconcileCopies = async function (this: OwnRegisters) {
    OwnRegisters.prototype.reconcileCopies = reconcileCopies;
    await new Promise((resolve) => setTimeout(resolve, 2_000));
    return reconcileCopies.call(this);
  };
  const waiting = await settledPeer(t, await home(t), { name: 'waiting', interfaces: ['wlan9'] });
  const other = await settledPeer(t, await home(t), { name: 'other' });
  const namesOf = async (peer: typeof one): Promise<string[]> =>
    (await peer.core.status()).members.map(({ name }) => name);
  // a member is known by its messages before it has said its name
  const metByName = (names: string[][]): boolean => names.every(([name = '']) => name !== '');
  const met = await until('those that have theirs meet', () => Promise.all([one, other].map(namesOf)), metByName);
  t.same(met.value, [['other'], ['one']]);
  t.same(await namesOf(waiting), []);
});

t.test('with only the loopback interface, the port for other computers is bound to loopback', async (t) => {
  const peer = await settledPeer(t, await home(t));
  const sockets = (process.report.getReport() as any).libuv.filter(
    ({ localEndpoint }: any) => localEndpoint?.port === peer.port,
  );
  t.same(sockets.map(({ type, localEndpoint }: any) => `${type} ${localEndpoint.ip4 ?? localEndpoint.host}`).sort(), [
    'tcp 127.0.0.1',
    'udp 127.0.0.1',
  ]);
});
