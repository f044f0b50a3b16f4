// The cost of remote control between two real peers on the loopback interface, next to the previous release: the bytes
// that a skip replicates, the time until a speaker obeys, and the effect of long queues on requests.
//   node build/bench/in-step/remote-control.js [bytes] [latency] [long]
//
// in-step.ts measures the latency between two browsers, up to the sound itself. This one stops at mpv.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { loadavg } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import type { QueuePageJson } from '../../lib/api/playback.ts';
import { PROGRAM } from '../../test/fixtures/command.ts';
import { Computer, mpvMissing, QUEUE_PATH } from '../../test/fixtures/computers.ts';
import { releasedMissing, releasedProgram, SECOND } from '../../test/fixtures/released.ts';
import { networkNamed } from '../../test/fixtures/whole-peer.ts';
import { quantile, summary } from '../figures.ts';

const ROUNDS = 20;
/** Time in which everything that follows from a press is over. */
const SETTLED_MS = 200;
const songSeconds = [120, 120, 120];

if (mpvMissing || releasedMissing()) {
  console.log(`Not measured: ${mpvMissing || releasedMissing()}.`);
  process.exit();
}
const OLD = releasedProgram(SECOND);
const parts = process.argv.length > 2 ? process.argv.slice(2) : ['bytes', 'latency', 'long'];

const teardowns: (() => unknown)[] = [];
async function stopAll(): Promise<void> {
  for (const teardown of teardowns.splice(0).reverse()) await teardown();
}

let networks = 0;
/** The first computer is the remote control, and the second one has the speaker. */
async function startPair(...programs: [string, string]) {
  const network = networkNamed(`remote-${(networks += 1)}`);
  const owner = { teardown: (teardown: () => unknown) => void teardowns.push(teardown) };
  const start = (i: 0 | 1): Promise<Computer> =>
    Computer.start(owner, { network, name: `computer-${i}`, program: programs[i], isSpeaker: i === 1, songSeconds });
  const [near, far] = await Promise.all([start(0), start(1)]);
  const [songs, speaker] = await Promise.all([near.songs(), near.speaker(), far.songs()]);
  const queueOf = (length: number): unknown[] => Array.from({ length }, (_, i) => songs[i % songs.length]);
  return { near, far, speaker, queueOf };
}

/** TCP payload that a peer has sent to other peers, including TLS. */
function bytesSent({ process: { pid, http } }: Computer): number {
  const sockets = execFileSync('ss', ['-tinpOH'], { encoding: 'utf8' }).split('\n');
  return sockets
    .filter((line) => line.includes(`pid=${pid},`) && !line.includes(`${new URL(http).host} `))
    .reduce((sum, line) => sum + Number(/bytes_sent:(\d+)/.exec(line)?.[1] ?? 0), 0);
}

async function measureBytes(name: string, ...programs: [string, string]): Promise<void> {
  const { near, far, queueOf } = await startPair(...programs);
  await near.update({ songs: queueOf(400), playing: true });
  await pause(2_000);
  const [sent, returned]: [number[], number[]] = [[], []];
  for (let index = 1; index <= ROUNDS; index += 1) {
    const before = [bytesSent(near), bytesSent(far)] as const;
    await near.update({ index, playing: true });
    await far.queueWhen('the skip arrives', (queue) => queue.index === index);
    await pause(SETTLED_MS);
    sent.push(bytesSent(near) - before[0]);
    returned.push(bytesSent(far) - before[1]);
  }
  console.log(`bytes per skip, ${name}: ${summary(sent, 0)}; in reply p50 ${quantile(returned, 0.5)}`);
  await stopAll();
}

async function measureLatency(): Promise<void> {
  const houses = [];
  for (const [name, program] of [
    ['current', PROGRAM],
    [SECOND, OLD],
  ] as const) {
    const { near, far, speaker, queueOf } = await startPair(program, program);
    await near.update({ songs: queueOf(400), playing: true, devices: [speaker] });
    houses.push({ name, near, speaker, mpv: await far.observeMpv() });
  }
  await pause(2_000);
  const times = new Map<string, number[]>();
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { name, near, speaker, mpv } of houses) {
      const measure = async (press: string, event: string, send: () => Promise<unknown>): Promise<void> => {
        const start = performance.now();
        const obeyed = once(mpv, event, { signal: AbortSignal.timeout(10_000) }).then(() => performance.now() - start);
        const [ms] = await Promise.all([obeyed, send()]);
        times.set(`${press}, ${name}`, [...(times.get(`${press}, ${name}`) ?? []), ms]);
        await pause(SETTLED_MS);
      };
      await measure('pause', 'pause', () => near.update({ playing: false }));
      await measure('resume', 'pause', () => near.update({ playing: true }));
      await measure('volume', 'volume', () => near.post(`/api/devices/${speaker}`, { volume: 30 + round }));
      await measure('seek', 'seek', () => near.update({ positionMs: round % 2 ? 10_000 : 60_000 }));
    }
  }
  for (const what of [...times.keys()].sort())
    console.log(`ms until mpv obeys, ${what}: ${summary(times.get(what) ?? [])}`);
  await stopAll();
}

async function measureLongQueues(): Promise<void> {
  const houses = [];
  for (const length of [20, 20_000]) {
    const { near, far, queueOf } = await startPair(PROGRAM, PROGRAM);
    for (let i = 1; i < 10; i += 1)
      await near.post(`/api/queues/Guest${i}/${'6'.repeat(32)}`, { songs: queueOf(length) });
    await near.update({ songs: queueOf(length), playing: true });
    await far.queueWhen('the queues arrive', (queue) => queue.playing && queue.length === length);
    houses.push({ length, near, list: [] as number[], skip: [] as number[] });
  }
  await pause(2_000);
  const time = async (work: () => Promise<unknown>): Promise<number> => {
    await pause(20);
    const start = performance.now();
    await work();
    return performance.now() - start;
  };
  for (let round = 1; round <= 3 * ROUNDS; round += 1) {
    for (const { length, near, list, skip } of houses) {
      // The end of the queue is the worst case for anything that searches it.
      const index = length - 3 - (round % 10);
      const { entries: [entry] = [] } = await near.get<QueuePageJson>(`${QUEUE_PATH}/entries?offset=${index}&limit=1`);
      skip.push(await time(() => near.update({ entry: entry?.id, song: entry?.song?.id, playing: true })));
      list.push(await time(() => near.get('/api/queues')));
    }
  }
  for (const { length, list, skip } of houses) {
    console.log(`ms for GET /api/queues, ten queues of ${length}: ${summary(list)}`);
    console.log(`ms for a skip, ten queues of ${length}: ${summary(skip)}`);
  }
}

try {
  if (parts.includes('bytes')) {
    await measureBytes('both current', PROGRAM, PROGRAM);
    await measureBytes(`current to ${SECOND}`, PROGRAM, OLD);
    await measureBytes(`both ${SECOND}`, OLD, OLD);
  }
  if (parts.includes('latency')) await measureLatency();
  if (parts.includes('long')) await measureLongQueues();
  console.log(`load average ${loadavg()[0]?.toFixed(1)}`);
} finally {
  await stopAll();
}
