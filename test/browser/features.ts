// Features of the web app that each bring their own peers. They run with the slow tests, and app.ts has the basics.
import t from 'tap';
import { testAudiobooks } from './app-parts/audiobooks.ts';
import { testImporting } from './app-parts/importing.ts';
import { testLikedAndHistory } from './app-parts/liked-and-history.ts';
import { testNetworkSpeakers } from './app-parts/network-speakers.ts';
import { testPhones } from './app-parts/phones.ts';
import { testPlayback } from './app-parts/playback.ts';
import { testPlaylistDetails } from './app-parts/playlist-details.ts';
import { testRemote } from './app-parts/remote.ts';
import { testSongLists } from './app-parts/song-lists.ts';
import { Watch } from './app-parts/visitor.ts';
import { findShell } from '../fixtures/chromium.ts';
import { openBrowser } from './engine-parts/browser.ts';

const path = await findShell();

t.setTimeout(560_000);
const skip = path === undefined && 'no Chromium on this machine (apt-get install chromium-headless-shell)';
t.test('features of the web app', { skip }, async (t) => {
  const browser = await openBrowser(path as string);
  t.teardown(() => browser.close());
  const watch = new Watch();
  const page = await watch.open(browser);
  await t.test('remote control', (t) => testRemote(t, browser));
  await t.test('network speakers', (t) => testNetworkSpeakers(t, browser));
  await t.test('song lists', (t) => testSongLists(t, browser));
  await t.test('Liked Songs and listening history', (t) => testLikedAndHistory(t, page));
  await t.test('volume levelling and the lock screen', (t) => testPlayback(t, browser));
  await t.test('phones and new browsers', (t) => testPhones(t, browser));
  await t.test('playlist and song details', (t) => testPlaylistDetails(t, browser));
  await t.test('importing from another app', (t) => testImporting(t, browser));
  await testAudiobooks(t, page);
  t.same(watch.errors, [], 'no page has an error in its console');
});
