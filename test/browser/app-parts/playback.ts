// The volume levelling setting, and the element that gives Android its lock-screen controls.
import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SongJson } from '../../../lib/api/songs.ts';
import { flac } from '../../fixtures/audio.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { chooseInPersonMenu, heardTo, secondOf, shows, UNREACHABLE } from './visitor.ts';

const ANDROID = 'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36';

/** Exposes the last element that played, and the gain that the last slice of music went through. */
const SPY = `{
  const { play } = HTMLMediaElement.prototype;
  HTMLMediaElement.prototype.play = function () { window.element = this; return play.call(this); };
  const { connect } = AudioNode.prototype;
  AudioBufferSourceNode.prototype.connect = function (to) { window.level = to.gain; return connect.call(this, to); };
}`;

appTest('volume levelling is a setting, and the audio element keeps the lock screen in sync', async (t, watch) => {
  const where = await home(t);
  const tags = {
    title: 'Loud',
    artist: 'Ida Wren',
    album: 'Tide',
    comments: [['REPLAYGAIN_TRACK_GAIN', '-6 dB']],
  } as const;
  await writeFile(join(where.music, 'loud.flac'), flac({ seconds: 150, audible: true, tags }));
  const peer = await settledPeer(t, where);
  const [song] = await new Listener(peer.httpUrl, where).album('Tide', 1);
  const page = await watch.open({ userAgent: ANDROID });
  await page.addInitScript(SPY);
  const becomes = async (expression: string, wanted: unknown, claim: string): Promise<void> => {
    const [found] = await eventually(() => page.evaluate(expression), wanted);
    t.same(found, wanted, claim);
  };

  await watch.visit(`${peer.httpUrl}/albums/${song?.albumId}`, { name: 'Anna', page });
  await page.locator('.actions').getByRole('button', { name: labels.common.play, exact: true }).click();
  await heardTo(page, 2);
  await becomes('level.value.toFixed(1)', '0.5', 'volume levelling is on by default');
  await becomes('element.duration >= 5 && !element.paused', true, 'an element holds the audio focus');

  await chooseInPersonMenu(page, 'Settings');
  const levelling = page.getByRole('switch', { name: 'Normalise volume' });
  await levelling.uncheck();
  await becomes('level.value', 1, 'turning it off changes the song that is playing');
  t.ok((await secondOf(page)) >= 2, 'which keeps its position');

  await page.evaluate('element.pause()');
  await becomes('navigator.mediaSession.playbackState', 'paused', 'the music pauses when the system takes the focus');
  await page.evaluate('element.play()');
  await becomes('navigator.mediaSession.playbackState', 'playing', 'and resumes when it comes back');

  await page.reload();
  t.notOk(await levelling.isChecked(), 'the browser remembers the setting');
});

appTest('a new gain reaches queued and downloaded songs, but not the song that is playing', async (t, watch) => {
  const where = await home(t);
  // Tags stand in for measurements here, because the test decides when they arrive.
  const write = async (scopes: readonly string[], gainDb: number): Promise<void> => {
    for (const track of [1, 2]) {
      const comments = scopes.map((scope) => [`REPLAYGAIN_${scope}_GAIN`, `${gainDb} dB`] as const);
      const tags = { title: `Wave ${track}`, artist: 'Ida Wren', album: 'Tide', track, comments };
      await writeFile(join(where.music, '.draft'), flac({ seconds: 90, frequency: 300 + track, audible: true, tags }));
      await rename(join(where.music, '.draft'), join(where.music, `${track}.flac`));
    }
  };
  await write(['TRACK'], -6);
  const peer = await settledPeer(t, where);
  const [song] = await new Listener(peer.httpUrl, where).album('Tide', 2);
  const page = await watch.open();
  await page.addInitScript(SPY);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const levelIs = async (wanted: string, claim: string): Promise<void> =>
    void t.equal(...(await eventually(() => page.evaluate('level.value.toFixed(2)'), wanted)), claim);
  await watch.visit(`${peer.httpUrl}/albums/${song?.albumId}`, { name: 'Anna', page });
  await press('Download to this device');
  await page.locator('.actions a[href="/downloads"]').click();
  await page.getByText('Downloaded · 2 songs').waitFor();
  await page.evaluate('navigator.serviceWorker.ready.then(() => {})');
  t.equal(...(await eventually(() => page.evaluate("'offline-player' in localStorage"), true)));
  await press('Play');
  await heardTo(page, 1);
  await levelIs('0.50', 'the song begins with its own gain');

  const downloads: string[] = [];
  page.on('request', (request) => request.url().includes('/audio') && downloads.push(request.url()));
  const listedAgain = page.waitForResponse(async (response) => {
    if (!response.url().includes('/api/albums/find')) return false;
    const { tracks }: { tracks: SongJson[] } = (await response.json()).found[0];
    return tracks.filter(({ albumLoudness }) => albumLoudness).length === 2;
  });
  await write(['ALBUM', 'TRACK'], -12);
  await peer.core.folders.rescan();
  await listedAgain;
  const [queue] = await (await page.request.get(`${peer.httpUrl}/api/queues`)).json();
  await page.request.post(`${peer.httpUrl}/api/queues/${queue.person}/${queue.id}`, { data: { positionMs: 40_000 } });
  await heardTo(page, 41);
  await levelIs('0.50', 'and keeps it when another device seeks');
  await page.locator('.player').getByRole('button', { name: 'Next', exact: true }).click();
  await levelIs('0.25', 'the next song has the new gain');

  watch.expect(UNREACHABLE);
  await peer.stop();
  await page.evaluate("addEventListener('pagehide', () => localStorage.removeItem('place'))");
  await page.reload();
  await press('Play');
  await heardTo(page, 1);
  await levelIs('0.25', 'the download has it offline');
  t.strictSame(downloads, [], 'without being downloaded again');
});

appTest('an album fades into the song that autoplay chose, and each counts as one play', async (t, watch) => {
  const where = await home(t);
  for (const [i, title] of ['Heron', 'Otter'].entries()) {
    const tags = { title, album: title, artist: 'Ida Wren' };
    await writeFile(join(where.music, `${title}.flac`), flac({ seconds: 15 + i, audible: true, tags }));
  }
  const peer = await settledPeer(t, where);
  const api = new Listener(peer.httpUrl, where);
  const [[song]] = await Promise.all([api.album('Heron', 1), api.album('Otter', 1)]);
  const page = await watch.visit(`${peer.httpUrl}/`, { name: 'Anna' });
  await chooseInPersonMenu(page, 'Settings');
  await page.getByRole('slider', { name: labels.settings.crossfade(0) }).fill('5');
  await page.goto(`${peer.httpUrl}/albums/${song?.albumId}`);
  const reports: string[] = [];
  page.on('request', (request) => {
    if (request.method() === 'POST') reports.push(...(/(?<=api\/)(?:plays|skips)$/.exec(request.url()) ?? []));
  });
  await page.evaluate(`{
    const ramp = AudioParam.prototype.linearRampToValueAtTime;
    AudioParam.prototype.linearRampToValueAtTime = function (level, at) {
      window.hasFadedOut ||= level === 0 && at >= 15;
      return ramp.call(this, level, at);
    };
  }`);
  await page.locator('.actions').getByRole('button', { name: labels.common.play, exact: true }).click();
  await shows(page, 'Otter');
  t.ok(await page.evaluate('hasFadedOut'), 'the setting has survived a reload');
  t.same(...(await eventually(async () => (await api.get('queues'))[0].song.title, 'Otter')));
  await heardTo(page, 6);
  t.same(...(await eventually(async () => reports, ['plays', 'plays'])));
});

appTest('settings show how many songs are left to measure, until none is', async (t, watch) => {
  const where = await home(t);
  await writeFile(
    join(where.music, 'plain.flac'),
    flac({ seconds: 2, audible: true, tags: { title: 'Plain', artist: 'Ida Wren', album: 'Tide' } }),
  );
  let isOnBattery = true;
  const loudness = { delayMs: 20, lookMs: 20, load: () => 0, isOnBattery: async () => isOnBattery };
  const peer = await settledPeer(t, where, { loudness });
  await new Listener(peer.httpUrl, where).act('playlists', { name: 'Mornings' });
  const page = await watch.visit(`${peer.httpUrl}/house/this-computer#folders`, { loginLink: peer.loginLink() });
  const line = page.getByText(labels.folders.unmeasured('1'));
  await t.resolves(line.waitFor());
  isOnBattery = false;
  await t.resolves(line.waitFor({ state: 'detached' }));
});
