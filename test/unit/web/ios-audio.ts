// The early start of the next file on a locked iPhone.
import t from 'tap';
import { webModule } from '../../fixtures/parts/web-module.ts';
import { replace } from '../../fixtures/replace.ts';

const TIMEUPDATE_SECONDS = 0.25;

t.test('at any speed, the next file starts just before the end', async (t) => {
  const globals = globalThis as Record<string, unknown>;
  replace(t, globals, 'navigator', { userAgent: 'iPhone Mobile', vendor: 'Apple', languages: ['en'] });
  replace(t, globals, 'document', { hidden: true });
  replace(t, globals, 'addEventListener', () => undefined);
  const { prepareForIos } = await webModule('state/engine/ios-audio.ts');

  for (const playbackRate of [0.5, 1, 2, 3]) {
    const audio = Object.assign(new EventTarget(), { duration: 60, currentTime: 0, paused: false, playbackRate });
    let starts = 0;
    prepareForIos(audio, () => (starts += 1));

    const startsAfterEvents = [2, 1].map((eventsLeft) => {
      audio.currentTime = audio.duration - eventsLeft * TIMEUPDATE_SECONDS * playbackRate;
      audio.dispatchEvent(new Event('timeupdate'));
      return starts;
    });
    t.same(startsAfterEvents, [0, 1], `at ${playbackRate}`);
  }
});
