// A playlist follows a folder. Each song's title is stored in its file, so that renaming the file doesn't change it.
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import { nameHash, pathHash } from '../../../peer/features/imports/following/file-ref.ts';
import { inNaturalOrder } from '../../../peer/features/imports/following/path-order.ts';
import { flac } from '../../fixtures/audio.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { playlistsOn, shows } from '../../fixtures/music/followed-playlist.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

t.jobs = TESTS_AT_ONCE;

const SHELL = { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } } as const;
const withSort = { skip: !/GNU/.test(spawnSync('sort', ['--version'], SHELL).stdout) && 'needs GNU sort' };
const FIVE = 'Wedding (follows): Song1 Song2 Song3 Song4 Song5';

function writeSong(path: string, number: number): void {
  const title = `Song${number}`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, wav({ title, artist: 'Ada Reed', album: `Album ${number}` }, title, 2_000));
}

async function homeWithMix(t: Test) {
  const folders = await home(t);
  const mix = join(folders.music, 'Unseen', 'Wedding');
  for (const number of [1, 2, 3, 4, 5]) writeSong(join(mix, `${number} unseen.wav`), number);
  writeSong(join(folders.music, 'Album 1', '1.wav'), 1);
  writeSong(join(`${mix} speeches`, '1.wav'), 99);
  return { ...folders, mix };
}

function found(folder: string): string {
  const paths = execFileSync('sh', ['-c', 'find "$0" -name "*.wav" | sort -V', folder], SHELL).trim().split('\n');
  return `Wedding (follows): ${paths.map((path) => /Song\d+/.exec(readFileSync(path, 'latin1'))).join(' ')}`;
}

const follow = ({ api }: Computer, path: string) => api.act('folders/playlist', { path, follow: true });
const hasProblem = ({ api }: Computer, problem: string | undefined) =>
  eventually(async () => (await api.get('playlists'))[0].fileProblem, problem);

async function rescan(one: Computer): Promise<void> {
  await one.api.post('folders/rescan', {});
  await settled(one);
}

/** Root can read any folder, but not a link to an overlong name. @returns a function that undoes this */
function makeUnreadable(path: string, aside: string): (path: string) => void {
  if (process.getuid?.() !== 0) {
    chmodSync(path, 0);
    return (now) => chmodSync(now, 0o755);
  }
  renameSync(path, aside);
  symlinkSync('x'.repeat(300), path);
  return (now) => {
    rmSync(now);
    renameSync(aside, now);
  };
}

t.test('all short awkward names sort as with sort -V', withSort, async (t) => {
  const parts = ['', '0', '02', '10', 'a', 'B', ' ', '.', '~', 'é', '/', '-'];
  const names = parts.flatMap((a) => parts.flatMap((b) => parts.map((c) => `/m/${a}${b}${c}`)));
  const paths = [...new Set(names)].flatMap((name) => [`${name}.mp3`, `${name}.flac`]);
  const sorted = execFileSync('sort', ['-V'], { ...SHELL, input: paths.join('\n') });
  t.equal(inNaturalOrder(paths).join('\n'), sorted.trim());
});

t.test('a playlist equals find | sort -V through changes, a restart and an unplugged disk', withSort, async (t) => {
  const folders = await homeWithMix(t);
  const { music, mix } = folders;
  let attic = await computer(t, 'attic', folders);
  const { stdout } = await attic.run('playlist', 'import', `${mix}/`, '--follow', '--profile', 'Anna');
  t.match(stdout, /^Imported Wedding with 5 songs\nIt follows its folder/);
  const names = ['10', '002 b', '02 b', 'Zoo', 'apple', 'apple pie', 'Été', 'CD 10/1', 'CD 2/1', 'CD 2/Deep/1'];
  for (const [i, name] of names.entries()) writeSong(join(mix, `${name}.wav`), 10 + i);
  writeSong(join(mix, 'again.wav'), 1);
  writeFileSync(join(mix, 'broken.mp3'), 'no audio');
  t.same(...(await shows(attic.api, found(mix))));
  renameSync(join(mix, 'Zoo.wav'), join(mix, '0.wav'));
  rmSync(join(mix, '1 unseen.wav'));
  t.same(...(await shows(attic.api, found(mix))));
  writeSong(join(mix, 'CD 2/Deep/0.wav'), 30);
  t.same(...(await shows(attic.api, found(mix))), 'a change in a subfolder is noticed');

  const renamed = join(music, 'Big day');
  const moved = join(music, 'Party');
  renameSync(mix, renamed);
  writeSong(join(renamed, '7.wav'), 31);
  t.same(...(await shows(attic.api, found(renamed))), 'a renamed folder is found');
  await attic.peer.stop();
  renameSync(renamed, moved);
  writeSong(join(moved, '8.wav'), 32);
  attic = await computer(t, 'attic', folders);
  const whole = found(moved);
  t.same(...(await shows(attic.api, whole)), 'also after a restart');

  renameSync(music, `${music} unplugged`);
  await rescan(attic);
  t.same(...(await hasProblem(attic, 'missing')));
  await attic.peer.stop();
  mkdirSync(music);
  attic = await computer(t, 'attic', folders);
  await rescan(attic);
  t.same(await playlistsOn(attic.api), [whole], 'an unplugged disk removes nothing');
  renameSync(`${music} unplugged`, music);
  writeSong(join(moved, '9.wav'), 33);
  await rescan(attic);
  t.same(...(await shows(attic.api, found(moved))));
  t.same(...(await hasProblem(attic, undefined)));
});

t.test('an unreadable subfolder removes nothing, even if its parent is renamed', withSort, async (t) => {
  const folders = await homeWithMix(t);
  const { music, mix } = folders;
  writeSong(join(mix, 'Late', '1.wav'), 7);
  let attic = await computer(t, 'attic', folders);
  await follow(attic, mix);
  await attic.peer.stop();
  const makeReadable = makeUnreadable(join(mix, 'Late'), `${music} aside`);
  writeSong(join(mix, '6.wav'), 6);
  attic = await computer(t, 'attic', folders);
  t.same(...(await shows(attic.api, `${FIVE} Song6 Song7`)));
  const renamed = join(music, 'Party');
  renameSync(mix, renamed);
  await rescan(attic);
  t.same(...(await hasProblem(attic, 'unreadable')));
  await t.rejects(follow(attic, renamed), /partly unreadable/);
  t.match(await attic.api.get('playlists'), [{ songs: 7 }]);
  makeReadable(join(renamed, 'Late'));
  await rescan(attic);
  t.same(...(await hasProblem(attic, undefined)));
  t.same(...(await shows(attic.api, found(renamed))));
});

t.test('the offered mixes follow the files', async (t) => {
  const folders = await homeWithMix(t);
  const { music, mix } = folders;
  const attic = await computer(t, 'attic', folders);
  const offers = async () => (await attic.api.get('folders/mixes?profile=Anna')).map(({ name }: any) => name);
  t.same(await offers(), ['Wedding']);

  writeSong(join(mix, '5 unseen.wav'), 4);
  t.same(...(await eventually(offers, [])), 'a retagged file');
  writeSong(join(mix, '6.wav'), 6);
  t.same(...(await eventually(offers, ['Wedding'])), 'a new file');
  renameSync(mix, join(music, 'Party'));
  t.same(...(await eventually(offers, ['Party'])), 'a renamed folder');
  rmSync(join(music, 'Party', '6.wav'));
  t.same(...(await eventually(offers, [])), 'a removed file');
});

t.test('mixes are only offered, a cue sheet is expanded, and an older copy is not taken for the folder', async (t) => {
  const folders = await homeWithMix(t);
  const { music, mix } = folders;
  const copy = join(music, 'Copy');
  writeFileSync(join(mix, 'live.flac'), flac({ seconds: 3 }));
  writeFileSync(join(mix, 'live.cue'), cueSheet('live.flac', ['Pier', 'Buoy']));
  cpSync(mix, copy, { recursive: true });
  const attic = await computer(t, 'attic', folders);
  const offers = async () => (await attic.api.get('folders/mixes?profile=Anna')).map(({ name }: any) => name);
  t.same(await offers(), ['Copy', 'Wedding']);
  t.match((await attic.run('playlist', 'import')).stdout, /Wedding\nThese folders look like mixes/);
  t.same([await attic.api.get('playlists/files'), await playlistsOn(attic.api)], [[], []]);
  await t.rejects(follow(attic, dirname(music)), /not in this computer's music folders/);

  await attic.run('playlist', 'import', mix, '--profile', 'Anna');
  t.same(await playlistsOn(attic.api), ['Wedding: Song1 Song2 Song3 Song4 Song5 Pier Buoy']);
  t.equal((await follow(attic, mix)).id, (await follow(attic, mix)).id);
  t.same(await offers(), ['Copy']);
  await settled(attic);
  renameSync(mix, `${music} deleted`);
  await rescan(attic);
  t.same(...(await hasProblem(attic, 'missing')));
  t.same(await playlistsOn(attic.api), [`${FIVE} Pier Buoy`]);
  cpSync(copy, `${music} new`, { recursive: true });
  writeSong(join(`${music} new`, 'z.wav'), 6);
  renameSync(`${music} new`, join(music, 'New'));
  t.same(...(await shows(attic.api, `${FIVE} Pier Buoy Song6`)), 'a new copy is followed');
});

t.test(
  'members, release 0.10 and backups get no path, and a restore follows again',
  { skip: releasedMissing() },
  async (t) => {
    const folders = await homeWithMix(t);
    const hall = await home(t);
    const { mix } = folders;
    const options = ['--data', hall.data, '--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    const started = await startProgram(t, releasedProgram(TENTH), [hall.music, ...options]);
    const old = new Listener(started.http, hall);
    const attic = await computer(t, 'attic', folders);
    const url = attic.peer.httpUrl;
    const seen: unknown[] = [];
    attic.peer.core.onEvent((event) => void seen.push(event));
    const { id } = await follow(attic, mix);
    writeSong(join(mix, '6 unseen.wav'), 6);
    t.same(...(await shows(old, `${FIVE} Song6`)));

    const body = JSON.stringify({ profile: 'Ben', path: mix, follow: true });
    const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body };
    for (const route of ['folders/playlist', 'playlists/import'])
      t.notOk((await fetch(`${url}/api/${route}`, post)).ok);
    t.notOk((await fetch(`${url}/api/folders/mixes?profile=Ben`)).ok);
    await t.rejects(old.act('playlists/import', { path: mix, follow: true }));
    const backup = join(dirname(hall.data), 'backup.gz');
    for (const [http, { data }] of [
      [url, folders],
      [started.http, hall],
    ] as const) {
      for (const route of ['playlists', `playlists/${id}`, 'log']) {
        const response = await fetch(`${http}/api/${route}`);
        t.ok(response.ok, route);
        seen.push(await response.text());
      }
      const headers = { authorization: `Bearer ${readFileSync(join(data, 'token'), 'utf8').trim()}` };
      writeFileSync(backup, Buffer.from(await (await fetch(`${http}/api/backup`, { headers })).arrayBuffer()));
      seen.push(gunzipSync(readFileSync(backup)).toString());
    }
    t.notMatch(JSON.stringify(seen), new RegExp(`unseen|${nameHash(mix)}|${pathHash(mix)}`, 'i'));

    await Promise.all([attic.peer.stop(), started.stop()]);
    const copied = await home(t);
    cpSync(folders.music, copied.music, { recursive: true });
    const fresh = await computer(t, 'fresh', copied);
    t.match(await fresh.run('restore', '--backup', backup), { code: 0 });
    t.same(...(await shows(fresh.api, `${FIVE} Song6`)));
  },
);
