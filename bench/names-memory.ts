// The live heap that keeping file names adds. The sender and the labeller are real, and so are the labels on the disk.
// The catalog, the file store, the cache's index and the other computer are stand-ins, which exist before the baseline.
//   node build/bench/names-memory.js [songs]
import { rm } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { contentId, type PayloadId, type PeerId, randomId } from '../lib/ids.ts';
import { copyKey } from '../lib/music/song.ts';
import { Shutdown } from '../lib/shutdown.ts';
import { sleep, systemClock as clock } from '../lib/time.ts';
import { StoredNames } from '../peer/copies/names/stored-names.ts';
import { createTemporaryFolder } from '../test/fixtures/temporary-folder.ts';

const SONGS = Number(process.argv[2] ?? 200_000);
/** Each label is synced, so writing all of them would take too long. */
const LABELS = Math.min(SONGS, 2_000);

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;
function liveMiB(): number {
  collect();
  const { heapUsed, external } = process.memoryUsage();
  return (heapUsed + external) / 2 ** 20;
}

const payloads = Array.from({ length: SONGS }, (_, i) => contentId<PayloadId>(String(i)));
const [self, peer] = [randomId<PeerId>(), randomId<PeerId>()];
const [folder, shutdown] = [createTemporaryFolder('names-memory-'), new Shutdown()];
const listeners: { changed(changes: unknown[]): void }[] = [];
const holders = { filesOn: () => [], copiesOf: (file: string) => [{ peer, files: [file] }] };
let [sent, labelled] = [0, 0];
const standIns = {
  replica: { listen: (listener: (typeof listeners)[number]) => listeners.push(listener) },
  members: {
    on: () => {},
    isOnline: () => true,
    ask: (_peer: PeerId, _method: string, files: unknown[]) => setImmediate((sent += files.length)),
  },
  catalog: {
    current: { holders },
    complete: () => {},
    library: () => ({ holders }),
    audiosOf: (payload: string) => [payload],
    holdingsOf: () => {
      labelled += 1;
      return [];
    },
  },
  cache: {
    folder,
    chunks: { listen: () => {}, has: () => true, payloads: () => [...payloads], filesOf: (file: string) => [file] },
  },
  machine: {
    roots: () => ['/music'],
    files: {
      onChange: () => () => {},
      copiesOf: (file: string) => [{ path: `/music/Artist/Album/${file}.flac`, mtimeMs: 1 }],
    },
  },
};

const baseline = liveMiB();
const report = (what: string): void => console.log(`${what}: ${(liveMiB() - baseline).toFixed(1)} MiB`);
try {
  const names = new StoredNames({ ...standIns, self, clock, shutdown, trouble: () => console.error } as never);
  names.start();
  for (const payload of payloads)
    for (const listener of listeners) listener.changed([{ after: { key: copyKey(payload), origin: peer, value: 1 } }]);
  report(`with all ${SONGS} names waiting to be sent`);
  const until = async (isDone: () => boolean): Promise<void> => {
    while (!isDone()) await sleep(clock, 100);
  };
  await until(() => sent >= SONGS);
  await setImmediate();
  report('after sending them');
  names.labeller.reviewAll();
  for (const labels of [LABELS / 2, LABELS]) {
    await until(() => labelled >= labels);
    report(`${labels} labels into a review of all copies`);
  }
} finally {
  await shutdown.run();
  await rm(folder, { recursive: true, force: true });
}
