// Looking up lyrics and covers in the web app, against stand-ins for the services.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, asMachine, PASSWORD } from '../../fixtures/private-house.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { release } from '../../fixtures/lookup/releases.ts';
import { type LookupServices, lookupServices } from '../../fixtures/lookup/services.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { addAlbums, COVER, knowsSongs, MARKUP, SALT } from './house.ts';
import { labels } from './labels.ts';
import { doubleTaps } from './tap-twice.ts';
import { hold, PHONE, UNREACHABLE } from './visitor.ts';

const { lookup, player, songMenu } = labels;
const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 640 } };
/** While new songs are being measured, the page may ask for their loudness before its queue has been saved. */
const UNSAVED_QUEUE = /status of 404.*\/entries\?offset/;

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const showsLyrics = (page: Page, title: string): Promise<void> => button(page, `${title} verse 0`).waitFor();
const askedTitles = ({ lrclib }: LookupServices): unknown[] =>
  lrclib.requests.map(({ url }) => url.searchParams.get('track_name'));

/** One album without a cover or lyrics, both of which the services have. */
async function bareAlbum(t: Test): Promise<{ peer: Peer; services: LookupServices; albumUrl: string }> {
  const services = await lookupServices();
  t.teardown(services.close);
  Object.assign(process.env, services.env);
  const folders = await home(t);
  await addAlbums(folders, [SALT]);
  await rm(join(folders.music, 'album 0', 'cover.png'));
  const peer = await settledPeer(t, folders, { roles: ['users', 'recommendations'] });
  await knowsSongs(peer, 3);
  const songs = await songsOf(peer);
  services.releases.push(release({ title: SALT.name, artist: SALT.artist, trackCount: 3, cover: COVER }));
  for (const { title, durationMs } of songs) {
    const verses = Array.from({ length: 30 }, (_, i) => `[00:${10 + i}.00]${title} verse ${i}`);
    const syncedLyrics = [...verses, `[01:00.00]${MARKUP}`].join('\n');
    services.tracks.push({
      trackName: title,
      artistName: SALT.artist,
      albumName: SALT.name,
      duration: durationMs / 1000,
      syncedLyrics,
    });
  }
  return { peer, services, albumUrl: `${peer.httpUrl}/albums/${songs[0]!.albumId}` };
}

async function openPlaying(phone: Page, title: string): Promise<void> {
  await button(phone, songMenu.playNow(title)).tap();
  await phone.getByRole('link', { name: player.open }).tap();
  await phone.getByRole('heading', { name: title, level: 1 }).waitFor();
}

appTest('an owner turns lookups on, reads lyrics, removes wrong results and turns lookups off', async (t, watch) => {
  const { peer, services, albumUrl } = await bareAlbum(t);
  watch.expect(UNSAVED_QUEUE);
  const phone = await watch.visit(albumUrl, { name: 'Anna', device: SMALL_PHONE });
  await button(phone, songMenu.playNow('Low Tide')).waitFor();
  t.equal(await button(phone, lookup.findCover).count(), 0, 'only an owner gets the offer');
  await phone.goto(peer.loginLink());
  await phone.locator('a[href^="/albums/"]').first().tap();
  await button(phone, lookup.findCover).waitFor();
  await openPlaying(phone, 'Low Tide');
  await button(phone, player.lyrics).tap();
  await button(phone, lookup.findLyrics).tap();
  await phone.getByText(lookup.sent).waitFor();
  await button(phone, lookup.turnOn).tap();
  await showsLyrics(phone, 'Low Tide');
  await phone.getByText(lookup.lyrics.credit).waitFor();
  t.equal(await phone.locator('.lyrics li').last().textContent(), MARKUP);
  const overflows = await phone
    .locator('html, main, .playing-lyrics')
    .evaluateAll((all: any[]) => all.some((one) => one.scrollHeight > one.clientHeight));
  t.notOk(overflows, 'Now playing is still one screen');
  t.strictSame(await faultsOf(phone), []);

  const { tapTwice } = doubleTaps(t, watch, phone);
  await button(phone, lookup.lyrics.wrong).tap();
  await tapTwice(button(phone, lookup.remove), /lyrics\/reject$/);
  await phone.getByText(player.noLyrics).waitFor();
  await button(phone, player.lyrics).tap();
  await button(phone, player.next).tap();
  await phone.getByText(lookup.lookUpMore).waitFor({ state: 'attached' });
  t.strictSame(askedTitles(services), ['Low Tide'], 'playing a song looks nothing up');

  services.lrclib.faults.push({ kind: 'cut' });
  await button(phone, player.lyrics).tap();
  await phone.getByText(lookup.failed).waitFor();
  await button(phone, lookup.retry).tap();
  await showsLyrics(phone, 'Harbour Light');

  await phone.goto(albumUrl);
  await phone.getByText(lookup.cover.credit).waitFor();
  await phone.locator('.sleeve img').first().waitFor();
  await button(phone, lookup.cover.wrong).tap();
  await tapTwice(button(phone, lookup.remove), /cover\/reject$/);
  await phone.locator('.sleeve img').first().waitFor({ state: 'detached' });

  await phone.goto(`${peer.httpUrl}/house#lookup`);
  await phone.getByRole('switch', { name: lookup.setting, checked: true }).tap();
  t.equal(...(await eventually(async () => (await asMachine(peer, '/api/status')).json.lookup, false)));
});

appTest('a private listener has to ask for lyrics, and a download gets them after its audio', async (t, watch) => {
  const { peer, services, albumUrl } = await bareAlbum(t);
  await peer.core.network.close({ newKey: false });
  await addPeople(peer, { Anna: 'owner' });
  await asMachine(peer, '/api/network/set', { lookup: true });
  const phone = await watch.open(SMALL_PHONE);
  watch.expect(UNSAVED_QUEUE);
  const setPrivate = (privateListening: boolean): Promise<unknown> =>
    phone.request.post(`${peer.httpUrl}/api/privacy`, {
      data: { profile: 'Anna', privateListening },
      headers: { origin: peer.httpUrl! },
      failOnStatusCode: true,
    });
  await watch.visit(albumUrl, { name: 'Anna', password: PASSWORD, page: phone });
  await openPlaying(phone, 'Low Tide');
  await setPrivate(true);
  await button(phone, player.lyrics).tap();
  await button(phone, lookup.lookUp).waitFor();
  t.strictSame(askedTitles(services), []);
  await button(phone, lookup.lookUp).tap();
  await showsLyrics(phone, 'Low Tide');

  await setPrivate(false);
  await phone.goto(albumUrl);
  const answerLookups = await hold(phone, '**/lyrics');
  await button(phone, 'Download to this device').first().tap();
  await phone.locator('.actions a[href="/downloads"]').tap();
  await phone.getByText('Downloaded · 3 songs').first().waitFor();
  t.strictSame(askedTitles(services), ['Low Tide'], 'the audio did not wait for lyrics');
  // The first song may have been stored with its lyrics while it was playing.
  const others = (await songsOf(peer)).filter(({ title }) => title !== 'Low Tide');
  const answers = others.map(({ id }) =>
    phone.waitForEvent('requestfinished', (request) => request.url().endsWith(`${id}/lyrics`)),
  );
  answerLookups();
  await Promise.all(answers);
  await phone.goBack();
  await openPlaying(phone, 'Driftwood');
  watch.expect(UNREACHABLE);
  await peer.stop();
  await phone.reload();
  await button(phone, player.lyrics).tap();
  await showsLyrics(phone, 'Driftwood');
  await phone.getByText(lookup.lyrics.credit).waitFor();
});
