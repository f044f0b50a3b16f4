// The web app as people use it: in a real browser, with real peers and real sound.
import t from 'tap';
import { addPeople } from '../fixtures/closed-house.ts';
import { home, startPeerOf } from '../fixtures/whole-peer.ts';
import { testChanges } from './app-parts/changes.ts';
import { testDevices } from './app-parts/devices.ts';
import { knowsSongs, machineWith, ODD, SALT, WINDOW } from './app-parts/house.ts';
import { testListening, testLongTable } from './app-parts/listening.ts';
import { testLog, testLongLog } from './app-parts/log.ts';
import { testLongDay } from './app-parts/long-day.ts';
import { testNext } from './app-parts/next.ts';
import { testPages } from './app-parts/pages.ts';
import { testParty } from './app-parts/party.ts';
import { testPrivacy } from './app-parts/privacy.ts';
import { testRecordings } from './app-parts/recordings.ts';
import { testRecovery } from './app-parts/recovery.ts';
import { testSettings } from './app-parts/settings.ts';
import { Watch } from './app-parts/visitor.ts';
import { findShell } from '../fixtures/chromium.ts';
import { openBrowser } from './engine-parts/browser.ts';
import { isLong } from '../fixtures/effort.ts';

const path = await findShell();
const BELLS = { name: 'Doorbells', artist: 'Ida Wren', songs: { Ding: 2, Dong: 3 } };


t.setTimeout(isLong ? 900_000 : 560_000);
const skip = path === undefined && 'no Chromium on this machine (apt-get install chromium-headless-shell)';
t.test('the web app', { skip }, async (t) => {
  const browser = await openBrowser(path as string);
  t.teardown(() => browser.close());
  const watch = new Watch();
  const page = await watch.open(browser);
  const kitchen = await machineWith(t, [WINDOW, SALT, BELLS, ODD], { name: 'kitchen' });
  const atticHome = await home(t);
  const attic = await startPeerOf(t, atticHome, { name: 'attic', roles: ['users'] });
  await knowsSongs(attic, 9);

  if (isLong) await testLongDay(t, { page: await watch.open(browser), peer: kitchen });
  await testListening(t, { page, kitchen, attic });
  await testDevices(t, { browser, watch, laptop: page, kitchen, attic });
  await testLog(t, { page, kitchen, attic, atticHome });
  await attic.stop();
  await kitchen.core.network.close({ newKey: false });
  await addPeople(kitchen, { Nora: 'owner', Gast: 'guest' });
  await testPages(t, { browser, watch, laptop: page, peer: kitchen });
  await testParty(t, { browser, watch, laptop: page, peer: kitchen });
  const house = [kitchen, attic].map(({ httpUrl }) => new URL(httpUrl).host);
  t.same([...watch.asked].filter((host) => !house.includes(host)), [], 'no request leaves the house');

  await testPrivacy(t, page);
  await testSettings(t, { page, watch });
  await testNext(t, page);
  await testRecordings(t, page);
  await testRecovery(t, page);
  // This page is not watched, because the test makes a request fail.
  await testChanges(t, await new Watch().open(browser));
  await testLongTable(t, page);
  if (isLong) await testLongLog(t, page);
  t.same(watch.errors, [], 'no page has an error in its console');
});
