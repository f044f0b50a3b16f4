// The volume levelling setting, and the element that gives Android its lock-screen controls.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { flac } from '../../fixtures/audio.ts';
import { eventually, Listener } from '../../fixtures/listener.ts';
import { home, startPeerOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { chooseInPersonMenu, heardTo, secondOf, visit } from './visitor.ts';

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
  const peer = await startPeerOf(t, where);
  const [song] = await new Listener(peer.httpUrl, where).album('Tide', 1);
  const page = await watch.open({ userAgent: ANDROID });
  await page.addInitScript(SPY);
  const becomes = async (expression: string, wanted: unknown, claim: string): Promise<void> => {
    const [found] = await eventually(() => page.evaluate(expression), wanted);
    t.same(found, wanted, claim);
  };

  await visit(page, `${peer.httpUrl}/albums/${song?.albumId}`, 'Anna');
  await page.locator('.actions').getByRole('button', { name: 'Play', exact: true }).click();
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
