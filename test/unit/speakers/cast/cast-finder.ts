// Finding Cast devices, with a scripted mDNS socket and test receivers on the loopback interface.
import { EventEmitter, once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import dns, { type Answer } from 'dns-packet';
import t, { type Test } from 'tap';
import { LOOPBACK } from '../../../../discovery/interfaces.ts';
import { RENDERERS_PER_HOST_MAX } from '../../../../lib/limits.ts';
import { CastFinder } from '../../../../peer/speakers/cast/finder.ts';
import { castRecords } from '../../../fixtures/cast/records.ts';
import { castPair } from '../../../fixtures/cast/sender.ts';
import { until } from '../../../lab/until.ts';

async function setUp(t: Test) {
  const { receiver, port, clock } = await castPair(t);
  const questions: string[] = [];
  const events: string[] = [];
  const socket = Object.assign(new EventEmitter(), {
    send: (bytes: Uint8Array) =>
      void questions.push(...(dns.decode(Buffer.from(bytes)).questions ?? []).map(({ type }) => type)),
    setInterfaces() {},
    async close() {},
  });
  /** The answers of the setup API, by id, and the ids that it was asked about. */
  const standalone = new Map<string, boolean>();
  const asked = [] as string[];
  const finder = new CastFinder(
    clock,
    () => socket,
    async ({ id }) => {
      asked.push(id);
      return standalone.get(id);
    },
  );
  finder.on('found', ({ id, name, host }) => events.push(`${id} ${name} ${host}`));
  finder.on('lost', (id) => events.push(`${id} lost`));
  finder.setInterfaces([LOOPBACK]);
  t.teardown(() => finder.close());
  const device = { id: 'A-1', name: 'Kitchen', host: '127.0.0.1', port };
  const hear = (answers: Answer[], address = device.host) => {
    socket.emit('message', dns.encode({ type: 'response', answers }), { address });
    return nextTurn();
  };
  return { standalone, asked, receiver, clock, finder, socket, questions, events, device, hear };
}

t.test('a device is found once, renamed and lost, without a Cast connection', async (t) => {
  const { receiver, clock, events, device, hear } = await setUp(t);
  for (let minute = 0; minute < 5; minute += 1) {
    await hear(castRecords(device));
    await clock.advance(60_000);
  }
  await hear(castRecords({ ...device, name: 'Hall\n\u202eway' }));
  await hear(castRecords(device, 0));
  t.strictSame(events, ['cast:a1 Kitchen 127.0.0.1', 'cast:a1 Hall way 127.0.0.1', 'cast:a1 lost']);
  t.strictSame(receiver.received, []);
});

t.test('half of a stereo pair is not listed until the pair is split', async (t) => {
  const { standalone, asked, clock, events, device, hear } = await setUp(t);
  const after = async (answer: boolean | undefined) => {
    if (answer === undefined) standalone.clear();
    else standalone.set('cast:a1', answer);
    for (let minute = 0; minute < 11; minute += 1) {
      await hear(castRecords(device));
      await clock.advance(60_000);
    }
    return events.splice(0);
  };
  t.strictSame([await after(false), await after(undefined), asked.length], [[], [], 2]);
  t.strictSame([await after(true), await after(false)], [['cast:a1 Kitchen 127.0.0.1'], ['cast:a1 lost']]);
});

t.test('missing records are asked for, and may come one by one', async (t) => {
  const { clock, questions, events, device, hear } = await setUp(t);
  await hear(castRecords(device).slice(0, 1));
  await clock.advance(1_000);
  t.strictSame(questions, ['PTR', 'PTR', 'SRV', 'TXT']);
  for (const record of castRecords(device)) await hear([record]);
  t.equal(events.length, 1);
});

t.test('a group moves only when its former leader stops responding', async (t) => {
  const { receiver, events, device, hear } = await setUp(t);
  const announceRival = (): unknown => hear(castRecords({ ...device, host: '127.0.0.2' }), '127.0.0.2');
  await hear(castRecords(device));
  await announceRival();
  await until('the leader is asked', () => receiver.received.length, Boolean);
  t.equal(events.length, 1);
  receiver.close();
  await until('it moves', announceRival, () => events.length > 1);
  t.strictSame(events.slice(1), ['cast:a1 Kitchen 127.0.0.2']);
});

t.test('a running driver follows a group to its new port', async (t) => {
  const { receiver, finder, device, hear } = await setUp(t);
  const [[renderer]] = await Promise.all([once(finder, 'found'), hear(castRecords(device))]);
  const { port } = await castPair(t);
  receiver.close();
  await hear(castRecords({ ...device, port }));
  await t.resolves(renderer.status());
  t.equal(renderer.model, 'Test receiver');
});

t.test('a device is lost when it hangs in silence, is forgotten, or is on a LAN that was left', async (t) => {
  const { receiver, finder, clock, events, device, hear } = await setUp(t);
  receiver.fault = () => 'hang';
  for (const lose of [() => clock.advance(240_000), () => finder.forget('cast:a1'), () => finder.setInterfaces([])]) {
    await hear(castRecords(device));
    await lose();
    t.strictSame(events.splice(0), ['cast:a1 Kitchen 127.0.0.1', 'cast:a1 lost']);
  }
  t.equal(clock.pendingTimers, 0);
});

t.test('bad announcements are ignored, and one host cannot fill the list', async (t) => {
  const { finder, socket, events, device, hear } = await setUp(t);
  finder.setInterfaces([{ ...LOOPBACK, netmask: '255.255.255.0' }]);
  socket.emit('message', Buffer.from('broken _googlecast'), { address: device.host });
  await hear(castRecords(device), '127.0.0.2');
  await hear(castRecords({ ...device, host: '127.0.1.1' }), '127.0.1.1');
  await hear(castRecords({ ...device, host: '127.0.0.3', port: 0 }), '127.0.0.3');
  t.strictSame(events, []);
  for (let id = 0; id < 100; id += 1) await hear(castRecords({ ...device, id: String(id) }));
  t.equal(events.length, RENDERERS_PER_HOST_MAX);
});
