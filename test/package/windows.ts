// The Windows zip, under Wine.
// Wine 8 can't create links, load sharp or run the bundler, and keeps a deleted file visible until it is closed.
// Resizing covers is therefore untested, and the unit tests that need any of these fail or are skipped there.
import { scratch } from './parts/prepare.ts'; // First, because it needs the network.
import { skip } from '../lab/world.ts'; // Before tap, because it runs this file again in its own namespaces.
import { join } from 'node:path';
import t from 'tap';
import { unpackedFolder } from './parts/downloads.ts';
import { commandLine, createLab, joinAndPlay } from './parts/join-and-play.ts';
import { startWine, windowsPath as path } from './parts/wine.ts';

const folder = unpackedFolder(scratch, 'windows-x64');
const launcher = path(join(folder, 'spotify-peer.cmd'));

t.test('the Windows zip joins a Linux peer and plays', { skip }, async (t) => {
  const lab = await createLab(t);
  const host = lab.host(2);
  const { env } = await startWine(host, scratch);
  const download = { command: ['wine', 'cmd', '/c', 'call', launcher], env, path };

  const help = await commandLine(host, download).run('start', '--help');
  t.match(help, `cmd /c call "${launcher}" start`, 'hints show the command that this check uses');
  await joinAndPlay(t, lab, download);

  const opened = await commandLine(host, {
    command: ['wine', 'cmd', '/c', 'call', path(join(folder, 'Open spotify-peer.cmd'))],
    env: [...env, `SPOTIFY_PEER_DATA=${path(join(host.directory, 'launched'))}`],
  }).run();
  t.match(opened, 'this link: http', 'the launcher starts a peer in the background');
});
