// How an <audio> element leaves a computer that has died. The element, the clock and the network are simulated.
import { mock } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { replace } from '../../fixtures/replace.ts';
import { webModules } from '../../fixtures/parts/web-module.ts';

const KITCHEN = 'http://kitchen';
const ATTIC = 'http://attic';
const SONG = { id: 'song', codec: 'flac', durationMs: 200_000, gainDb: 0 };
const HAVE_CURRENT_DATA = 2;
const HAVE_ENOUGH_DATA = 4;
const STEP_MS = 100;
/** How often the player checks the element. */
const CHECK_MS = 500;

/** Like WebKit's, it sends no event when its connection breaks, nor when it has played all that it has. */
class QuietAudio extends EventTarget {
  readonly HAVE_FUTURE_DATA = 3;
  readyState = 0;
  currentTime = 0;
  #src = '';

  get src(): string {
    return this.#src;
  }

  set src(address: string) {
    this.#src = new URL(address, KITCHEN).href;
    this.readyState = 0;
    this.currentTime = 0;
  }

  async play(): Promise<void> {}

  load(): void {
    this.readyState = HAVE_ENOUGH_DATA;
    this.dispatchEvent(new Event('loadedmetadata'));
  }
}

/** Plays a song from the kitchen for two seconds. */
async function startSong(t: Test) {
  const dead = new Set<string>();
  const askedForSong: string[] = [];
  const globals = globalThis as Record<string, unknown>;
  replace(t, globals, 'Audio', QuietAudio);
  replace(t, globals, 'navigator', { userAgent: 'Mobile', vendor: 'Apple', languages: ['en'] });
  replace(t, globals, 'location', { hostname: 'kitchen', origin: KITCHEN });
  replace(t, globals, 'document', Object.assign(new EventTarget(), { hidden: false }));
  replace(t, globals, 'addEventListener', () => undefined);
  replace(t, globals, 'sessionStorage', undefined);
  replace(t, globals, 'localStorage', undefined);
  replace(t, globals, 'fetch', async (url: string) => {
    const { origin, pathname } = new URL(url, KITCHEN);
    if (pathname === '/api/play') askedForSong.push(origin);
    if (dead.has(origin)) throw new TypeError('refused');
    return Object.defineProperty(Response.json({ open: true, url: `${origin}/play/key` }), 'url', { value: url });
  });
  const web = await webModules('state/engine/element.ts', 'api/machines.ts');
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'], now: Date.now() });
  mock.method(performance, 'now', () => Date.now());
  t.teardown(() => mock.reset());
  web.learnMachines([KITCHEN, ATTIC].map((url) => ({ name: url, url })));

  const nothing = (): undefined => undefined;
  const backend = new web.ElementBackend(nothing, nothing, nothing, { of: nothing });
  const audio: QuietAudio = backend.audio;
  async function pass(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      if (audio.readyState === HAVE_ENOUGH_DATA) audio.currentTime += STEP_MS / 1000;
      mock.timers.tick(STEP_MS);
      await turn();
    }
  }
  /** The page notices at its next request, and fails over. */
  async function killKitchen(): Promise<void> {
    dead.add(KITCHEN);
    await web.fetchWithFailover('/api/status');
  }
  backend.play(SONG);
  audio.load();
  await pass(2_000);
  return { backend, audio, askedForSong, dead, pass, killKitchen };
}

t.test('an element plays what it has from a dead computer, and then switches at the next check', async (t) => {
  const { audio, askedForSong, pass, killKitchen } = await startSong(t);
  await killKitchen();
  await pass(5_000);
  t.same(askedForSong, [], 'the buffered sound is not interrupted');

  const { currentTime } = audio;
  audio.readyState = HAVE_CURRENT_DATA;
  await pass(CHECK_MS);
  t.same(askedForSong, [ATTIC]);
  t.equal(audio.src, `${ATTIC}/play/key`);
  audio.load();
  t.equal(audio.currentTime, currentTime, 'the song continues at the same second');
});

t.test('an element that says that it is waiting switches at once, and only once', async (t) => {
  const { audio, askedForSong, killKitchen } = await startSong(t);
  await killKitchen();
  audio.readyState = HAVE_CURRENT_DATA;
  audio.dispatchEvent(new Event('waiting'));
  audio.dispatchEvent(new Event('waiting'));
  await turn();
  t.same(askedForSong, [ATTIC]);
});

t.test('an element that is low on data but still playing is left alone', async (t) => {
  const { audio, askedForSong, pass, killKitchen } = await startSong(t);
  await killKitchen();
  audio.readyState = HAVE_CURRENT_DATA;
  audio.currentTime += 1;
  await pass(CHECK_MS);
  t.same(askedForSong, []);
});

t.test('a computer that is only slow gets time to deliver', async (t) => {
  const { audio, askedForSong, pass } = await startSong(t);
  audio.readyState = HAVE_CURRENT_DATA;
  await pass(2_000);
  t.same(askedForSong, []);
  await pass(2_000);
  t.same(askedForSong, [ATTIC]);
});

t.test('a stall is blamed on the computer that sent the song, not on the one that took over', async (t) => {
  const { audio, askedForSong, pass, killKitchen } = await startSong(t);
  await killKitchen();
  audio.readyState = 0;
  await pass(4_000);
  t.same(askedForSong, [ATTIC]);
});

t.test('with no computer left, the element does not use up its attempts in a rush', async (t) => {
  const { audio, askedForSong, dead, pass, killKitchen } = await startSong(t);
  await killKitchen();
  dead.add(ATTIC);
  audio.readyState = HAVE_CURRENT_DATA;
  await pass(15_000);
  t.match(audio.src, KITCHEN, 'the song has not been given up');
  t.ok(askedForSong.length > 0);
});

t.test('the position holds while the element is ready but has not said so yet', async (t) => {
  const { backend, audio } = await startSong(t);
  backend.play(SONG, { atSeconds: 120 });
  audio.readyState = HAVE_CURRENT_DATA;
  t.equal(backend.position, 120);
});
