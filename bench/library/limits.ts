// Compares the CPU time of requests in a private house: with one library against release 0.10, and for someone who is
// limited to Music, beside a library with a twentieth of the songs, against an owner.
//
//     node bench/library/limits.ts [SONGS] [ROUNDS]     defaults: 100000 and 3
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { RouteName } from '../../lib/api/request.ts';
import { closeNetwork, codeOf } from '../../lib/crypto/network-key.ts';
import { contentId, type EpochId, type NetworkId, type PeerId } from '../../lib/ids.ts';
import { LIBRARY_FILES, LIBRARY_FILES_KEY } from '../../lib/protocol/folder-registers.ts';
import { Caller } from '../../test/fixtures/houses/every-role.ts';
import { quantile } from '../figures.ts';
import { type ForeignLog, writeForeignLogs } from '../foreign-songs.ts';
import { PROGRAM, type Started, startProgram } from '../program.ts';
import { bundleOfTenth } from '../released-bundle.ts';
import { costOf, untilQuiet } from '../scale/cost.ts';
import { idsAt, logsOf, searchWords } from '../scale/songs.ts';

const SONGS = Number(process.argv[2] ?? 100_000);
const KIDS_SONGS = SONGS / 20;
const FILES_PER_DIRECTORY = 10;
const PLAYLIST_SONGS = 200;
const ROUNDS = Number(process.argv[3] ?? 3);
const PASSWORD = 'seven red boats';

function kidsLibrary(): ForeignLog {
  const origin = contentId<PeerId>('kids');
  const epoch = origin.slice(0, 16) as EpochId;
  const operations = Array.from({ length: KIDS_SONGS / FILES_PER_DIRECTORY }, (_, number) => {
    const files = Array.from({ length: FILES_PER_DIRECTORY }, (__, i) => idsAt(number * FILES_PER_DIRECTORY + i));
    const key = LIBRARY_FILES_KEY.of({ directory: contentId(`${number}`).slice(0, 16), piece: '0' });
    const value = LIBRARY_FILES.encode({ name: 'Kids', files });
    return { origin, epoch, seq: number + 1, lamport: number + 1, key, value };
  });
  return { origin, epoch, operations };
}

interface Person {
  readonly peer: Started;
  readonly requests: Readonly<Record<string, (index: number) => Promise<unknown>>>;
}

/** Adds an account, and returns its usual requests. */
async function personOn({ peer, token }: Running, name: string, libraries?: readonly string[]): Promise<Person> {
  const post = async (login: string, route: RouteName, body: object): Promise<Record<string, string>> => {
    const { status, text, json } = await new Caller({ httpUrl: peer.http }, login).ask(route, { body });
    if (status !== 200) throw new Error(`${route}: ${text}`);
    return json;
  };
  const logIn = async (as: string): Promise<string> =>
    (await post(token, 'POST /api/login', { name: as, password: PASSWORD }))['pass']!;

  const manager = libraries ? await logIn('Anna') : token;
  await post(manager, 'POST /api/users/add', { name, password: PASSWORD, rank: libraries ? 'member' : 'owner' });
  if (libraries) await post(manager, 'POST /api/users/libraries', { user: name, libraries });
  const pass = await logIn(name);
  const { password } = await post(pass, 'POST /api/users/app-password', { user: name, label: 'Phone' });

  const get = async (path: string): Promise<string> => {
    const response = await fetch(peer.http + path, { headers: { authorization: `Bearer ${pass}` } });
    const text = await response.text();
    if (!response.ok || text.slice(0, 50).includes('"failed"')) throw new Error(`${path}: ${text}`);
    return text;
  };
  const app = (call: string): Promise<string> => get(`/rest/${call}&u=${name}&p=${password}&v=1.16.1&c=bench&f=json`);

  const ids = Array.from({ length: PLAYLIST_SONGS }, (_, i) => idsAt(KIDS_SONGS + i).song);
  const songs = await Array.fromAsync(ids, async (id) => JSON.parse(await get(`/api/songs/${id}`)));
  const onAlbums = songs.filter(({ albumId }) => albumId);
  const song = (i: number) => onAlbums[i % onAlbums.length];
  const playlist = await post(pass, 'POST /api/playlists', { profile: name, name: 'Mine', songs: ids });
  await post(pass, 'POST /api/stars', { profile: name, starred: true, songs: ids });

  const requests = {
    'a song': (i: number) => get(`/api/songs/${song(i).id}`),
    'an album': (i: number) => get(`/api/albums/${song(i).albumId}`),
    'an artist': (i: number) => get(`/api/artists/${song(i).artists[0].id}`),
    Albums: (i: number) => get(`/api/albums?offset=${50 * (i % 4)}`),
    Artists: (i: number) => get(`/api/artists?offset=${50 * (i % 4)}`),
    Songs: (i: number) => get(`/api/songs?offset=${50 * (i % 4)}`),
    Search: (i: number) => get(`/api/search?q=${encodeURIComponent(searchWords(i % 200))}&limit=8&groups=true`),
    'a playlist': () => get(`/api/playlists/${playlist['id']}`),
    Playlists: () => get(`/api/playlists?profile=${name}`),
    'Liked Songs': () => get(`/api/stars?profile=${name}`),
    getAlbum: (i: number) => app(`getAlbum?id=${song(i).albumId}`),
    getArtists: () => app('getArtists?'),
  };
  return { peer, requests };
}

interface Running {
  readonly peer: Started;
  readonly token: string;
}

/** Each peer has a house of its own, or those that run together would join each other. */
async function start(logs: Iterable<ForeignLog>, program: string, stack: AsyncDisposableStack): Promise<Running> {
  const data = mkdtempSync(join(scratch, 'data-'));
  const network = closeNetwork('bench-limits');
  await writeForeignLogs(data, { network, id: contentId<NetworkId>(data), logs });

  const peer = await startProgram(['--data', data], { SPOTIFY_PEER_NETWORK_KEY: codeOf(network) }, [], program);
  stack.defer(peer.stop);
  await untilQuiet(peer.child);
  return { peer, token: readFileSync(join(data, 'token'), 'utf8').trim() };
}

/** Prints each person's median cost as a multiple of the first one's. They take turns, so load affects all alike. */
async function compare(title: string, people: readonly Person[]): Promise<void> {
  console.log(title);
  for (const name of Object.keys(people[0]?.requests ?? {})) {
    const costs = people.map((): number[] => []);
    for (let round = 0; round < ROUNDS; round++)
      for (const [i, { peer, requests }] of people.entries()) costs[i]?.push(await costOf(peer.child, requests[name]!));

    const [base = 0, ...others] = costs.map((all) => quantile(all, 0.5));
    console.log(`  ${name}: ${base.toFixed(2)} ms, ${others.map((ms) => `${(ms / base).toFixed(2)}×`).join(', ')}`);
  }
}

const scratch = mkdtempSync(join(tmpdir(), 'bench-limits-'));
try {
  {
    await using stack = new AsyncDisposableStack();
    const old = await personOn(await start(logsOf(SONGS), bundleOfTenth(join(scratch, 'release')), stack), 'Anna');
    await compare('One library: 0.10, this version', [
      old,
      await personOn(await start(logsOf(SONGS), PROGRAM, stack), 'Anna'),
    ]);
  }

  await using stack = new AsyncDisposableStack();
  const running = await start([...logsOf(SONGS), kidsLibrary()], PROGRAM, stack);
  const owner = await personOn(running, 'Anna');
  const limited = await personOn(running, 'Ben', ['Music']);
  await compare('Two libraries: an owner, limited to Music', [owner, limited]);
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
