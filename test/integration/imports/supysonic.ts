// Imports from a real Subsonic server: Debian's supysonic, on the loopback interface.
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdir, utimes, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import t from 'tap';
import { flac } from '../../fixtures/audio.ts';
import { commandHouse } from '../../fixtures/houses/command-house.ts';
import { carryOut, type Ended } from '../../fixtures/command.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const PYTHON = '/usr/bin/python3';
const PASSWORD = 'sésame & more';
const skip = spawnSync(PYTHON, ['-c', 'import supysonic']).status !== 0 && 'supysonic is not installed';

/** supysonic-server needs another package and a fixed port, so Python's own web server runs the application. */
const SERVE = `
from wsgiref.simple_server import make_server
from supysonic.web import create_application
server = make_server('127.0.0.1', 0, create_application())
print(server.server_port, flush=True)
server.serve_forever()`;

t.test('playlists, stars, ratings, dates and untagged songs come over from supysonic, once', { skip }, async (t) => {
  const { music } = await home(t);
  const folder = dirname(music);
  for (const [i, title] of ['Alpha', 'Beta', 'Elsewhere'].entries()) {
    const tags = { title, artist: 'Nora Feld', album: 'Blue Hour' };
    await writeFile(join(music, `track-${i}.flac`), flac({ seconds: 40, frequency: 500 + 20 * i, tags }));
  }
  const rips = ['Fells/Track 01', 'Dusk/Track 01', 'Dusk/Track 02', 'Shore/01 Swan'];
  const rippedAt = new Date('2015-03-04T05:06:07Z');
  for (const [i, name] of rips.entries()) {
    const path = join(music, 'Ada Reed', `${name}.flac`);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, flac({ seconds: 3, frequency: 700 + 20 * i, tags: {} }));
    await utimes(path, rippedAt, rippedAt);
  }
  const settings = `[base]\ndatabase_uri = sqlite:///${folder}/db\n[webapp]\ncache_dir = ${folder}/cache\n[daemon]\nsocket = ${folder}/socket\n`;
  await writeFile(join(folder, 'supysonic.conf'), settings);
  const options = { cwd: folder, env: { ...process.env, HOME: folder, TMPDIR: folder } };
  for (const args of [
    ['user', 'add', 'anna', '--password', PASSWORD],
    ['user', 'add', 'ben', '--password', PASSWORD],
    ['folder', 'add', 'Music', music],
    ['folder', 'scan', '--foreground', 'Music'],
  ])
    await promisify(execFile)('supysonic-cli', args, options);
  const server = spawn(PYTHON, ['-c', SERVE], { ...options, stdio: ['ignore', 'pipe', 'ignore'] });
  t.teardown(() => void server.kill());
  const [port] = await once(createInterface(server.stdout), 'line');
  const address = `http://127.0.0.1:${port}`;

  const call = async (user: string, method: string, query: string): Promise<any> => {
    const login = new URLSearchParams({ u: user, p: PASSWORD, c: 'test', v: '1.10.2', f: 'json' });
    const response = await fetch(`${address}/rest/${method}.view?${login}&${query}`);
    t.equal(response.status, 200, method);
    return ((await response.json()) as any)['subsonic-response'];
  };
  const songNamed = async (title: string): Promise<any> =>
    (await call('anna', 'search3', `query=${title}`)).searchResult3.song[0];
  const alpha = await songNamed('Alpha');
  const beta = await songNamed('Beta');
  const elsewhere = await songNamed('Elsewhere');
  await call('ben', 'createPlaylist', `name=Ben&songId=${alpha.id}`);
  const [bens] = (await call('ben', 'getPlaylists', '')).playlists.playlist;
  await call('ben', 'updatePlaylist', `playlistId=${bens.id}&public=true`);
  await call('ben', 'star', `id=${beta.id}`);
  await call('anna', 'createPlaylist', `name=Evening&songId=${beta.id}&songId=${elsewhere.id}&songId=${alpha.id}`);
  await call('anna', 'star', `id=${alpha.id}&albumId=${alpha.albumId}&artistId=${alpha.artistId}`);
  await call('anna', 'setRating', `id=${beta.id}&rating=4`);
  const swan = await songNamed('Swan');
  await call('anna', 'star', `id=${swan.id}&albumId=${swan.albumId}&artistId=${swan.artistId}`);

  const { peer, data, run } = await commandHouse(t);
  await cp(join(music, 'Ada Reed'), join(data, '../music/Ada Reed'), { recursive: true });
  await run('folders', 'rescan');
  await settled(peer);
  const args = ['import', address, '--user', 'anna', '--password-stdin', '--json', '--data', data];
  const imported = (password: string): Promise<Ended> => carryOut({ args, input: `${password}\n` });
  t.match(await imported('wrong'), { code: 1, stderr: /rejected the login of anna/ });
  t.match(JSON.parse((await imported(PASSWORD)).stdout).summary, {
    playlists: { added: 1 },
    playlistSongs: { added: 3, missing: 1 },
    likes: { added: 4, missing: 0 },
    missingSongs: 1,
    ratings: { added: 1 },
    missing: [{ title: 'Elsewhere' }],
  });
  t.match(await run('playlist', 'show', 'Evening'), /Beta[^]*\(missing\) Elsewhere[^]*Alpha/);
  const library = await (await peer.core.session()).catalog.library();
  const dated = [...library.songs].filter(({ addedSeconds }) => 1_000 * addedSeconds === rippedAt.getTime());
  t.equal(dated.length, rips.length);
  const stars = await run('likes');
  t.match(stars, /Alpha/);
  t.notMatch(stars, /Beta/, "another user's star stays behind");
  t.match(JSON.parse((await imported(PASSWORD)).stdout).summary, {
    playlists: { added: 0 },
    playlistSongs: { added: 0 },
    likes: { added: 0, known: 4 },
    ratings: { added: 0, known: 1 },
  });
});
