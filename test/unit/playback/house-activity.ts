// What machines tell each other of who listens and what is on its way.
import t from 'tap';
import { decode, encode } from '../../../lib/codec.ts';
import { PeerError } from '../../../lib/errors.ts';
import { contentId, type DeviceId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { ROLES, type Role } from '../../../lib/protocol/roles.ts';
import { systemClock } from '../../../lib/time.ts';
import { type Offerer, rolesWithout } from '../../../peer/coordination/assignment.ts';
import { type Activity, encodeActivity, decodeActivity } from '../../../peer/playback/activity.ts';
import { House, type HouseSession } from '../../../peer/playback/house.ts';
import { Players, type Playing } from '../../../peer/playback/players.ts';
import { SentBytes } from '../../../peer/sharing/sent-bytes.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';
import { emptyLibrary } from '../../fixtures/parts/library.ts';

const peer = (name: string): PeerId => contentId<PeerId>(`peer/${name}`);
const SONG = contentId<SongId>('song');
const DEVICE = contentId<DeviceId>('device');
const ATTIC = peer('attic');
const KITCHEN = peer('kitchen');
const SILENT = peer('old');

t.test('a rate is what was sent in the last seconds, for songs and copies apart', async (t) => {
  const sent = new SentBytes();
  sent.add(4_000_000, { to: ATTIC, isCopy: false }, 10_100);
  sent.add(4_000_000, { to: ATTIC, isCopy: false }, 12_500);
  sent.add(400_000, { to: ATTIC, isCopy: true }, 12_600);
  t.same(sent.at(12_900), [
    { to: ATTIC, isCopy: false, bytesPerSecond: 2_000_000 },
    { to: ATTIC, isCopy: true, bytesPerSecond: 100_000 },
  ]);
  t.same(sent.at(14_900)[0]?.bytesPerSecond, 1_000_000, 'what is older no longer counts');
  t.same(sent.at(60_000), []);
});

const playing = (facts: Partial<Playing> = {}): Playing => {
  return {
    player: 'a',
    person: 'Anna',
    app: 'x',
    song: SONG,
    state: 'playing',
    positionMs: 0,
    isHere: true,
    at: 0,
    ...facts,
  };
};

t.test('a player that says nothing more sounds until its song would be over', async (t) => {
  const players = new Players();
  players.set(playing({ positionMs: 40_000 }));
  players.set(playing({ player: 'b', state: 'paused' }));
  const soundingAt = (now: number): string[] => players.sounding(now, () => 100_000).map(({ player }) => player);
  t.same(soundingAt(59_000), ['a']);
  t.same(soundingAt(70_000), []);
  players.set(playing({ at: 70_000 }));
  players.set(playing({ at: 71_000, state: 'stopped' }));
  t.same(soundingAt(72_000), [], 'one that stops is gone at once');
});

const ACTIVITY: Activity = {
  sends: [{ to: KITCHEN, isCopy: true, bytesPerSecond: 5 }],
  listeners: [{ player: 'a', person: 'Anna', song: SONG, isHere: false, sinceMs: 3_000 }],
  devices: [{ id: DEVICE, type: 'phone', person: 'Anna', isHere: false, offMs: -0.25 }],
};

t.test('what a machine tells arrives as it was meant, and nonsense is refused', async (t) => {
  const value = decode(encode(encodeActivity(ACTIVITY)), { bytesMax: 10_000, code: 'BAD_MESSAGE' });
  t.same(decodeActivity(value), ACTIVITY);
  for (const bad of [null, [], [1, 2], [[[1, 0, 0]], []], [[], [['a', 'b', 'c', 1, 1]]]]) {
    t.throws(() => decodeActivity(bad), { code: 'BAD_MESSAGE' });
  }
});

t.test('the others are asked once a second at most, and one that fails is left out', async (t) => {
  let now = 0;
  const asked: PeerId[] = [];
  const session: HouseSession = {
    catalog: { library: async () => emptyLibrary() },
    roles: { without: () => ({ coordinator: null, roles: new Map() }) },
    people: peopleInMemory({ knowsSong: () => true, onError: () => undefined }).people,
    members: {
      online: () => [ATTIC, SILENT],
      isDistant: () => false,
      ask: async (machine) => {
        asked.push(machine);
        if (machine === SILENT) throw new PeerError('TIMED_OUT', 'no answer');
        return encodeActivity(ACTIVITY);
      },
    },
  };
  const clock = { ...systemClock, now: () => now, wall: () => now };
  const onDevices = (): void => undefined;
  const sent = new SentBytes();
  const house = new House({ self: () => KITCHEN, session: async () => session, sent, clock, onDevices });
  // The page went on from the attic to this machine, and told both.
  house.players.set(playing({ player: 'a' }));
  const seen = await house.activities();
  t.same([...seen.keys()], [KITCHEN, ATTIC]);
  t.same([seen.get(KITCHEN)?.listeners.length, seen.get(ATTIC)?.listeners.length], [1, 0], 'the later word counts');
  now = 500;
  await house.activities();
  t.same(asked, [ATTIC, SILENT]);
  now = 2_000;
  await house.activities();
  t.same(asked, [ATTIC, SILENT, ATTIC, SILENT]);
});

t.test('an open page asks a distant machine every ten seconds, while commands get a fresh answer', async (t) => {
  let now = 0;
  const askedAt: number[] = [];
  const session: HouseSession = {
    catalog: { library: async () => emptyLibrary() },
    roles: { without: () => ({ coordinator: null, roles: new Map() }) },
    people: peopleInMemory({ knowsSong: () => true, onError: () => undefined }).people,
    members: {
      online: () => [ATTIC],
      isDistant: () => true,
      ask: async () => {
        askedAt.push(now);
        return encodeActivity(ACTIVITY);
      },
    },
  };
  const clock = { ...systemClock, now: () => now, wall: () => now };
  const house = new House({
    self: () => KITCHEN,
    session: async () => session,
    sent: new SentBytes(),
    clock,
    onDevices: () => undefined,
  });
  for (; now <= 15_000; now += 1_000) t.ok((await house.activities({ isExact: false })).has(ATTIC));
  now = 15_100;
  await house.activities();
  t.same(askedAt, [0, 11_000, 15_100]);
});

t.test('the roles of a machine that goes off pass to the least busy ones that may hold them', async (t) => {
  const offer = (load: number, roles: readonly Role[] = ROLES): Offerer => ({
    roles,
    load,
    stability: 1,
    ready: true,
  });
  const offers = new Map([
    [ATTIC, offer(0)],
    [KITCHEN, offer(0, ['users'])],
    [SILENT, offer(1)],
  ]);
  const holders = new Map<Role, PeerId>([
    ['gateway', ATTIC],
    ['users', ATTIC],
    ['music', SILENT],
  ]);
  const after = rolesWithout(ATTIC, offers, { holders, coordinator: SILENT });
  t.same(
    [...after],
    [
      ['gateway', SILENT],
      ['users', KITCHEN],
    ],
  );
  t.same(
    [...rolesWithout(SILENT, new Map([[SILENT, offer(0)]]), { holders, coordinator: null })],
    [['music', null]],
    'nobody is left',
  );
});
