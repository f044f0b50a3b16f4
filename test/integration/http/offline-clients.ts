// Server support for phones: late reports, the launcher, and byte ranges of transcoded songs.
import t from 'tap';
import { machineWith, WINDOW } from '../../browser/app-parts/house.ts';
import { withFfmpeg } from '../../fixtures/music/images.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';

const peer = await machineWith(t, [{ ...WINDOW, songs: { Kettle: 3 } }]);
const song = (await songsOf(peer))[0]!.id;
const get = async (path: string): Promise<any> => (await fetch(`${peer.httpUrl}/api/${path}`)).json();
async function post(path: string, fields: object): Promise<number> {
  const body = JSON.stringify({ profile: 'Anna', ...fields });
  return (
    await fetch(`${peer.httpUrl}/api/${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
    })
  ).status;
}

t.test('late reports count once, with their times, and only in their own network', async (t) => {
  await eventually(async () => (await get('session')).networkTags.length, 1);
  const [networkTag] = (await get('session')).networkTags;
  t.not(networkTag, (await get('status')).network.id);
  const at = Date.now() - 60_000;
  const reports = { plays: { song, listenedMs: 2_000, at, once: true }, stars: { songs: [song], starred: true, at } };
  for (const [path, report] of Object.entries(reports)) {
    t.equal(await post(path, { ...report, networkTag: song }), 403);
    for (const _ of [1, 2]) t.equal(await post(path, { ...report, networkTag }), 200);
  }
  t.equal((await get('history?profile=Anna')).plays, 1);
  t.equal(await post('stars', { ...reports.stars, starred: false, at: at - 1 }), 200);
  t.equal((await get('stars?profile=Anna')).stars[0]?.starredAtMs, at, 'an earlier unlike leaves the like alone');
});

t.test('late playlist changes apply once, only in their own network, and follow a restored playlist', async (t) => {
  const [networkTag] = (await get('session')).networkTags;
  const listed = async () => (await get('playlists')).map(({ name, songs }: any) => `${name}: ${songs}`);
  const creation = { name: 'Trip', songs: [song, song], clientId: 'c'.repeat(32), networkTag };
  await post('playlists', { name: 'Trip' });
  t.equal(await post('playlists', { ...creation, networkTag: song }), 403);
  t.equal(await post('playlists', { ...creation, clientId: 'short' }), 400);
  t.strictSame(await Promise.all([post('playlists', creation), post('playlists', creation)]), [200, 200]);
  t.strictSame(await listed(), ['Trip: 0', 'Trip-2: 2']);

  const path = `playlists/${(await get('playlists'))[1].id}`;
  const removal = { profile: undefined, items: [(await get(path)).items[0].id], once: true, networkTag };
  t.equal(await post(`${path}/remove`, { ...removal, networkTag: song }), 403);
  await post(`${path}/delete`, {});
  t.equal(await post('playlists', creation), 200);
  t.equal(await post(`${path}/remove`, removal), 404);
  await post(`${path}/restore`, { profile: undefined });
  for (const _ of [1, 2]) t.equal(await post(`${path}/remove`, removal), 200);
  t.strictSame(await listed(), ['Trip: 0', 'Trip-2: 1']);
});

t.test('only a browser that asks gets the launcher, and proxies may not keep it', async (t) => {
  const { headers } = await fetch(peer.httpUrl, { headers: { 'x-launcher': '1' } });
  t.equal(headers.get('cache-control'), 'private, max-age=31536000');
  const framing = async (path: string) =>
    (await fetch(peer.httpUrl + path, { headers: { cookie: 'spotify-peer-launcher=1' } })).headers.get(
      'x-frame-options',
    );
  t.strictSame(await Promise.all(['/', '/?app', '/?online'].map(framing)), ['SAMEORIGIN', 'SAMEORIGIN', 'DENY']);
  t.equal((await fetch(peer.httpUrl)).headers.get('cache-control'), 'no-cache');
});

t.test('a transcoded song has byte ranges', withFfmpeg, async (t) => {
  const part = async (range: string) => {
    const response = await fetch(`${peer.httpUrl}/api/songs/${song}/audio?transcode=mp3&kbps=64`, {
      headers: { range },
    });
    t.equal(response.status, 206);
    return Buffer.from(await response.arrayBuffer());
  };
  t.strictSame(await part('bytes=9000-9999'), (await part('bytes=0-9999')).subarray(9_000));
});
