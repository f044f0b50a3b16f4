// The parts of the Linux tarball that start processes of their own: audio analysis, which waits a minute before it
// begins, the demo and the desktop launcher.
import { skip } from '../lab/world.ts'; // First, because it runs this file again in its own namespaces.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { DEMO_SONGS } from '../../bin/demo/albums.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { flac, mp3 } from '../fixtures/audio.ts';
import { musicFolder } from '../lab/music.ts';
import { until } from '../lab/until.ts';
import { pathWith, unpackedFolder } from './downloads.ts';
import { commandLine, createLab, PATIENCE_MS, TEST_MS } from './join-and-play.ts';

const ALWAYS_IDLE = `NODE_OPTIONS=--import=${new URL('../lab/always-idle.js', import.meta.url).href}`;
const scratch = process.argv[2] as string;
const folder = unpackedFolder(scratch, 'linux-x64');
const download = {
  command: [join(folder, 'spotify-peer')],
  env: [`PATH=${pathWith(scratch, ['dirname'])}`, `TMPDIR=${scratch}`, ALWAYS_IDLE],
};

t.setTimeout(TEST_MS);
t.test('the tarball starts its own processes with no Node on the PATH', { skip, timeout: TEST_MS }, async (t) => {
  const lab = await createLab(t);
  const cli = commandLine(lab.host(1), download);
  const music = musicFolder(lab.host(1));
  writeFileSync(join(music, 'a.flac'), flac({ seconds: 3, frequency: 220, audible: true }));
  writeFileSync(join(music, 'b.mp3'), await mp3({ seconds: 3, frequency: 330 }));
  await cli.start(['start', music, '--json'], '"ready"');

  const launcher = { ...download, command: [join(folder, 'Open spotify-peer.sh')] };
  t.match(await commandLine(lab.host(2), launcher).run(), 'this link: http', 'the launcher starts a peer');

  const demo = await commandLine(lab.host(2), download).start(['demo'], 'Press Ctrl-C');
  t.match(demo, `found all ${DEMO_SONGS.length} songs`, 'the demo starts its three peers');

  // With five peers on two cores, one of them can be too slow to answer.
  const analysed = () =>
    cli
      .run('status', '--json')
      .then((text) => (JSON.parse(text) as StatusJson).sounds?.described)
      .catch(() => undefined);
  await until('both songs are analysed', PATIENCE_MS, analysed, (count) => count === 2);
  t.pass('songs are analysed with the included decoders');
});
