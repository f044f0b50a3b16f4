// Looked-up lyrics as the web app and music apps get them from whole peers.
import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { wav } from '../../fixtures/audio.ts';
import { lookupServices } from '../../fixtures/lookup/services.ts';
import { Caller, houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const LYRICS = 'GET /api/songs/:id/lyrics';
const MARKUP = '<img src=x onerror="alert(1)"> & </line>';

const services = await lookupServices();
const { lrclib } = services;
Object.assign(process.env, services.env);
t.teardown(services.close);
for (const trackName of ['One', 'Two', 'Three'])
  services.tracks.push({
    trackName,
    artistName: 'Somebody',
    albumName: 'Something',
    duration: 1,
    syncedLyrics: `[00:00.50]${MARKUP}\u0000`,
  });

const setLookup = (peer: Peer, isOn: boolean) => peer.core.people(({ lookup }) => lookup.setOn(isOn));

async function songNamed(peer: Peer, title: string): Promise<{ params: { id: string } }> {
  const find = async () => (await songsOf(peer)).find((song) => song.title === title)?.id ?? '';
  return { params: { id: (await until(`${title} is listed`, find, Boolean)).value } };
}

t.test('in a private house', async (t) => {
  const { peer, as, apps } = await houseWithEveryRole(t);
  const one = await songNamed(peer, 'One');
  const three = await songNamed(peer, 'Three');
  const listed = await apps.Ben.songs(3);
  const inApp = (title: string) => ({ id: listed.find((song) => song.title === title).id });
  const lookUp = 'POST /api/songs/:id/lyrics/lookup';

  await setLookup(peer, true);

  await t.test("only a private listener's button sends a request, and nobody else gets its result", async (t) => {
    const waits = { status: 404, json: { error: { code: 'NOT_LOOKED_UP' } } };
    t.has(await as.Anna.ask(LYRICS, one), waits);
    t.same((await apps.Anna.ask('getLyricsBySongId', inApp('One'))).lyricsList.structuredLyrics, []);
    t.same(lrclib.requests, []);
    t.equal((await as.Anna.ask(lookUp, one)).status, 200);
    t.equal((await as.Anna.ask(LYRICS, one)).status, 200);
    t.has(await as.machine.ask(LYRICS, one), waits, "Anna may be using the computer's login");
    t.equal((await as.Ben.ask(LYRICS, one)).status, 200);
    t.equal(lrclib.requests.length, 2);
  });

  await t.test('lyrics arrive as text, with credit', async (t) => {
    const lines = [{ startMs: 500, text: MARKUP }];
    t.strictSame((await as.Ben.ask(LYRICS, one)).json, { synced: true, lines, source: 'lrclib' });
    t.same((await apps.Ben.ask('getLyricsBySongId', inApp('Two'))).lyricsList.structuredLyrics[0].line, [
      { start: 500, value: MARKUP },
      { start: 1_000, value: 'Lyrics from LRCLIB' },
    ]);
    const xml = await (await apps.Ben.send('getLyrics', { artist: 'Somebody', title: 'Two', f: 'xml' })).text();
    t.match(xml, /img src=x.*Lyrics from LRCLIB/s);
    t.notMatch(xml, /<img|<\/line/);
  });

  await t.test('a song plays while its lookup hangs, and the switch ends that lookup', async (t) => {
    lrclib.faults.push({ kind: 'slow', ms: 3_600_000 });
    const arrival = lrclib.received(lrclib.requests.length + 1);
    const lyrics = as.Ben.ask(LYRICS, three);
    const { ended } = await arrival;
    t.match((await as.Ben.ask('GET /api/songs/:id/audio', three)).text, /^RIFF/);
    t.match(await (await apps.Ben.send('download', inApp('Three'))).text(), /^RIFF/);
    t.equal((await as.Ben.ask(LYRICS, one)).status, 200, 'cached lyrics do not wait either');
    t.equal(await Promise.race([ended, lyrics, 'hanging']), 'hanging');
    await setLookup(peer, false);
    t.equal(await ended, 'aborted');
    t.equal((await lyrics).status, 404);
  });
});

t.test('a rejection holds on every computer, and files win even while they are offline', async (t) => {
  const first = await home(t);
  const second = await home(t);
  await writeFile(join(first.music, '1.wav'), wav({ seconds: 1, frequency: 300, tags: tags('One') }));
  await writeFile(join(second.music, '2.wav'), wav({ seconds: 1, frequency: 400, tags: tags('Two') }));
  await writeFile(join(second.music, '2.lrc'), '[00:00.10]Our own');
  const kitchen = await settledPeer(t, first, { cacheBytes: 0 });
  const laptop = await settledPeer(t, second, { cacheBytes: 0 });
  const inKitchen = new Caller(kitchen, kitchen.core.token);
  const onLaptop = new Caller(laptop, laptop.core.token);
  const one = await songNamed(laptop, 'One');
  const two = await songNamed(kitchen, 'Two');
  const before = lrclib.requests.length;
  const hasStatus = (wanted: number) =>
    until(
      `the status is ${wanted}`,
      () => inKitchen.ask(LYRICS, one),
      ({ status }) => status === wanted,
    );
  await setLookup(kitchen, true);
  await hasStatus(200);

  await onLaptop.ask('POST /api/songs/:id/lyrics/reject', one);
  await hasStatus(404);
  t.equal((await onLaptop.ask('POST /api/songs/:id/lyrics/lookup', one)).status, 404);
  t.strictSame((await onLaptop.ask(LYRICS, two)).json, { synced: true, lines: [{ startMs: 100, text: 'Our own' }] });

  await laptop.stop();
  t.equal((await inKitchen.ask(LYRICS, two)).status, 404);
  t.equal(lrclib.requests.length, before + 1);
  t.same(await readdir(first.music), ['1.wav']);
});
