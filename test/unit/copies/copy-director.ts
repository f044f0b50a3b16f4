// The holder of the role `music` with machines that are made up: whom it asks for what, and by which token.
import assert from 'node:assert/strict';
import t, { type Test } from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { type FileId, idToBytes, type PayloadId, type PeerId, randomId, type SongId } from '../../../lib/ids.ts';
import type { FencingToken } from '../../../lib/protocol/roles.ts';
import { type FileDescription, holdingKey } from '../../../lib/music/song.ts';
import { Director } from '../../../peer/copies/director.ts';
import { holdersKey } from '../../../peer/copies/planning/lacking-songs.ts';
import { COPIES_QUEUED_MAX, PLACED_SONGS_MAX } from '../../../lib/limits.ts';
import { COPY_METHOD, type CopyRequest, decodeRoom, encodeRefused, encodeRoom, parseCopyParams, type Refused, type Room, ROOM_METHOD } from '../../../peer/copies/messages.ts';
import { LATE_MS, REST_MS_MIN, SOON_MS as ROUND_MS } from '../../../peer/copies/rounds.ts';
import { service } from '../../../peer/services/music.ts';
import { mergeSong, type Song } from '../../../storage/library/song-view.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { describeFile } from '../../fixtures/description.ts';

const [SELF, ANN, BEN, CAT] = ['1', 'a', 'b', 'c'].map((digit) => digit.repeat(32)) as [PeerId, PeerId, PeerId, PeerId];
const MB = 1_000_000;

interface Machine {
  room: Room;
  /** What it was asked to fetch. */
  readonly asked: CopyRequest[];
  refuses: boolean;
  /** So many times it does not answer, or has not heard of the songs yet. */
  fails: number;
  forgets: number;
  /** It never says what room it has. */
  deaf: boolean;
}

interface World {
  readonly machines: Map<PeerId, Machine>;
  readonly songs: Map<SongId, Song>;
  readonly director: Director;
  /** Advances the clock, and waits for the rounds that became due. */
  pass(ms: number): Promise<void>;
  readonly leaving: Set<PeerId>;
  readonly distant: Set<PeerId>;
  readonly otherSubnet: Set<PeerId>;
  readonly plays: Map<SongId, number>;
  /** Gone for less than the grace. */
  readonly away: Set<PeerId>;
  token: FencingToken | undefined;
  /** At rest the role is kept, but has no lease. */
  isResting: boolean;
  wanted: number;
  rounds: number;
  /** The number of songs that were read from the library. */
  read: number;
  /** A song that these machines have files of. */
  song(...owners: readonly PeerId[]): Song;
  large(bytes: number, ...owners: readonly PeerId[]): Song;
  /** Songs that a machine was asked for, in order. */
  given(peer: PeerId): SongId[];
}

/** As a machine says it that nobody leaves. */
const roomOf = (some: Partial<Room> = {}): Room => ({ roomBytes: 100 * MB, uptimeMs: 60_000, payloads: [], busy: false, slots: COPIES_QUEUED_MAX, scanning: false, log: undefined, missing: false, space: { spareBytes: 0, favouriteBytes: some.roomBytes ?? 100 * MB, limitBytes: 0, diskFreeBytes: 0 }, ...some });

const machine = (roomBytes: number = 100 * MB): Machine => ({ room: roomOf({ roomBytes }), asked: [], refuses: false, fails: 0, forgets: 0, deaf: false });

function world(t: Test, others: readonly PeerId[] = [ANN, BEN, CAT]): World {
  const machines = new Map([SELF, ...others].map((peer) => [peer, machine()]));
  const take = (peer: PeerId, request: CopyRequest): Refused => {
    const it = machines.get(peer) as Machine;
    it.asked.push(request);
    if (it.fails-- > 0) throw new PeerError('TIMED_OUT', 'nothing was heard');
    const places = request.songs.map((_, place) => place);
    if (it.forgets-- > 0) return { unknown: places, refused: [] };
    if (it.refuses) return { unknown: [], refused: places };
    const payloads = request.songs.map(({ song }) => (songs.get(song) as Song).files[0].description.payload);
    it.room = { ...it.room, payloads: [...it.room.payloads, ...payloads] };
    return { unknown: [], refused: [] };
  };
  const songs = new Map<SongId, Song>();
  const [clock, background] = [new ManualClock(), new BackgroundControl()];
  const library = {
    get holderCounts() {
      return [...new Map([...songs.values()].map((song) => [holdersKey(song), [song]])).values()];
    },
    *encodings(isWanted: (holders: Song) => boolean) {
      for (const song of songs.values()) if (isWanted(song)) yield this.filesOf({ holders: song });
    },
    entry: (id: SongId) => ({ exists: songs.has(id), holders: songs.get(id) }),
    filesOf({ holders }: { readonly holders: Song }) {
      it.read += 1;
      return holders;
    },
  };
  const director = new Director({
    self: SELF,
    clock,
    background,
    catalog: {
      complete: async () => void (it.rounds += 1),
      library: async () => library as never,
    },
    isOnOtherSubnet: (peer) => it.otherSubnet.has(peer),
    machines: {
      awaitsFolders: () => false,
      isExpected: (peer) => !it.leaving.has(peer) && (machines.has(peer) || it.away.has(peer)),
      isDistant: (peer) => it.distant.has(peer),
      leaves: (peer) => it.leaving.has(peer),
      lives: (peer) => machines.has(peer),
    },
    living: () => others.filter((peer) => machines.has(peer)),
    wanted: () => it.wanted,
    plays: () => it.plays,
    room: async () => (machines.get(SELF) as Machine).room,
    copy: async (request) => take(SELF, request),
    ask: async (peer, method, params) => {
      const asked = machines.get(peer) as Machine;
      if (asked.deaf) throw new PeerError('TIMED_OUT', 'nothing was heard');
      if (method === ROOM_METHOD) return encodeRoom(asked.room);
      t.equal(method, COPY_METHOD);
      return encodeRefused(take(peer, parseCopyParams(params)));
    },
    place: async (params) => service.handle('place', params),
    keepsRole: () => it.token !== undefined,
    lease: async () => {
      it.isResting = false;
      return it.token !== undefined;
    },
    token: () => (it.isResting ? undefined : it.token),
    trouble: (error) => t.fail(String(error)),
  });
  const it: World = {
    machines,
    songs,
    director,
    pass: (ms) => clock.advance(ms).then(() => background.idle()),
    leaving: new Set(),
    distant: new Set(),
    otherSubnet: new Set(),
    plays: new Map(),
    away: new Set(),
    token: { term: 3, coordinator: ANN, number: 7 },
    isResting: false,
    wanted: 2,
    rounds: 0,
    read: 0,
    song: (...owners) => it.large(100, ...owners),
    large(bytes, ...owners) {
      const description = { ...describeFile(), payloadBytes: bytes - 20 };
      const song = mergeSong(description.song, owners.map((origin) => ({ origin, description })), { self: SELF, copies: new Map() }) as Song;
      songs.set(song.id, song);
      director.refresh([{ key: holdingKey(song.id, description.file) }]);
      return song;
    },
    given: (peer) => (machines.get(peer) as Machine).asked.flatMap((request) => request.songs.map(({ song }) => song)),
  };
  t.teardown(() => director.stop());
  return it;
}

const look = async (it: World): Promise<void> => {
  const { rounds } = it;
  it.director.held();
  it.director.changed();
  await it.pass(REST_MS_MIN);
  assert.equal(it.rounds, rounds + 1, 'songs were looked at');
};

const allGiven = (it: World): SongId[] => [...it.machines.keys()].flatMap((peer) => it.given(peer));

t.test('a resting house is only woken when a song has to be copied', async (t) => {
  const it = world(t);
  it.isResting = true;
  it.song(BEN, CAT);
  await look(it);
  t.ok(it.isResting);
  t.ok(it.director.plans, "other subnets' holders still defer to this one");
  const lone = it.song(ANN);
  await look(it);
  t.notOk(it.isResting);
  t.same(allGiven(it), [lone.id]);
});

t.test('what one machine has is given to one other, by the token of the role, and what two have to nobody', async (t) => {
  const it = world(t);
  const [lone, safe, gone] = [it.song(ANN), it.song(BEN, CAT), it.song(randomId<PeerId>())];
  await look(it);
  t.same(allGiven(it), [lone.id]);
  t.same(it.given(ANN), [], 'not to whom it is from');
  const [request] = [...it.machines.values()].flatMap(({ asked }) => asked);
  t.same(request?.token, it.token);
  t.equal(request?.songs[0]?.file, lone.files[0].description.file);
  t.ok(safe && gone, 'what nobody has who is here cannot be copied');
});

t.test('the file whose tags are shown is copied, should its owner never return', async (t) => {
  const it = world(t);
  const { id } = it.song(ANN);
  const [bare, full] = ['1', '2'].map((digit) => describeFile({ song: id, file: digit.repeat(32) as FileId, artist: digit === '1' ? '' : 'Ann' })) as [FileDescription, FileDescription];
  it.songs.set(id, mergeSong(id, [bare, full].map((description) => ({ origin: ANN, description })), { self: SELF, copies: new Map() }) as Song);
  await look(it);
  const [request] = [...it.machines.values()].flatMap(({ asked }) => asked);
  t.equal(request?.songs[0]?.file, full.file);
});

t.test('what is under way already is not asked for again, by the next holder neither', async (t) => {
  const it = world(t);
  it.song(ANN);
  await look(it);
  t.equal(allGiven(it).length, 1);
  const next = world(t);
  for (const [peer, { room }] of it.machines) (next.machines.get(peer) as Machine).room = room;
  for (const [id, song] of it.songs) next.songs.set(id, song);
  await look(next);
  t.same(allGiven(next), []);
});

t.test('a machine that is gone for a moment still counts, and one that leaves does not; what it alone has goes first', async (t) => {
  const it = world(t, [ANN, BEN]);
  const away = randomId<PeerId>();
  it.away.add(away);
  const [restarts, played, last] = [it.song(ANN, away), it.song(ANN), it.song(BEN)];
  it.plays.set(played.id, 100);
  it.leaving.add(BEN);
  await look(it);
  t.notOk(allGiven(it).includes(restarts.id));
  t.same(it.given(SELF), [last.id, played.id], 'in this order');
  t.same(it.given(BEN), [], 'and nothing to whoever leaves');
});

t.test('a machine without room, or that is silent or refused, is passed over for another', async (t) => {
  const it = world(t);
  (it.machines.get(SELF) as Machine).room = roomOf({ roomBytes: 10 });
  (it.machines.get(BEN) as Machine).deaf = true;
  (it.machines.get(CAT) as Machine).refuses = true;
  const song = it.song(ANN);
  await look(it);
  t.same(it.given(CAT), [song.id]);
  (it.machines.get(SELF) as Machine).room = roomOf({ roomBytes: 100 * MB });
  await look(it);
  t.same([it.given(CAT), it.given(SELF), it.given(BEN)], [[song.id], [song.id], []]);
});

t.test('songs that nobody has room for keep no others waiting, and what leaves waits for no place in a queue', async (t) => {
  const it = world(t, [ANN, BEN]);
  (it.machines.get(SELF) as Machine).room = roomOf({ roomBytes: 90 * MB });
  (it.machines.get(BEN) as Machine).room = roomOf({ roomBytes: 0 });
  for (let i = 0; i < PLACED_SONGS_MAX + 100; i++) it.plays.set(it.large(100 * MB, ANN).id, 100);
  const small = it.song(ANN);
  await look(it);
  t.same(allGiven(it), [small.id]);
  const full = world(t, [ANN]);
  (full.machines.get(SELF) as Machine).room = roomOf({ roomBytes: 90 * MB, slots: 0 });
  const [, last] = [full.song(CAT), full.song(ANN)];
  full.leaving.add(ANN);
  await look(full);
  t.same(allGiven(full), [last.id]);
});

t.test('a machine that does not answer is no reason to look on and on, where nothing lacks', async (t) => {
  const it = world(t, [ANN]);
  it.song(SELF, ANN);
  (it.machines.get(ANN) as Machine).deaf = true;
  await look(it);
  const { rounds } = it;
  await it.pass(ROUND_MS + 500);
  t.equal(it.rounds, rounds);
});

t.test('who did not answer, or had not heard of a song yet, is asked again soon', async (t) => {
  const askAgain = async (what: 'fails' | 'forgets'): Promise<void> => {
    const it = world(t, [ANN]);
    it.song(SELF);
    (it.machines.get(ANN) as Machine)[what] = 1;
    await look(it);
    await it.pass(ROUND_MS);
    t.equal(it.given(ANN).length, 2, 'it is asked again');
    t.equal((it.machines.get(ANN) as Machine).room.payloads.length, 1, what);
  };
  await Promise.all([askAgain('fails'), askAgain('forgets')]);
});

t.test('as many machines fetch a song as are wanted, and for one none does', async (t) => {
  const it = world(t);
  it.wanted = 3;
  const song = it.song(ANN);
  await look(it);
  t.same(allGiven(it), [song.id, song.id]);
  const none = world(t);
  none.wanted = 1;
  none.song(ANN);
  await look(none);
  t.same(allGiven(none), []);
  none.leaving.add(ANN);
  await look(none);
  t.equal(allGiven(none).length, 1, 'but what leaves is fetched once');
});

t.test('without the role nobody is asked for anything', async (t) => {
  const it = world(t);
  it.song(ANN);
  it.token = undefined;
  it.director.held();
  await it.pass(LATE_MS);
  t.equal(it.rounds, 0);
  it.director.dropped();
  it.token = { term: 3, coordinator: ANN, number: 8 };
  it.director.changed();
  await it.pass(LATE_MS + REST_MS_MIN);
  t.equal(it.rounds, 0);
});

t.test('the service refuses what is no page of songs', async (t) => {
  for (const params of [null, [], [2, [[1, 2]], []], [2, [], [[1, 2, 3]]], ['2', [], []]]) t.throws(() => service.handle('place', params), { code: 'BAD_MESSAGE' });
  t.throws(() => service.handle('move', null), { code: 'UNSUPPORTED' });
  t.same(service.handle('place', [2, [[100, 1, 1]], [[50, 0, 1, false, []]]]), [[0, 0]]);
});

t.test('what machines say to each other about copies is what the other reads, and nothing else is read', async (t) => {
  const token = { term: 5, coordinator: BEN, number: 9 };
  t.throws(() => parseCopyParams([5, idToBytes(BEN), 9]), { code: 'BAD_MESSAGE' });
  t.throws(() => parseCopyParams([5, idToBytes(BEN), 9, [[new Uint8Array(3), new Uint8Array(16)]]]), { code: 'BAD_MESSAGE' });
  t.same(parseCopyParams([5, idToBytes(BEN), 9, [], 'newer']), { token, songs: [] });
  const payloads = Array.from({ length: 2_000 }, () => randomId<PayloadId>());
  const [, , told] = encodeRoom(roomOf({ uptimeMs: 1.5, payloads })) as [number, number, unknown[]];
  t.equal(told.length, 1_024);
  const log = new Uint8Array(16).fill(7);
  for (const room of [roomOf(), roomOf({ busy: true, slots: 3, scanning: true, log, missing: true }), roomOf({ missing: undefined })]) t.same(decodeRoom(encodeRoom(room)), room);
  const room = encodeRoom(roomOf()) as unknown[];
  for (const wrong of [room.slice(0, 3), room.with(4, -1), room.with(6, new Uint8Array(15))]) t.throws(() => decodeRoom(wrong), { code: 'BAD_FRAME' });
});

t.test('copies stay within a LAN, and a copy on a laptop that is away is replaced', async (t) => {
  const it = world(t);
  it.distant.add(BEN).add(CAT);
  const [ours, travelled] = [it.song(ANN), it.song(ANN)];
  const played = it.song(BEN);
  it.song(BEN);
  const copiedBy = (song: Song, peer: PeerId): void => {
    const [file] = song.files;
    const files: Song['files'] = [{ ...file, providers: [...file.providers, peer] }];
    it.songs.set(song.id, { ...song, copiers: [peer], files, shown: files[0] });
  };
  copiedBy(travelled, CAT);
  copiedBy(played, ANN);
  it.wanted = 3;
  await look(it);
  t.same(it.given(SELF).toSorted(), [ours.id, travelled.id].toSorted());
  t.same([ANN, BEN, CAT].flatMap(it.given), [], "the other home's songs are left alone, even one that was played here");
});

t.test(
  'a distant computer that leaves is relieved once, and only if it is alone on its LAN',
  async (t) => {
    const it = world(t);
    it.distant.add(BEN).add(CAT);
    it.leaving.add(BEN).add(CAT);
    (it.machines.get(BEN) as Machine).room = roomOf({ isAlone: true });
    const stranded = it.song(BEN);
    it.song(CAT);
    await look(it);
    t.same(allGiven(it), [stranded.id]);
  },
);

t.test('of the holders on the subnets of one home, only the one with the smallest id plans copies', async (t) => {
  for (const [digit, songs] of [['0', 0], ['f', 1]] as const) {
    const other = digit.repeat(32) as PeerId;
    const it = world(t, [other]);
    it.otherSubnet.add(other);
    (it.machines.get(other) as Machine).room = roomOf({ plans: true });
    it.song(SELF);
    it.director.held();
    await it.pass(2_000);
    t.same([it.given(other).length, it.director.plans], [songs, songs > 0]);
  }
});

/** A computer finishes its queue, and asks for more. @returns the songs that it gets, without any time passing */
async function refill(it: World, peer: PeerId, room: Partial<Room> = {}): Promise<SongId[]> {
  const given = it.given(peer);
  for (const song of given.flatMap((id) => it.songs.get(id) ?? [])) it.songs.set(song.id, { ...song, copiers: [peer] });
  (it.machines.get(peer) as Machine).room = roomOf(room);
  it.director.low();
  await it.pass(0);
  return it.given(peer).slice(given.length);
}

const manySongs = (it: World, count: number, bytes = 100): SongId[] =>
  Array.from({ length: count }, () => it.large(bytes, SELF).id);

t.test('copying a library reads each song a few times, however many rounds it takes', async (t) => {
  const it = world(t, [ANN]);
  manySongs(it, 1_000, 200 * MB);
  const songs = manySongs(it, 3_000);
  await look(it);
  while ((await refill(it, ANN)).length > 0);
  t.equal(it.given(ANN).join(), songs.join(), 'each song that fits is handed out once');
  t.ok(it.read <= 2 * it.songs.size, `${it.read} songs were read`);
});

t.test('in the middle of a pass, liked and leaving songs go first, and deleted ones are left out', async (t) => {
  const it = world(t, [ANN, BEN]);
  (it.machines.get(BEN) as Machine).room = roomOf({ roomBytes: 0 });
  (it.machines.get(SELF) as Machine).room = roomOf({ roomBytes: 0 });
  const songs = manySongs(it, 1_000);
  await look(it);
  const [deleted, next] = songs.slice(COPIES_QUEUED_MAX) as [SongId, SongId];
  const [liked, last] = [songs.at(-1) as SongId, it.song(BEN).id];
  it.songs.delete(deleted);
  it.plays.set(liked, 1);
  it.leaving.add(BEN);
  t.strictSame((await refill(it, ANN)).slice(0, 3), [last, liked, next]);
  while ((await refill(it, ANN)).length > 0);
  t.equal(it.given(ANN).sort().join(), [...it.songs.keys()].sort().join());
});

t.test('no song is skipped when a copier goes offline, or the role is away for a while', async (t) => {
  const it = world(t, [ANN, BEN]);
  const songs = manySongs(it, 1_000);
  await look(it);
  t.not(it.given(BEN).length, 0);
  it.machines.delete(BEN);
  it.director.dropped();
  t.strictSame(await refill(it, ANN), []);
  await look(it);
  while ((await refill(it, ANN)).length > 0);
  t.equal(it.given(ANN).sort().join(), songs.sort().join());
});

t.test('while the caches are full, a new song is the only one that is read', async (t) => {
  const it = world(t, [ANN]);
  manySongs(it, 1_000, 10_000);
  await look(it);
  const full = { roomBytes: 5_000 };
  t.strictSame(await refill(it, ANN, full), []);
  it.read = 0;
  it.large(9_000, SELF);
  t.strictSame([await refill(it, ANN, full), it.read], [[], 1]);
  const small = it.song(SELF).id;
  t.strictSame(await refill(it, ANN, full), [small], 'a song that fits is still found');
  t.equal((await refill(it, ANN)).length, COPIES_QUEUED_MAX, 'and so are the others once there is room');
});
