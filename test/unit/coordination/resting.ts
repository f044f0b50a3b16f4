// A house where nobody listens rests, and is as quick as ever once something wakes it.
import t from 'tap';
import { mayBeAsleep } from '../../../discovery/members.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { ACTIVE_FOR_MS } from '../../../lib/pace.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';
import { seededRandom } from '../../../lib/random.ts';
import type { Millis } from '../../../lib/time.ts';
import { Room, type RoomEvent } from '../../sim/coordination-room.ts';

const NAMES = ['a', 'b', 'c'];
const COORDINATOR = 'c';
/** The resting heartbeats drift, so each case is played at several moments between two of them. */
const OFFSETS_MS = [0, 900, 1_800, 2_700, 3_600];

/** Starts a house and lets it go to rest. `events` are those that follow. */
function resting({ names = NAMES, offsetMs = 0 } = {}) {
  const events: RoomEvent[] = [];
  const room = new Room({ seed: 1 + offsetMs, observe: (event) => events.push(event) });
  room.start(...names);
  room.leaveIdle();
  room.run(ACTIVE_FOR_MS + 15_000 + offsetMs);
  events.length = 0;
  const keepers = () => ROLES.map((role) => room.running.filter((one) => one.coordination.keeps(role, room.now)));
  return {
    room,
    events,
    pass: (ms: Millis) => room.run(room.now + ms),
    paces: () => [...new Set(room.running.map(({ membership }) => membership.pace.current))],
    keepers: () => keepers().map((all) => all.map(({ machine }) => machine.name).join()),
    holders: () => ROLES.map((role) => room.holders(role).join()),
    /** Suspicions, departures, elections and changes of roles. */
    upsets: () =>
      events.filter(
        (event) =>
          event.kind === 'member' || (event.kind === 'effect' && ['drop', 'hold', 'tell'].includes(event.effect.kind)),
      ),
  };
}

for (const names of [['a'], ['a', 'b'], NAMES]) {
  t.test(`${names.length} resting computers only send a heartbeat every 4 s, and keep their roles`, async (t) => {
    const { events, pass, paces, keepers, holders, upsets } = resting({ names });
    const before = keepers();
    pass(400_000);
    const sent = events.filter(({ kind }) => kind === 'pulsed' || kind === 'said').length / names.length;
    t.ok(sent >= 95 && sent <= 105, `${sent} datagrams each`);
    t.same(paces(), ['resting']);
    t.same(upsets(), []);
    t.same(keepers(), before);
    t.ok(before.every((name) => names.includes(name)));
    t.same(holders(), ['', '', '', ''], 'no lease is running');
  });
}

for (const name of NAMES) {
  t.test(`when ${name} wakes, every holder has its lease at once, and all rest a minute later`, async (t) => {
    const { room, pass, paces, keepers, holders, upsets } = resting();
    const before = keepers();
    room.wake(name);
    pass(10);
    t.same(holders(), before);
    pass(ACTIVE_FOR_MS - 100);
    t.same(paces(), ['active']);
    t.same(holders(), before);
    pass(200);
    t.same(paces(), ['resting']);
    pass(ACTIVE_FOR_MS);
    t.same(paces(), ['resting']);
    t.same(upsets(), []);
  });
}

for (const name of NAMES) {
  const other = name === 'a' ? 'b' : 'a';

  t.test(`the roles of ${name}, which vanished at rest, are held by others within 4 s of waking`, async (t) => {
    for (const offsetMs of OFFSETS_MS) {
      const { room, pass, holders } = resting({ offsetMs });
      room.silence(name);
      pass(5_000);
      room.wake(other);
      pass(4_000);
      t.ok(holders().every(Boolean), `${holders().join(' ')} after ${offsetMs} ms`);
    }
  });

  t.test(`the roles of ${name} are held by others within 20 s if nothing wakes the house`, async (t) => {
    for (const offsetMs of OFFSETS_MS) {
      const { room, pass, holders } = resting({ offsetMs });
      room.silence(name);
      pass(20_000);
      t.ok(holders().every(Boolean), `${holders().join(' ')} after ${offsetMs} ms`);
    }
  });
}

for (const count of [2, 3, 4, 5]) {
  t.test(`${count} computers that lose 30% of their multicast rest again after each use`, async (t) => {
    const { room, pass, paces } = resting({ names: ['a', 'b', 'c', 'd', 'e'].slice(0, count) });
    const random = seededRandom(count);
    room.isMulticastLost = () => random() < 0.3;

    const samples: boolean[] = [];
    for (let use = 0; use < 4; use++) {
      room.wake('a');
      pass(ACTIVE_FOR_MS);
      for (let second = 0; second < 900; second++) {
        pass(1_000);
        samples.push(!paces().includes('active'));
      }
    }

    const share = samples.filter(Boolean).length / samples.length;
    t.ok(share >= 0.95, `they rest for ${(100 * share).toFixed(1)}% of their idle time`);
  });
}

t.test('a computer that has really gone wakes the house', async (t) => {
  const { room, pass, paces } = resting();
  room.silence('a');
  pass(20_000);
  t.same(paces(), ['active']);
});

t.test('only a computer whose multicast was arriving until it went offline may be asleep', async (t) => {
  const asleepAfter = (prepare: (room: Room) => void): boolean[] => {
    const { room, pass } = resting();
    const isAsleep = () => mayBeAsleep(room.machine('b').process!.membership.members.get('a' as PeerId)!);
    prepare(room);
    pass(ACTIVE_FOR_MS);
    const whileOnline = isAsleep();
    room.silence('a');
    pass(2 * ACTIVE_FOR_MS);
    return [whileOnline, isAsleep()];
  };

  t.same(
    asleepAfter(() => undefined),
    [false, true],
  );
  t.same(
    asleepAfter((room) => (room.isMulticastLost = () => true)),
    [false, false],
    'not if multicast had stopped',
  );
  t.same(
    asleepAfter((room) => room.move('a', 'away')),
    [false, false],
    'not on another LAN',
  );
});

t.test('a coordinator that is killed at rest is replaced at once, and the others keep their roles', async (t) => {
  for (const offsetMs of OFFSETS_MS) {
    const { room, pass, keepers, holders } = resting({ offsetMs });
    const before = keepers();
    // The new coordinator's first decision is made before it hears from the other holder.
    room.cut('a', 'b');
    room.kill(COORDINATOR);
    pass(50);
    t.equal(room.coordination('b').coordinator, 'b');
    room.heal();
    pass(1_000);
    t.ok(holders().every(Boolean));
    t.same(
      holders().filter((_, i) => before[i] !== COORDINATOR),
      before.filter((name) => name !== COORDINATOR),
    );
  }
});

t.test('a computer wakes those that only hear it through another', async (t) => {
  const { room, pass, paces } = resting();
  room.cut('a', COORDINATOR);
  room.wake('a');
  pass(10);
  t.same(paces(), ['active']);
});

t.test('a resting coordinator that is connected to another LAN does not take itself for deaf', async (t) => {
  for (const offsetMs of OFFSETS_MS) {
    const { room, pass, paces, upsets } = resting({ offsetMs });
    room.move(COORDINATOR, 'home');
    pass(5_000);
    t.same(paces(), ['active']);
    t.same(upsets(), []);
  }
});

t.test('a busy computer on another LAN does not keep this one awake, nor does its departure wake it', async (t) => {
  const { room, events, pass } = resting();
  room.move('a', 'away');
  room.machine('a').isBusy = true;
  pass(2 * ACTIVE_FOR_MS);
  const paceOf = (name: string) => room.machine(name).process?.membership.pace.current;
  t.same(NAMES.map(paceOf), ['active', 'resting', 'resting']);
  events.length = 0;
  room.silence('a');
  pass(ACTIVE_FOR_MS);
  t.ok(events.some((event) => event.kind === 'member' && event.change.to === 'dead'));
  t.same([paceOf('b'), paceOf('c')], ['resting', 'resting']);
});

t.test('a pulse that has waited through a sleep is not believed', async (t) => {
  const { room } = resting();
  const sleeper = room.coordination('a');
  const pulse = room.coordination(COORDINATOR).pulse(room.now);
  const { bootId } = room.machine(COORDINATOR).process!;
  sleeper.step({ kind: 'pulse', from: room.coordination(COORDINATOR).self, bootId, pulse, now: room.now + 20_000 });
  t.same([sleeper.coordinator, sleeper.phase], [null, 'listening']);
});

t.test('a holder keeps its role although the coordinator missed all its announcements of the rest', async (t) => {
  const { room, pass, keepers, upsets } = resting();
  const before = keepers();
  room.wake('a');
  pass(ACTIVE_FOR_MS - 10);
  room.partition(['a'], ['b'], [COORDINATOR]);
  pass(8_000);
  room.heal();
  pass(20_000);
  t.same(upsets(), []);
  t.same(keepers(), before);
});

t.test('a coordinator that has slept waits for the holders before it gives their roles away', async (t) => {
  const { room, pass, keepers, holders } = resting({ names: ['a', 'b'] });
  const before = keepers();
  room.wake('a');
  pass(1_000);
  room.cut('a', 'b');
  room.sleep('b', 1_700);
  pass(3_400);
  t.equal(room.coordination('b').coordinator, 'b');
  t.same(
    ROLES.filter((_, i) => before[i] === 'a' && holders()[i]?.includes('b')),
    [],
  );
});

t.test('a resting coordinator reviews its grants once a minute, and every second as soon as it wakes', async (t) => {
  const { room, events, pass } = resting();
  const isReview = (event: RoomEvent): boolean =>
    event.kind === 'effect' && event.input.kind === 'expired' && event.input.timer === 'grants';
  const reviews = (): number => events.splice(0).filter(isReview).length;
  pass(600_000);
  t.equal(reviews(), 10);

  room.wake('a');
  pass(5_000);
  t.ok(reviews() >= 4);
});
