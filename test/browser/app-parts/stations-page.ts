// Managing stations on the Internet radio page.
import { mp3 } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { head, stationDirectory, stationServer, TEST_INTERNET } from '../../fixtures/internet/station-server.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { becomesTrue, PHONE } from './visitor.ts';
import { labels } from './labels.ts';

appTest('stations are added, found, imported, edited and removed, on all devices', async (t, watch) => {
  const jazz = { name: '<b>Jazz</b>', url: 'http://radio.example/jazz', countrycode: 'NL', codec: 'MP3', bitrate: 128 };
  const { internet, paths } = await stationDirectory(t, [jazz]);
  const peer = await settledPeer(t, await home(t), { internet });
  const page = await watch.open();
  const phone = await watch.open(PHONE);
  for (const each of [page, phone]) {
    await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', page: each });
    await each.getByRole('link', { name: labels.frame.stations }).click();
  }
  const button = (name: string, on = page) => on.getByRole('button', { name, exact: true });
  await page.getByLabel('Find stations').fill('jazz');
  await button('Add station').click();
  await page.getByLabel('Name', { exact: true }).fill('News');
  await page.getByLabel('Stream address').fill(`http://radio.example/${'news'.repeat(40)}`);
  await button('Save').click();
  await button('Edit News', phone).click();
  await phone.getByLabel('Name', { exact: true }).fill('Talk');
  await button('Save', phone).click();

  t.strictSame(paths, [], 'typing sends nothing to the directory');
  await button('Search').click();
  await button(`Add ${jazz.name}`).click();
  await button(`Play ${jazz.name}`, phone).waitFor();
  const buffer = Buffer.from(`${jazz.url}\n#EXTINF:-1,Folk\nhttp://radio.example/folk\nmms://radio.example/old`);
  await page.locator('main [type=file]').setInputFiles({ name: 'a.m3u', mimeType: 'text/plain', buffer });
  await page.getByText('Stations added: 1. Already listed: 1.').waitFor();
  await page.getByText('Skipped radio.example/old').waitFor();
  await button('Play Folk').waitFor();

  await button('Add station').click();
  await page.getByLabel('Name', { exact: true }).fill('Mine');
  await page.getByLabel('Stream address').fill('http://radio.example/folk');
  await button('Save').click();
  await page.getByText('Already listed as Folk').waitFor();
  await t.resolves(page.locator('.stations li:first-child', { hasText: 'Folk' }).first().waitFor(), 'it is at the top');

  await button('Remove Talk').click();
  await button('Remove').click();
  await button('Play Talk', phone).waitFor({ state: 'detached' });
});

appTest('a local station that no owner has allowed says how to allow it', async (t, watch) => {
  const peer = await settledPeer(t, await home(t));
  const page = await watch.visit(`${peer.httpUrl}/stations`, { name: 'Anna' });
  watch.expect(/status of 400.*stations/);
  const buffer = Buffer.from(`#EXTINF:-1,Attic\n${peer.httpUrl}/attic`);
  await page.locator('main [type=file]').setInputFiles({ name: 'a.m3u', mimeType: 'text/plain', buffer });
  await page.getByRole('button', { name: 'Play Attic' }).click();
  await page.getByText('an owner has to add its address again').waitFor();
});

appTest(
  'a station disconnects for a phone call, and rejoins the broadcast when the system resumes it',
  async (t, watch) => {
    const peer = await settledPeer(t, await home(t), { internet: TEST_INTERNET });
    const sound = Buffer.concat([Buffer.from(head('audio/mpeg')), ...Array<Buffer>(60).fill(await mp3())]);
    const { url, paths, sockets } = await stationServer(t, { '/': (socket) => socket.write(sound) });
    const { json: station } = await asMachine(peer, '/api/stations', { name: 'Harbour FM', url });
    const page = await watch.visit(`${peer.httpUrl}/stations`, { name: 'Anna' });
    await page.evaluate(`{
    const { play } = HTMLMediaElement.prototype;
    HTMLMediaElement.prototype.play = function () { return play.call((window.element = this)); };
  }`);
    const eventually = (claim: string, holds: () => unknown) => until(claim, holds, Boolean);
    const isPlaying = async () => (await peer.core.remote.queues())[0]?.place.playing;
    const isHeard = () => page.evaluate('window.element?.currentTime > 0 && !element.paused');
    await page.getByRole('main').getByRole('button', { name: 'Play Harbour FM' }).click();
    await eventually('it plays', async () => (await isPlaying()) && isHeard());

    const source = await page.evaluate('element.pause(), element.src');
    await eventually('it is paused and disconnected', async () => !(await isPlaying()) && sockets.size === 0);
    t.equal(await page.evaluate('element.src'), source, 'the system only resumes an element that was left alone');
    await page.evaluate('void element.play().catch(() => {})');
    await becomesTrue(page, `element.src !== '${source}'`);
    await eventually('it plays again', async () => (await isPlaying()) && isHeard());
    t.equal(paths.length, 2);

    await asMachine(peer, `/api/stations/${station.id}/edit`, { name: 'Quay FM', url, homePage: '' });
    await t.resolves(page.locator('.player').getByText('Quay FM').waitFor(), 'the player shows its new name');
  },
);
