// The monthly check on whole peers, and what `status` says about it.
import { realpath } from 'node:fs/promises';
import t from 'tap';
import type { VerificationJson } from '../../../lib/api/status.ts';
import type { PayloadId } from '../../../lib/ids.ts';
import { DELAY_MS } from '../../../peer/verification/monthly-check.ts';
import { type Progress, ProgressStore } from '../../../peer/verification/progress-store.ts';
import { openDatabase } from '../../../storage/database.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer, protectedSongs } from '../../fixtures/computer.ts';
import { cacheFiles, damage, writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const stateOf = async ({ peer }: Computer): Promise<VerificationJson> =>
  (await peer.core.status()).verification as VerificationJson;

const notVerifying = async (on: Computer): Promise<string[]> =>
  (await stateOf(on)).notVerifying.map(({ name, reason }) => `${name}: ${reason}`);

t.test('the check continues where it was, finds a damaged copy, and status remembers the result', async (t) => {
  const here = await home(t);
  const there = await home(t);
  const hail = await writeSong(here, 'Hail');
  const rain = await writeSong(here, 'Rain');
  await writeSong(there, 'Snow');
  const first = await computer(t, 'nas', here);
  const laptop = await computer(t, 'laptop', there);
  await protectedSongs(first, 3);
  t.match((await first.run('status')).stdout, /^verified +never$/m);
  await Promise.all([first.peer.stop(), laptop.peer.stop()]);

  for (const path of [hail, ...(await cacheFiles(here, '.chunks'))]) damage(path);
  const database = await openDatabase(here.data);
  const store = new ProgressStore(database);
  t.type((await store.load()).firstScanAtMs, 'number', 'the first scan was noted');
  const atCopy: Progress = {
    finished: { atMs: 5, skipped: 1 },
    current: { last: { kind: 'copy', payload: 'a' as PayloadId }, skipped: 2 },
  };
  await store.save(atCopy);
  t.strictSame(await store.load(), atCopy);
  await store.save({ current: { last: { kind: 'original', path: await realpath(hail) }, skipped: 0 } });
  await database.close();

  const clock = new SkippingClock();
  const second = await computer(t, 'nas', here, { clock, isOnBattery: async () => false });
  const skipAndRead = async (): Promise<VerificationJson> => {
    if ((await stateOf(second)).state !== 'running') await clock.skip(DELAY_MS);
    return stateOf(second);
  };
  const { value } = await until('the check has finished', skipAndRead, ({ verifiedAtMs }) => verifiedAtMs !== null);
  t.strictSame(value.damagedSongs, [], 'Hail was verified before the restart');
  t.equal(second.events.filter(({ event }) => event === 'damaged').length, 1, 'the damaged copy was found');
  damage(hail);
  damage(rain);
  await second.run('verify', 'Rain');
  await second.peer.stop();

  const third = await computer(t, 'nas', here);
  t.equal((await stateOf(third)).verifiedAtMs, value.verifiedAtMs);
  t.match((await third.run('status')).stdout, /^verified +\d+ \w+ ago\n +1 damaged original: Rain by Noise$/m);
});

t.test('turning the check off is remembered, and shown on the other computers', async (t) => {
  const nas = await computer(t, 'nas');
  const first = await computer(t, 'laptop');
  t.match((await first.run('storage')).stdout, /^verify +once a month$/m);
  t.match((await first.run('storage', '--no-verify')).stdout, /^verify +off$/m);
  t.same(...(await eventually(() => notVerifying(nas), ['laptop: off'])));
  await first.peer.stop();
  t.match((await nas.run('status')).stdout, /laptop doesn't verify its files: the check is turned off there/);

  const laptop = await computer(t, 'laptop', first);
  await laptop.run('storage', '--cache', '1GB');
  t.match(await stateOf(laptop), { state: 'off', verifiedAtMs: null });
  t.match(await laptop.run('verify'), { code: 0 });
  t.type((await stateOf(laptop)).verifiedAtMs, 'number', 'verify still works, and counts as a check');
  await laptop.run('storage', '--verify');
  t.strictSame(...(await eventually(() => notVerifying(nas), [])));
});
