// Rounds of dialling, in virtual time: rare while there is nobody to dial, and as prompt as ever when there is.
import { EventEmitter } from 'node:events';
import { mock } from 'node:test';
import t, { type Test } from 'tap';
import type { Address } from '../../../discovery/address.ts';
import { AddressBook } from '../../../discovery/address-book.ts';
import { PeerError } from '../../../lib/errors.ts';
import { type PeerId, randomId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { Links } from '../../../peer/transport/links.ts';
import type { Streams } from '../../../peer/transport/stream/streams.ts';

const ADDRESS = { host: '192.0.2.1', port: 17_784 };
const ON_LAN = { host: '127.0.0.1', port: 17_784 };
const MINUTE_MS = 60_000;

/** Every dial fails at once. */
function start(t: Test, targets: Address[] = []) {
  mock.timers.enable({ apis: ['setTimeout'] });
  const self = randomId<PeerId>();
  const seen = {
    now: 0,
    rounds: 0,
    dials: [] as number[],
    hosts: [] as string[],
    living: [] as PeerId[],
    lanPauseMs: 0,
  };
  const streams = Object.assign(new EventEmitter(), {
    connections: new Set(),
    connectionTo: () => undefined,
    dial: async ({ host }: Address) => {
      seen.hosts.push(host);
      seen.dials.push(seen.now);
      throw new PeerError('CONNECTION_REFUSED', 'nobody listens there');
    },
  }) as unknown as Streams;
  const living = (): PeerId[] => {
    seen.rounds += 1;
    return seen.living;
  };
  const book = new AddressBook({ self, targets });
  const clock = { ...systemClock, now: () => seen.now, wall: () => 0 };
  const links = new Links({
    self,
    streams,
    book,
    clock,
    advertised: [],
    living,
    lanPauseMs: () => seen.lanPauseMs,
    readInterfaces: () => ({}),
  });
  links.start();
  t.teardown(() => {
    links.stop();
    mock.timers.reset();
  });
  const pass = async (ms: number): Promise<void> => {
    for (let i = 0; i < ms; i += 100) {
      await new Promise(setImmediate);
      seen.now += 100;
      mock.timers.tick(100);
    }
  };
  return { links, book, seen, pass };
}

t.test('with nobody to dial there are six rounds a minute, and none after a stop', async (t) => {
  const { links, seen, pass } = start(t);
  await pass(60_000);
  t.equal(seen.rounds, 1 + 6);
  links.stop();
  await pass(60_000);
  t.equal(seen.rounds, 1 + 6);
});

t.test('a peer that refuses is dialled again exactly when each pause ends', async (t) => {
  const { links, seen, pass } = start(t);
  links.candidate(randomId<PeerId>(), ADDRESS, 'names');
  await pass(16_000);
  t.same(seen.dials, [0, 1_000, 3_000, 7_000, 15_000]);
});

t.test('a member is dialled within half a second of its address becoming known', async (t) => {
  const { links, book, seen, pass } = start(t);
  const peer = randomId<PeerId>();
  seen.living.push(peer);
  links.ensure(peer);
  await pass(2_100);
  book.learn(peer, ADDRESS, 'beat');
  await pass(500);
  t.same(seen.dials, [2_500]);
});

t.test('a sleeping peer is left alone for its pause, and dialled as soon as the pause is lifted', async (t) => {
  const { links, seen, pass } = start(t);
  const peer = randomId<PeerId>();
  seen.lanPauseMs = 5 * MINUTE_MS;
  links.candidate(peer, ON_LAN, 'beat');
  await pass(2 * MINUTE_MS);
  // A sleep proxy goes on answering for its name.
  links.candidate(peer, ON_LAN, 'names');
  await pass(4 * MINUTE_MS);
  t.same(
    seen.dials.map((at) => Math.floor(at / MINUTE_MS)),
    [0, 5],
  );

  seen.lanPauseMs = 0;
  links.dialDue();
  await pass(100);
  t.equal(seen.dials.length, 3);
});

t.test('the pause holds back neither a VPN address nor a target of --join', async (t) => {
  const target = { host: '127.0.0.2', port: 17_784 };
  const { links, book, seen, pass } = start(t, [target]);
  const peer = randomId<PeerId>();
  seen.lanPauseMs = 5 * MINUTE_MS;
  book.learn(peer, ADDRESS, 'advertised');
  links.candidate(peer, ON_LAN, 'beat');
  await pass(7 * MINUTE_MS);

  const dialsOf = ({ host }: Address) => seen.hosts.filter((dialled) => dialled === host).length;
  t.equal(dialsOf(ON_LAN), 2);
  t.ok(dialsOf(ADDRESS) > 10);
  t.ok(dialsOf(target) > 10);
});
