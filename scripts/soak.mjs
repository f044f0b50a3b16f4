// `npm run soak [-- ROUNDS [WORD...]]` runs the long forms of the tests with a new seed each round, until one fails.
// It finds what happens once in a hundred runs. The words select tests as they do for `npm test`.
import { randomInt } from 'node:crypto';
import { runNode } from './build.mjs';

const [rounds = '20', ...words] = process.argv.slice(2);
if (!/^[1-9]\d*$/.test(rounds)) {
  console.error('Usage: npm run soak [-- ROUNDS [WORD...]]');
  process.exit(2);
}
const selection = words.length > 0 ? words : ['unit', 'integration', 'browser', 'lab', 'audio'];
for (let round = 1; round <= Number(rounds); round++) {
  const SEED = String(randomInt(2 ** 31));
  console.log(`round ${round} of ${rounds}, SEED=${SEED}`);
  if (await runNode(['scripts/test.mjs', ...selection], { SEED, SPOTIFY_PEER_LONG: '1' })) continue;
  console.log(`To repeat this round: SEED=${SEED} SPOTIFY_PEER_LONG=1 npm test -- ${selection.join(' ')}`);
  process.exit(1);
}
