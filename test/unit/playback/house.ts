// Who listens in the house, and how much music is on its way.
import t from 'tap';
import { type PeerId, randomId, type SongId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import type { Library } from '../../../storage/library/library.ts';
import { type Activity, encodeActivity } from '../../../peer/playback/activity.ts';
import { House } from '../../../peer/playback/house.ts';
import type { Playing } from '../../../peer/playback/players.ts';
import { SentBytes } from '../../../peer/sharing/sent-bytes.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const KITCHEN = randomId<PeerId>();
const ATTIC = randomId<PeerId>();
const SONG = randomId<SongId>();
const SONG_MS = 180_000;

/** A kitchen that asks an attic. */
function houseWith(attic: () => Activity) {
  const clock = { ...systemClock, ms: 0, now: () => clock.ms, wall: () => clock.ms };
  let questions = 0;
  const library = { song: () => ({ durationMs: SONG_MS }) } as unknown as Library;
  const session = {
    catalog: { library: async () => library },
    roles: { without: () => ({ coordinator: null, roles: new Map() }) },
    people: peopleInMemory({ knowsSong: () => true, onError: () => undefined }).people,
    members: {
      online: () => [ATTIC],
      isDistant: () => false,
      ask: async () => {
        questions += 1;
        return encodeActivity(attic());
      },
    },
  };
  const onDevices = (): void => undefined;
  const sent = new SentBytes();
  const house = new House({ self: () => KITCHEN, session: async () => session, sent, clock, onDevices });
  return { house, clock, asked: () => questions };
}

const playing = (player: string, at = 0): Playing => ({
  player,
  person: 'Anna',
  app: 'spotify-peer',
  song: SONG,
  state: 'playing',
  positionMs: 0,
  isHere: true,
  at,
});

const listener = (player: string, sinceMs: number): Activity['listeners'][number] => ({
  player,
  person: 'Anna',
  song: SONG,
  isHere: true,
  sinceMs,
});

t.test('a page that went on from another machine listens only where it spoke last', async (t) => {
  const { house, clock } = houseWith(() => ({ sends: [], listeners: [listener('page', 2_000)], devices: [] }));
  house.players.set(playing('page'));
  const places = async () =>
    [...(await house.activities())].flatMap(([peer, { listeners }]) => listeners.map(() => peer));
  clock.ms = 1_000;
  t.same(await places(), [KITCHEN]);
  clock.ms = 5_000;
  t.same(await places(), [ATTIC]);
});

t.test('however many pages look, other machines are asked once a second', async (t) => {
  const { house, clock, asked } = houseWith(() => ({ sends: [], listeners: [], devices: [] }));
  for (; clock.ms < 10_000; clock.ms += 100) await house.activities();
  t.ok(asked() <= 10, String(asked()));
});

t.test('a player that vanished listens until its song would be over', async (t) => {
  const { house, clock } = houseWith(() => ({ sends: [], listeners: [], devices: [] }));
  house.players.set(playing('phone'));
  const isListening = async () => (await house.activities()).get(KITCHEN)?.listeners.length === 1;
  clock.ms = SONG_MS;
  t.ok(await isListening(), 'the next song may begin a little later');
  clock.ms = SONG_MS + 10_000;
  t.notOk(await isListening());
});

t.test('a rate is that of the last seconds, apart for songs and copies', async (t) => {
  const sent = new SentBytes();
  for (let ms = 0; ms < 8_000; ms += 500) sent.add(50_000, { to: ATTIC, isCopy: ms % 1_000 > 0 }, ms);
  t.same(
    sent.at(7_999),
    [false, true].map((isCopy) => ({ to: ATTIC, isCopy, bytesPerSecond: 50_000 })),
  );
  t.same(sent.at(12_000), []);
});
