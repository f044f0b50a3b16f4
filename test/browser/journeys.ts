// Walks the everyday journeys in real Firefox and WebKit. `node test/browser/journeys.ts webkit` uses only one.
import { installed, skip as noLab } from '../lab/world.ts'; // first: it runs this file again in a world of its own
import t from 'tap';
import { firefox } from './journeys-parts/firefox.ts';
import { openScene } from './journeys-parts/scene.ts';
import { JOURNEYS } from './journeys-parts/walk.ts';
import { webkit } from './journeys-parts/webkit.ts';

const [chosen] = process.argv.slice(2);
const engines = [firefox, webkit].filter(({ name }) => chosen === undefined || name === chosen);
if (engines.length === 0) throw new Error(`There is no engine "${chosen}". Choose firefox or webkit.`);

const noSound =
  !['ffmpeg', 'pulseaudio', 'pactl', 'parec'].every(installed) &&
  'the journeys need ffmpeg and PulseAudio (apt-get install ffmpeg pulseaudio pulseaudio-utils)';

for (const engine of engines) {
  void t.test(engine.name, { skip: noLab || noSound || engine.skip }, async (t) => {
    const scene = await openScene(t, engine);
    for (const [claim, walk] of Object.entries(JOURNEYS)) {
      await t.test(claim, () => walk(scene));
      // The journeys after a failed one would start in the wrong place.
      if (!t.passing()) return t.comment(await scene.tab.describe());
    }
  });
}
