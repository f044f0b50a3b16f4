// The thread that reads files: scanning burns CPU and blocks on disks, and nothing may delay a beat. It does one batch at a time,
// reports each read in shared memory, so that its pool can tell slow from stuck, and steps back while music plays.
import { parentPort, workerData } from 'node:worker_threads';
import { codeOf, messageOf } from '../../lib/errors.ts';
import { useBlockingCalls } from '../gate/fs.ts';
import { totalReadingMs } from './byte-source.ts';
import { SheetReader } from './cue/folder-sheets.ts';
import { FolderFactsCache } from './tags/folder-facts.ts';
import { scanFile } from './scan-file.ts';
import { readNames } from './search/read-names.ts';
import { type BatchReply, CURRENT, READS, type ScanReply, type ScanRequest, YIELDING } from './worker-messages.ts';

/** While music plays a worker rests three times as long as its read took: a quarter of the disk, and still an end in sight. */
const REST_FACTOR = 3;
const REST_MS_MAX = 500;

if (parentPort !== null) {
  useBlockingCalls();
  const port = parentPort;
  const signals = workerData as Int32Array;
  let readSince = performance.now();
  const between = (): void => {
    Atomics.add(signals, READS, 1);
    if (Atomics.load(signals, YIELDING) === 1) {
      // Woken early when the music ends.
      Atomics.wait(signals, YIELDING, 1, Math.min(REST_MS_MAX, REST_FACTOR * (performance.now() - readSince) + 1));
    }
    readSince = performance.now();
  };
  const surroundings = new FolderFactsCache();
  const sheets = new SheetReader();
  const scanBatch = async (requests: readonly ScanRequest[]): Promise<BatchReply> => {
    const [begun, readingMs] = [performance.now(), totalReadingMs()];
    const replies: ScanReply[] = [];
    for (const { path, isForNames, ...options } of requests) {
      Atomics.store(signals, CURRENT, replies.length);
      // Some files are finished without a call of `between`, and a long run of them is not a hang.
      Atomics.add(signals, READS, 1);
      readSince = performance.now();
      try {
        if (isForNames) replies.push({ kind: 'named', names: await readNames(path).finally(between) });
        else replies.push({ kind: 'scanned', file: await scanFile(path, { surroundings, sheets, between, ...options }) });
      } catch (error) {
        replies.push({ kind: 'failed', code: codeOf(error) ?? 'BAD_FILE', reason: messageOf(error) });
      }
    }
    return { replies, isDiskBound: totalReadingMs() - readingMs > (performance.now() - begun) / 2 };
  };
  port.on('message', (requests: ScanRequest[]) => void scanBatch(requests).then((reply) => port.postMessage(reply)));
}
