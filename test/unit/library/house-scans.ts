// When a search waits for a scan, and which computers hear its words.
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { contentId, idToBytes, type PeerId } from '../../../lib/ids.ts';
import { SCAN_WAIT_MS } from '../../../lib/limits.ts';
import { HouseScans } from '../../../peer/library/house-scans.ts';
import { SCAN_STATE } from '../../../peer/library/scan-states.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { file, libraryWith } from '../../fixtures/parts/library.ts';

const IDLE = { hasWaitingFiles: false, isIncomplete: false, progress: null, disk: 'ok' } as const;
const NEVER = new Promise<never>(() => undefined);

const SNIPE = file('Snipe');

/** How each computer answers when it is asked for its state, and for a search. */
const COMPUTERS = {
  idle: { state: IDLE },
  silent: {},
  /** It never finishes a requested file. */
  scanning: { state: { ...IDLE, hasWaitingFiles: true } },
  /** It has announced a large scan. */
  dead: { isAnnounced: true },
  busy: { isAnnounced: true, songs: [SNIPE.song] },
  /** Its last songs, and the withdrawal of its announcement, are still on their way. */
  ending: { isAnnounced: true, state: { ...IDLE, hasWaitingFiles: true }, songs: [SNIPE.song] },
  ended: { isAnnounced: true, state: IDLE, songs: [SNIPE.song] },
};

function houseWith(...others: (keyof typeof COMPUTERS)[]) {
  const clock = new ManualClock();
  const kinds = new Map(others.map((kind) => [contentId<PeerId>(kind), kind]));
  const computerOf = (peer: PeerId): any => COMPUTERS[kinds.get(peer)!];
  const requests: string[] = [];

  const ask = async (peer: PeerId, method: string) => {
    requests.push(`${kinds.get(peer)} ${method}`);
    const { state, songs } = computerOf(peer);
    if (method === 'scan-first') return songs?.map(idToBytes) ?? NEVER;
    return state ? SCAN_STATE['scan-state'].value.encode(state) : NEVER;
  };

  let library = libraryWith([file('Heron Pond')]);
  let onChange = (): void => undefined;
  const receiveSnipe = (): void => {
    library = libraryWith([file('Heron Pond'), SNIPE]);
    onChange();
  };

  const scans = new HouseScans({
    self: () => contentId<PeerId>('self'),
    nameOf: (peer) => kinds.get(peer) ?? 'self',
    session: async () => ({
      members: { ask, online: () => kinds.keys() },
      catalog: {
        soFar: async () => library,
        onChange(listener) {
          onChange = listener;
          return () => undefined;
        },
      },
      unfinishedScans: { having: async () => [...kinds.keys()].filter((peer) => computerOf(peer).isAnnounced) },
    }),
    music: {
      scanState: IDLE,
      async scanFirst() {
        requests.push('self scan-first');
        return [];
      },
    },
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
  return { scans, clock, requests, returnsAfter, receiveSnipe };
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

for (const kind of ['busy', 'ending', 'ended'] as const) {
  t.test(`a search waits for its song from a computer that is ${kind}, and no longer`, async (t) => {
    const { scans, clock, receiveSnipe } = houseWith(kind);
    const events: string[] = [];
    const search = scans.requestAndWait('snipe').then(() => events.push('returned'));
    await setImmediate();
    await clock.advance(SCAN_WAIT_MS - 1);
    await setImmediate();

    events.push('received');
    receiveSnipe();
    await search;
    t.strictSame(events, ['received', 'returned']);
  });
}

t.test("a page's search reaches a busy computer", async (t) => {
  const { scans, requests } = houseWith('busy');
  scans.request('snipe');
  await setImmediate();
  t.strictSame(requests, ['busy scan-first']);
});

t.test('a computer that died during its scan holds a search up no longer than a slow file', async (t) => {
  t.ok(await houseWith('dead').returnsAfter('snipe', SCAN_WAIT_MS));
});

t.test('the list of scans has busy computers, and those whose last songs are on their way', async (t) => {
  const { scans, clock } = houseWith('idle', 'silent', 'busy', 'ending', 'ended');
  const list = scans.list(250);
  await setImmediate();
  await clock.advance(250);

  const listed = (await list).map(({ name, online, progress }) => ({ name, online, progress }));
  t.strictSame(listed, [
    { name: 'busy', online: true, progress: null },
    { name: 'ending', online: true, progress: null },
  ]);
});
