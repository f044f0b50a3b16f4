// A phone away from home plays music over real WireGuard, and nobody hears that its computer is killed in mid-song.
import '../lab/world.ts'; // first: it runs this file again in a world of its own
import t, { type Test } from 'tap';
import { isLong } from '../fixtures/effort.ts';
import { nameOf, openPhoneAbroad, phoneAbroadMissing, urlOf } from '../lab/phone-abroad.ts';

const SILENT_MS = 50;

const claimNoGap = (t: Test, silentMs: number): void => {
  t.ok(silentMs <= SILENT_MS, `${silentMs.toFixed(1)} ms of silence`);
};

t.test('a phone away from home', { skip: phoneAbroadMissing() }, async (t: Test) => {
  const { sites, study, attic, makePrivate, survives } = await openPhoneAbroad(t, 'phone-abroad');
  await makePrivate();

  await t.test('a page opened under a ts.net name plays on without a gap', async (t) =>
    claimNoGap(t, await survives(t, urlOf(nameOf(study)), [study, attic])),
  );
  if (isLong) {
    await t.test('a page opened by address plays on without a gap', async (t) =>
      claimNoGap(t, await survives(t, urlOf(sites.tunnelAddress(attic)), [attic, study])),
    );
  }
});
