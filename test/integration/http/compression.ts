// Large lists are compressed for clients that accept it, and nothing else is.
import { get, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import fastify from 'fastify';
import t from 'tap';
import { acceptsGzip, compressResponse } from '../../../peer/http/server/compression.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';

const { peer, ids } = await startLonePeer(t);
const app = await MusicApp.of(peer);
const { playlist } = await app.ask('createPlaylist', { name: 'Lång', songId: Array(100).fill(`so-${ids[0]}`) });

async function fetchRaw(path: string, accepted?: string, method = 'GET') {
  const headers = accepted === undefined ? {} : { 'accept-encoding': accepted };
  const response = await new Promise<IncomingMessage>((resolve) =>
    get(peer.httpUrl + path, { headers, method }, resolve),
  );
  return { headers: response.headers, body: await buffer(response) };
}

t.test('large JSON and XML responses are compressed on request, and say the same', async (t) => {
  const paths = ['json', 'xml'].map((f) => `/rest/getPlaylist?${app.parameters({ id: playlist.id, f })}`);
  for (const path of [...paths, `/api/playlists/${playlist.id.slice(3)}`]) {
    const plain = await fetchRaw(path);
    const packed = await fetchRaw(path, 'gzip, deflate');
    t.equal(plain.headers['content-encoding'], undefined);
    t.match(packed.headers, { 'content-encoding': 'gzip', 'transfer-encoding': 'chunked' });
    t.equal(packed.headers['content-type'], plain.headers['content-type']);
    t.match(packed.headers.vary, path.startsWith('/api') ? 'Origin, Accept-Encoding' : 'Accept-Encoding');
    t.equal(gunzipSync(packed.body).toString(), plain.body.toString());
    t.ok(packed.body.length < plain.body.length / 5);
  }
});

t.test('a long list is whole as JSON, JSONP and XML, and HEAD answers with its headers', async (t) => {
  const pathAs = (f: string): string => `/rest/getPlaylist?${app.parameters({ id: playlist.id, f, callback: 'show' })}`;
  const json = await fetchRaw(pathAs('json'));
  t.match(json.headers, { 'transfer-encoding': 'chunked', 'access-control-allow-origin': '*' });
  const { songCount, entry } = JSON.parse(json.body.toString())['subsonic-response'].playlist;
  t.same([songCount, entry.length], [100, 100]);
  t.equal((await fetchRaw(pathAs('jsonp'))).body.toString(), `show(${json.body.toString()});`);
  t.equal((await fetchRaw(pathAs('xml'))).body.toString().split('<entry ').length - 1, 100);

  for (const path of [pathAs('json'), `/api/playlists/${playlist.id.slice(3)}`]) {
    const { headers, body } = await fetchRaw(path, 'gzip', 'HEAD');
    t.same([headers['content-type'], body.length], [json.headers['content-type'], 0]);
  }
});

t.test('small responses and audio are sent as they are', async (t) => {
  const stream = `/rest/stream?${app.parameters({ id: `so-${ids[0]}` })}`;
  for (const path of ['/api/playlists', `/rest/ping?${app.parameters({})}`, `/api/songs/${ids[0]}/audio`, stream])
    t.equal((await fetchRaw(path, 'gzip')).headers['content-encoding'], undefined, path.slice(0, 20));
});

t.test('routes that return secrets are not compressed, however long their responses', async (t) => {
  // PUT, because the tests check responses to GET and POST against the real routes' schemas.
  const server = fastify().addHook('onSend', compressResponse);
  const secret = ['status', 'network', 'machines', 'session', 'login', 'login-link', 'party', 'play', 'users'];
  for (const name of [...secret, 'albums']) server.put(`/api/${name}`, async () => ({ text: 'a'.repeat(100_000) }));
  for (const name of [...secret, 'albums']) {
    const { headers } = await server.inject({
      method: 'PUT',
      url: `/api/${name}`,
      headers: { 'accept-encoding': 'gzip' },
    });
    t.equal(headers['content-encoding'], name === 'albums' ? 'gzip' : undefined, name);
  }
});

t.test('Accept-Encoding is read with its weights', async (t) => {
  for (const header of ['gzip', 'GZip', 'br, gzip;q=0.5', 'deflate , gzip ; q=1.0', '*', 'gzip;q=0.001, *;q=0'])
    t.ok(acceptsGzip(header), header);
  for (const header of [undefined, '', 'identity', 'br', 'gzip;q=0', 'gzip; q=0.000', '*, gzip;q=0', '*;q=0', 'nogzip'])
    t.notOk(acceptsGzip(header), `${header}`);
});
