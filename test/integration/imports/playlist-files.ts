// Playlist files as people keep them: beside albums, with odd paths, renamed and deleted.
import { execFileSync } from 'node:child_process';
import { appendFile, mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { flac } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { homeWithPlaylist, playlistsOn, save, shows } from '../../fixtures/music/followed-playlist.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';

const SONGS = {
  'Dusk/01 Owl': { title: 'Owl', album: 'Dusk', track: 1 },
  'Dusk/02 Bat': { title: 'Bat', album: 'Dusk', track: 2 },
  'Dusk/03 Moth': { title: 'Moth', album: 'Dusk', track: 3 },
  'Box/CD1/01 Lid': { title: 'Lid', album: 'Box', track: 1, disc: 1 },
  'Box/CD2/01 Hinge': { title: 'Hinge', album: 'Box', track: 1, disc: 2 },
  '#1 Hits/01 Topper': { title: 'Topper', album: '#1 Hits' },
  '#9 Tram': { title: '#9 Tram' },
};
const LISTS = {
  'Dusk/00-ada_reed-dusk': ['01 Owl', '02 Bat', '03 Moth'],
  'Box/CD1/Box': ['01 Lid'],
  'Box/CD2/Box': ['D:\\Box\\CD2\\01 Hinge'],
  'Box/Both': ['CD1/01 Lid', 'CD2/01 Hinge'],
  'Dusk/Backwards': ['03 Moth', '02 Bat', '01 Owl'],
  'Dusk/Best': ['01 Owl', '03 Moth'],
  Charts: ['Dusk/01 Owl', '#1 Hits/01 Topper', '#9 Tram', '#Dusk/03 Moth', 'Dusk/02 Bat'],
  'Playlists/Evening': ['../Dusk/01 Owl', '../Dusk/02 Bat'],
  'Playlists/Night': ['../Dusk/02 Bat'],
};

t.test("an import skips albums' own files, and the rest are followed until they are deleted", async (t) => {
  const folders = await home(t);
  const at = (path: string): string => join(folders.music, path);
  const put = (path: string, data: string | Uint8Array) =>
    mkdir(dirname(at(path)), { recursive: true }).then(() => writeFile(at(path), data));
  for (const [i, [path, tags]] of Object.entries(SONGS).entries())
    await put(`${path}.flac`, flac({ seconds: 1, frequency: 300 + 50 * i, tags: { artist: 'Ada Reed', ...tags } }));
  for (const [path, songs] of Object.entries(LISTS)) await put(`${path}.m3u`, `${songs.join('.flac\n')}.flac\n`);
  const [attic, laptop] = await Promise.all([computer(t, 'attic', folders), computer(t, 'laptop')]);
  const rescan = () => attic.api.post('folders/rescan', {});
  const importAll = (...options: string[]) => attic.run('import', folders.music, '--profile', 'Anna', ...options);
  if (process.platform !== 'win32') {
    execFileSync('mkfifo', [at('pipe.m3u')]);
    await t.rejects(attic.api.act('playlists/import', { path: at('pipe.m3u') }), /there is no playlist/);
  }
  t.match((await importAll('--follow')).stdout, 'Skipped 4 playlist files that only repeat an album.');

  await rename(at('Playlists/Evening.m3u'), at('Playlists/Late.m3u'));
  await mkdir(at('Lists'));
  await rename(at('Playlists/Night.m3u'), at('Lists/Night.m3u'));
  await rescan();
  for (const path of ['Playlists/Late.m3u', 'Lists/Night.m3u']) await appendFile(at(path), '../Dusk/03 Moth.flac\n');
  await rescan();
  const all = [
    'Backwards (follows): Moth Bat Owl',
    'Best (follows): Owl Moth',
    'Charts (follows): Owl Topper #9 Tram Bat',
    'Evening (follows): Owl Bat Moth',
    'Night (follows): Bat Moth',
  ];
  t.same(...(await shows(attic.api, ...all)));
  for (const options of [[], ['--follow']]) await importAll(...options);
  t.same(await playlistsOn(attic.api), all, 'importing again doubles nothing');

  await rm(at('Lists/Night.m3u'));
  const problems = async () => (await laptop.api.get('playlists')).flatMap(({ fileProblem }: any) => fileProblem ?? []);
  t.same(...(await eventually(problems, ['missing'])));
  const { stdout } = await laptop.run('playlist', 'show', 'Night', '--profile', 'Anna');
  t.match(stdout, /its file .* no longer in a music folder.*\n.*playlist detach/);
  await put('Night.m3u', 'Dusk/02 Bat.flac\nDusk/03 Moth.flac\n');
  await attic.api.act('playlists/import', { path: at('Night.m3u'), follow: true });
  t.same(...(await eventually(problems, [])), 'following its successor reconnects it');
  t.same(await playlistsOn(laptop.api), all);
});

t.test('release 0.10 shows a playlist whose file has moved', { skip: releasedMissing() }, async (t) => {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat']);
  const hall = await home(t);
  const options = ['--data', hall.data, '--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const old = new Listener((await startProgram(t, releasedProgram(TENTH), [hall.music, ...options])).http, hall);
  const { api } = await computer(t, 'attic', folders);
  await api.act('playlists/import', { path: folders.file, follow: true });
  await api.post('folders/rescan', {});
  await rename(folders.file, join(folders.music, 'Late.m3u'));
  await save(join(folders.music, 'Late.m3u'), ['Owl', 'Bat', 'Fox']);
  t.same(...(await shows(old, 'Evening (follows): Owl Bat Fox')));
});

t.test('a restored playlist is left alone by an outdated copy of its file', async (t) => {
  const copy = () => homeWithPlaylist(t, ['Owl', 'Bat']);
  const [first, second, outdated] = await Promise.all([copy(), copy(), copy()]);
  const [attic, laptop] = await Promise.all([computer(t, 'attic', first), computer(t, 'laptop', second)]);
  await attic.api.act('playlists/import', { path: first.file, follow: true });
  await shows(laptop.api, 'Evening (follows): Owl Bat');
  await laptop.api.act('playlists/import', { path: second.file, follow: true });
  await save(second.file, ['Owl', 'Bat', 'Fox']);
  await shows(laptop.api, 'Evening (follows): Owl Bat Fox');
  const backup = join(dirname(second.music), 'backup.jsonl.gz');
  await laptop.run('backup', backup);

  const fresh = await computer(t, 'fresh', outdated, { network: `${networkOf(t)}-fresh` });
  await fresh.run('restore', '--backup', backup);
  await fresh.api.post('folders/rescan', {});
  await settled(fresh);
  t.same(await playlistsOn(fresh.api), ['Evening: Owl Bat Fox']);
});
