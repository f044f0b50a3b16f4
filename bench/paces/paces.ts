// Checks that resting costs no failover that anyone would notice. The three parts mostly wait, so they run side by side.
//   node bench/paces/paces.ts [minutes] [playing|resting|alarms]
import { skip } from '../../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { releasedMissing } from '../../test/fixtures/released.ts';
import { avahiMissing } from '../../test/lab/avahi.ts';
import { rendererMissing } from '../../test/lab/renderers.ts';
import { roomsMissing } from '../../test/lab/rooms.ts';
import { measureAlarms } from './alarms.ts';
import { measurePlaying } from './playing.ts';
import { measureResting } from './resting.ts';

const PARTS = { playing: measurePlaying, resting: measureResting, alarms: measureAlarms };

const missing = skip || releasedMissing() || avahiMissing() || rendererMissing('gmediarender') || roomsMissing;
if (missing) throw new Error(`this benchmark can't run here: ${missing}`);
const [minutes = '7', only] = process.argv.slice(2);
const parts = Object.entries(PARTS).filter(([name]) => name === (only ?? name));
if (!(Number(minutes) > 0) || parts.length === 0)
  throw new Error(`usage: paces [minutes] [${Object.keys(PARTS).join('|')}]`);
// Each part does at least one round, and as many more as fit.
await Promise.all(parts.map(([, measure]) => measure(Number(minutes) * 60_000)));
