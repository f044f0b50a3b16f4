import * as fc from 'fast-check';
import t from 'tap';
import { FFMPEG_WAIT_MS_MAX } from '../../../lib/limits.ts';
import {
  type Demand,
  HELD_MS_MAX,
  IDLE_MS,
  LEAD_MS,
  type Run,
  schedule,
} from '../../../peer/streaming/ffmpeg/schedule.ts';
import { Turns } from '../../../peer/streaming/ffmpeg/turns.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

type NamedRun = Run & { readonly name: string };

const ONE_CORE = { cores: 1, processes: 12 };
const AHEAD = { hasProcess: true, dryAt: 2 * LEAD_MS };

/** By default, a listener with a player of their own who has been waiting to start since time 0. */
const run = (name: string, { client = name, kind = 'stream', ...rest }: Partial<Run & Demand> = {}): NamedRun => ({
  name,
  demands: [{ client, kind }],
  hasProcess: false,
  dryAt: undefined,
  isHeld: true,
  since: 0,
  ...rest,
});

const released = (runs: readonly NamedRun[], now = 0, capacity = ONE_CORE): string[] =>
  schedule(runs, capacity, now).released.map(({ name }) => name);

t.test('starts go first, then prefetches, listeners who are ahead, downloads and the cache', async (t) => {
  const runs = [
    run('cache', { ...AHEAD, demands: [] }),
    run('download', { kind: 'download', client: 'start' }),
    run('far ahead', { ...AHEAD, dryAt: 600_000 }),
    run('ahead', AHEAD),
    run('prefetch', { ...AHEAD, client: 'ahead' }),
    run('file', { kind: 'file' }),
    run('start of a prefetch', { client: 'far ahead' }),
    run('start'),
  ];
  t.same(released(runs), ['start']);
  t.same(released(runs, 0, { cores: 8, processes: 12 }), [
    'start',
    'start of a prefetch',
    'file',
    'ahead',
    'far ahead',
    'prefetch',
    'download',
    'cache',
  ]);
});

t.test('a start does not wait for a less urgent run to give up its core', async (t) => {
  t.same(released([run('ahead', { ...AHEAD, isHeld: false }), run('start')]), ['start']);
});

t.test('a run that is waiting for its input or its player leaves its core to others', async (t) => {
  const runs = [run('ahead', { ...AHEAD, isHeld: false }), run('download', { kind: 'download' })];
  t.same(released(runs, IDLE_MS - 1), []);
  t.same(released(runs, IDLE_MS), ['download']);
});

t.test('a download is never held for so long that its client gives up', async (t) => {
  const runs = [run('ahead', { ...AHEAD, since: HELD_MS_MAX - 1 }), run('download', { kind: 'download' })];
  t.same(released(runs, HELD_MS_MAX - 1), ['ahead']);
  t.same(released(runs, HELD_MS_MAX), ['ahead', 'download']);
});

t.test('a download ranks as a start once a listener asks for the same song', async (t) => {
  const demands: Demand[] = [
    { client: 'anna', kind: 'download' },
    { client: 'ben', kind: 'stream' },
  ];
  t.same(released([run('ahead', AHEAD), run('shared', { demands })]), ['shared']);
});

t.test('an app that asks for many songs at once leaves processes for other listeners', async (t) => {
  const album = Array.from({ length: 20 }, (_, index) => run(`track ${index}`, { client: 'app' }));
  const names = released([...album, run('anna')], HELD_MS_MAX);
  t.same(names.slice(0, 3), ['track 0', 'anna', 'track 1']);
  t.equal(names.length, 2 + ONE_CORE.processes / 2);
});

t.test('whatever else runs, a listener who is running low continues and the process limit holds', async (t) => {
  const other = fc.record({
    client: fc.constantFrom('anna', 'ben', 'carla', 'dan', 'eva'),
    kind: fc.constantFrom('stream', 'file', 'download'),
    hasProcess: fc.boolean(),
    isHeld: fc.boolean(),
    dryAt: fc.integer({ min: -LEAD_MS, max: 3 * LEAD_MS }),
    since: fc.integer({ min: -2 * HELD_MS_MAX, max: 0 }),
  });
  const property = fc.property(fc.array(other, { maxLength: 10 }), fc.nat(3), (others, freeProcesses) => {
    const runs = others.map((each) =>
      run('other', each.hasProcess ? each : { ...each, isHeld: true, dryAt: undefined }),
    );
    const low = run('low', { hasProcess: true, dryAt: LEAD_MS - 1 });
    const processes = 1 + runs.filter(({ hasProcess }) => hasProcess).length + freeProcesses;
    const { released } = schedule([...runs, low], { cores: 1, processes }, 0);
    return released.includes(low) && released.filter(({ hasProcess }) => !hasProcess).length <= freeProcesses;
  });
  await t.resolves(fc.assert(property, { seed: 82, numRuns: 500 }));
});

t.test('without a free process, a listener is refused after a while and a download keeps waiting', async (t) => {
  const clock = new ManualClock();
  const turns = new Turns({ cores: 1, processes: 1 }, clock);
  const paused = turns.join([{ client: 'anna', kind: 'stream' }]);
  await paused.wait();
  const download = turns.join([{ client: 'ben', kind: 'download' }]).wait();
  const refused = t.rejects(turns.join([{ client: 'carla', kind: 'stream' }]).wait(), { code: 'BUSY' });
  await clock.advance(FFMPEG_WAIT_MS_MAX);
  await refused;
  paused.end();
  await t.resolves(download);
});
