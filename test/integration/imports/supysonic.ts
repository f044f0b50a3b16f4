// Imports from a real Subsonic server: Debian's supysonic, on the loopback interface.
import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import t from 'tap';
import { flac } from '../../fixtures/audio.ts';
import { commandHouse } from '../../fixtures/command-house.ts';
import { carryOut, type Ended } from '../../fixtures/command.ts';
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

t.test('playlists, stars and ratings come over from supysonic, once', { skip }, async (t) => {
  const { music } = await home(t);
  const folder = dirname(music);
  for (const [i, title] of ['Alpha', 'Beta', 'Elsewhere'].entries()) {
    const tags = { title, artist: 'Nora Feld', album: 'Blue Hour' };
    await writeFile(join(music, `track-${i}.flac`), flac({ seconds: 40, frequency: 500 + 20 * i, tags }));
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
  const [alpha, beta, elsewhere] = [await songNamed('Alpha'), await songNamed('Beta'), await songNamed('Elsewhere')];
  await call('ben', 'createPlaylist', `name=Ben&songId=${alpha.id}`);
  const [bens] = (await call('ben', 'getPlaylists', '')).playlists.playlist;
  await call('ben', 'updatePlaylist', `playlistId=${bens.id}&public=true`);
  await call('ben', 'star', `id=${beta.id}`);
  await call('anna', 'createPlaylist', `name=Evening&songId=${beta.id}&songId=${elsewhere.id}&songId=${alpha.id}`);
  await call('anna', 'star', `id=${alpha.id}&albumId=${alpha.albumId}&artistId=${alpha.artistId}`);
  await call('anna', 'setRating', `id=${beta.id}&rating=4`);

  const { data, run } = await commandHouse(t);
  const args = ['import', address, '--user', 'anna', '--password-stdin', '--json', '--data', data];
  const imported = (password: string): Promise<Ended> => carryOut({ args, input: `${password}\n` });
  t.match(await imported('wrong'), { code: 1, stderr: /rejected the login of anna/ });
  t.match(JSON.parse((await imported(PASSWORD)).stdout).summary, {
    playlists: { added: 1 },
    playlistSongs: { added: 3, missing: 1 },
    likes: { added: 3 },
    ratings: { added: 1 },
    missing: [{ title: 'Elsewhere' }],
  });
  t.match(await run('playlist', 'show', 'Evening'), /Beta[^]*\(missing\) Elsewhere[^]*Alpha/);
  const stars = await run('stars');
  t.match(stars, /Alpha/);
  t.notMatch(stars, /Beta/, "another user's star stays behind");
  t.match(JSON.parse((await imported(PASSWORD)).stdout).summary, {
    playlists: { added: 0 },
    playlistSongs: { added: 0 },
    likes: { added: 0, known: 3 },
    ratings: { added: 0, known: 1 },
  });
});
