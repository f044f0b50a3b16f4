// A book plays on a computer's speaker while its data disk is full, so that no position can be stored.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { RENEWAL_MS } from '../../../lib/playback/follower.ts';
import { wav } from '../../fixtures/audio.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { mpvMissing } from '../../fixtures/houses/playback-program.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { anna, KITCHEN, startKitchen } from '../../fixtures/speakers/kitchen.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../until.ts';

const DATA = '/run/small-disk';
const FILLER = join(DATA, 'of another program');
const DISK_BYTES = 16_000_000;
const PART_MS = 200_000;

t.test('a full data disk stops no book', { skip: skip || mpvMissing }, async (t) => {
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  mkdirSync(DATA, { mode: 0o700 });
  execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES},mode=0700`, 'tmpfs', DATA]);
  const { music } = await home(t);
  for (const track of [1, 2]) {
    const part = { seconds: PART_MS / 1_000, frequency: 300 + track };
    writeFileSync(
      join(music, `${track}.wav`),
      wav({ ...part, tags: { ...tags(`Part ${track}`), genre: 'Audiobook', track } }),
    );
  }

  const clock = new SkippingClock();
  const peer = await settledPeer(t, { music, data: DATA }, { clock });
  const { songs, update, queueWhen } = await startKitchen(t, peer);
  const stored = () => peer.core.people(({ queues }) => queues.of(anna.profile).get(KITCHEN));

  async function playForOneRenewal(): Promise<void> {
    const dueAt = peer.core.house.time.now() + RENEWAL_MS;
    await clock.skip(RENEWAL_MS);
    await queueWhen(
      'it is renewed',
      ({ queue, place }) => place.playing && (queue.sounding?.placeAt ?? 0) >= dueAt - 1_000,
    );
  }

  await update({ songs, positionMs: 20_000, playing: true });
  await queueWhen('it plays', ({ queue }) => queue.sounding?.isRenewed === true);
  t.throws(() => writeFileSync(FILLER, Buffer.alloc(2 * DISK_BYTES)), { code: 'ENOSPC' });

  await playForOneRenewal();
  await playForOneRenewal();
  await update({ positionMs: PART_MS - 2_000 });
  await queueWhen('the second file plays', ({ place }) => place.index === 1 && place.playing);
  await playForOneRenewal();
  await playForOneRenewal();
  t.equal((await stored())?.index, 0, 'none of that was stored');

  rmSync(FILLER);
  // A renewal before this would leave the position to the next one, a minute later.
  await until('it has noticed the space', async () => (await peer.core.status()).disk === 'ok', Boolean);
  await playForOneRenewal();
  await until('the position is stored once there is space', stored, (queue) => queue?.index === 1);
  await update({ playing: false });
  t.has((await queueWhen('it pauses', ({ place }) => !place.playing)).place, { index: 1 });
});
