// An idle coordinator wakes up rarely, and a lone one sends no pulses. Neither may cost a role or delay a failover.
import t from 'tap';
import { ROLES, type Role } from '../../../lib/protocol/roles.ts';
import type { Millis } from '../../../lib/time.ts';
import { ALONE_AFTER_MS } from '../../../peer/coordination/hearing.ts';
import { Room, type RoomEvent } from '../../sim/coordination-room.ts';

const MINUTE_MS: Millis = 60_000;
const IDLE_AT: Millis = ALONE_AFTER_MS + 5_000;
/** Timers are aligned to full seconds, so each case is played at several offsets within one. */
const OFFSETS_MS = [0, 100, 200, 300, 400, 500, 600, 700, 800, 900];

/** Starts the peers and lets them settle. The last one becomes the coordinator. `events` are those that follow. */
function idle(names: readonly string[], { offsetMs = 0, roles = ROLES as readonly Role[] } = {}) {
  const events: RoomEvent[] = [];
  const room = new Room({ seed: 1 + offsetMs, observe: (event) => events.push(event) });
  for (const name of names) room.machine(name).roles = roles;
  room.start(...names);
  room.run(IDLE_AT + offsetMs);
  const forget = (): void => {
    events.length = 0;
    room.wakeUps.clear();
  };
  forget();
  return {
    room,
    forget,
    pass: (ms: Millis) => room.run(room.now + ms),
    wakeUps: (name: string) => room.wakeUps.get(name)?.size ?? 0,
    datagrams: (name: string) => events.filter(({ kind, who }) => kind === 'pulsed' && who === name).length,
    effects: (kind: string) => events.filter((event) => event.kind === 'effect' && event.effect.kind === kind),
  };
}

for (const roles of [ROLES, ['music'], []] as const) {
  t.test(`a lone peer that may hold ${roles.length} roles wakes up twice a second, and keeps them`, async (t) => {
    const { room, pass, wakeUps, datagrams, effects } = idle(['a'], { roles });
    pass(10 * MINUTE_MS);
    t.ok(wakeUps('a') <= 10 * 122, `${wakeUps('a')} wake-ups`);
    t.ok(datagrams('a') >= 10 * 58 && datagrams('a') <= 10 * 62, `${datagrams('a')} heartbeats`);
    t.same(effects('drop'), []);
    t.same([...room.coordination('a').held.keys()].sort(), [...roles].sort());
  });
}

for (const how of ['stop', 'kill', 'silence'] as const) {
  t.test(`a peer slows down after the last other one has gone (${how})`, async (t) => {
    const { room, pass, forget, wakeUps, effects } = idle(['a', 'b']);
    room[how]('b');
    pass(IDLE_AT);
    forget();
    pass(MINUTE_MS);
    t.ok(wakeUps('a') <= 122, `${wakeUps('a')} wake-ups`);
    t.same(effects('drop'), []);
    t.equal(room.coordination('a').held.size, ROLES.length);
  });
}

t.test('a peer that hears nobody but has a connection keeps sending pulses', async (t) => {
  const { room, pass, datagrams } = idle(['a']);
  room.machine('a').links = 1;
  pass(MINUTE_MS);
  t.ok(datagrams('a') > 180);
});

t.test('the coordinator of three wakes up for its pulses, and not for settled grants', async (t) => {
  const { pass, wakeUps, effects } = idle(['a', 'b', 'c']);
  pass(MINUTE_MS);
  t.ok(wakeUps('c') < 600, `${wakeUps('c')} wake-ups`);
  t.same(effects('drop'), []);
});

t.test('a lone peer keeps its roles through a stall of 900 ms, and notices a sleep', async (t) => {
  for (const offsetMs of OFFSETS_MS) {
    const { room, pass, effects } = idle(['a'], { offsetMs });
    room.sleep('a', 900);
    pass(5_000);
    t.same(effects('drop'), [], `offset ${offsetMs} ms`);
    room.sleep('a', 3_000);
    pass(3_001);
    t.equal(effects('slept').length, 1);
    t.equal(room.coordination('a').held.size, 0);
    pass(5_000);
    t.equal(room.coordination('a').held.size, ROLES.length);
  }
});

t.test('a newcomer follows a lone peer at once, and takes over within 3 s if that one then falls silent', async (t) => {
  for (const offsetMs of OFFSETS_MS) {
    const { room, pass, effects } = idle(['a'], { offsetMs });
    room.start('b');
    pass(10);
    t.equal(room.coordination('b').coordinator, 'a', `offset ${offsetMs} ms`);
    t.same(effects('drop'), []);
    pass(300);
    room.silence('a');
    pass(3_000);
    t.equal(room.coordination('b').held.size, ROLES.length);
  }
});

t.test('the longer leases of a lone peer end when a newcomer arrives', async (t) => {
  for (const offsetMs of OFFSETS_MS) {
    const { room, pass } = idle(['a'], { offsetMs });
    room.start('b');
    pass(10);
    room.sleep('a', 10_000);
    pass(1_500);
    t.same(room.holders('music'), [], `offset ${offsetMs} ms`);
  }
});

t.test('two lone peers agree on one holder for each role when a long partition heals', async (t) => {
  for (const offsetMs of OFFSETS_MS) {
    const { room, pass } = idle(['a', 'b'], { offsetMs });
    room.partition(['a'], ['b']);
    pass(MINUTE_MS);
    t.same(room.holders('music'), ['a', 'b']);
    room.heal();
    pass(1_500);
    t.equal(room.coordination('a').coordinator, room.coordination('b').coordinator, `offset ${offsetMs} ms`);
    for (const role of ROLES) t.equal(room.holders(role).length, 1);
  }
});
