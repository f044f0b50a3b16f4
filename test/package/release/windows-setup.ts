// The Windows setup file under Wine, from a first installation to the removal of an upgraded one.
import { scratch } from '../parts/prepare.ts'; // First, because it needs the network.
import { skip } from '../../lab/world.ts'; // Before tap, because it runs this file again in its own namespaces.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { damage } from '../../fixtures/faults/damage.ts';
import { until } from '../../lab/until.ts';
import { fileEndingIn, unpackedFolder } from '../parts/downloads.ts';
import { createLab } from '../parts/join-and-play.ts';
import { startWine, windowsPath } from '../parts/wine.ts';

const SETUP = fileEndingIn(join(scratch, 'dist'), '-setup.exe');
const SONGS = { 'Heron.m4a': 'alac', 'Plover.wma': 'wmav2' };
const RUN_KEY = 'HKCU\\Software\\Microsoft\\Windows\\CurrentVersion\\Run';

const eventually = (what: string, holds: () => Promise<boolean>) => until(what, holds, Boolean);

t.test('the setup file needs neither Node nor ffmpeg', { skip }, async (t) => {
  const host = (await createLab(t)).host(1);
  const { env, prefix, home, music } = await startWine(host, scratch);
  const installed = join(home, 'AppData/Local/Programs/spotify-peer');
  const shortcut = join(home, 'AppData/Roaming/Microsoft/Windows/Start Menu/Programs/spotify-peer.lnk');

  // Node can't use a Unix pipe as its output under Wine.
  async function wine(...args: string[]): Promise<string> {
    const log = join(host.directory, 'wine.txt');
    const command = [
      '-c',
      'rm -f "$0"; exec "$@" >"$0" 2>&1 </dev/null',
      log,
      'env',
      ...env,
      'SPOTIFY_PEER_NO_LOUDNESS=',
      'wine',
      ...args,
    ];
    const { code } = await host.exec('sh', command);
    assert.equal(code, 0, `${args.join(' ')}: ${readFileSync(log, 'utf8')}`);
    return readFileSync(log, 'utf8');
  }
  const programIn =
    (folder: string) =>
    (...args: string[]) =>
      wine('cmd', '/c', 'call', windowsPath(join(folder, 'spotify-peer.cmd')), ...args);
  const run = programIn(installed);
  const get = async (path: string, ...options: string[]) =>
    (await host.exec('curl', ['-sf', ...options, `http://127.0.0.1:${path}`])).stdout;
  const songs = async (): Promise<SongJson[]> => JSON.parse(await get('7700/api/search?q=Waders')).songs;
  async function uninstall(): Promise<void> {
    await wine(join(installed, 'uninstall.exe'), '/S');
    await eventually('the program is gone', async () => !existsSync(installed) && !existsSync(shortcut));
  }

  for (const [name, codec] of Object.entries(SONGS)) {
    const noise = ['-f', 'lavfi', '-i', 'anoisesrc=d=8:a=0.2:r=44100', '-metadata', 'artist=Waders'];
    execFileSync('ffmpeg', ['-v', 'error', ...noise, '-c:a', codec, join(music, name)]);
    utimesSync(join(music, name), 1e9, 1e9);
  }
  const heron = join(music, 'Heron.m4a');
  const original = readFileSync(heron);

  await t.test('it installs, starts at login and shares the Music folder', async (t) => {
    await wine(SETUP, '/S');
    t.ok(existsSync(shortcut));
    t.match(await wine('reg', 'query', RUN_KEY), 'spotify-peer');
    await eventually('both songs are there', async () => (await songs()).length === 2);
  });

  await t.test('ALAC and WMA play as MP3 and Opus, and are measured', async (t) => {
    const output = join(host.directory, 'played');
    for (const { id, title } of await songs()) {
      for (const format of ['mp3', 'opus']) {
        await get(`7700/api/songs/${id}/audio?transcode=${format}`, '-o', output);
        const probed = execFileSync('ffprobe', [
          '-v',
          'error',
          '-show_entries',
          'stream=codec_name,duration',
          '-of',
          'csv',
          output,
        ]);
        t.match(String(probed), new RegExp(`${format},[78]\\.`), `${title} as ${format}`);
      }
    }
    await eventually('both are measured', async () => (await songs()).every(({ trackLoudness }) => trackLoudness));
  });

  await t.test("a drive's root becomes a backup disk, which repairs a song", async (t) => {
    mkdirSync(join(prefix, 'usb'));
    symlinkSync('../usb', join(prefix, 'dosdevices/u:'));
    await run('storage', '--full-copy', '--folder', 'U:/', '--yes');
    await eventually('the disk is complete', async () => (await run('storage')).includes('is up to date'));
    t.match(await run('safe'), "Can't tell", 'Wine has no PowerShell');
    await run('storage', '--separate', 'Backup');
    t.match(await run('safe'), '2 of 2 songs safe');
    damage(heron);
    await run('verify', '--repair');
    t.ok(readFileSync(heron).equals(original));
  });

  await t.test('it installs over a running peer, and the launcher starts a stopped one', async (t) => {
    await run('playlist', 'create', 'Shore');
    await wine(SETUP, '/S');
    t.match(await run('playlist', 'list'), 'Shore');
    await run('stop');
    await wine(join(installed, 'Open spotify-peer.exe'), '/S');
    t.match(await run('status'), '2 songs');
  });

  await t.test('uninstalling leaves the music and the data', async (t) => {
    await uninstall();
    t.equal(await get('7700/api/status'), '');
    t.notMatch(await wine('reg', 'query', RUN_KEY), 'spotify-peer');
    t.strictSame(readdirSync(music).sort(), ['Heron.m4a', 'Heron.m4a.damaged', 'Plover.wma']);
    await wine(SETUP, '/S');
    t.match(await run('playlist', 'list'), 'Shore');
    await uninstall();
  });

  await t.test('it takes over the running service of the 0.5 zip, with its options', async (t) => {
    const old = programIn(unpackedFolder(join(scratch, 'released'), 'windows-x64'));
    await old('service', 'install', '--data', 'C:\\library', '--http', '7701');
    await old('playlist', 'create', 'Marsh', '--data', 'C:\\library');
    t.notMatch(await get('7701/api/status'), 'backupDisks');
    await wine(SETUP, '/S');
    t.match(await run('playlist', 'list', '--data', 'C:\\library'), 'Marsh');
    t.match(await get('7701/api/openapi.json'), '/api/storage/disks', 'the new version answers');
  });

  await t.test('an ffmpeg on the PATH wins over the included one', async (t) => {
    await run('stop', '--data', 'C:\\library');
    const system = join(prefix, 'drive_c/windows/system32');
    copyFileSync(join(system, 'hostname.exe'), join(system, 'ffmpeg.exe'));
    await run('open');
    const [{ id }] = JSON.parse(await get('7701/api/search?q=Waders')).songs;
    t.match(
      await get(`7701/api/songs/${id}/audio?transcode=mp3`, '--no-fail'),
      'NEEDS_FFMPEG',
      'that one converts nothing',
    );
  });
});
