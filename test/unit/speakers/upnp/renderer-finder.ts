// Finds mock renderers. Their HTTP is real, while SSDP datagrams and time are supplied by the test.
import { EventEmitter, once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import t, { type Test } from 'tap';
import type { Source } from '../../../../peer/speakers/upnp/description.ts';
import { SsdpFinder } from '../../../../peer/speakers/upnp/finder.ts';
import type { Renderer } from '../../../../peer/speakers/renderer.ts';
import { LOOPBACK } from '../../../../discovery/interfaces.ts';
import { RENDERERS_PER_HOST_MAX } from '../../../../lib/limits.ts';
import { ManualClock } from '../../../fixtures/clocks.ts';
import { MockRenderer } from '../../../fixtures/speakers/renderer.ts';

const TYPE = 'urn:schemas-upnp-org:device:MediaRenderer:1';

class FakeSocket extends EventEmitter {
  searches = 0;
  isClosed = false;
  send = (): void => void (this.searches += 1);
  setInterfaces = (): void => undefined;
  close = async (): Promise<void> => void (this.isClosed = true);
}

class Network {
  readonly socket = new FakeSocket();
  readonly clock = new ManualClock();
  readonly finder = new SsdpFinder({ clock: this.clock, openSocket: () => this.socket });
  readonly events: string[] = [];
  readonly #t: Test;

  constructor(t: Test, own = LOOPBACK) {
    this.#t = t;
    this.finder.on('found', ({ name }) => name !== 'Marker' && this.events.push(`found ${name}`));
    this.finder.on('lost', (udn) => udn !== 'uuid:marker' && this.events.push(`lost ${udn}`));
    this.finder.setInterfaces([own]);
    t.teardown(() => this.finder.close());
  }

  answer({ udn, location, host }: Source): void {
    this.#receive(host, ['HTTP/1.1 200 OK', `St:${TYPE}`, `Usn: ${udn}::${TYPE}`, `Location: ${location}`]);
  }

  notify({ udn, location, host }: Source, kind: 'alive' | 'byebye', type = TYPE): void {
    const headers = [`NT: ${type}`, `NTS: ssdp:${kind}`, `USN: ${udn}::${type}`, `LOCATION: ${location}`];
    this.#receive(host, ['NOTIFY * HTTP/1.1', ...headers]);
  }

  async find({ source }: MockRenderer): Promise<Renderer> {
    this.answer(source);
    return (await once(this.finder, 'found'))[0];
  }

  /** Finds and removes another device, by which time any request that began earlier has reached its mock. */
  async settle(): Promise<void> {
    const marker = await MockRenderer.start(this.#t, { name: 'Marker', udn: 'uuid:marker', sonos: true });
    while ((await this.find(marker)).name !== 'Marker');
    this.notify(marker.source, 'byebye');
  }

  #receive(address: string, lines: readonly string[]): void {
    this.socket.emit('message', Buffer.from(`${lines.join('\r\n')}\r\n\r\n`), { address });
  }
}

t.test('a renderer is found once, and lost when it says byebye from its own address', async (t) => {
  const network = new Network(t);
  const mock = await MockRenderer.start(t);
  t.equal(network.socket.searches, 1);
  network.notify(mock.source, 'alive');
  t.match(await network.find(mock), { id: mock.udn, host: '127.0.0.1', localHost: '127.0.0.1' });
  network.answer(mock.source);
  network.notify({ ...mock.source, host: '127.0.0.2' }, 'byebye');
  await network.settle();
  t.same([network.events, mock.paths], [['found Living room'], ['/description.xml']]);
  network.notify(mock.source, 'byebye');
  t.equal(network.events.at(-1), `lost ${mock.udn}`);
});

t.test('other devices, other links and locations at another address cause no request', async (t) => {
  const network = new Network(t);
  const mock = await MockRenderer.start(t);
  network.notify(mock.source, 'alive', 'urn:schemas-upnp-org:device:MediaServer:1');
  network.answer({ ...mock.source, host: '127.0.0.2' });
  new Network(t, { ...LOOPBACK, address: '127.0.0.2', netmask: '255.255.255.255' }).answer(mock.source);
  await network.settle();
  t.same(mock.paths, []);
});

t.test('a silent renderer stays while its HTTP works, and is lost once that fails too', async (t) => {
  const network = new Network(t);
  const mock = await MockRenderer.start(t);
  await network.find(mock);
  await network.clock.advance(60_000);
  mock.name = 'Renamed';
  const found = once(network.finder, 'found');
  await network.clock.advance(45_000);
  await found;
  mock.close();
  const lost = once(network.finder, 'lost');
  await network.clock.advance(105_000);
  await lost;
  t.same(network.events, ['found Living room', 'found Renamed', `lost ${mock.udn}`]);
});

t.test('a new location replaces the old one only when that has stopped working', async (t) => {
  const network = new Network(t);
  const first = await MockRenderer.start(t, { name: 'First' });
  const second = await MockRenderer.start(t, { name: 'Second', udn: first.udn });
  await network.find(first);
  network.answer(second.source);
  while (first.paths.length < 2) await setImmediate();
  await network.settle();
  t.same(network.events, ['found First']);
  network.notify(first.source, 'byebye');

  await network.find(first);
  first.close();
  await network.find(second);
  t.same(network.events.slice(-2), ['found First', 'found Second']);
});

t.test('searches slow down while idle, and a forgotten renderer is searched for at once', async (t) => {
  const network = new Network(t);
  const mock = await MockRenderer.start(t);
  for (let second = 0; second < 121; second++) await network.clock.advance(1_000);
  t.equal(network.socket.searches, 9);
  await network.find(mock);
  network.finder.forget(mock.udn);
  await network.clock.advance(1_000);
  t.equal(network.socket.searches, 10);
  await network.find(mock);
  network.finder.setInterfaces([]);
  t.same(network.events, ['found Living room', `lost ${mock.udn}`, 'found Living room', `lost ${mock.udn}`]);
  t.same([network.socket.isClosed, network.clock.pendingTimers], [true, 0]);
});

t.test("a hanging device doesn't hold up another, and a flood causes few requests", async (t) => {
  const network = new Network(t);
  const hanging = await MockRenderer.start(t);
  const working = await MockRenderer.start(t, { name: 'Working' });
  hanging.fault = 'hang';
  network.answer(hanging.source);
  const found = network.find(working);
  for (let index = 0; index < 1_000; index++) network.answer({ ...hanging.source, udn: `uuid:flood-${index}` });
  t.equal((await found).name, 'Working');
  while (hanging.paths.length < RENDERERS_PER_HOST_MAX - 1) await setImmediate();
  t.equal(hanging.paths.length, RENDERERS_PER_HOST_MAX - 1);
});

t.test('a Sonos is offered only while it is the visible coordinator of its group', async (t) => {
  const network = new Network(t);
  const mock = await MockRenderer.start(t, { name: 'Kitchen', udn: 'uuid:RINCON_A_MR', sonos: true });
  const group = (coordinator: string, members: string): string =>
    `<ZoneGroup Coordinator="RINCON_${coordinator}">${members}</ZoneGroup>`;
  const regroup = async (groups: string, event: 'found' | 'lost'): Promise<void> => {
    mock.zoneGroups = groups;
    await network.clock.advance(60_000);
    network.answer(mock.source);
    await t.resolves(once(network.finder, event));
  };
  for (const hidden of [
    group('B', '<ZoneGroupMember UUID="RINCON_B"/><ZoneGroupMember UUID="RINCON_A"/>'),
    group('B', '<ZoneGroupMember UUID="RINCON_B"><Satellite UUID="RINCON_A"/></ZoneGroupMember>'),
    group('A', '<ZoneGroupMember UUID="RINCON_A" Invisible="1"/>'),
  ]) {
    await regroup(group('A', '<ZoneGroupMember UUID="RINCON_A"/><ZoneGroupMember UUID="RINCON_B"/>'), 'found');
    await regroup(hidden, 'lost');
  }
});

t.test('a Sonos with UPnP turned off is listed, and using it names the setting', async (t) => {
  const mock = await MockRenderer.start(t, { sonos: true });
  mock.fault = 'forbidden';
  const renderer = await new Network(t).find(mock);
  await t.rejects(renderer.status(), { code: 'FORBIDDEN', message: /^Sonos \(127.0.0.1\) .* turn on UPnP/ });
});
