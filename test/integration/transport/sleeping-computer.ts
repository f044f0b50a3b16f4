// A resting house doesn't dial a computer that may be asleep. If it was only cut off, and multicast stays broken, the
// two must still find each other.
import { setTimeout as sleep } from 'node:timers/promises';
import { TLSSocket } from 'node:tls';
import t, { type Test } from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { PACE_TIMES } from '../../../lib/pace.ts';
import { Datagrams } from '../../../peer/transport/datagrams.ts';
import { Streams } from '../../../peer/transport/stream/streams.ts';
import { computer } from '../../fixtures/computer.ts';
import { until } from '../../lab/until.ts';

const RESTS_SOON = { activeForMs: 2_500 };
/** Longer than the pause that a few failed dials leave. */
const WATCH_MS = 6_000;

/** Sends only while `passes` says so, until the test ends. */
function filter(t: Test, prototype: any, method: string, passes: () => boolean, otherwise: () => unknown) {
  const original = prototype[method];
  t.capture(prototype, method, function (this: unknown, ...args: unknown[]) {
    return passes() ? original.apply(this, args) : otherwise();
  });
}

/** Two resting computers that have been cut off from each other. Unicast works again, but multicast doesn't. */
async function splitHouse(t: Test) {
  const network = { unicast: true, multicast: true, dials: 0 };
  const mayDial = () => ++network.dials > 0 && network.unicast;
  const timeOut = () => Promise.reject(new PeerError('TIMED_OUT', 'nobody answers'));
  filter(
    t,
    Datagrams.prototype,
    'multicast',
    () => network.multicast,
    () => undefined,
  );
  filter(
    t,
    Datagrams.prototype,
    'unicast',
    () => network.unicast,
    () => undefined,
  );
  filter(
    t,
    TLSSocket.prototype,
    'write',
    () => network.unicast,
    () => true,
  );
  filter(t, Streams.prototype, 'dial', mayDial, timeOut);

  const attic = await computer(t, 'attic', undefined, RESTS_SOON);
  const hall = await computer(t, 'hall', undefined, RESTS_SOON);
  const sessions = await Promise.all([attic.peer.core.session(), hall.peer.core.session()]);
  const [{ members }, { members: hallMembers }] = sessions;
  const read = async () => ({
    online: [members.isOnline(hall.peer.core.id), hallMembers.isOnline(attic.peer.core.id)],
    isResting: members.pace === 'resting' && hallMembers.pace === 'resting',
  });
  const meet = () => until('they meet', read, ({ online }) => !online.includes(false));
  await meet();

  members.wake('playing');
  Object.assign(network, { unicast: false, multicast: false });
  await until('both rest alone', read, ({ online, isResting }) => isResting && !online.includes(true));
  Object.assign(network, { unicast: true, dials: 0 });
  return { network, members, meet };
}

t.test('a resting house leaves the other computer alone, and finds it at the first play', async (t) => {
  const { network, members, meet } = await splitHouse(t);
  await sleep(WATCH_MS);
  t.equal(network.dials, 0);

  members.wake('playing');
  await t.resolves(meet());
});

t.test('a split heals by itself once the hour is over', async (t) => {
  const { members, meet } = await splitHouse(t);
  t.equal(members.pace, 'resting');

  t.intercept(PACE_TIMES.resting, 'sleeperPauseMs', { value: 1_000 });
  await t.resolves(meet());
});
