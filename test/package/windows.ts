// The Windows zip, under Wine.
// Wine 8 can't create links, load sharp or run the bundler, and keeps a deleted file visible until it is closed.
// Resizing covers is therefore untested, and the unit tests that need any of these fail or are skipped there.
import { scratch } from './parts/prepare.ts'; // First, because it needs the network.
import { skip } from '../lab/world.ts'; // Before tap, because it runs this file again in its own namespaces.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { unpackedFolder } from './parts/downloads.ts';
import { commandLine, createLab, joinAndPlay, PATIENCE_MS, TEST_MS } from './parts/join-and-play.ts';

const prefix = join(scratch, 'wine');
// Windows programs get their PATH from Wine's registry, where there is no Node.
const env = [
  `WINEPREFIX=${prefix}`,
  'WINEDEBUG=-all',
  'WINEDLLOVERRIDES=mscoree,mshtml,winebrowser.exe=',
  `TMPDIR=${scratch}`,
];
const path = (unix: string): string => `Z:${unix.replaceAll('/', '\\')}`;
const folder = unpackedFolder(scratch, 'windows-x64');
const launcher = path(join(folder, 'spotify-peer.cmd'));
const download = { command: ['wine', 'cmd', '/c', 'call', launcher], env, path };

t.setTimeout(TEST_MS);
t.test('the Windows zip joins a Linux peer and plays', { skip, timeout: TEST_MS }, async (t) => {
  const lab = await createLab(t);
  const host = lab.host(2);
  mkdirSync(prefix);
  // Wine's server outlives this command, and ends with the lab's process namespace.
  const setUp = '{ wineserver -p && wineboot -i && wine winecfg -v win10; } >/dev/null 2>&1';
  const { code } = await host.exec('env', [...env, 'sh', '-c', setUp], { timeoutMs: PATIENCE_MS });
  t.equal(code, 0, 'Wine is set up');

  const help = await commandLine(host, download).run('start', '--help');
  t.match(help, `cmd /c call "${launcher}" start`, 'hints show the command that this check uses');
  await joinAndPlay(t, lab, download);

  const opened = await commandLine(host, {
    command: ['wine', 'cmd', '/c', 'call', path(join(folder, 'Open spotify-peer.cmd'))],
    env: [...env, `SPOTIFY_PEER_DATA=${path(join(host.directory, 'launched'))}`],
  }).run();
  t.match(opened, 'this link: http', 'the launcher starts a peer in the background');
});
