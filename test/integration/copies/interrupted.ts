// Copying resumes as soon as the computer that has the songs is back.
import t from 'tap';
import { BACKOFF_MS } from '../../../peer/copies/copier.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { computer, protectedSongs } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

t.test('a song that was given up while its computer was off is copied when it returns', async (t) => {
  const clock = new SkippingClock();
  const background = new BackgroundControl().hold('copies');
  const desk = await computer(t, 'desk', undefined, { clock, background });
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  const laptop = await computer(t, 'laptop', folders);
  await settled(desk, laptop);

  await laptop.peer.stop();
  background.release('copies');
  await eventually(async () => {
    await clock.skipWhileBusy(BACKOFF_MS);
    return desk.events.some(({ event }) => event === 'copy-failed');
  }, true);

  await computer(t, 'laptop', folders);
  await t.resolves(protectedSongs(desk, 1));
});
