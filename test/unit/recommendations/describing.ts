// Which machine describes which song, and when. Machines, files and the decoder are stand-ins; the order of work is
// real.
import { setTimeout as pause } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { contentId, type FileId, type PeerId, type SongId } from '../../../lib/ids.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Sound } from '../../../lib/music/audio-features.ts';
import type { SoundAnswer } from '../../../storage/sound/sound-reader.ts';
import type { Change } from '../../../peer/replication/transaction.ts';
import { AudioAnalysis, type AudioAnalysisOptions } from '../../../peer/recommendations/describing.ts';
import { IdleDetector } from '../../../peer/recommendations/idle.ts';
import { Sounds } from '../../../peer/recommendations/sounds.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';

const MACHINES = ['attic', 'kitchen', 'study'].map((name) => contentId<PeerId>(name));
const SONGS = Array.from({ length: 30 }, (_, i) => contentId<SongId>(`song ${i}`));

const soundOf = (song: SongId): Sound =>
  Int16Array.from({ length: 32 }, (_, i) => Number.parseInt(song.slice(i % 30, (i % 30) + 2), 16));

interface House {
  /** Machines that are on. */
  readonly here: Set<PeerId>;
  /** Songs by the machine that decoded them. */
  readonly decoded: Map<PeerId, SongId[]>;
  readonly told: Sounds[];
}

const houseOf = (): House => ({
  here: new Set(MACHINES),
  decoded: new Map(MACHINES.map((peer) => [peer, []])),
  told: [],
});

/** Each song has one file, whose id and path are the id of the song. */
function libraryOf(songs: readonly SongId[], onRow = (): unknown => undefined): AudioAnalysisOptions['catalog'] {
  function* filesOn(): Generator<unknown> {
    for (const audio of songs) {
      onRow();
      yield { audio, file: audio };
    }
  }
  return { library: async () => ({ holders: { filesOn }, entry: () => ({ holders: { owners: MACHINES } }) }) as never };
}

/** A machine that has all songs. What it writes reaches the others at once. */
function machine(t: Test, self: PeerId, house: House, options: Partial<AudioAnalysisOptions> = {}) {
  const sounds = new Sounds();
  house.told.push(sounds);
  const stored = new Map<SongId, Sound | null>();
  const description = { codec: 'mp3', suffix: 'mp3', durationMs: 1, prefixBytes: 0, payloadBytes: 1, suffixBytes: 0 };
  const describing = new AudioAnalysis({
    tasks: testTasks(),
    self,
    files: { copiesOf: async (file) => [{ path: file, description } as never] },
    catalog: libraryOf(SONGS),
    store: { get: async (song) => stored.get(song), put: async (song, sound) => void stored.set(song, sound) },
    sounds,
    isOnline: (peer) => house.here.has(peer),
    write: async (changes: readonly Change[]) => {
      for (const one of house.told) one.refresh(changes.map((change) => change as unknown as Operation));
    },
    idle: new IdleDetector({ isPlaying: () => false, isOnBattery: async () => false, load: () => 0, lookMs: 1 }),
    makeReader: () => ({
      describe: async ({ path }): Promise<SoundAnswer> => {
        await pause(1);
        house.decoded.get(self)?.push(path as SongId);
        return { kind: 'described', sound: soundOf(path as SongId) };
      },
      close: async () => undefined,
    }),
    onError: (error) => t.fail('an error', { error }),
    onProgress: () => undefined,
    delayMs: 5,
    ...options,
  });
  t.teardown(() => describing.stop());
  return { describing, sounds, stored };
}

async function until(holds: () => boolean): Promise<void> {
  const since = performance.now();
  while (!holds()) {
    if (performance.now() - since > PATIENCE_MS) throw new Error('not in time');
    await pause(2);
  }
}

t.test('machines share the songs, and each is described once', async (t) => {
  const house = houseOf();
  const machines = MACHINES.map((self) => machine(t, self, house));
  for (const { describing } of machines) describing.look();
  await until(() => machines.every(({ sounds }) => sounds.size === SONGS.length));
  const all = [...house.decoded.values()].flat();
  t.same(all.toSorted(), SONGS.toSorted());
  for (const songs of house.decoded.values()) t.ok(songs.length > 0, `${songs.length} songs`);
});

t.test('the songs of a machine that went are described by the others', async (t) => {
  const house = houseOf();
  house.here.delete(MACHINES[2] as PeerId);
  const machines = MACHINES.slice(0, 2).map((self) => machine(t, self, house));
  for (const { describing } of machines) describing.look();
  await until(() => machines.every(({ sounds }) => sounds.size === SONGS.length));
  t.equal([...house.decoded.values()].flat().length, SONGS.length);
});

t.test('a machine waits for others that are here, and then does their songs too', async (t) => {
  const house = houseOf();
  const patient = machine(t, MACHINES[0] as PeerId, house);
  patient.describing.look();
  await until(() => !patient.describing.isWorking && patient.sounds.size > 0);
  await pause(30);
  t.ok(patient.sounds.size < SONGS.length, `${patient.sounds.size} songs were its turn`);
  const hasty = machine(t, MACHINES[1] as PeerId, house, { patienceMs: 0 });
  hasty.describing.look();
  await until(() => patient.sounds.size === SONGS.length);
  t.pass('after some time without news, the others follow');
});

t.test('what was described before is told again, without the music', async (t) => {
  const house = houseOf();
  const { describing, sounds, stored } = machine(t, MACHINES[0] as PeerId, house);
  for (const song of SONGS) stored.set(song, soundOf(song));
  stored.set(SONGS[0] as SongId, null);
  describing.look();
  await until(() => sounds.size === SONGS.length - 1);
  t.same(house.decoded.get(MACHINES[0] as PeerId), [], 'as after a new network key');
});

t.test('work waits for music, other programs and a battery', async (t) => {
  const now = { playing: true, battery: false, load: 0 };
  const idle = new IdleDetector({
    isPlaying: () => now.playing,
    isOnBattery: async () => now.battery,
    load: () => now.load,
    lookMs: 5,
  });
  const { signal, abort } = ((controller) => ({ signal: controller.signal, abort: () => controller.abort() }))(
    new AbortController(),
  );
  const resting = async (): Promise<typeof idle.resting> => {
    await pause(40);
    return idle.resting;
  };
  // idle machines keep no program alive
  const alive = setInterval(() => undefined, PATIENCE_MS);
  t.teardown(() => clearInterval(alive));
  let isOver = false;
  const work = idle.here(signal).then(() => (isOver = true));
  t.equal(await resting(), 'music');
  Object.assign(now, { playing: false, battery: true });
  t.equal(await resting(), 'battery');
  Object.assign(now, { battery: false, load: 0.9 });
  t.equal(await resting(), 'busy');
  t.equal(isOver, false);
  now.load = 0.1;
  await work;
  t.equal(idle.resting, null);
  now.playing = true;
  const stopped = idle.here(signal);
  abort();
  await stopped;
  t.pass('it does not outlive its machine');
});

t.test('a pass reads each file once, and a new song only brings back the files that failed', async (t) => {
  const songs = Array.from({ length: 3_000 }, (_, i) => contentId<SongId>(`many ${i}`));
  const decoded: string[] = [];
  let rows = 0;
  let writes = 0;
  const { describing, sounds } = machine(t, MACHINES[0] as PeerId, houseOf(), {
    catalog: libraryOf(songs, () => (rows += 1)),
    isOnline: () => false,
    write: async (changes): Promise<void> => {
      writes += 1;
      sounds.refresh(changes as unknown as Operation[]);
    },
    makeReader: () => ({
      describe: async ({ path }) => {
        if (decoded.push(path) === 1) throw Object.assign(new Error('unplugged'), { code: 'EIO' });
        return { kind: 'described', sound: soundOf(path as SongId) };
      },
      close: async () => undefined,
    }),
  });
  describing.look();
  await until(() => sounds.size === songs.length - 1 && !describing.isWorking);
  t.ok(writes < 20, `${writes} writes`);
  const song = contentId<SongId>('new');
  describing.added([{ song, file: song as string as FileId }]);
  await until(() => sounds.size === songs.length + 1);
  t.strictSame([rows, decoded.slice(songs.length).sort()], [songs.length, [decoded[0], song].sort()]);
});
