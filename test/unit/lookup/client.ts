// Three computers' lookup clients, against the stand-ins for the services.
import t, { type Test } from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { LOOKUP_REQUESTS_MAX, LOOKUP_TIMEOUT_MS } from '../../../lib/limits.ts';
import { isKnownService } from '../../../peer/internet/fake-ip.ts';
import { Internet, type InternetOptions } from '../../../peer/internet/internet.ts';
import { LookupClient } from '../../../peer/lookup/client.ts';
import { Turns } from '../../../peer/lookup/turns.ts';
import type { RequestContext } from '../../../peer/transport/stream/connection.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { release } from '../../fixtures/lookup/releases.ts';
import type { Fault } from '../../fixtures/lookup/server.ts';
import { lookupServices } from '../../fixtures/lookup/services.ts';

const SMALL = { bytesMax: 10_000 };

async function house(t: Test, options: InternetOptions = {}) {
  const clock = new ManualClock();
  const services = await lookupServices({ clock });
  t.teardown(services.close);
  const env = { ...services.env };
  const internet = new Internet('1.2.3', { clock, resolve: async () => [], ...options });
  // The older release refuses every message.
  const online = new Map<PeerId, Turns | undefined>([['an older release' as PeerId, undefined]]);

  function computer(name: string) {
    const self = name as PeerId;
    async function ask(peer: PeerId, method: string, params: unknown): Promise<unknown> {
      const handler = online.get(peer)?.handlers().get(method)?.handler;
      if (!handler || !online.has(self)) throw new Error('refused');
      const reply = await handler(params, { peer: self } as RequestContext);
      return reply.kind === 'value' && reply.value;
    }
    const members = { ask, online: () => [...online.keys()].filter((peer) => peer !== self) };
    const turns: Turns = new Turns({ self, clock, members, isOn: () => client.isOn });
    const client = new LookupClient({ internet, turns, clock, env });
    online.set(self, turns);
    client.update({ isOn: true });
    return {
      client,
      search: (signal?: AbortSignal) =>
        client.get('musicBrainz', `/ws/2/release?fmt=json&query=release:${name}`, { ...SMALL, signal }),
      crash: () => {
        online.delete(self);
        client.update({ isOn: false });
      },
    };
  }

  /** Lets time pass until `work` has settled. */
  async function finish<T>(work: Promise<T>): Promise<T> {
    const settled = Promise.allSettled([work]).then(() => true);
    while (!(await Promise.race([settled, clock.advance(10)])));
    return work;
  }
  const tooSoon = () => services.musicBrainz.requests.filter(({ isTooSoon }) => isTooSoon).length;
  const computers = { attic: computer('attic'), desk: computer('desk'), nas: computer('nas') };
  return { ...services, ...computers, env, clock, online, computer, finish, tooSoon };
}

t.test('a cover arrives through redirects, and a missing one is null', async (t) => {
  const { attic, releases, coverArt, finish } = await house(t);
  const album = release({ title: 'Tides', artist: 'Mara', trackCount: 9, cover: Buffer.from('picture') });
  const get = () => finish(attic.client.get('coverArt', `/release/${album.id}/front-500`, SMALL));
  t.equal(await get(), null);
  releases.push(album);
  t.equal(String(await get()), 'picture');
  t.equal(coverArt.requests[0]?.headers['user-agent'], 'spotify-peer/1.2.3');
});

t.test("the User-Agent includes the publisher's homepage", async (t) => {
  const { attic, musicBrainz, finish } = await house(t, { homepage: 'https://example.org' });
  await finish(attic.search());
  t.equal(musicBrainz.requests[0]?.headers['user-agent'], 'spotify-peer/1.2.3 (https://example.org)');
});

t.test('three busy computers stay within the limit together, and take turns', async (t) => {
  const { attic, desk, nas, musicBrainz, finish, tooSoon } = await house(t);
  await finish(Promise.all([attic, desk, nas].flatMap(({ search }) => [search(), search(), search()])));
  t.equal(musicBrainz.requests.length, 9);
  t.equal(tooSoon(), 0);
  t.not(musicBrainz.requests[0]?.url.search, musicBrainz.requests[1]?.url.search);
});

t.test('a computer that has not heard that the switch is off sends nothing', async (t) => {
  const { attic, desk, musicBrainz, finish } = await house(t);
  desk.client.update({ isOn: false });
  await t.rejects(finish(attic.search()));
  t.same(musicBrainz.requests, []);
});

for (const isNoticed of [true, false])
  t.test(`another computer continues after a crash that it ${isNoticed ? 'notices' : 'misses'}`, async (t) => {
    const { attic, desk, musicBrainz, online, clock, finish, tooSoon } = await house(t);
    musicBrainz.faults.push({ kind: 'slow', ms: 5_000 });
    const interrupted = t.rejects(attic.search());
    await finish(musicBrainz.received(1));
    attic.crash();
    await interrupted;
    if (isNoticed) for (const turns of online.values()) turns?.lost('attic' as PeerId);
    else await clock.advance(LOOKUP_TIMEOUT_MS);
    t.ok(await finish(desk.search()));
    t.equal(tooSoon(), 0);
  });

for (const retryAfter of [600, new Date(600_000).toUTCString()])
  t.test(`the whole house obeys Retry-After: ${retryAfter}`, async (t) => {
    const { attic, desk, computer, musicBrainz, clock, finish, tooSoon } = await house(t);
    const headers = { 'retry-after': String(retryAfter), date: new Date(0).toUTCString() };
    musicBrainz.faults.push({ kind: 'reply', reply: { status: 503, headers, body: '' } });
    await t.rejects(finish(attic.search()), /status 503/);
    attic.crash();
    await t.rejects(finish(desk.search()), /busy/);
    await t.rejects(finish(computer('newcomer').search()), /busy/);
    t.equal(await finish(desk.client.get('lrclib', '/api/get?track_name=a&artist_name=b', SMALL)), null);
    await clock.advance(590_000);
    t.ok(await finish(desk.search()));
    t.equal(tooSoon(), 0);
  });

t.test('a busy service gets two more tries, each after its pause', async (t) => {
  const { attic, desk, musicBrainz, finish, tooSoon } = await house(t);
  musicBrainz.faults.push({ kind: 'html', status: 503, retryAfter: 3 }, { kind: 'html', status: 429 });
  t.ok(await finish(attic.search()));
  musicBrainz.outage = { kind: 'html', status: 500 };
  await finish(Promise.all([attic, desk].map(({ search }) => t.rejects(search(), /status 500/))));
  t.same([musicBrainz.requests.length, tooSoon()], [9, 0]);
});

t.test('a response that takes 13 seconds arrives', async (t) => {
  const { attic, musicBrainz, finish } = await house(t);
  musicBrainz.faults.push({ kind: 'slow', ms: 13_000 });
  t.ok(await finish(attic.search()));
});

t.test('a bad response is a failure, and the next request works', async (t) => {
  const { attic, musicBrainz, lrclib, finish } = await house(t);
  const faults: [Fault, RegExp][] = [
    [{ kind: 'html', status: 403 }, /status 403/],
    [{ kind: 'oversized', bytes: 20_000 }, /more data/],
    [{ kind: 'slow', ms: 60_000 }, /taking too long/],
    [{ kind: 'trickle', everyMs: 1_000 }, /taking too long/],
    [{ kind: 'cut' }, /can't be reached/],
    [{ kind: 'redirect', location: lrclib.url }, /local address/],
  ];
  for (const [fault, error] of faults) {
    musicBrainz.faults.push(fault);
    await t.rejects(finish(attic.search()), error, fault.kind);
  }
  t.ok(await finish(attic.search()));
  t.equal(lrclib.requests.length, 0);
});

t.test('the queue is bounded, and turning the switch off ends all of it', async (t) => {
  const { attic, musicBrainz, clock, finish } = await house(t);
  musicBrainz.faults.push({ kind: 'slow', ms: 5_000 });
  const errors = Array.from({ length: LOOKUP_REQUESTS_MAX }, () => attic.search().catch(String));
  await t.rejects(attic.search(), /too many/);
  const { ended } = await finish(musicBrainz.received(1));
  attic.client.update({ isOn: false });
  t.equal(await finish(ended), 'aborted');
  t.ok((await finish(Promise.all(errors))).every((error) => error?.includes('turned off')));
  await t.rejects(finish(attic.search()), /turned off/);
  attic.client.update({ isOn: true });
  await clock.advance(5_000);
  await finish(attic.search());
  t.equal(musicBrainz.requests.length, 2);
});

t.test('a request is dropped if it is cancelled, or waits too long', async (t) => {
  const { attic, desk, musicBrainz, online, finish } = await house(t);
  const caller = new AbortController();
  const cancelled = attic.search(caller.signal);
  caller.abort(new Error('cancelled'));
  await t.rejects(finish(cancelled), /cancelled/);
  await finish((online.get('nas' as PeerId) as Turns).begin('musicBrainz', new AbortController().signal));
  await t.rejects(finish(desk.search()), /taking too long/);
  t.equal(musicBrainz.requests.length, 0);
});

t.test('a mistyped mirror is an error that names the variable', async (t) => {
  const { attic, env, finish } = await house(t);
  env['SPOTIFY_PEER_MUSICBRAINZ_URL'] = 'mirror:5000';
  await t.rejects(finish(attic.search()), /SPOTIFY_PEER_MUSICBRAINZ_URL must be/);
});

t.test("a fake-IP proxy is trusted for the Internet Archive's servers, but not for lookalikes", async (t) => {
  t.ok(isKnownService(new URL('https://ia800.us.archive.org')));
  t.notOk(isKnownService(new URL('https://notarchive.org')));
});
