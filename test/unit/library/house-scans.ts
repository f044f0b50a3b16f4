// When a search waits for a scan, and which computers hear its words.
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { SCAN_WAIT_MS } from '../../../lib/limits.ts';
import { HouseScans } from '../../../peer/library/house-scans.ts';
import { SCAN_STATE } from '../../../peer/library/scan-states.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { file, libraryWith } from '../../fixtures/parts/library.ts';

const IDLE = { hasWaitingFiles: false, isIncomplete: false, progress: null, disk: 'ok' } as const;
const NEVER = new Promise<never>(() => undefined);

/** A house whose scanning computer never finishes a requested file. */
function houseWith(...others: ('idle' | 'scanning' | 'silent')[]) {
  const clock = new ManualClock();
  const kinds = new Map(others.map((kind) => [contentId<PeerId>(kind), kind]));
  const requests: string[] = [];

  const ask = async (peer: PeerId, method: string) => {
    requests.push(`${kinds.get(peer)} ${method}`);
    if (method === 'scan-first' || kinds.get(peer) === 'silent') return NEVER;
    return SCAN_STATE['scan-state'].value.encode({ ...IDLE, hasWaitingFiles: kinds.get(peer) === 'scanning' });
  };
  const library = libraryWith([file('Heron Pond')]);
  const scans = new HouseScans({
    self: () => contentId<PeerId>('self'),
    nameOf: String,
    session: async () => ({
      members: { ask, online: () => kinds.keys() },
      catalog: { soFar: async () => library, onChange: () => () => undefined },
      unfinishedScans: { having: async () => [] },
      copies: { isScanning: async () => false },
    }),
    music: { scanState: IDLE, scanFirst: async () => [] },
    clock,
  });

  /** Whether a search has returned after so much time. */
  const returnsAfter = async (words: string, ms: number) => {
    let hasReturned = false;
    void scans.requestAndWait(words).then(() => (hasReturned = true));
    await setImmediate();
    await clock.advance(ms);
    await setImmediate();
    return hasReturned;
  };
  return { requests, returnsAfter };
}

t.test('the words go only to computers that have files waiting, and typing asks each computer once', async (t) => {
  const { requests, returnsAfter } = houseWith('idle', 'scanning');
  await returnsAfter('sn', 0);
  await returnsAfter('snipe', 0);

  t.strictSame(requests, ['idle scan-state', 'scanning scan-state', 'scanning scan-first', 'scanning scan-first']);
});

t.test('only a search without an exact match waits, and not for long', async (t) => {
  const { returnsAfter } = houseWith('scanning');
  for (const words of ['heron pond', 'REEDS', 'ida marsh heron pond', '']) t.ok(await returnsAfter(words, 0), words);

  t.notOk(await returnsAfter('heron', SCAN_WAIT_MS - 1));
  t.ok(await returnsAfter('heron', SCAN_WAIT_MS));
});

t.test("a computer that isn't scanning, or doesn't answer, hardly delays a search", async (t) => {
  t.ok(await houseWith('idle').returnsAfter('snipe', 0));
  t.ok(await houseWith('silent').returnsAfter('snipe', 500));
});
