// Which plays a cleared history hides, when clocks are wrong, computers are out of reach or run older releases.
import t, { type Test } from 'tap';
import { decode, encode } from '../../../lib/codec.ts';
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Change } from '../../../peer/replication/transaction.ts';
import { clearingByTime, hides, including } from '../../../peer/user-data/clearing.ts';
import { clearingOf, HISTORY, HISTORY_KEY } from '../../../peer/user-data/history.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { openPeople, type People } from '../../../peer/user-data/user-data.ts';
import { operationOf, Registers } from '../../fixtures/registers.ts';

const NOW = Date.UTC(2026, 5, 1);
const YEAR_MS = 365 * 86_400_000;
const ANNA = profileNamed('Anna');
const BEN = profileNamed('Ben');
const SONG = contentId<SongId>('Heron');

class Computer {
  readonly store = new Registers();
  readonly people: People;
  wall: WallClock = NOW;
  readonly #self: PeerId;
  #lamport = 0;

  constructor(t: Test, name: string) {
    this.#self = contentId<PeerId>(name);
    this.people = openPeople({
      self: this.#self,
      store: this.store,
      knowsSong: () => true,
      write: async (changes) => {
        this.write(changes);
        return 'replicated';
      },
      lamport: () => this.#lamport,
      wall: () => this.wall,
      onError: (error) => t.error(error),
      onChange: () => {},
    });
    this.people.load();
  }

  write(changes: readonly Change[]): void {
    const operations = changes.map((one) => operationOf({ origin: this.#self, lamport: ++this.#lamport, ...one }));
    this.people.refresh(this.store.apply(operations));
  }

  async pull(other: Computer): Promise<void> {
    const held = this.store.all();
    const won = this.store.apply(other.store.all());
    this.#lamport = Math.max(this.#lamport, ...won.map(({ lamport }) => lamport));
    this.people.refresh(won);
    const before = (after: Operation): Operation | undefined =>
      held.find(({ key, origin }) => key === after.key && origin === after.origin);
    await this.people.plays.completeClearings(won.map((after) => ({ before: before(after), after })));
  }

  async play(atMs: WallClock, who = ANNA): Promise<void> {
    this.wall = atMs;
    await this.people.settled();
    await this.people.plays.played(who, SONG, { listenedMs: 60_000, at: atMs, once: true });
  }

  async clear(atMs: WallClock): Promise<void> {
    this.wall = atMs;
    await this.people.plays.clear(ANNA);
  }

  async plays(who = ANNA): Promise<readonly WallClock[]> {
    await this.people.settled();
    return this.people.plays.timesOfRecording(who.profile, SONG);
  }
}

const twoComputers = (t: Test): [Computer, Computer] => [new Computer(t, 'attic'), new Computer(t, 'hall')];

t.test('plays after a clearing are shown, although its clock was years ahead', async (t) => {
  const [attic, hall] = twoComputers(t);
  await attic.play(NOW - 1);
  await attic.play(NOW - 1, BEN);
  await attic.clear(NOW + 3 * YEAR_MS);
  await attic.play(NOW + 1);
  await hall.play(NOW + 2);
  await hall.pull(attic);
  await hall.play(NOW + 3);
  await attic.pull(hall);
  for (const each of [attic, hall]) t.strictSame(await each.plays(), [NOW + 1, NOW + 2, NOW + 3]);
  t.strictSame(await attic.plays(BEN), [NOW - 1], "other people's plays stay");

  const listening = { profile: ANNA.profile, song: SONG };
  t.ok(attic.people.plays.isKnown('play', listening, NOW - 1), 'a backup cannot bring back a cleared play');
  t.notOk(attic.people.plays.isKnown('play', listening, NOW + 9), 'but it can restore a later one');

  attic.wall = hall.wall = NOW + 4 * YEAR_MS;
  await attic.people.plays.setCounts(ANNA, false);
  await hall.pull(attic);
  t.strictSame(await hall.plays(), [NOW + 1, NOW + 2, NOW + 3], 'they stay when that time has come');
});

t.test('a clearing with a slow clock hides all earlier plays, and a repeated report stays hidden', async (t) => {
  const [attic, hall] = twoComputers(t);
  await hall.play(NOW);
  await attic.pull(hall);
  await attic.clear(NOW - YEAR_MS);
  await attic.play(NOW - YEAR_MS + 1);
  await hall.pull(attic);
  await hall.play(NOW);
  t.strictSame(await hall.plays(), [NOW - YEAR_MS + 1]);
});

t.test('a computer that was out of reach clears its earlier plays, and keeps the later ones', async (t) => {
  const [attic, hall] = twoComputers(t);
  await hall.play(NOW - 1);
  await attic.clear(NOW);
  await hall.play(NOW + 1);
  await hall.pull(attic);
  await attic.pull(hall);
  for (const each of [attic, hall]) t.strictSame(await each.plays(), [NOW + 1]);
});

t.test('older releases can read a clearing, copy it, and clear by time', async (t) => {
  const [attic, older] = twoComputers(t);
  const key = HISTORY_KEY.of({ profile: ANNA.profile });
  await attic.clear(NOW + YEAR_MS);
  const value = attic.store.winners(key)[0]?.value ?? new Uint8Array();
  const [, clearedAt] = decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }) as unknown[];
  t.equal(clearedAt, NOW + YEAR_MS);

  await older.play(NOW);
  older.write([{ key, value: encode([false, clearedAt]) }]);
  await attic.pull(older);
  t.strictSame(await attic.plays(), [NOW], 'a copied time is not a new clearing');

  older.write([{ key, value: encode([false, NOW + 2 * YEAR_MS]) }]);
  await attic.pull(older);
  t.strictSame(await attic.plays(), []);
  await attic.play(NOW + 1);
  t.strictSame(await attic.plays(), [NOW + 1], 'a time in the future does not hide new plays');
});

t.test('a clearing of the plays of very many computers fits into its register, and hides them all', async (t) => {
  const plays = Array.from({ length: 1_000 }, (_, i) => ({
    origin: contentId<PeerId>(`computer ${i}`),
    lamport: 2 ** 40 + i,
    at: NOW - i,
    afterClearingMs: 0,
  }));
  const clearing = { ...including(clearingByTime(0), plays), atMs: NOW };
  const read = clearingOf(HISTORY.decode(HISTORY.encode({ counts: true, clearedAt: NOW, clearing, rest: [] })));
  t.ok(plays.every((play) => hides(read, play)));
});
