// Guests of a party have a link and a name, and no account. Every machine lets them into the party, and nowhere else.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { wav } from '../../fixtures/audio.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine, privateHouse, joined } from '../../fixtures/private-house.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const KITCHEN = contentId<DeviceId>('kitchen');
/** All that a guest needs. Covers and the addresses of machines are for the page. */
const OPEN = [
  ...['get /api/party', 'get /api/party/search', 'post /api/party/songs', 'post /api/party/votes'],
  ...['get /api/covers/{id}', 'get /api/machines'],
];

t.test('a guest', async (t) => {
  const where = await home(t);
  for (const [i, title] of ['One', 'Two', 'Three'].entries())
    await writeFile(join(where.music, `${i}.wav`), wav({ seconds: 3, frequency: 300 + i, tags: tags(title) }));
  const peer = await privateHouse(t, { Nora: 'owner' }, where);
  const attic = await joined(t, peer);
  const songs = async (): Promise<string[]> => (await songsOf(attic)).map(({ id }) => id);
  const { value: known } = await until('songs are known', songs, ({ length }) => length === 3);
  const [one, two, three] = known as [string, string, string];
  const nora = (path: string, body?: object) => asMachine(peer, `/api/party${path}`, body);
  t.equal((await nora('', { profile: 'Nora', songs: [one, two], devices: [KITCHEN] })).status, 200);
  const { link } = (await nora('')).json;
  const enter = async (at: string, name: string, key = link): Promise<{ browser: Browser; status: number }> => {
    const browser = new Browser(at);
    return { browser, status: (await browser.ask('/api/party/enter', { name, key })).status };
  };

  await t.test('goes in by the link, and adds songs on any machine', async (t) => {
    t.equal((await enter(peer.httpUrl, 'Mia', 'x')).status, 403, 'another link');
    t.equal((await enter(peer.httpUrl, 'Nora')).status, 409, 'the name of somebody else');
    const { browser, status } = await enter(peer.httpUrl, 'Mia');
    t.equal(status, 200);
    t.equal((await browser.ask('/api/party/songs', { profile: 'Mia', songs: [three] })).status, 200);
    t.equal((await browser.ask('/api/party/songs', { profile: 'Nora', songs: [three] })).status, 403);
    t.equal((await browser.ask('/api/party/votes', { profile: 'Mia', song: three })).status, 200);
    t.match((await nora('')).json, { people: ['Mia', 'Nora'], songs: [{ votes: ['Mia'] }] });
    t.notMatch(JSON.stringify((await asMachine(peer, '/api/profiles')).json), 'Mia', 'and is not one of the people');
    const { pass } = (await browser.ask('/api/machines')).json;
    const elsewhere = async (): Promise<any> =>
      (await fetch(`${attic.httpUrl}/api/party`, { headers: { authorization: `Bearer ${pass}` } })).json();
    const { value: party } = await until('another machine knows it', elsewhere, (now) => now.songs?.length === 2);
    t.match(party, {
      you: 'Mia',
      link: null,
      songs: [
        { id: three, by: 'Mia', isFiller: false },
        { id: two, by: 'Nora', isFiller: true },
      ],
    });
  });

  await t.test('opens nothing else', async (t) => {
    const { browser } = await enter(peer.httpUrl, 'Tom');
    const { paths } = (await asMachine(peer, '/api/openapi.json')).json;
    const opened: string[] = [];
    for (const [path, methods] of Object.entries<any>(paths)) {
      for (const [method, { security }] of Object.entries<any>(methods)) {
        if (security.length === 0) continue; // open to everybody
        const address = path.replace(/\{\w+\}/g, one);
        const { status } = await browser.ask(address, method === 'post' ? {} : undefined);
        if (status !== 403) opened.push(`${method} ${path}`);
      }
    }
    t.same(opened.sort(), [...OPEN].sort());
  });

  await t.test('has a limit, and can be put out', async (t) => {
    const { browser } = await enter(peer.httpUrl, 'Lea');
    await nora('/guests', { name: 'Lea', songsMax: 0 });
    const add = () => browser.ask('/api/party/songs', { profile: 'Lea', songs: [three] });
    t.match(await add(), { status: 403, json: { error: { message: /in the queue at a time/ } } });
    await nora('/guests', { name: 'Lea', isOut: true });
    t.equal((await browser.ask('/api/party')).status, 403);
    t.equal((await enter(peer.httpUrl, 'Lea again')).status, 403, 'the old link is over');
    const { browser: ida } = await enter(peer.httpUrl, 'Ida', (await nora('')).json.link);
    t.equal((await ida.ask('/api/party')).status, 200);
    await nora('/end', {});
    t.equal((await ida.ask('/api/party')).status, 403);
    await nora('', { profile: 'Nora', songs: [one], devices: [KITCHEN] });
    t.equal((await ida.ask('/api/party')).status, 403, 'another party has other guests');
    t.equal((await enter(peer.httpUrl, 'Mia', (await nora('')).json.link)).status, 200, 'a name is free again');
  });
});

t.test("a guest in an open house has no host's controls", async (t) => {
  const where = await home(t);
  for (const [i, title] of ['One', 'Two', 'Three', 'Four'].entries())
    await writeFile(join(where.music, `${i}.wav`), wav({ seconds: 3, frequency: 300 + i, tags: tags(title) }));
  const peer = await settledPeer(t, where, { roles: ['users'] });
  const { value: known } = await until(
    'songs are known',
    () => songsOf(peer),
    ({ length }) => length === 4,
  );
  const songs = known.map(({ id }) => id);
  const browser = new Browser(peer.httpUrl);
  const ask = (path: string, body?: object) => browser.ask(`/api/party${path}`, body);
  const refusal = { status: 403, json: { error: { message: /guest/ } } };
  await ask('', { profile: 'Nora', songs, devices: [KITCHEN] });
  await ask('/enter', { name: 'Mia', key: '' });

  t.match(await ask('/remove', { profile: 'mia', songs }), refusal);
  t.match(await ask('/end', { profile: 'Mia' }), refusal);
  t.equal((await ask('/guests', { name: 'Mia', songsMax: 50 })).status, 403);
  await asMachine(peer, '/api/party/guests', { name: 'Mia', isOut: true });
  t.match(await ask('/end', { profile: 'Mia' }), refusal, 'nor after being removed');
  t.equal((await ask('')).json.songs.length, 3);

  const withLogin = await asMachine(peer, '/api/party/remove', { profile: 'Mia', songs: [songs[1]] });
  t.equal(withLogin.status, 200, "the computer's login may use any name");
  t.equal((await ask('/remove', { profile: 'Nora', songs: [songs[2]] })).status, 200);
  t.equal((await ask('/end', { profile: 'Nora' })).status, 200);
});
