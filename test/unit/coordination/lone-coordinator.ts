// A coordinator that hears no datagrams releases its roles if its streams show that other peers are running. A stream
// can also outlive a peer that has fallen asleep, or reconnect before the first pulse of one that has woken up. Neither
// may move a role.
import t from 'tap';
import { ROLES, type Role } from '../../../lib/protocol/roles.ts';
import type { Millis } from '../../../lib/time.ts';
import { Room } from '../../sim/coordination-room.ts';

const SETTLED_MS = 5_000;
/** Streams are counted once a second, so each case is played at several offsets within that second. */
const OFFSETS_MS = [0, 100, 200, 300, 400, 500, 600, 700, 800, 900];

interface RoleChange {
  readonly at: Millis;
  readonly who: string;
  readonly kind: 'hold' | 'drop';
  readonly role: Role;
}

/** Starts the named peers. The last one becomes the coordinator. */
function play(names: readonly string[], prepare: (room: Room) => void = () => {}) {
  const changes: RoleChange[] = [];
  const room = new Room({
    observe: (event) => {
      if (event.kind !== 'effect' || (event.effect.kind !== 'hold' && event.effect.kind !== 'drop')) return;
      changes.push({ at: event.at, who: event.who, kind: event.effect.kind, role: event.effect.role });
    },
  });
  prepare(room);
  room.start(...names);
  room.run(SETTLED_MS);
  const changesOf = (name: string, kind: 'hold' | 'drop') =>
    changes.filter((change) => change.who === name && change.kind === kind && change.at > SETTLED_MS);
  return { room, changesOf };
}

for (const [sleeper, survivor, sleeperIs] of [
  ['a', 'b', 'a follower'],
  ['b', 'a', 'the coordinator'],
] as const) {
  t.test(`roles stay put when ${sleeperIs} wakes up, and its stream arrives before its first pulse`, async (t) => {
    for (const offsetMs of OFFSETS_MS) {
      const { room, changesOf } = play(['a', 'b']);
      const sleepMs = 8_000 + offsetMs;
      room.sleep(sleeper, sleepMs);
      room.run(SETTLED_MS + sleepMs - 1);
      room.machine(survivor).links = 1;
      room.cut(sleeper, survivor);
      room.run(room.now + 300);
      room.heal();
      room.run(room.now + 8_000);
      const released = changesOf(survivor, 'drop').filter(({ at }) => at >= SETTLED_MS + sleepMs);
      t.same(released, [], `offset ${offsetMs} ms`);
      t.same(
        ROLES.flatMap((role) => room.holders(role)),
        ROLES.map(() => survivor),
      );
    }
  });
}

t.test('a coordinator keeps its roles while the stream to a sleeping peer is still open', async (t) => {
  for (const offsetMs of OFFSETS_MS) {
    // A peer without roles beats slowly, so the coordinator feels alone before it gives that peer up.
    const { room, changesOf } = play(['a', 'b'], (room) => (room.machine('a').roles = []));
    room.run(SETTLED_MS + offsetMs);
    room.sleep('a', 20_000);
    room.run(room.now + 10_000);
    t.ok(room.coordination('b').isLone);
    t.same(changesOf('b', 'drop'), [], `offset ${offsetMs} ms`);
  }
});

t.test('a coordinator that really is deaf releases its roles before the others take them', async (t) => {
  for (const offsetMs of OFFSETS_MS) {
    const { room, changesOf } = play(['a', 'b', 'c'], (room) => {
      for (const name of ['a', 'b']) room.machine(name).roles = [];
    });
    for (const name of ['a', 'b']) room.machine(name).roles = ROLES;
    room.run(SETTLED_MS + offsetMs);
    room.machine('c').links = 2;
    for (const name of ['a', 'b']) room.cut(name, 'c');
    room.run(room.now + 15_000);
    for (const role of ROLES) {
      const released = changesOf('c', 'drop').find((change) => change.role === role);
      const taken = ['a', 'b'].flatMap((name) => changesOf(name, 'hold')).find((change) => change.role === role);
      t.ok(released && taken && released.at <= taken.at, `${role}, offset ${offsetMs} ms`, { released, taken });
    }
    t.equal(room.coordination('c').held.size, 0);
  }
});

t.test('a deaf coordinator gets no second grace period when its streams reconnect', async (t) => {
  const { room } = play(['a', 'b']);
  room.machine('b').links = 1;
  room.cut('a', 'b');
  room.run(room.now + 10_000);
  room.machine('b').links = 0;
  room.run(room.now + 1_500);
  t.equal(room.coordination('b').held.size, ROLES.length, 'without streams, it is alone');
  room.machine('b').links = 1;
  room.run(room.now + 1_200);
  t.equal(room.coordination('b').held.size, 0);
});

t.test('a coordinator that was deaf, and has recovered, gets a new grace period', async (t) => {
  const { room, changesOf } = play(['a', 'b'], (room) => (room.machine('a').roles = []));
  room.machine('b').links = 1;
  room.sleep('a', 10_000);
  room.run(room.now + 10_000);
  t.equal(changesOf('b', 'drop').length, ROLES.length);
  room.run(room.now + 5_000);
  t.equal(room.coordination('b').held.size, ROLES.length);
  room.sleep('a', 10_000);
  room.run(room.now + 5_000);
  t.ok(room.coordination('b').isLone);
  t.equal(room.coordination('b').held.size, ROLES.length);
});

t.test('a deaf follower that elects itself takes no roles', async (t) => {
  const { room, changesOf } = play(['a', 'b'], (room) => (room.machine('b').roles = ['gateway']));
  room.machine('a').links = 1;
  room.cut('b', 'a');
  room.run(room.now + 10_000);
  t.ok(room.coordination('a').isCoordinator);
  t.same(changesOf('a', 'hold'), []);
});
