// Bad input under /rest: every parameter of every call is left out, doubled, of a wrong type, in a wrong encoding or
// much too long. The peer always answers with an error of the protocol, quickly, and goes on.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { HTTP_APP_BODY_BYTES_MAX } from '../../../lib/limits.ts';
import { seededRandom } from '../../../lib/random.ts';
import { routesOf } from '../../../peer/features/index.ts';
import { ENDPOINTS } from '../../../peer/http/subsonic/endpoints.ts';
import { Parameters } from '../../../peer/http/subsonic/parameters.ts';
import type { Peer } from '../../../peer/peer.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';
import { seed } from '../../fixtures/effort.ts';

/** Bad values that each parameter gets in one run, of all that there are. */
const DRAWN = 3;
const AT_ONCE = 16;
/** Generous: two cores may be busy with other tests. */
const QUICK_MS = 20_000;
const LONG = 'a'.repeat(1_000_000);

/** As they stand in an address: Latin-1, percent signs that mean nothing, half of a character, control characters. */
const ENCODED = '%E9t%E9 % %zz %ED%A0%80 %00%07%1B[2J %FF%FE %F0%9F%8E %25%30%30 +%2B+ ..%2F..%2Fetc'.split(' ');
const OF_WRONG_TYPE = `+ x -1 1.5 1e9 ${'9'.repeat(20)} NaN null true [] __proto__ constructor`.split(' ');
const NOBODYS = ['al', 'ar', 'co', 'pl', 'so', 'xx'].map((kind) => `${kind}-${'0'.repeat(32)}`);
/** Signs of a stack, of a path, or of an error that nobody foresaw. */
const INSIDE = /went wrong|\.[jt]s\b|\/tmp\/|node:/;

interface Attempt {
  readonly title: string;
  readonly send: () => Promise<Response>;
}

/** @returns what is wrong with an answer; undefined if nothing is */
async function faultOf({ title, send }: Attempt): Promise<string | undefined> {
  const at = performance.now();
  const response = await send();
  const text = await response.text();
  const ms = Math.round(performance.now() - at);
  const type = response.headers.get('content-type') ?? '';
  const isAnswer = type.startsWith('application/json')
    ? /^\{"subsonic-response":\{"status":"(ok|failed)"/.test(text) && !INSIDE.test(text)
    : /^(audio|image)\//.test(type);
  return response.status === 200 && isAnswer && ms < QUICK_MS
    ? undefined
    : `${title}: ${response.status} after ${ms} ms: ${text.slice(0, 300)}`;
}

interface Call {
  readonly name: string;
  /** A valid value for each parameter. */
  readonly values: Record<string, string>;
}

/** Calls that only read some parameters if another one has a certain value. */
const VARIANTS: readonly Call[] = [
  ...['byYear', 'byGenre'].map((type) => ({ name: 'getAlbumList2', values: { type } })),
  ...['add', 'skip', 'setGain'].map((action) => ({ name: 'jukeboxControl', values: { action } })),
  { name: 'getTranscodeStream', values: { transcodeParams: 'raw' } },
];

/** Finds each call's parameters by watching which ones the peer reads, so that new ones are tested without a list. */
async function callsOf(
  t: Test,
  peer: Peer,
  app: MusicApp,
  validValueOf: (parameter: string) => string,
): Promise<Call[]> {
  const readers = (['has', 'maybeText', 'texts'] as const).map((method) =>
    t.capture(Parameters.prototype, method, Parameters.prototype[method]),
  );
  const names = Object.keys({ ...ENDPOINTS, ...routesOf(peer.features).subsonic });
  const calls: Call[] = [...names.map((name) => ({ name, values: {} })), ...VARIANTS];
  for (const { name, values } of calls) {
    // A call stops at the first missing parameter, so each round may reveal more.
    let added: string[];
    do {
      await (await app.send(name, values)).arrayBuffer();
      const read = readers.flatMap((reads) => reads().map(({ args }) => String(args[0])));
      added = read.filter((parameter) => !(parameter in values));
      for (const parameter of added) values[parameter] = validValueOf(parameter);
    } while (added.length > 0);
  }
  for (const { restore } of readers) restore();
  return calls;
}

t.test('bad input is refused in the words of the protocol, whatever it is', async (t) => {
  const { music, data } = await home(t);
  await writeFile(join(music, 'song.mp3'), await mp3({ tags: tags('Song') }));
  const peer = await settledPeer(t, { music, data });
  const app = await MusicApp.of(peer);
  const [song] = await app.songs(1);
  const { playlist } = await app.ask('createPlaylist', { name: 'Kept', songId: song.id });
  const deleted = (await app.ask('createPlaylist', { name: 'Deleted', songId: song.id })).playlist;
  await app.ask('deletePlaylist', { id: deleted.id });

  const known: Record<string, string> = {
    playlistId: playlist.id,
    type: 'random',
    action: 'get',
    mediaType: 'song',
    state: 'playing',
  };
  const calls = await callsOf(t, peer, app, (name) => known[name] ?? (/id$/i.test(name) ? song.id : '0'));
  t.has(
    calls.find(({ name }) => name === 'search3')?.values,
    { query: '0', songOffset: '0' },
    'the parameters were found',
  );

  const random = seededRandom(seed);
  const bad = [
    ...ENCODED,
    ...OF_WRONG_TYPE,
    '',
    ...NOBODYS,
    deleted.id,
    'so-',
    song.id.toUpperCase(),
    song.id.slice(0, -1),
  ];
  const attemptsAt = (call: Call, name: string, { isLong }: { readonly isLong: boolean }): Attempt[] => {
    const right = call.values;
    const others = { ...right, [name]: undefined };
    const drawn = Array.from({ length: DRAWN }, () => bad[Math.floor(random() * bad.length)]);
    const attempts: Record<string, Attempt['send']> = {
      'is missing': () => app.send(call.name, others),
      'comes twice': () => app.send(call.name, { ...right, [name]: [right[name], right[name]] as string[] }),
      ...(isLong && { 'is a megabyte long': () => app.send(call.name, { ...others, [name]: LONG }, { post: true }) }),
      ...Object.fromEntries(
        drawn.map((value) => [
          `is ${value}`,
          () => fetch(`${peer.httpUrl}/rest/${call.name}?${app.parameters(others)}&${name}=${value}`),
        ]),
      ),
    };
    return Object.entries(attempts).map(([title, send]) => ({ title: `${call.name}: ${name} ${title}`, send }));
  };

  // Reading a megabyte takes 20 ms, so one parameter of each call is that long, another one in each run.
  const attempts = calls.flatMap((call) => {
    const names = Object.keys(call.values);
    const longest = Math.floor(random() * names.length);
    return names.flatMap((name, i) => attemptsAt(call, name, { isLong: i === longest }));
  });
  t.comment(`${attempts.length} attempts, SEED=${seed}`);
  const faults: (string | undefined)[] = [];
  const work = async (): Promise<void> => {
    for (let next = attempts.pop(); next !== undefined; next = attempts.pop()) faults.push(await faultOf(next));
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  t.same(faults.filter(Boolean), []);
  t.match(
    await app.ask('getPlaylist', { id: playlist.id }),
    { status: 'ok', playlist: { id: playlist.id } },
    'the peer goes on',
  );

  const tooLong = await app.send('ping', { more: 'x'.repeat(HTTP_APP_BODY_BYTES_MAX) }, { post: true });
  t.match([tooLong.status, await tooLong.text()], [200, /status="failed".*too large/s], 'a form has an end');
  const address = await app.send('ping', { more: LONG });
  t.match([address.status, await address.text()], [431, /Too Large/], 'and an address too');
});
