// The clock that machines share, in virtual time: they agree without a master, whatever network and machines do.
import { EventEmitter } from 'node:events';
import { setImmediate as settled } from 'node:timers/promises';
import t from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { FollowingClock } from '../../../lib/clocks/following-clock.ts';
import { type PeerId, randomId } from '../../../lib/ids.ts';
import type { Pace } from '../../../lib/pace.ts';
import { type Random, seededRandom } from '../../../lib/random.ts';
import { systemClock } from '../../../lib/time.ts';
import { House } from '../../../peer/playback/house.ts';
import { HouseClock } from '../../../peer/playback/house-clock.ts';
import { SentBytes } from '../../../peer/sharing/sent-bytes.ts';
import { effort } from '../../fixtures/effort.ts';

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const WALL = 1_700_000_000_000;
/** A message takes 10 ms, and up to 10 ms more or less. */
const DELAY_MS_MAX = 20;
/** The extra delay of a message to another LAN. */
const TUNNEL_MS = 40;
/** Greatest error of a cheap clock. */
const DRIFT = 50e-6;

interface MachineOptions {
  /** Machines reach those in the same place. */
  readonly place?: string;
  /** True if it is on another LAN than the others. */
  readonly isAbroad?: boolean;
  /** Error of its wall clock. */
  readonly aheadMs?: number;
}

class Machine {
  readonly id = randomId<PeerId>();
  readonly isAbroad: boolean;
  readonly house: HouseClock;
  readonly members = new EventEmitter();
  place: string;
  /** Time that its monotonic clock missed. */
  sleptMs = 0;
  /** Error of its wall clock. */
  aheadMs: number;
  asked = 0;

  constructor(world: World, { place = 'house', aheadMs = 0, isAbroad = false }: MachineOptions) {
    const rate = 1 + (world.random() * 2 - 1) * DRIFT;
    this.place = place;
    this.aheadMs = aheadMs;
    this.isAbroad = isAbroad;
    this.house = new HouseClock({
      session: async () => ({
        members: {
          online: () => world.machines.filter((one) => one !== this && one.place === this.place).map(({ id }) => id),
          isDistant: (peer) => world.machines.some((one) => one.id === peer && one.isAbroad !== isAbroad),
          ask: (peer, method) => world.ask(this, peer, method),
        },
      }),
      clock: {
        now: () => world.now * rate - this.sleptMs,
        wall: () => WALL + world.now + this.aheadMs,
        after: (ms, ring) => world.after(ms, ring),
      },
    });
    this.house.subscribeTo(this.members);
    this.house.start();
  }
}

class World {
  readonly random: Random;
  readonly machines: Machine[] = [];
  readonly #due = new Set<{ readonly at: number; readonly run: () => void }>();
  now = 0;
  /** How long the next message takes on the LAN. */
  delayMs = (): number => this.random() * DELAY_MS_MAX;

  constructor(seed: number) {
    this.random = seededRandom(seed);
  }

  add(options: MachineOptions = {}): Machine {
    const machine = new Machine(this, options);
    this.machines.push(machine);
    return machine;
  }

  setPace(pace: Pace): void {
    for (const { members } of this.machines) members.emit('pace', pace);
  }

  after(ms: number, run: () => void): () => void {
    const one = { at: this.now + ms, run };
    this.#due.add(one);
    return () => this.#due.delete(one);
  }

  async ask(from: Machine, peer: PeerId, method: string): Promise<unknown> {
    const isFar = this.machines.some(({ id, isAbroad }) => id === peer && isAbroad !== from.isAbroad);
    const travel = (): Promise<void> =>
      new Promise((arrive) => this.after((isFar ? TUNNEL_MS : 0) + this.delayMs(), arrive));
    await travel();
    const to = this.machines.find(({ id, place }) => id === peer && place === from.place);
    if (to === undefined) throw new PeerError('CONNECTION_LOST', 'it left');
    to.asked += 1;
    const answer = await to.house
      .handlers()
      .get(method)
      ?.handler(null, {} as never);
    await travel();
    return answer?.kind === 'value' && answer.value;
  }

  async pass(ms: number): Promise<void> {
    const end = this.now + ms;
    for (;;) {
      await settled();
      const [next] = [...this.#due].sort((a, b) => a.at - b.at);
      if (next === undefined || next.at > end) break;
      this.#due.delete(next);
      this.now = next.at;
      next.run();
    }
    this.now = end;
  }

  /** Milliseconds between the earliest and the latest clock. */
  spread(machines: readonly Machine[] = this.machines): number {
    const times = machines.map(({ house }) => house.now());
    return Math.max(...times) - Math.min(...times);
  }

  /** Spreads while some time passes, the smallest first. */
  async spreads(ms: number): Promise<readonly number[]> {
    const seen: number[] = [];
    for (const end = this.now + ms; this.now < end; await this.pass(SECOND / 2)) seen.push(this.spread());
    return seen.sort((a, b) => a - b);
  }
}

const part = (sorted: readonly number[], share: number): number => sorted[Math.floor(sorted.length * share)] as number;

/** Five machines whose wall clocks differ, after they agreed. */
async function houseOf(world: World, { aheadMs = 0, ...options }: MachineOptions = {}): Promise<readonly Machine[]> {
  const errors = [0, 40, -70, 900, -30 * MINUTE];
  const machines = errors.map((errorMs) => world.add({ aheadMs: aheadMs + errorMs, ...options }));
  await world.pass(10 * SECOND);
  return machines;
}

t.test('five machines keep within 1 ms of each other, on a network with 10 ms of jitter', async (t) => {
  const all: number[] = [];
  for (const seed of effort({ short: [1], long: [1, 2, 3, 4] })) {
    const world = new World(seed);
    await houseOf(world);
    all.push(...(await world.spreads(5 * MINUTE)));
  }
  all.sort((a, b) => a - b);
  t.comment([0.5, 0.95, 0.99].map((share) => `${share * 100}%: ${part(all, share).toFixed(2)} ms`).join(', '));
  t.ok(part(all, 0.95) < 1);
});

t.test('a house keeps its pace while machines come with wrong clocks and leave', async (t) => {
  const world = new World(5);
  const house = await houseOf(world);
  const [first, second] = house as [Machine, Machine];
  const lead = first.house.now() - world.now;
  for (const aheadMs of [60 * MINUTE, -60 * MINUTE]) {
    const newcomer = world.add({ aheadMs });
    await world.pass(5 * SECOND);
    t.ok(world.spread([first, newcomer]) < 3, 'a newcomer has the time within seconds');
    second.place = 'elsewhere';
    for (let i = 0; i < 100; i += 1) {
      const before = first.house.now();
      await world.pass(SECOND);
      const passed = first.house.now() - before;
      if (Math.abs(passed - SECOND) > 2) t.fail(`${passed} ms in a second`);
    }
    second.place = 'house';
    t.ok(world.spread([first, newcomer]) < 1);
  }
  t.ok(Math.abs(first.house.now() - world.now - lead) < 50, 'the whole house drifts no more than its machines');
});

t.test('two houses that meet agree within seconds, and a machine that slept catches up', async (t) => {
  const world = new World(6);
  const here = await houseOf(world);
  const there = await houseOf(world, { place: 'next door', aheadMs: MINUTE });
  const one = here[0] as Machine;
  const other = there[0] as Machine;
  t.ok(world.spread([one, other]) > 50 * SECOND);
  const lead = other.house.now() - world.now;
  for (const machine of there) machine.place = 'house';
  await world.pass(15 * SECOND);
  t.ok(world.spread() < 3, `${world.spread()} ms`);
  t.ok(Math.abs(one.house.now() - world.now - lead) < 3, 'the latest time counts');
  one.sleptMs = MINUTE;
  await world.pass(15 * SECOND);
  t.ok(world.spread() < 3, `${world.spread()} ms`);
});

t.test('a laptop abroad is asked rarely, stays close without a jump at home, and catches up after sleep', async (t) => {
  const world = new World(7);
  const home = [world.add(), world.add()];
  const [first] = home as [Machine, Machine];
  const laptop = world.add({ isAbroad: true, aheadMs: MINUTE });
  await world.pass(5 * MINUTE);
  laptop.asked = 0;
  const minutes = 20;
  let greatestStepMs = 0;
  for (let i = 0; i < minutes * 12; i += 1) {
    const before = first.house.now();
    // On top of its own error, the laptop's clock gains 100 µs a second.
    laptop.sleptMs -= 0.5;
    await world.pass(5 * SECOND);
    greatestStepMs = Math.max(greatestStepMs, Math.abs(first.house.now() - before - 5 * SECOND));
  }
  t.ok(laptop.asked <= minutes * 6 * home.length, `it was asked ${laptop.asked} times`);
  t.ok(greatestStepMs < 5, `the home's clock moved by at most ${greatestStepMs} ms`);
  t.ok(world.spread() < TUNNEL_MS + DELAY_MS_MAX, `${world.spread()} ms apart`);
  t.ok(world.spread(home) < 3, `${world.spread(home)} ms apart at home`);
  laptop.sleptMs += MINUTE;
  await world.pass(15 * SECOND);
  t.ok(world.spread() < TUNNEL_MS + DELAY_MS_MAX, `${world.spread()} ms apart after sleep`);
});

t.test('a steady network takes few questions, and no accuracy is lost once it gets jittery', async (t) => {
  const world = new World(8);
  world.delayMs = () => 2 + world.random() * 0.4;
  const machines = [0, 40, -70].map((aheadMs) => world.add({ aheadMs }));
  const questionsPerComparison = async (): Promise<number> => {
    const [first] = machines as [Machine];
    first.asked = 0;
    const spreads = await world.spreads(MINUTE);
    t.ok(part(spreads, 0.95) < 1, `${part(spreads, 0.95)} ms apart`);
    // Each of the two others compares six times a minute.
    return first.asked / 12;
  };
  await world.pass(4 * MINUTE);
  t.ok((await questionsPerComparison()) < 3);
  world.delayMs = () => 2 + world.random() * DELAY_MS_MAX;
  t.ok((await questionsPerComparison()) > 18);
});

t.test('resting clocks rarely ask each other, and are in step a second after waking', async (t) => {
  const world = new World(9);
  const machines = [0, 40, -70].map((aheadMs) => world.add({ aheadMs }));
  const [first] = machines as [Machine];
  await world.pass(MINUTE);
  for (const minutes of [5, 10, 30, 120]) {
    world.setPace('resting');
    await world.pass(10 * SECOND);
    first.asked = 0;
    await world.pass(minutes * MINUTE);
    t.ok(first.asked <= minutes, `${first.asked} questions in ${minutes} minutes`);
    world.setPace('active');
    await world.pass(SECOND);
    t.ok(world.spread() < 2, `${world.spread()} ms apart on waking`);
    const spreads = await world.spreads(MINUTE);
    t.ok(part(spreads, 0.95) < 2, `${part(spreads, 0.95)} ms apart in the minute after`);
  }
});

t.test('a machine that slept catches up at once, when it wakes the house or its connections return', async (t) => {
  const world = new World(10);
  const [first] = await houseOf(world);
  const { members } = first as Machine;
  const catchesUp = async (event: () => void): Promise<void> => {
    (first as Machine).sleptMs += MINUTE;
    event();
    await world.pass(1.5 * SECOND);
    t.ok(world.spread() < 5, `${world.spread()} ms apart`);
  };
  await world.pass(5 * MINUTE);
  await catchesUp(() => members.emit('links'));
  await world.pass(5 * MINUTE);
  await catchesUp(() => members.emit('online'));

  world.setPace('resting');
  await world.pass(5 * MINUTE);
  await catchesUp(() => world.setPace('active'));

  world.setPace('resting');
  await world.pass(5 * MINUTE);
  members.emit('links');
  await world.pass(0);
  t.comment('the house wakes during a comparison');
  await catchesUp(() => world.setPace('active'));
});

t.test('a system clock that jumps moves nothing', async (t) => {
  let wall = WALL;
  const clock = { ...systemClock, now: () => 0, wall: () => wall };
  const house = new House({
    self: () => randomId<PeerId>(),
    session: () => Promise.reject(),
    sent: new SentBytes(),
    onDevices: () => undefined,
    clock,
  });
  const before = house.time.now();
  wall += 60 * MINUTE;
  const passed = house.time.now() - before;
  t.ok(before >= WALL && passed >= 0 && passed < MINUTE, `${passed} ms`);
});

t.test('comparisons that follow each other at once do not change the pace of a clock', async (t) => {
  let now = 0;
  const clock = new FollowingClock(() => now, 0);
  for (const ms of [2, 1]) {
    clock.follow(ms);
    now += 10;
  }
  now += 10 * SECOND;
  t.ok(Math.abs(clock.now() - now) < 2, `${clock.now() - now} ms`);
});
