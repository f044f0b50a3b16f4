// Simulates homes and a travelling laptop that are joined by a tunnel, with the real membership and coordination.
import t, { type Test } from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';
import { integerBetween, seededRandom } from '../../../lib/random.ts';
import { Room, type RoomEvent } from '../../sim/coordination-room.ts';

const SETTLE_MS = 10_000;
/** Longer than it takes to find a silent distant member dead. */
const LONG_CUT_MS = 60_000;
const SEEDS = 25;

function start(sites: Record<string, string[]>, seed = 1) {
  const events: RoomEvent[] = [];
  const room = new Room({
    seed,
    readyMs: 2_000,
    observe: (event) => void (event.kind !== 'pulsed' && events.push(event)),
  });
  for (const [site, names] of Object.entries(sites)) for (const name of names) room.move(name, site);
  room.start(...Object.values(sites).flat());
  const wait = (ms: number) => room.run(room.now + ms);
  wait(SETTLE_MS);
  events.length = 0;
  return { room, events, wait };
}

/** A site's coordinator and role holders, according to the machines there. */
function dutiesAt(room: Room, site: string) {
  const here = room.running.filter(({ machine }) => machine.site === site);
  const names = here.map(({ machine }) => machine.name);
  return {
    names,
    coordinators: [...new Set(here.map(({ coordination }) => coordination.coordinator))],
    holders: ROLES.map((role) => room.holders(role).filter((name) => names.includes(name))),
  };
}

function faultsOf(room: Room): string[] {
  const sites = new Set(room.running.map(({ machine }) => machine.site));
  const faults = [...sites].flatMap((site) => {
    const { names, coordinators, holders } = dutiesAt(room, site);
    const isSound =
      coordinators.length === 1 && names.includes(coordinators[0] ?? '') && holders.every(({ length }) => length === 1);
    return isSound ? [] : [`${site}: ${JSON.stringify({ names, coordinators, holders })}`];
  });
  for (const { machine, membership } of room.running) {
    for (const { machine: other } of room.running) {
      const member = membership.members.get(other.name as PeerId);
      const isRight = member?.state === 'alive' && member.distant === (other.site !== machine.site);
      if (other !== machine && !isRight) faults.push(`${machine.name} is wrong about ${other.name}`);
    }
  }
  return faults;
}

const dropsIn = (events: RoomEvent[], names: string[]) =>
  events.filter((event) => event.kind === 'effect' && event.effect.kind === 'drop' && names.includes(event.who));

t.test('each home keeps its own coordinator and roles through ten cuts of the link', async (t) => {
  const { room, events, wait } = start({ home: ['a', 'b'], cabin: ['c', 'd'] });
  t.same(faultsOf(room), []);
  const before = ['home', 'cabin'].map((site) => dutiesAt(room, site));
  for (let cut = 0; cut < 10; cut++) {
    room.tunnel('down');
    wait([1_000, 3_000, 10_000, LONG_CUT_MS][cut % 4] as number);
    room.tunnel('up');
    wait(SETTLE_MS);
    t.same(faultsOf(room), [], `after cut ${cut + 1}`);
  }
  t.same(
    ['home', 'cabin'].map((site) => dutiesAt(room, site)),
    before,
  );
  t.same(dropsIn(events, ['a', 'b', 'c', 'd']), [], 'no role was ever given up');
});

function testReturn(t: Test, home: string[], laptop: string, link: 'up' | 'down') {
  const { room, events, wait } = start({ home: [...home, laptop] });
  room.move(laptop, 'hotel');
  room.tunnel(link);
  wait(SETTLE_MS);
  // Each wake-up raises the laptop's term.
  for (let night = 0; night < 3; night++) {
    room.sleep(laptop, 4_000);
    wait(SETTLE_MS + 15_000);
  }
  const { coordinators, holders } = dutiesAt(room, 'home');
  const { term } = room.coordination(laptop);
  t.ok(term > room.coordination(home[0] as string).term, 'the laptop has the higher term');
  events.length = 0;
  room.move(laptop, 'home');
  wait(SETTLE_MS);
  t.same(faultsOf(room), []);
  t.match(dutiesAt(room, 'home'), { coordinators, holders });
  t.same(dropsIn(events, home), [], 'the home never let go of a role');
  t.ok(room.coordination(laptop).term > term, 'and fencing tokens keep growing');
}

for (const home of [['m'], ['m', 'n'], ['m', 'n', 'o']]) {
  for (const laptop of ['a', 'z']) {
    for (const link of ['up', 'down'] as const) {
      const title = `laptop ${laptop} returns to a home of ${home.length} with the tunnel ${link}, and displaces nobody`;
      t.test(title, async (t) => testReturn(t, home, laptop, link));
    }
  }
}

t.test('a machine that was cut off on its own LAN gives way too', async (t) => {
  const { room, wait } = start({ home: ['a', 'b', 'z'] });
  room.partition(['a'], ['b', 'z']);
  wait(SETTLE_MS);
  const { coordinators, holders } = dutiesAt(room, 'home');
  t.same(coordinators, ['a', 'z']);
  room.heal();
  wait(SETTLE_MS);
  const stayed = holders.map((names) => names.filter((name) => name !== 'a'));
  t.same(dutiesAt(room, 'home'), { names: ['a', 'b', 'z'], coordinators: ['z'], holders: stayed });
});

t.test('an idle laptop exchanges about six datagrams a minute with each home machine, each way', async (t) => {
  const { room, events, wait } = start({ home: ['a', 'b'], hotel: ['z'] });
  const before = room.tunnelled;
  wait(120_000);
  const perMinute = (room.tunnelled - before) / 2 / 4;
  t.ok(perMinute >= 5 && perMinute <= 7, `${perMinute}`);
  t.same(
    events.filter(({ kind }) => kind === 'member'),
    [],
    'and nobody is suspected',
  );
});

t.test('distant members do not slow failover at home', async (t) => {
  const failoverMs = (sites: Record<string, string[]>) => {
    const { room, wait } = start(sites);
    const silentAt = room.now;
    room.silence(dutiesAt(room, 'home').holders[0]?.[0] as string);
    while (dutiesAt(room, 'home').holders[0]?.length !== 1 && room.now < silentAt + SETTLE_MS) wait(10);
    return room.now - silentAt;
  };
  const alone = failoverMs({ home: ['a', 'b', 'c'] });
  t.ok(alone < 3_000, `${alone} ms of virtual time`);
  t.ok(failoverMs({ home: ['a', 'b', 'c'], cabin: ['x', 'y'], hotel: ['z'] }) <= alone + 300);
});

t.test('a distant member that falls silent is offline within a minute', async (t) => {
  const { room, wait } = start({ home: ['a', 'b'], hotel: ['z'] });
  room.silence('z');
  wait(LONG_CUT_MS);
  t.same(
    room.running.map(({ membership }) => membership.members.get('z' as PeerId)?.state),
    ['dead', 'dead'],
  );
});

t.test('after random trips, cuts, crashes and naps on a lossy link, every site is sound', async (t) => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = seededRandom(seed);
    const pick = <T>(from: readonly T[]) => from[integerBetween(random, 0, from.length - 1)] as T;
    const names = ['a', 'b', 'c', 'd', 'e'];
    const { room, wait } = start({ home: names.slice(0, 3), cabin: names.slice(3) }, seed);
    room.isLostInTunnel = () => random() < 0.1;
    const isRunning = (name: string) => room.machine(name).process !== null;
    const faults: ((name: string) => void)[] = [
      (name) => room.move(name, pick(['home', 'cabin', 'hotel'])),
      () => room.tunnel(pick(['up', 'down'] as const)),
      (name) => (isRunning(name) ? room.kill(name) : room.start(name)),
      (name) => (isRunning(name) ? room.silence(name) : room.start(name)),
      (name) => isRunning(name) && room.sleep(name, integerBetween(random, 500, 5_000)),
    ];
    for (let step = 0; step < 10; step++) {
      pick(faults)(pick(names));
      wait(integerBetween(random, 0, 6_000));
    }
    room.tunnel('up');
    room.isLostInTunnel = () => false;
    room.start(...names.filter((name) => !isRunning(name)));
    wait(2 * SETTLE_MS);
    t.same(faultsOf(room), [], `seed ${seed}`);
  }
});
