// The web app as files: which address gets what, and for how long a browser may keep it.
import { createHash } from 'node:crypto';
import { request } from 'node:http';
import { gunzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import { openHttp } from '../../../peer/http/server/server.ts';
import { NO_FEATURES } from '../../fixtures/houses/http-server.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';

const openPeer = await startLonePeer(t, { songs: [] });
const privateHouse = await startLonePeer(t, { songs: [], open: false });

interface Answer {
  readonly status: number | undefined;
  readonly headers: Readonly<Record<string, string | undefined>>;
  readonly body: Buffer;
}

/** Unlike fetch(), this unpacks nothing by itself. */
type Get = (path: string, headers?: Record<string, string>, method?: string) => Promise<Answer>;

async function serve(t: Test, { open }: { readonly open: boolean }): Promise<Get> {
  const { core } = open ? openPeer : privateHouse;
  const server = await openHttp({ core, features: NO_FEATURES, address: { host: '127.0.0.1', port: 0 }, version: '0' });
  t.teardown(() => server.close());
  return (path, headers = {}, method = 'GET') =>
    new Promise((resolve, reject) => {
      const sent = request({ host: '127.0.0.1', port: server.port, path, method, headers }, (answer) => {
        const parts: Buffer[] = [];
        answer.on('data', (part: Buffer) => parts.push(part));
        answer.on('end', () => {
          const body = Buffer.concat(parts);
          resolve({ status: answer.statusCode, headers: answer.headers as Answer['headers'], body });
        });
      });
      sent.on('error', reject).end();
    });
}

t.test('every address that is no file and no API shows the app, on a closed network too', async (t) => {
  for (const open of [true, false]) {
    const get = await serve(t, { open });
    const app = await get('/');
    t.equal(app.status, 200);
    t.match(app.headers['content-type'], /^text\/html/);
    t.match(app.body.toString(), /<script type="module"/);
    for (const path of [
      '/albums/al-0123',
      '/?q=words',
      '/songs',
      '/index.html',
      '//',
      '/no.such.file',
      '/..%2f..%2fpackage.json',
    ]) {
      const { status, body } = await get(path);
      t.same([status, body.equals(app.body)], [200, true], path);
    }
    for (const path of ['/api/nothing', '/api', '/rest', '/rest/a/b', '/play', '/assets/old-12345678.js']) {
      const { status, headers } = await get(path);
      t.equal(status, 404, path);
      t.match(headers['content-type'], /json/, path);
    }
    t.equal((await get('/albums', {}, 'POST')).status, 404);
    const { status, body } = await get('/albums', {}, 'HEAD');
    t.same([status, body.length], [200, 0]);
  }
  const closed = await serve(t, { open: false });
  for (const path of ['/api/search', '/api/machines', '/metrics']) t.equal((await closed(path)).status, 403, path);
});

t.test('files with a hash in their names are kept for ever, and the app is asked for each time', async (t) => {
  const get = await serve(t, { open: false });
  const app = await get('/albums/al-0123');
  t.equal(app.headers['cache-control'], 'no-cache');
  const [, script = ''] = /src="(\/assets\/[^"]+\.js)"/.exec(app.body.toString()) ?? [];
  const { status, headers, body } = await get(script);
  t.equal(status, 200);
  t.match(headers, {
    'cache-control': /immutable/,
    'content-type': /^text\/javascript/,
    'x-content-type-options': 'nosniff',
  });
  const unchanged = await get('/', { 'if-none-match': app.headers['etag'] as string });
  t.same([unchanged.status, unchanged.body.length], [304, 0]);

  const packed = await get(script, { 'accept-encoding': 'gzip, deflate' });
  t.same([headers['content-encoding'], packed.headers['content-encoding']], [undefined, 'gzip']);
  t.equal(packed.headers['vary'], 'Accept-Encoding');
  const hash = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex');
  t.equal(hash(gunzipSync(packed.body)), hash(body));
});

t.test('the app runs its own scripts alone, and may ask machines that join later', async (t) => {
  const { headers } = await (await serve(t, { open: true }))('/');
  const policy = new Map(
    (headers['content-security-policy'] ?? '').split('; ').map((rule) => rule.split(/ (.*)/) as [string, string]),
  );
  t.equal(policy.get('default-src'), "'self'", 'which holds for scripts, styles and fonts');
  for (const kind of ['script-src', 'style-src', 'worker-src']) t.notOk(policy.has(kind), kind);
  for (const kind of ['connect-src', 'img-src', 'media-src']) t.equal(policy.get(kind), "'self' blob: http:", kind);
});
