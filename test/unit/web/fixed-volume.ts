import t from 'tap';
import { replace } from '../../fixtures/replace.ts';
import { webModule } from '../../fixtures/parts/web-module.ts';

for (const isLocked of [true, false]) {
  t.test(`an iPad that ${isLocked ? 'resets' : 'keeps'} an element's volume is recognised`, async (t) => {
    class Audio {
      volume = 1;

      constructor() {
        if (isLocked) setTimeout(() => (this.volume = 1));
      }
    }
    const globals = globalThis as Record<string, unknown>;
    replace(t, globals, 'navigator', { userAgent: 'Macintosh', maxTouchPoints: 5 });
    replace(t, globals, 'Audio', Audio);
    const { hasFixedVolume, volumeProbed } = await webModule('state/engine/fixed-volume.ts');
    await volumeProbed;
    t.equal(hasFixedVolume.value, isLocked);
  });
}
