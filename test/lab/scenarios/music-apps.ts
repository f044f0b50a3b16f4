// Music apps on three machines: they play the whole house from one address, go on when that machine is killed between any
// two of their calls, and two sides of a cut network agree afterwards.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { Api } from '../api.ts';
import { effort } from '../../fixtures/effort.ts';
import { type Host, Lab } from '../lab.ts';
import { musicFolder } from '../music.ts';
import { PATIENCE_MS } from '../patience.ts';
import { type Peer, programMissing, startPeer } from '../peers.ts';
import { until } from '../until.ts';

const SONGS = 6;
const SALT = 'c19b2d';

type Parameters = Readonly<Record<string, string | readonly string[]>>;
type Sequence = readonly (readonly [call: string, parameters?: Parameters])[];

const byName = { type: 'alphabeticalByName', size: '500' };
/** What apps ask for after their login. `$album` and the like stand for ids of the answers before. */
const SEQUENCES: Readonly<Record<string, Sequence>> = {
  Amperfy: [
    ['ping'],
    ['getGenres'],
    ['getArtists'],
    ['getAlbumList2', byName],
    ['getPlaylists'],
    ['getPodcasts'],
    ['getAlbum', { id: '$album' }],
  ],
  Substreamer: [
    ['ping'],
    ['getOpenSubsonicExtensions'],
    ['getUser', { username: 'anna' }],
    ['getScanStatus'],
    ['getAlbumList2', { type: 'newest' }],
    ['getAlbumList2', { type: 'recent' }],
    ['getAlbumList2', { type: 'frequent' }],
    ['getStarred2'],
    ['search3', { query: '""', songCount: '500' }],
    ['getArtists'],
    ['getPlaylists'],
    ['getGenres'],
    ['getAlbum', { id: '$album' }],
  ],
  Strawberry: [['ping'], ['getAlbumList2', byName], ['getAlbum', { id: '$album' }], ['getCoverArt', { id: '$cover' }]],
  'Music Assistant': [
    ['ping'],
    ['getOpenSubsonicExtensions'],
    ['getArtists'],
    ['getAlbumList2', { type: 'alphabeticalByArtist', size: '500' }],
    ['search3', { query: '', songCount: '500' }],
    ['getAlbum', { id: '$album' }],
    ['getAlbumInfo2', { id: '$album' }],
    ['getPlaylists'],
  ],
  DSub: [
    ['getUser', { username: 'anna' }],
    ['getBookmarks'],
    ['getPlayQueue'],
    ['getMusicFolders'],
    ['getIndexes'],
    ['getAlbumList', { type: 'newest' }],
    ['getCoverArt', { id: '$cover' }],
  ],
  'an app that plays': [
    ['search3', { query: '', songCount: '1' }],
    ['scrobble', { id: '$song', submission: 'false' }],
    ['stream', { id: '$song' }],
    ['scrobble', { id: '$song', submission: 'true', time: '1797800000000' }],
  ],
};
const SHORT = ['an app that plays'];

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');
const md5 = (text: string): string => createHash('md5').update(text).digest('hex');

interface Answer {
  readonly status: number;
  readonly type: string;
  readonly bytes: Buffer;
}

/** One call of an app, logged in by a token. */
function call(
  { socket }: Api,
  password: string,
  name: string,
  parameters: Parameters = {},
  headers: Record<string, string> = {},
): Promise<Answer> {
  const query = new URLSearchParams({ u: 'anna', t: md5(password + SALT), s: SALT, v: '1.15.0', c: 'test', f: 'json' });
  for (const [key, values] of Object.entries(parameters)) for (const value of [values].flat()) query.append(key, value);
  return new Promise((resolve, reject) => {
    const asked = request(
      { socketPath: socket, path: `/rest/${name}.view?${query}`, headers, agent: false, timeout: PATIENCE_MS },
      (answer) => {
        const parts: Buffer[] = [];
        answer.on('data', (part: Buffer) => parts.push(part)).on('error', reject);
        answer.on('end', () =>
          resolve({
            status: answer.statusCode ?? 0,
            type: answer.headers['content-type'] ?? '',
            bytes: Buffer.concat(parts),
          }),
        );
      },
    );
    asked.on('timeout', () => asked.destroy(new Error('no answer'))).on('error', reject);
    asked.end();
  });
}

const jsonOf = ({ bytes }: Answer): Record<string, any> => JSON.parse(bytes.toString())['subsonic-response'];

/** What an app may keep for years. */
const idsIn = (answer: Answer): readonly string[] =>
  answer.type.includes('json')
    ? [...answer.bytes.toString().matchAll(/"(?:so|al|ar|pl|co)-[0-9a-z]+"/g)].map(([id]) => id)
    : [sha256(answer.bytes)];

t.test('music apps on three machines', { skip: skip || programMissing() }, async (t) => {
  const lab = await Lab.create({ name: 'music-apps', hosts: 3 });
  t.teardown(() => lab.close());
  const [attic, , hall] = lab.hosts as [Host, Host, Host];
  const files = Array.from({ length: SONGS }, (_, i) =>
    wav({
      seconds: 2,
      frequency: 300 + 20 * i,
      tags: { title: `Song ${i}`, artist: 'Nora Feld', album: i % 2 ? 'One Day' : 'One Night', track: i + 1 },
    }),
  );
  for (const [i, file] of files.entries()) writeFileSync(join(musicFolder(attic), `${i}.wav`), file);
  const start = (host: Host): Promise<Peer> => startPeer(host, { folders: [musicFolder(host)] });
  const peers = new Map<Host, Peer>();
  await Promise.all(lab.hosts.map(async (host) => peers.set(host, await start(host))));
  const apis = await Promise.all(lab.hosts.map((host) => Api.open(host)));
  const [first, , third] = apis as [Api, Api, Api];
  const safe = (): Promise<unknown> =>
    until(
      'each song is on all machines',
      () => Promise.all(apis.map((api) => api.status())),
      (all) =>
        all.every(
          ({ copies, members }) => copies?.songs['3'] === SONGS && members.every(({ state }) => state === 'alive'),
        ),
    );
  const token = readFileSync(join((peers.get(attic) as Peer).data, 'token'), 'utf8').trim();
  await first.asOwner(token).post('/api/network/set', { copies: 3 });
  await safe();
  const passwords = (await Promise.all(apis.map((api) => api.status()))).map(({ network }) => network.appPassword);
  t.same(new Set(passwords).size, 1, 'one password is right on every machine');
  const [password = ''] = passwords as string[];

  await t.test('a stream is the file, whole and in parts, through a machine that does not own it', async (t) => {
    const { searchResult3 } = jsonOf(await call(third, password, 'search3', { query: 'song 3' }));
    const id = searchResult3.song[0].id as string;
    const file = files[3] as Buffer;
    t.equal(sha256((await call(third, password, 'stream', { id })).bytes), sha256(file));
    for (const [range, bytes] of [
      ['bytes=1000-1999', file.subarray(1_000, 2_000)],
      ['bytes=-777', file.subarray(-777)],
      ['bytes=5000-', file.subarray(5_000)],
    ] as const) {
      const part = await call(third, password, 'download', { id }, { range });
      t.same([part.status, sha256(part.bytes)], [206, sha256(bytes)], range);
    }
  });

  /** Whoever has the address http://spotify-peer.local:7700 now. */
  const gateway = async (): Promise<Host> => {
    const { value } = await until(
      'there is a gateway',
      async () => {
        for (const host of lab.hosts) {
          const status = await (await Api.open(host)).status().catch(() => undefined);
          const holder = lab.hosts.find((other) => peers.get(other)?.id === status?.roles.gateway);
          if (holder !== undefined && (await (await Api.open(holder)).status().catch(() => undefined)) !== undefined)
            return holder;
        }
        return undefined;
      },
      (host) => host !== undefined,
    );
    return value as Host;
  };

  for (const [app, sequence] of Object.entries(SEQUENCES).filter(([app]) =>
    effort({ short: SHORT.includes(app), long: true }),
  )) {
    await t.test(`${app} goes on while the machine that it asks is killed between any two calls`, async (t) => {
      const known: Record<string, string> = {};
      const fill = (parameters: Parameters = {}): Parameters =>
        Object.fromEntries(Object.entries(parameters).map(([key, value]) => [key, known[value as string] ?? value]));
      for (const [name, parameters] of sequence) {
        const calm = await call(await Api.open(await gateway()), password, name, fill(parameters));
        const killed = await gateway();
        await peers.get(killed)?.process.kill('SIGKILL');
        const after = await call(await Api.open(await gateway()), password, name, fill(parameters));
        t.equal(after.status, 200, name);
        if (after.type.includes('json')) t.equal(jsonOf(after).status, 'ok', name);
        t.same(idsIn(after), idsIn(calm), `${name}: the same ids`);
        const text = after.type.includes('json') ? after.bytes.toString() : '';
        known['$album'] ??= /"id":"(al-[^"]+)"/.exec(text)?.[1] as string;
        known['$cover'] ??= /"coverArt":"([^"]+)"/.exec(text)?.[1] as string;
        known['$song'] ??= /"id":"(so-[^"]+)"/.exec(text)?.[1] as string;
        peers.set(killed, await start(killed));
      }
    });
  }

  await t.test('two sides of a cut network edit one playlist, star, rate and play', async (t) => {
    await safe();
    const ask = async (api: Api, name: string, parameters: Parameters): Promise<Record<string, any>> =>
      jsonOf(await call(api, password, name, parameters));
    const { searchResult3 } = await ask(first, 'search3', { query: '', songCount: '10' });
    const [a, b, c, d] = (searchResult3.song as { id: string }[]).map(({ id }) => id) as [
      string,
      string,
      string,
      string,
    ];
    const { playlist } = await ask(first, 'createPlaylist', { name: 'Evening', songId: [a, b] });
    const entries = async (api: Api): Promise<string[]> =>
      ((await ask(api, 'getPlaylist', { id: playlist.id })).playlist?.entry ?? []).map(({ id }: { id: string }) => id);
    await until(
      'the playlist is on both sides',
      () => entries(third),
      ({ length }) => length === 2,
    );
    await lab.partition(lab.hosts.slice(0, 2), [hall]);
    const time = '1797811111111';
    for (const [api, song] of [
      [first, c],
      [third, d],
    ] as const) {
      await ask(api, 'updatePlaylist', { playlistId: playlist.id, songIdToAdd: song });
      await ask(api, 'star', { id: song });
      await ask(api, 'setRating', { id: song, rating: '4' });
      await ask(api, 'scrobble', { id: b, time });
    }
    await lab.heal();
    const view = async (api: Api): Promise<unknown> => ({
      entries: await entries(api),
      starred: (await ask(api, 'getStarred2', {})).starred2.song.map(({ id }: { id: string }) => id).sort(),
      ratings: await Promise.all([c, d].map(async (id) => (await ask(api, 'getSong', { id })).song.userRating)),
      plays: (await ask(api, 'getSong', { id: b })).song.playCount,
    });
    const { value } = await until(
      'all show the same',
      () => Promise.all(apis.map(view)),
      (views) => {
        const [one, ...others] = views.map((each) => JSON.stringify(each));
        return others.every((other) => other === one) && (one ?? '').includes(c) && (one ?? '').includes(d);
      },
    );
    t.match(value[0], { starred: [c, d].sort(), ratings: [4, 4], plays: 1 });
    t.same(new Set((value[0] as { entries: string[] }).entries), new Set([a, b, c, d]));
  });
});
