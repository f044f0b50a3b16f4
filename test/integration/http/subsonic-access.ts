// Who gets in under /rest, as docs/internals/SECURITY.md claims it: music apps with the password, from whatever site and by
// whatever name; nobody else.
import { createHash } from 'node:crypto';
import { request } from 'node:http';
import t, { type Test } from 'tap';
import { openHttp } from '../../../peer/http/server/server.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { NO_FEATURES } from '../../fixtures/houses/http-server.ts';
import { type LonePeer, startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { recordCalls, replace } from '../../fixtures/replace.ts';

/** Replaces the network's random password, so that tests can spell out its variants. */
const PASSWORD = 'lusab-babad';
const FOREIGN = 'https://evil.example';
const WRONG_MS = 1_000;
/** Timers may ring a little early. */
const EARLY_MS = 5;

interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  readonly text: string;
}

interface Ask {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

interface World {
  readonly peer: LonePeer;
  readonly ask: (path: string, ask?: Ask) => Promise<Answer>;
  /** Calls ping. @returns 'ok' or the code of the refusal */
  readonly ping: (parameters: Readonly<Record<string, string>>, ask?: Ask) => Promise<'ok' | number>;
  /** Sends a browser through a login link. @returns its cookie */
  readonly cookie: () => Promise<string>;
}

const openPeer = await startLonePeer(t);
const privateHouse = await startLonePeer(t, { open: false });

async function serve(t: Test, { open = true } = {}): Promise<World> {
  const peer = open ? openPeer : privateHouse;
  const { core } = peer;
  replace(t, core, 'appPasswords', async () => [PASSWORD]);
  const server = await openHttp({ core, features: NO_FEATURES, address: { host: '127.0.0.1', port: 0 }, version: '0' });
  t.teardown(() => server.close());
  const ask: World['ask'] = (path, { method = 'GET', headers = {}, body } = {}) =>
    new Promise((resolve, reject) => {
      const sent = request({ host: '127.0.0.1', port: server.port, path, method, headers });
      sent.on('error', reject);
      sent.on('response', (answer) => {
        const parts: Buffer[] = [];
        answer.on('data', (part: Buffer) => parts.push(part));
        answer.on('error', reject);
        answer.on('end', () => {
          resolve({ status: answer.statusCode ?? 0, headers: answer.headers, text: String(Buffer.concat(parts)) });
        });
      });
      sent.end(body);
    });
  const ping: World['ping'] = async (parameters, asked) => {
    const { status, text } = await ask(`/rest/ping?${new URLSearchParams({ f: 'json', ...parameters })}`, asked);
    if (status !== 200) throw new Error(`status ${status}`);
    const answer = JSON.parse(text)['subsonic-response'];
    return answer.status === 'ok' ? 'ok' : answer.error.code;
  };
  const cookie = async (): Promise<string> => {
    const link = new URL(server.loginLink());
    const { headers } = await ask(link.pathname + link.search);
    return String(headers['set-cookie']).split(';', 1)[0] as string;
  };
  return { peer, ask, ping, cookie };
}

const md5 = (text: string): string => createHash('md5').update(text).digest('hex');
const hexOf = (text: string): string => `enc:${Buffer.from(text).toString('hex')}`;
const ANNA = { u: 'anna', p: PASSWORD };

t.test('every form of login gets in', async (t) => {
  const { ping } = await serve(t);
  const forms: Readonly<Record<string, Readonly<Record<string, string>>>> = {
    password: ANNA,
    'password in hexadecimal digits': { u: 'anna', p: hexOf(PASSWORD) },
    token: { u: 'anna', t: md5(`${PASSWORD}sAlt&=`), s: 'sAlt&=' },
    'token in capitals': { u: 'anna', t: md5(`${PASSWORD}salt`).toUpperCase(), s: 'salt' },
    'token beside an empty password': { u: 'anna', t: md5(`${PASSWORD}salt`), s: 'salt', p: '' },
    'password beside an empty token': { ...ANNA, t: '', s: '' },
    'API key': { apiKey: `anna:${PASSWORD}` },
    'API key of a name with a colon': { apiKey: `anna: at home:${PASSWORD}` },
    'any other name': { u: 'Öğül & the Night Trams', p: PASSWORD },
  };
  for (const [form, parameters] of Object.entries(forms)) t.equal(await ping(parameters), 'ok', form);
  const headers = { 'content-type': 'application/x-www-form-urlencoded' };
  const body = String(new URLSearchParams(ANNA));
  t.equal(await ping({}, { method: 'POST', headers, body }), 'ok', 'in the body of a form');
});

t.test('the password may be typed with a space, a dash or nothing between its words, and with a capital', async (t) => {
  const { ping } = await serve(t);
  for (const typed of ['lusab-babad', 'lusab babad', 'lusabbabad', 'Lusab-babad', 'Lusab babad', 'Lusabbabad']) {
    t.equal(await ping({ u: 'anna', p: typed }), 'ok', typed);
    t.equal(await ping({ u: 'anna', p: hexOf(typed) }), 'ok', `${typed} in hexadecimal digits`);
    t.equal(await ping({ u: 'anna', t: md5(`${typed}c19b`), s: 'c19b' }), 'ok', `${typed} in a token`);
    t.equal(await ping({ apiKey: `anna:${typed}` }), 'ok', `${typed} in an API key`);
  }
});

t.test('what is missing, double or malformed has a code of its own, and is refused at once', async (t) => {
  const { ping } = await serve(t);
  const refused: readonly (readonly [number, Readonly<Record<string, string>>])[] = [
    [10, {}],
    [10, { p: PASSWORD }],
    [10, { u: 'anna' }],
    [10, { u: 'anna', t: md5(`${PASSWORD}salt`) }],
    [43, { ...ANNA, t: md5(`${PASSWORD}salt`), s: 'salt' }],
    [43, { u: 'anna', apiKey: `anna:${PASSWORD}` }],
    [43, { p: PASSWORD, apiKey: `anna:${PASSWORD}` }],
    [44, { apiKey: PASSWORD }],
    [44, { apiKey: '' }],
  ];
  const codes = await Promise.all(refused.map(([, parameters]) => ping(parameters)));
  t.same(
    codes,
    refused.map(([code]) => code),
  );
});

t.test('a wrong password is refused after a second, and keeps no right one waiting', async (t) => {
  const { ping } = await serve(t);
  const wrong: readonly (readonly [number, Readonly<Record<string, string>>])[] = [
    [40, { u: 'anna', p: 'lusab' }],
    [40, { u: 'anna', p: '' }],
    [40, { u: '', p: '' }],
    [40, { u: 'anna', p: hexOf('babad-lusab') }],
    [40, { u: 'anna', p: 'enc:zz' }],
    [40, { u: 'anna', t: md5(`${PASSWORD}salt`), s: 'pepper' }],
    [40, { u: 'anna', t: PASSWORD, s: '' }],
    [44, { apiKey: 'anna:lusab' }],
  ];
  const timed = wrong.map(async ([code, parameters]) => {
    const startedAt = performance.now();
    t.equal(await ping(parameters), code, JSON.stringify(parameters));
    return performance.now() - startedAt;
  });
  const refusals = Promise.all(timed);
  t.equal(await Promise.race([ping(ANNA), refusals]), 'ok');
  t.ok(Math.min(...(await refusals)) >= WRONG_MS - EARLY_MS);
});

t.test('a page of another site reads and changes nothing without the password', async (t) => {
  const { peer, ask } = await serve(t);
  const song = `so-${peer.ids[0]}`;
  const starred = (): Promise<number> => peer.core.people(({ stars }) => stars.of(profileNamed('anna').profile).length);
  const before = await starred();
  const played = recordCalls(t, peer.core, 'audio');
  const headers = { origin: FOREIGN, referer: `${FOREIGN}/` };
  const changes = [`star?id=${song}`, `createPlaylist?name=Hers&songId=${song}`];
  const calls = ['getArtists', 'getUser', `stream?id=${song}`, `getCoverArt?id=${song}`, ...changes];
  const answers = await Promise.all(
    calls.flatMap((call) => {
      const path = `/rest/${call}${call.includes('?') ? '&' : '?'}f=json&u=anna`;
      return [ask(path, { headers }), ask(`${path}&p=guess`, { headers }), ask(path, { headers, method: 'POST' })];
    }),
  );
  for (const { headers: sent, text } of answers) {
    t.match(sent['content-type'], /^application\/json/);
    const { status, error, ...rest } = JSON.parse(text)['subsonic-response'];
    t.match([status, error.code], ['failed', /^(10|40)$/]);
    t.same(Object.keys(rest), ['version', 'type', 'serverVersion', 'openSubsonic'], 'and nothing beside the refusal');
  }
  t.same(played, [], 'no song was asked for');
  t.equal(await starred(), before);
  // the password itself is not to be had there either
  const { headers: sent } = await ask('/api/status', { headers });
  t.equal(sent['access-control-allow-origin'], undefined);
  t.equal(sent['cross-origin-resource-policy'], 'same-origin');
});

t.test('under the name of a stranger /rest answers who has the password, and /api nobody', async (t) => {
  const { peer, ask, ping } = await serve(t);
  for (const host of ['evil.example', 'evil.example:7700', 'music.my-house.example']) {
    const headers = { host };
    t.equal(await ping(ANNA, { headers }), 'ok', host);
    t.equal(await ping({ u: 'anna' }, { headers }), 10, host);
    for (const path of ['/api/status', '/api/search', '/', '/metrics']) {
      const authorization = `Bearer ${peer.core.token}`;
      t.equal((await ask(path, { headers: { host, authorization } })).status, 403, `${path} as ${host}`);
    }
  }
});

for (const open of [true, false]) {
  const where = open ? 'an open' : 'a closed';
  t.test(`the machine's own token and cookies count for nothing under /rest, on ${where} network`, async (t) => {
    const { peer, ask, ping, cookie } = await serve(t, { open });
    const authorization = `Bearer ${peer.core.token}`;
    const logins: readonly NonNullable<Ask['headers']>[] = [{ authorization }, { cookie: await cookie() }];
    for (const headers of logins) t.equal((await ask('/api/files', { headers })).status, 200, 'the API takes it');
    for (const headers of logins) {
      t.equal(await ping({}, { headers }), 10);
      t.equal(await ping({ u: 'anna' }, { headers }), 10);
      t.equal(await ping({ u: 'anna', p: peer.core.token }, { headers }), 40);
    }
    t.equal(await ping(ANNA), 'ok', 'the password does without them');
    t.equal((await ask(`/api/files?${new URLSearchParams(ANNA)}`)).status, 403, 'and opens nothing else');
  });
}

t.test('browsers may ask from any page, and never send a cookie along', async (t) => {
  const { ask } = await serve(t);
  const headers = {
    origin: FOREIGN,
    'access-control-request-method': 'POST',
    'access-control-request-headers': 'content-type',
  };
  const preflight = await ask('/rest/getAlbumList2', { method: 'OPTIONS', headers });
  t.equal(preflight.status, 204);
  t.match(preflight.headers['access-control-allow-headers'], /content-type/);
  t.match(preflight.headers['access-control-allow-methods'], /GET.*POST.*DELETE/);
  const query = new URLSearchParams({ type: 'newest', ...ANNA });
  const albums = await ask(`/rest/getAlbumList2?${query}`, { headers: { origin: FOREIGN } });
  t.match(albums.headers['access-control-expose-headers'], /x-total-count/);
  t.ok(Number(albums.headers['x-total-count']) >= 0);
  const refusal = await ask('/rest/ping', { headers: { origin: FOREIGN } });
  for (const { headers: sent } of [preflight, albums, refusal]) {
    t.equal(sent['access-control-allow-origin'], '*');
    t.equal(sent['access-control-allow-credentials'], undefined, 'so browsers send no cookie');
    t.equal(sent['set-cookie'], undefined);
  }
  const { headers: own } = await ask('/api/status', { method: 'OPTIONS', headers });
  t.equal(own['access-control-allow-origin'], undefined, 'the API is for our own page');
});
