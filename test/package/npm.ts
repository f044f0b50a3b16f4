// Installs the packed file and a git URL with npm, outside the clone.
import { scratch } from './parts/prepare.ts'; // First, because it needs the network.
import { skip } from '../lab/world.ts'; // Before tap, because it runs this file again in its own namespaces.
import { join } from 'node:path';
import t from 'tap';
import { createLab, joinAndPlay } from './parts/join-and-play.ts';

const COMMANDS = { 'the packed file': 'packed/bin/spotify-peer', 'a git URL': 'git/node_modules/.bin/spotify-peer' };

for (const [source, command] of Object.entries(COMMANDS)) {
  t.test(`an installation from ${source} joins a peer and plays`, { skip }, async (t) => {
    await joinAndPlay(t, await createLab(t), { command: [join(scratch, command)], env: [] });
  });
}
