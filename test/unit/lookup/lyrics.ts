// Matching, caching and queueing of lyrics, against the stand-in's rules. The tests of the client cover the transport.
import { setImmediate as nextTurn } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { contentId } from '../../../lib/ids.ts';
import { LOOKUP_LYRICS_APP_SONGS_MAX, LOOKUP_LYRICS_SONGS_MAX, LOOKUP_LYRICS_WAIT_MS } from '../../../lib/limits.ts';
import { lrclibPaths } from '../../../peer/lookup/lrclib.ts';
import { LyricsLookup, type LyricsRequest } from '../../../peer/lookup/lyrics-lookup.ts';
import { ThumbnailStore } from '../../../storage/cache/thumbnail-store.ts';
import { corrected } from '../../../storage/library/correction.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { describeFile } from '../../fixtures/description.ts';
import { file, type FileOptions } from '../../fixtures/parts/library.ts';
import { lrclib, type LrclibTrack } from '../../fixtures/lookup/lrclib.ts';
import type { RecordedRequest } from '../../fixtures/lookup/server.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const DAY_MS = 24 * 3_600_000;
const VIEW: LyricsRequest = { from: 'view', privateListener: undefined };
const FAILED = { code: 'INTERNET_FAILED' };
const HERON = { trackName: 'Heron', artistName: 'Ida Marsh', albumName: 'Reeds', duration: 181, plainLyrics: 'Grey' };
const HERON_PATH = '/api/get?track_name=Heron&artist_name=Ida+Marsh&duration=180';
const GREY = { synced: false, lines: [{ startMs: null, text: 'Grey' }] };

const song = (options: FileOptions = {}) => file('Heron', { changedMs: 1, ...options });

function setUp(t: Test, tracks: LrclibTrack[] = [HERON]) {
  const clock = new ManualClock();
  const folder = temporaryFolder(t);
  const asked: string[] = [];
  const client = {
    isOn: true,
    /** Runs before each response, and replaces it by returning a text. */
    interfere: async (): Promise<string | void> => {},
    async get(_service: string, path: string): Promise<Buffer | null> {
      asked.push(path);
      const other = await client.interfere();
      const { status, body } = lrclib(tracks).answer({ url: new URL(path, 'http://127.0.0.1') } as RecordedRequest);
      return status === 404 ? null : Buffer.from(other ?? body);
    },
  };
  const open = (network = 'home'): LyricsLookup => {
    const lookup = new LyricsLookup({ network, client, clock, store: new ThumbnailStore(folder) });
    t.teardown(() => lookup.close());
    return lookup;
  };
  const hold = (): (() => void) => {
    let release = (): void => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    client.interfere = () => held;
    return release;
  };
  return { clock, folder, client, asked, open, hold, lookup: open() };
}

t.test('a name from a path is never sent, unless someone has corrected it', async (t) => {
  t.same(lrclibPaths(song({ guessed: ['title'] })), undefined);
  t.same(lrclibPaths(song({ guessed: ['artist'] })), undefined);
  t.same(lrclibPaths(song({ guessed: ['album'] })), { exact: [HERON_PATH], plain: [] });
  t.same(lrclibPaths(describeFile({ title: 'Heron' })), undefined, 'release 0.1 does not mark its guesses');
  t.match(lrclibPaths(corrected(song({ guessed: ['title'] }), { title: 'A & B' }))?.exact[0], 'track_name=A+%26+B&');
});

t.test('placeholders, audiobooks and durations that LRCLIB refuses are not sent', async (t) => {
  const cases = [
    { title: 'Track 01' },
    { artist: '' },
    { genre: ['Audiobook'] },
    { durationMs: 0 },
    { durationMs: 4e6 },
  ];
  for (const options of cases) t.same(lrclibPaths(song(options)), undefined, JSON.stringify(options));
});

t.test('the album is tried first, then any album, then the first artist, but never another length', async (t) => {
  const { lookup } = setUp(t, [HERON, { ...HERON, albumName: 'Live', syncedLyrics: '[00:01.00]Hello' }]);
  t.same(await lookup.find(song({ album: 'Live (Disc 2)' }), VIEW), {
    synced: true,
    lines: [{ startMs: 1_000, text: 'Hello' }],
  });
  t.same(await lookup.find(song({ album: 'Hits' }), VIEW), GREY);
  t.same(await lookup.find(song({ artist: 'Ida Marsh, Bo', artists: ['Ida Marsh', 'Bo'] }), VIEW), GREY);
  t.same(await lookup.find(song({ artist: 'Ida Marsh feat. Bo' }), VIEW), GREY);
  t.equal(await lookup.find(song({ durationMs: 190_000 }), VIEW), null);
});

t.test('lyrics are found without the guests', async (t) => {
  const { lookup } = setUp(t);
  t.same(await lookup.find(song({ title: 'Heron (feat. Bo Lund)' }), VIEW), GREY);
  for (const artist of ['Ida Marsh feat. Bo Lund', 'Ida Marsh/Bo Lund', 'Ida Marsh, Bo Lund'])
    t.same(await lookup.find(song({ artist }), VIEW), GREY, artist);
});

t.test('lyrics are found without the edition, but not for another recording', async (t) => {
  const { lookup } = setUp(t);
  for (const note of ['(2011 Remaster)', '- Remastered', '[Explicit]', '(Album Version)'])
    t.same(await lookup.find(song({ title: `Heron ${note}` }), VIEW), GREY, note);
  for (const note of ['(Instrumental)', '(feat. Bo) [Instrumental]', '- Live', '(Bo Remix)'])
    t.equal(await lookup.find(song({ title: `Heron ${note}` }), VIEW), null, note);
});

t.test('timed lyrics from another album win, but not those of the song without its guest', async (t) => {
  const title = 'Heron (feat. Bo)';
  const single = { ...HERON, albumName: 'Heron', syncedLyrics: '[00:01.00]Grey' };
  const { lookup } = setUp(t, [single, HERON, { ...HERON, trackName: title }]);
  t.has(await lookup.find(song(), VIEW), { synced: true });
  t.same(await lookup.find(song({ title }), VIEW), GREY);
});

t.test('untimed lyrics are kept if the search for timed ones fails or finds an instrumental', async (t) => {
  for (const second of ['<html>Busy</html>', '{"instrumental":true}']) {
    const { lookup, client, asked } = setUp(t);
    client.interfere = async () => (asked.length === 2 ? second : undefined);
    t.same([await lookup.find(song(), VIEW), asked.length], [GREY, 2]);
  }
});

t.test('the lyrics that release 0.6 cached stay, and its misses are tried once more', async (t) => {
  const name = contentId<string>(JSON.stringify(['home', [HERON_PATH.replace('Heron', 'Heron+-+Remastered')]]));
  const remaster = song({ title: 'Heron - Remastered', guessed: ['album'] });
  for (const lyrics of [GREY, null]) {
    const { lookup, folder, clock, asked } = setUp(t, []);
    const store = new ThumbnailStore(folder);
    await store.keep(name, Buffer.from(JSON.stringify({ at: clock.wall(), lyrics })));
    await store.close();
    t.same([await lookup.find(remaster, VIEW), await lookup.find(remaster, VIEW)], [lyrics, lyrics]);
    t.equal(asked.length, lyrics ? 0 : 2);
  }
});

t.test('an instrumental does not get the lyrics of the sung version', async (t) => {
  const { lookup } = setUp(t, [HERON, { ...HERON, albumName: 'Karaoke', instrumental: true, plainLyrics: null }]);
  t.equal(await lookup.find(song({ album: 'Karaoke' }), VIEW), null);
});

t.test('a line with thousands of times gives way to the plain lyrics', async (t) => {
  const { lookup } = setUp(t, [{ ...HERON, syncedLyrics: `${'[00:01]'.repeat(5_000)}La` }]);
  t.same(await lookup.find(song(), VIEW), GREY);
});

t.test('results outlast a restart and the switch, but stay in their house', async (t) => {
  const { lookup, open, client, asked } = setUp(t);
  await Promise.all([lookup.find(song(), VIEW), lookup.find(song(), VIEW)]);
  client.isOn = false;
  t.same(await open().find(song(), VIEW), GREY);
  t.equal(await open('other').find(song(), VIEW), null);
  t.equal(asked.length, 2, 'one lookup asks with and without the album');
});

t.test('a miss is remembered for a month', async (t) => {
  const tracks: LrclibTrack[] = [];
  const { lookup, clock } = setUp(t, tracks);
  t.equal(await lookup.find(song(), VIEW), null);
  tracks.push(HERON);
  await clock.skip(29 * DAY_MS);
  t.equal(await lookup.find(song(), VIEW), null);
  await clock.skip(2 * DAY_MS);
  t.same(await lookup.find(song(), VIEW), GREY);
});

t.test('a failure is never remembered', async (t) => {
  const { lookup, client } = setUp(t);
  for (const body of ['<html>Log in</html>', 'null', '{"error":"busy"}', '']) {
    client.interfere = async () => body;
    await t.rejects(lookup.find(song(), VIEW), FAILED);
  }
  client.interfere = () => Promise.reject(new Error('reset'));
  await t.rejects(lookup.find(song(), VIEW), FAILED);
  client.interfere = async () => {};
  t.same(await lookup.find(song(), VIEW), GREY);
});

t.test("a private listener's results and misses change nothing for anyone else", async (t) => {
  for (const tracks of [[HERON], []]) {
    const { lookup, asked } = setUp(t, tracks);
    const result = await lookup.find(song(), { from: 'button', privateListener: 'anna' });
    const requests = asked.splice(0);
    t.same(await lookup.find(song(), { from: 'app', privateListener: 'anna' }), result);
    await t.rejects(lookup.find(song(), { from: 'view', privateListener: 'cleo' }), { code: 'NOT_LOOKED_UP' });
    t.same(asked, []);
    await lookup.find(song(), VIEW);
    t.same(asked, requests);
    t.same(await lookup.find(song(), { from: 'view', privateListener: 'cleo' }), result);
  }
});

t.test('an app that asks for every song fills only its part of the queue', async (t) => {
  const { lookup, asked, hold } = setUp(t);
  const release = hold();
  const flood = (from: LyricsRequest['from']) =>
    Array.from({ length: 50 }, (_, i) =>
      lookup.find(song({ title: `${from} ${i}` }), { ...VIEW, from }).catch((error: unknown) => error),
    );
  t.match(await flood('app').at(-1), FAILED);
  t.equal(asked.length, LOOKUP_LYRICS_APP_SONGS_MAX);
  const views = flood('view');
  t.match(await views.at(-1), FAILED);
  t.equal(asked.length, LOOKUP_LYRICS_SONGS_MAX);
  release();
  await Promise.all(views);
  t.same(await lookup.find(song(), { ...VIEW, from: 'app' }), GREY);
});

t.test('a slow lookup lets its caller go, and serves the next one', async (t) => {
  const { lookup, asked, hold, clock } = setUp(t);
  const release = hold();
  const first = t.rejects(lookup.find(song(), VIEW), FAILED);
  while (asked.length === 0) await nextTurn();
  await clock.advance(LOOKUP_LYRICS_WAIT_MS);
  await first;
  release();
  t.same(await lookup.find(song(), VIEW), GREY);
  t.equal(asked.length, 2, 'one lookup asks with and without the album');
});
