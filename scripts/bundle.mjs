// Bundles the program and most of its dependencies into a few files in build/program, which Node loads in half the time
// that hundreds of small ones take.
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';
import { EXTERNAL } from './external.mjs';
import { notices } from './notices.mjs';

const FOLDER = 'build/program';
/** First files of threads and processes. They lie beside the command line, where `new URL('./…')` looks for them. */
const THREADS = [
  'storage/scanner/scan-worker',
  'storage/scanner/ratings/rating-worker',
  'storage/sound/sound-process',
  'peer/services/service-worker',
  'peer/services/gateway',
  'peer/services/music',
  'peer/services/users',
  'peer/recommendations/builder-process',
];

await build({
  input: {
    'spotify-peer': 'build/bin/any-node.js',
    ...Object.fromEntries(THREADS.map((entry) => [entry.replace(/.*\//, ''), `build/${entry}.js`])),
  },
  platform: 'node',
  external: EXTERNAL,
  plugins: [notices()],
  logLevel: 'warn',
  output: { dir: FOLDER, cleanDir: true, chunkFileNames: '[name]-[hash].js' },
});

// npm makes it a command at the first install only.
chmodSync(join(FOLDER, 'spotify-peer.js'), 0o755);
