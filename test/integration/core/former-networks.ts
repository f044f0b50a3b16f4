// Networks that a machine was in before: what of them goes along, on real databases, also when the program is killed in the middle.
import { rm } from 'node:fs/promises';
import t, { type Test } from 'tap';
import { digestOf } from '../../../lib/protocol/digest.ts';
import { hex, type NetworkId, type PeerId, type PlaylistId, randomId, type SongId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { COPIES, COPIES_SETTING } from '../../../lib/protocol/setting.ts';
import { systemClock } from '../../../lib/time.ts';
import { Known } from '../../../peer/transport/known-peers.ts';
import { leftUnderFormerKeys } from '../../../peer/core/migrations/former-keys.ts';
import { FormerNetworks } from '../../../peer/core/networks/former.ts';
import { MARK, MARK_KEYS } from '../../../peer/user-data/mark-records.ts';
import { encodePlay, PLAY_KEY } from '../../../peer/user-data/play-records.ts';
import { GONE, GONE_PLAYLIST_KEY, PLAYLIST, PLAYLIST_KEY } from '../../../peer/user-data/playlists/playlist-records.ts';
import { PROFILE, PROFILE_KEY, profileNamed, profilePart } from '../../../peer/user-data/base/profile.ts';
import { encodeChoice } from '../../../peer/user-data/base/privacy-choice.ts';
import { SWITCH_SCALE } from '../../../peer/user-data/privacy.ts';
import { Replica } from '../../../peer/replication/replica.ts';
import type { Change } from '../../../peer/replication/transaction.ts';
import { type Database, openDatabase } from '../../../storage/database.ts';
import type { Move } from '../../../storage/cache/network-cache.ts';
import { keysWithState, stateOf } from '../../../storage/stores/network-states.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { replicaOptions } from '../../fixtures/replica.ts';
import { createTemporaryFolder } from '../../fixtures/temporary-folder.ts';

const [ME, ANN, BEN, CAT] = ['1', 'a', 'b', 'c'].map((digit) => digit.repeat(32)) as [PeerId, PeerId, PeerId, PeerId];
const [HOUSE, OTHER] = ['2', '3'].map((digit) => digit.repeat(32)) as [NetworkId, NetworkId];
/** Hashes of keys. */
const OPEN = '0a0a0a0a';
const CLOSED = '0b0b0b0b';
const KEYS = { open: OPEN };

const { profile } = profileNamed('Nora');
const NORA_PROFILE: Change = { key: PROFILE_KEY.of({ profile }), value: PROFILE.encode({ name: 'Nora' }) };
const SONG = 'f'.repeat(32) as SongId;
const LIST = 'e'.repeat(32) as PlaylistId;
const star = (song: string = SONG, starred = true): Change => ({
  key: MARK_KEYS.star.of({ profile, what: 'song', id: song }),
  value: starred ? MARK.encode({ number: 1, rest: [] }) : null,
});
const playlist = (id: PlaylistId = LIST): Change => ({
  key: PLAYLIST_KEY.of({ playlist: id }),
  value: PLAYLIST.encode({ profile, name: 'Mix', born: 1, createdAt: 1, rest: [] }),
});
const holdings = (count: number): Change[] =>
  Array.from({ length: count }, (_, i) => ({ key: `holding/${i}`, value: Buffer.from('song') }));

/** A database that can be closed and opened again, and whose writes can end at any of them as by a kill. */
class Disk {
  readonly #folder: string;
  database!: Database;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async make(t: Test): Promise<Disk> {
    const folder = createTemporaryFolder('former-');
    const disk = new Disk(folder);
    t.teardown(async () => {
      await disk.database.close();
      await rm(folder, { recursive: true });
    });
    await disk.open();
    return disk;
  }

  async open({ writes = Number.POSITIVE_INFINITY } = {}): Promise<void> {
    await this.database?.close();
    this.database = await openDatabase(this.#folder);
    const make = this.database.batch.bind(this.database) as () => ReturnType<Database['batch']>;
    let left = writes;
    this.database.batch = (() => {
      const batch = make();
      const write = batch.write.bind(batch);
      batch.write = async (options?: object) => {
        if ((left -= 1) < 0) throw new Error('killed');
        return write(options ?? {});
      };
      return batch;
    }) as unknown as Database['batch'];
  }

  get former(): FormerNetworks {
    const known = { members: async (key: string) => (await Known.open(this.database)).members(key) };
    return new FormerNetworks({ database: this.database, clock: systemClock, known, self: () => ME });
  }

  async store(key: string): Promise<OperationStore> {
    return new OperationStore(this.database, await stateOf(this.database, key));
  }

  /** What machines write under a key, one after the other. */
  async write(
    key: string,
    network: NetworkId | null,
    ...said: readonly (readonly [PeerId, readonly Change[]])[]
  ): Promise<void> {
    const store = await this.store(key);
    const { digest, lamport } = await store.load();
    if (network)
      await store.commit({
        puts: [],
        superseded: [],
        heads: [],
        digest: digest ?? new Uint8Array(32),
        lamport,
        network,
      });
    for (const [self, changes] of said) {
      const replica = await Replica.open(replicaOptions(self, await this.store(key)));
      await replica.write(changes);
      await replica.close();
    }
  }

  async held(key: string): Promise<readonly Operation[]> {
    const store = await this.store(key);
    await store.look();
    const all: Operation[] = [];
    for await (const some of store.registers('')) all.push(...some);
    return all;
  }

  async look(key: string) {
    const store = await this.store(key);
    const { network, united, vectors } = await store.load();
    return { network, united: new Set(united), origins: [...vectors.keys()].sort() };
  }
}

const said = (operations: readonly Operation[]): string[] =>
  operations
    .map(({ origin, key, lamport, value }) => `${origin[0]} ${key} ${lamport} ${value ? 'is' : 'is not'}`)
    .sort();

t.test('a network that gets another key takes everything along, at no cost and once', async (t) => {
  const disk = await Disk.make(t);
  await disk.write(
    OPEN,
    HOUSE,
    [ANN, [NORA_PROFILE, playlist(), star()]],
    [ME, holdings(3)],
    [BEN, [star(SONG, false)]],
  );
  const before = await disk.held(OPEN);
  const written: string[] = [];
  for (let i = 0; i < 2; i++) {
    const made = await disk.former.merge({ from: OPEN, to: CLOSED }, KEYS);
    written.push(`${made.playlists} ${made.people}`);
    t.same(await disk.held(CLOSED), before);
    t.same([(await disk.look(CLOSED)).network, (await disk.look(OPEN)).network], [HOUSE, null]);
    t.same(await disk.held(OPEN), []);
  }
  t.same(written, ['1 1', '0 0'], 'and says once what it was');
  t.same(
    (await keysWithState(disk.database)).filter((key) => key !== OPEN),
    [CLOSED],
  );
  await disk.former.merge({ from: CLOSED, to: OPEN }, KEYS);
  t.same([await disk.held(OPEN), await disk.held(CLOSED)], [before, []], 'and there is a way back');
});

for (const [from, to] of [
  [OPEN, CLOSED],
  [CLOSED, OPEN],
] as const) {
  t.test(
    `two networks become one wherever a kill ends it, also where the ${from === OPEN ? 'greater' : 'smaller'} one takes in the other, and a deletion in one holds for both`,
    (t) => killed(t, { from, to }),
  );
}

async function killed(t: Test, { from, to }: Move): Promise<void> {
  const MANY = 2_500; // more than is merged in memory
  const fill = async (disk: Disk): Promise<void> => {
    await disk.write(OPEN, HOUSE, [ANN, [NORA_PROFILE, playlist(), star()]], [BEN, holdings(MANY)]);
    // it was closed while this machine was off, and somebody deleted the playlist there
    await disk.write(
      CLOSED,
      HOUSE,
      [ANN, [NORA_PROFILE]],
      [ME, holdings(MANY + 1)],
      [CAT, [{ key: GONE_PLAYLIST_KEY.of({ playlist: LIST }), value: GONE }, ...holdings(100)]],
    );
  };
  const whole = await Disk.make(t);
  await fill(whole);
  const before = new Set([...said(await whole.held(OPEN)), ...said(await whole.held(CLOSED))]);
  await whole.former.merge({ from, to }, KEYS);
  const wanted = said(await whole.held(to));
  t.same(wanted, [...before].sort(), 'all of both');
  let kills = 0;
  for (let writes = 0; ; writes++) {
    const disk = await Disk.make(t);
    await fill(disk);
    await disk.open({ writes });
    const ended = await disk.former.merge({ from, to }, KEYS).then(
      () => true,
      () => false,
    );
    await disk.open();
    await disk.former.merge({ from, to }, KEYS);
    const held = await disk.held(to);
    t.same(said(held), wanted, `killed at write ${writes}`);
    const { network, digest } = await (await disk.store(to)).load();
    t.same([network, hex(digest as Uint8Array), await disk.held(from)], [HOUSE, hex(digestOf(held)), []]);
    if (ended) break;
    kills += 1;
  }
  t.ok(kills > 3, `${kills} kills`);
}

t.test(
  'networks that began apart go by both ids when they are made one, so that machines of either know each other',
  async (t) => {
    const disk = await Disk.make(t);
    await disk.write(OPEN, HOUSE, [ANN, [star()]], [ME, holdings(3)]);
    await disk.write(CLOSED, OTHER, [ANN, [star('9'.repeat(32))]]);
    await disk.former.merge({ from: OPEN, to: CLOSED }, KEYS);
    const { network, united, origins } = await disk.look(CLOSED);
    t.ok(network === HOUSE || network === OTHER);
    t.same([united, origins], [new Set([HOUSE, OTHER]), [ME, ANN]]);
  },
);

t.test(
  "what people made in another house's network is copied with its origins and times, once, and stays there too",
  async (t) => {
    const disk = await Disk.make(t);
    const play: Change = {
      key: PLAY_KEY.of({ profile, song: SONG, play: '7'.repeat(16) as never }),
      value: encodePlay({ at: 1, listenedMs: 9 }),
    };
    await disk.write(
      OPEN,
      OTHER,
      [ANN, [NORA_PROFILE, playlist(), star(), play]],
      [BEN, [...holdings(3), star(SONG, false), { key: COPIES_SETTING, value: COPIES.encode({ machines: 5 }) }]],
    );
    await disk.write(CLOSED, HOUSE, [CAT, [...holdings(2)]]);
    const there = await disk.held(OPEN);
    const made = await disk.former.copy({ from: OPEN, to: CLOSED });
    t.same(made, { playlists: 1, stars: 0, ratings: 0, corrections: 0, plays: 1, people: 1 });
    const isMade = ({ key }: Operation): boolean => !key.startsWith('holding/') && !key.startsWith('setting/');
    t.same(said((await disk.held(CLOSED)).filter(isMade)), said(there.filter(isMade)));
    t.same(
      (await disk.held(CLOSED)).filter((operation) => !isMade(operation)).map(({ origin }) => origin),
      [CAT, CAT],
      'no machine and no setting came along',
    );
    t.same((await disk.look(CLOSED)).united, new Set(), 'and the two are not one');
    t.same(await disk.held(OPEN), there);
    const { origins } = await disk.look(CLOSED);
    t.equal(await disk.former.copy({ from: OPEN, to: CLOSED }), undefined);
    t.same((await disk.look(CLOSED)).origins, origins);
  },
);

t.test("every machine's records of deleted files follow the user data, and its other holdings do not", async (t) => {
  const file = `holding/${SONG}/${SONG}`;
  const holding = (key: string): Change => ({ key, value: Buffer.from('song') });
  const account: Change = { key: 'account/1234567890abcdef', value: Buffer.from('Anna') };
  const ways: Record<string, (disk: Disk) => Promise<unknown>> = {
    copied: (disk) => disk.former.copy({ from: CLOSED, to: OPEN }),
    'merged without accounts': (disk) => disk.former.merge({ from: CLOSED, to: OPEN }, KEYS),
    'given another network id': async (disk) => {
      const replica = await Replica.open(replicaOptions(ME, await disk.store(CLOSED)));
      await replica.enter(OTHER);
      await replica.close();
    },
  };
  for (const [way, move] of Object.entries(ways)) {
    const disk = await Disk.make(t);
    const keepsKey = way === 'given another network id';
    const ofAnn = [holding(`${file}/gone`), holding(`${file}/1`), ...(keepsKey ? [] : [account, star()])];
    await disk.write(CLOSED, HOUSE, [ANN, ofAnn], [ME, [holding(`${file}/2/gone`), holding(file)]]);
    await move(disk);
    const held = (await disk.held(keepsKey ? CLOSED : OPEN)).filter(({ key }) => key.startsWith(file));
    t.same(
      held.map(({ origin, key }) => [origin, key]),
      [
        [ME, `${file}/2/gone`],
        [ANN, `${file}/gone`],
      ],
      way,
    );
  }
});

t.test('accounts are found again if the house was opened before it had an id', async (t) => {
  const disk = await Disk.make(t);
  const closedAgain = '0c0c0c0c';
  await disk.write(CLOSED, null, [ME, [{ key: 'account/1234567890abcdef', value: Buffer.from('Anna') }, star()]]);
  await disk.former.merge({ from: CLOSED, to: OPEN }, KEYS);
  await disk.former.merge({ from: OPEN, to: closedAgain }, KEYS);
  t.strictSame(await disk.former.ofOneNetwork(closedAgain), [{ move: { from: CLOSED, to: closedAgain }, atRisk: [] }]);
});

t.test('private data is held back from a computer that joined the open house but wrote nothing', async (t) => {
  const disk = await Disk.make(t);
  const closedAgain = '0c0c0c0c';
  const account = { key: 'account/1234567890abcdef', value: Buffer.from('Anna') };
  const value = encodeChoice(undefined, { self: ME, scale: SWITCH_SCALE, setting: true });
  await disk.write(CLOSED, HOUSE, [
    ME,
    [account, NORA_PROFILE, star(), { key: `privacy/${profilePart(profile)}`, value }],
  ]);
  await disk.former.merge({ from: CLOSED, to: OPEN }, KEYS);
  const atRisk = async () => (await disk.former.ofOneNetwork(closedAgain, OPEN)).flatMap((state) => state.atRisk);
  await disk.former.merge({ from: OPEN, to: closedAgain }, KEYS);
  t.strictSame(await atRisk(), []);
  await (await Known.open(disk.database)).rememberMembers(OPEN, [BEN]);
  t.strictSame(await atRisk(), ['Nora']);
});

t.test('accounts cross no border of an open network, and what crosses claims nothing of them', async (t) => {
  const account: Change = { key: 'account/1234567890abcdef', value: Buffer.from('Anna') };
  const hash: Change = { key: 'password/1234567890abcdef', value: Buffer.from('a hash') };
  const disk = await Disk.make(t);
  await disk.write(CLOSED, HOUSE, [ANN, [playlist(), account, hash, star()]], [ME, [star(SONG, false)]]);
  const closed = await disk.held(CLOSED);
  const isMade = ({ key }: Operation): boolean => !key.startsWith('account/') && !key.startsWith('password/');
  for (let i = 0; i < 2; i++) {
    t.match(await disk.former.merge({ from: CLOSED, to: OPEN }, KEYS), { playlists: 1 });
    t.same(said(await disk.held(OPEN)), said(closed.filter(isMade)));
    t.same([(await disk.look(OPEN)).network, await disk.held(CLOSED)], [HOUSE, closed]);
    t.equal(await disk.former.accounts(CLOSED), 1);
  }
  const [first] = closed as [Operation];
  t.notOk((await (await disk.store(OPEN)).load()).vectors.get(ANN)?.has(first.epoch), 'so they can come later');

  // a neighbour makes an account in the open network, and waits for the house to close it
  await disk.write(OPEN, null, [BEN, [{ key: 'account/fedcba0987654321', value: Buffer.from('Ben') }]]);
  await disk.former.merge({ from: OPEN, to: CLOSED }, KEYS);
  t.same(said(await disk.held(CLOSED)), said(closed));
  t.same(await disk.held(OPEN), []);
});

t.test('versions before left networks of this house behind, and of others', async (t) => {
  const FRIENDS = '0c0c0c0c';
  const cases = [
    { says: 'a house that was closed, and others followed', there: [ME, ANN], here: [ME, ANN, BEN], ours: true },
    { says: 'a house that was closed a moment ago', there: [ME, ANN], here: [ME], ours: true },
    {
      says: "the open network of one's own house, from a friend's closed one",
      there: [ME, ANN],
      here: [ME, BEN],
      ours: false,
    },
    {
      says: 'an older key of the same closed house',
      from: FRIENDS,
      there: [ME, ANN],
      here: [ME, ANN, BEN],
      ours: true,
    },
    {
      says: "a friend's closed network, that two machines of this house visited",
      from: FRIENDS,
      there: [ME, ANN, CAT],
      here: [ME, ANN],
      ours: false,
    },
    {
      says: "a friend's closed network, from one's own in which nobody else is",
      from: FRIENDS,
      there: [ME, CAT],
      here: [ME],
      ours: false,
    },
  ];
  for (const { says, from = OPEN, there, here, ours } of cases) {
    const disk = await Disk.make(t);
    await disk.write(from, OTHER, ...there.map((self) => [self, holdings(1)] as const));
    await disk.write(CLOSED, HOUSE, ...here.map((self) => [self, holdings(1)] as const));
    t.same(
      await leftUnderFormerKeys(disk.former, { here: CLOSED, open: OPEN }),
      ours ? [{ from, to: CLOSED }] : [],
      says,
    );
    t.same(
      await leftUnderFormerKeys(disk.former, { here: OPEN, open: OPEN }),
      [],
      'into an open network nothing goes by itself',
    );
  }
});

t.test('networks are one by any id that they have in common', async (t) => {
  const disk = await Disk.make(t);
  await disk.write(OPEN, HOUSE, [ANN, [star()]]);
  await disk.write(CLOSED, OTHER, [ME, holdings(1)]);
  t.same(await disk.former.ofOneNetwork(CLOSED), []);
  t.ok(await disk.former.wereIn(HOUSE, { open: [CLOSED], machines: [ME, ANN] }));
  t.notOk(await disk.former.wereIn(HOUSE, { open: [CLOSED], machines: [ME, BEN] }), 'somebody else was never there');
  t.notOk(await disk.former.wereIn(OTHER, { open: [CLOSED], machines: [ME] }));
  await disk.write(CLOSED, null, [
    ANN,
    [
      { key: `unite/${HOUSE}`, value: GONE },
      { key: `unite/${OTHER}`, value: GONE },
    ],
  ]);
  t.same(await disk.former.ofOneNetwork(CLOSED), [{ move: { from: OPEN, to: CLOSED }, atRisk: [] }]);
  t.same(await disk.former.ofOneNetwork(randomId().slice(0, 8)), [], 'a new key has none');
});
