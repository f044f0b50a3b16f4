// A party: everybody adds songs and votes, on any machine, and all machines play the same songs in the same order.
import t from 'tap';
import { decode, encode } from '../../../lib/codec.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import { PARTY_QUEUE, type WaitingSong } from '../../../peer/user-data/party.ts';
import { PARTY, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { BOOK, houseInMemory, KITCHEN, PHONE, songNamed } from '../../fixtures/parts/house-in-memory.ts';
import { until } from '../../lab/until.ts';

const NAMES = ['one', 'two', 'three', 'four', 'five'];
const [ONE, TWO, THREE, FOUR, FIVE] = NAMES.map(songNamed) as [SongId, SongId, SongId, SongId, SongId];
const nameOf = (song: SongId): string => NAMES[[ONE, TWO, THREE, FOUR, FIVE].indexOf(song)] ?? song;
const [anna, ben, clara] = ['Anna', 'Ben', 'Clara'].map(profileNamed) as [typeof PARTY, typeof PARTY, typeof PARTY];

type House = ReturnType<typeof houseInMemory>;

/** The song that the party plays, and those that wait. */
async function shown({ party }: House): Promise<string> {
  const { queue, waiting } = await party.now();
  if (queue === undefined) return 'over';
  const playing = queue.queue.songs[queue.place.index] as SongId;
  return [`(${nameOf(playing)})`, ...waiting.map(({ song }) => nameOf(song))].join(' ');
}

/** A device tells that it has come to a later song. */
async function comesTo(house: House, song: SongId): Promise<void> {
  const { queue } = await house.party.now();
  const index = queue?.queue.songs.indexOf(song) ?? -1;
  await house.remote.change({ who: PARTY, device: queue?.device ?? PHONE }, { index });
}

t.test('songs with more votes come first, and then those that were added first', async (t) => {
  const house = houseInMemory(t);
  const { party } = house;
  t.equal(await shown(house), 'over');
  await t.rejects(party.add(anna, [ONE]), { code: 'BAD_USAGE' });
  await party.begin(anna, { songs: [ONE], devices: [KITCHEN] });
  await party.add(ben, [TWO, THREE, FOUR]);
  t.equal(await shown(house), '(one) two three four');
  await party.vote(clara, FOUR, true);
  t.equal(await shown(house), '(one) four two three');
  await party.add(clara, [THREE]);
  await party.vote(anna, THREE, true);
  t.equal(await shown(house), '(one) three four two', 'who adds a song again votes for it');
  await party.vote(anna, THREE, false);
  t.equal(await shown(house), '(one) three four two');
  await party.takeOut([THREE]);
  t.equal(await shown(house), '(one) four two');
  await t.rejects(party.vote(anna, THREE, true), { code: 'NOT_FOUND' });
  await t.rejects(party.add(ben, [ONE]), { code: 'EXISTS' }, 'not the song that plays');
});

t.test('starting a party again changes nothing, even in the same moment', async (t) => {
  const house = houseInMemory(t);
  const start = () => house.party.begin(anna, { songs: [ONE, TWO, THREE], devices: [KITCHEN] });
  await Promise.all([start(), house.party.begin(ben, { songs: [FIVE], devices: [PHONE] })]);
  t.equal(await shown(house), '(one) two three');
  await house.party.add(ben, [FOUR]);
  await start();
  t.equal(await shown(house), '(one) four two three');
});

t.test('an open house checks the name of a guest, and books are refused', async (t) => {
  const { party } = houseInMemory(t);
  await t.rejects(party.enter('Mia', undefined), { code: 'FORBIDDEN' });
  await party.begin(anna, { songs: [ONE], devices: [KITCHEN] });
  await party.enter('Mia', undefined);
  for (const name of ['  ', 'x'.repeat(70)]) await t.rejects(party.enter(name, undefined), { code: 'BAD_USAGE' });
  for (const name of ['anna', ' MIA', 'Guest']) await t.rejects(party.enter(name, undefined), { code: 'EXISTS' });
  await t.rejects(party.enter('Ida', ''), { code: 'FORBIDDEN' });
  await t.rejects(party.add(profileNamed('Mia'), [BOOK]), { code: 'BAD_USAGE' });
  t.match(await party.now(), { waiting: { length: 0 }, guests: { length: 1 } });
});

t.test('requests play before the filler, however many votes the filler has', async (t) => {
  const house = houseInMemory(t);
  const { party } = house;
  await party.begin(anna, { songs: [ONE, TWO, THREE], devices: [KITCHEN] });
  await party.add(ben, [FOUR, FIVE]);
  t.equal(await shown(house), '(one) four five two three');
  await party.vote(clara, FIVE, true);
  await party.vote(ben, THREE, true);
  await party.vote(clara, THREE, true);
  t.equal(await shown(house), '(one) five four three two', 'votes order each group');
  t.same((await party.now()).queue?.queue.songs, [ONE, FIVE, FOUR, THREE, TWO], 'devices get the same order');
});

t.test('requesting a song that is waiting as filler makes it a request', async (t) => {
  const house = houseInMemory(t);
  const { party, people } = house;
  await party.begin(anna, { songs: [ONE, TWO, THREE], devices: [KITCHEN] });
  await people.party.fill('', [FOUR]);
  await party.add(ben, [FOUR, THREE]);
  await party.add(clara, [FOUR]);
  await people.party.fill('', [THREE]);
  t.strictSame(
    (await party.now()).waiting.map(({ song, by, isFiller, votes }) => ({ song, by, isFiller, votes })),
    [
      { song: FOUR, by: 'Ben', isFiller: false, votes: [ben.profile, clara.profile] },
      { song: THREE, by: 'Ben', isFiller: false, votes: [ben.profile] },
      { song: TWO, by: 'Anna', isFiller: true, votes: [] },
    ],
  );
});

t.test('records stay compatible with versions that have no filler', async (t) => {
  const house = houseInMemory(t);
  await house.party.begin(anna, { songs: [ONE, TWO], devices: [KITCHEN] });
  const fields = (key: string): unknown =>
    decode(house.written.flat().findLast((one) => one.key === key)?.value as Uint8Array, {
      bytesMax: VALUE_BYTES_MAX,
      code: 'BAD_OPERATION',
    });
  t.match(fields(`party-song/${TWO}`), ['Anna', Number, true, 0, true], 'new fields come last');
  t.match(fields('party-link/now'), [String, String, 'Anna']);

  const older = 'b'.repeat(32) as PeerId;
  house.says(older, `party-song/${THREE}`, encode(['', 1, true, 0]));
  house.says(older, `party-song/${FOUR}`, encode(['Ben', 2, true, 0]));
  house.says(older, 'party-link/now', encode(['id', 'key']));
  t.equal(await shown(house), '(one) four two three');
  t.match(await house.party.now(), { link: { party: 'id', key: 'key' }, startedBy: undefined });
});

t.test("a guest cannot imitate someone's name with invisible characters", async (t) => {
  const { party } = houseInMemory(t);
  await party.begin(anna, { songs: [ONE], devices: [KITCHEN] });
  const key = (await party.now()).link?.key ?? '';
  await party.enter('Mia', key);
  for (const name of ['Mia\u200b', 'Guest\u200b']) await t.rejects(party.enter(name, key), { code: 'EXISTS' });
});

for (const door of ['with a pass', 'in an open house'] as const) {
  t.test(`a guest ${door} has a limit, and is a guest again at the next party`, async (t) => {
    const { party, withPeople } = houseInMemory(t);
    const mia = profileNamed('Mia');
    const more = Array.from({ length: 6 }, (_, i) => songNamed(`song ${i}`));
    for (const round of ['first', 'second']) {
      await party.begin(anna, { songs: [ONE, TWO], devices: [KITCHEN] });
      if (door === 'with a pass') await party.enter('Mia', (await party.now()).link?.key ?? '');
      await party.vote(mia, TWO, true);
      await party.add(mia, more.slice(0, 5));
      for (const who of [mia, profileNamed('MIA')])
        await t.rejects(party.add(who, more.slice(5)), { message: /5 songs in the queue/ }, `${round} party`);
      await party.add(anna, more);
      t.match((await party.now()).guests, [{ name: 'Mia', songsMax: 5 }]);

      await party.changeGuest('Mia', { isOut: true });
      await t.rejects(party.vote(mia, TWO, false), { code: 'FORBIDDEN' });
      await party.end();
      t.notOk(await withPeople(({ profiles }) => profiles.isUsed('Mia')), 'the guest is not one of the people');
    }
  });
}

t.test('the people of the house have no limit', async (t) => {
  const { party, people } = houseInMemory(t);
  await people.hidden.hide(ben, [{ what: 'song', id: FIVE }]);
  await party.begin(anna, { songs: [ONE], devices: [KITCHEN] });
  await party.add(
    ben,
    Array.from({ length: 6 }, (_, i) => songNamed(`song ${i}`)),
  );
  t.match(await party.now(), { waiting: { length: 6 }, guests: { length: 0 } });
});

t.test("a new guest's first two taps both count", async (t) => {
  const { party } = houseInMemory(t);
  await party.begin(anna, { songs: [ONE, TWO, THREE], devices: [KITCHEN] });
  await Promise.all([party.vote(clara, TWO, true), party.vote(clara, THREE, true)]);
  t.match((await party.now()).waiting, [{ votes: [clara.profile] }, { votes: [clara.profile] }]);
});

t.test('a party remembers who started it, even after its link changes', async (t) => {
  const { party } = houseInMemory(t);
  await party.begin(anna, { songs: [ONE], devices: [KITCHEN] });
  await party.begin(ben, { songs: [TWO], devices: [KITCHEN] });
  await party.enter('Mia', (await party.now()).link?.key ?? '');
  await party.changeGuest('Mia', { isOut: true });
  t.equal((await party.now()).startedBy?.name, 'Anna');
  await party.end();
  await party.begin(ben, { songs: [TWO], devices: [KITCHEN] });
  t.equal((await party.now()).startedBy?.name, 'Ben');
});

t.test('fifty people vote in the same moment', async (t) => {
  const { party } = houseInMemory(t);
  await party.begin(anna, { songs: [ONE, TWO, THREE], devices: [KITCHEN] });
  await Promise.all(Array.from({ length: 50 }, (_, i) => party.vote(profileNamed(`Guest ${i}`), THREE, true)));
  const { waiting } = await party.now();
  t.same(
    waiting.map(({ song, votes }) => [nameOf(song), votes.length]),
    [
      ['three', 50],
      ['two', 0],
    ],
  );
});

t.test('devices play it like any other queue', async (t) => {
  const house = houseInMemory(t);
  await house.party.begin(anna, { songs: [ONE, TWO, THREE], positionMs: 5_000, devices: [KITCHEN] });
  const [queue] = await house.remote.queues();
  t.match(queue, { person: 'the party', devices: [KITCHEN], place: { index: 0, positionMs: 5_000, playing: true } });
  t.same(queue?.queue.songs, [ONE, TWO, THREE]);
  await house.party.vote(ben, THREE, true);
  await comesTo(house, THREE);
  t.equal(await shown(house), '(three) two');
  await house.party.add(ben, [THREE, FOUR]).catch(() => undefined);
  await comesTo(house, ONE);
  t.equal(await shown(house), '(one) four two', 'back to the first song');
  await comesTo(house, TWO);
  await house.party.add(ben, [THREE]);
  t.equal(await shown(house), '(two) four three', 'votes of the last time are used up');
});

t.test('votes in the last moment do not change the song that a device has begun', async (t) => {
  const house = houseInMemory(t);
  const { party, remote } = house;
  await party.begin(anna, { songs: [ONE, TWO, THREE], devices: [KITCHEN] });
  await party.vote(ben, THREE, true);
  await remote.change({ who: PARTY, device: PARTY_QUEUE.device }, { index: 1, song: TWO });
  t.equal(await shown(house), '(two) three');
});

t.test('a party that has come to its end plays on with the next song that somebody adds', async (t) => {
  const house = houseInMemory(t);
  const { party, remote } = house;
  await party.begin(anna, { songs: [ONE], devices: [KITCHEN] });
  await remote.change({ who: PARTY, device: PARTY_QUEUE.device }, { playing: false, positionMs: 0 });
  await party.add(ben, [TWO]);
  t.equal(await shown(house), '(two)');
  t.match((await party.now()).queue, { place: { playing: true } });
});

t.test('both sides of a cut add and vote, and afterwards all of it is there', async (t) => {
  const sides = [houseInMemory(t), houseInMemory(t)] as const;
  const [one, other] = sides;
  const origins = ['b'.repeat(32), 'c'.repeat(32)] as PeerId[];
  /** Each side hears what the other one wrote since the last time. */
  const heard = [0, 0];
  const heal = (): void => {
    const batches = sides.map(({ written }, i) => written.slice(heard[i]));
    for (const [i, batch] of batches.entries()) {
      heard[i] = sides[i]?.written.length ?? 0;
      for (const { key, value } of batch.flat()) sides[1 - i]?.says(origins[i] as PeerId, key, value);
    }
  };
  await one.party.begin(anna, { songs: [ONE, TWO], devices: [KITCHEN] });
  heal();
  t.equal(await shown(other), '(one) two');
  await one.party.add(anna, [THREE, FOUR]);
  await one.party.vote(anna, FOUR, true);
  await other.party.add(ben, [FIVE, FOUR]);
  await other.party.vote(ben, FOUR, true);
  await other.party.vote(clara, FIVE, true);
  heal();
  const { waiting } = await one.party.now();
  t.same(waiting.map(({ song, votes }) => [nameOf(song), votes.length]).slice(0, 2), [
    ['four', 2],
    ['five', 1],
  ]);
  t.same(new Set(waiting.map(({ song }) => song)), new Set([TWO, THREE, FOUR, FIVE]));
});

t.test('what somebody there has hidden stays out', async (t) => {
  const house = houseInMemory(t);
  await house.people.hidden.hide(anna, [{ what: 'song', id: TWO }]);
  await house.party.begin(anna, { songs: [ONE, THREE], devices: [KITCHEN] });
  await t.rejects(house.party.add(ben, [TWO]), { code: 'FORBIDDEN' });
  await house.party.add(ben, [TWO, FOUR]);
  t.equal(await shown(house), '(one) four three');
});

t.test(
  'the house adds songs before the last one has had its turn, and an hour of silence ends the party',
  async (t) => {
    const house = houseInMemory(t, { fits: [ONE, TWO, THREE, FOUR, FIVE] });
    await house.party.begin(anna, { songs: [ONE, TWO], devices: [KITCHEN] });
    await comesTo(house, TWO);
    const waiting = async (): Promise<readonly WaitingSong[]> => (await house.party.now()).waiting;
    const { value: added } = await until('the house adds songs', waiting, ({ length }) => length > 0);
    t.match(added, [{ by: '' }, { by: '' }, { by: '' }]);
    await house.remote.change(
      { who: PARTY, device: (await house.remote.queues())[0]?.device ?? PHONE },
      { playing: false },
    );
    house.clock.now += 3_000_000;
    t.not(await shown(house), 'over');
    house.clock.now += 700_000;
    t.equal(await shown(house), 'over');
    await house.party.begin(ben, { songs: [FIVE], devices: [KITCHEN] });
    t.equal(await shown(house), '(five)', 'another one begins anew');
  },
);
