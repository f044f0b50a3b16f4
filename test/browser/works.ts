// Works, composers, playing a list of albums, and the times of plays.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Listener } from '../fixtures/clients/listener.ts';
import { flac } from '../fixtures/audio.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { home } from '../fixtures/whole-peer.ts';
import { asMachine } from '../fixtures/private-house.ts';
import { go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { shows } from './app-parts/visitor.ts';

const FIFTH = 'Symphony No. 5 in C minor, Op. 67';
const CONCERTO = 'Violin Concerto in E minor, Op. 64';
const RECORDINGS = [
  { album: 'Two Masters', type: 'album', work: FIFTH, composer: 'Ludmila Bergmann' },
  { album: 'Two Masters', type: 'album', work: CONCERTO, composer: 'Felicia Mendel' },
  { album: 'Vienna', type: 'album; live', work: FIFTH, composer: 'Ludmila Bergmann' },
];
const MOVEMENTS = ['I. Allegro con brio', 'II. Andante con moto'];
const DAY_MS = 24 * 60 * 60_000;

appTest('works can be found and played, and plays have their times', async (t, watch) => {
  const where = await home(t);
  let track = 0;
  for (const { album, type, work, composer } of RECORDINGS) {
    for (const movement of MOVEMENTS) {
      track += 1;
      const comments = Object.entries({ WORK: work, COMPOSER: composer, RELEASETYPE: type });
      const tags = {
        title: `${work}: ${movement}`,
        artist: 'Harbour Philharmonic',
        album,
        year: 1975,
        track,
        comments,
      };
      await writeFile(
        join(where.music, `${track}.flac`),
        flac({ seconds: 30, audible: true, frequency: 300 + track * 10, tags }),
      );
    }
  }
  const peer = await settledPeer(t, where);
  const songs = await new Listener(peer.httpUrl, where).album('Two Masters', 4);
  const now = Date.now();
  for (const [i, agoMs] of [
    [0, 2 * DAY_MS],
    [0, 2_000],
    [1, 1_000],
  ] as const)
    await asMachine(peer, '/api/plays', { profile: 'Anna', song: songs[i]?.id, listenedMs: 30_000, at: now - agoMs });

  const page = await watch.visit(`${peer.httpUrl}/albums/${songs[0]?.albumId}`, { name: 'Anna' });
  const textsOf = async (selector: string): Promise<string[]> => {
    await page.locator(selector).first().waitFor();
    return page.locator(selector).allTextContents();
  };

  await go(page, '/history');
  t.equal((await textsOf('.history-note')).length, 3, 'a song that was played twice has two rows');
  t.equal((await textsOf('.history .song-heading')).length, 2);

  await go(page, '/log');
  await page.getByRole('button', { name: '2 songs' }).click();
  t.equal((await textsOf('dialog time')).length, 2);
  await page.locator('dialog a').first().click();
  await page.locator('dialog').waitFor({ state: 'detached' });

  t.same(await textsOf('.work-heading small'), ['Ludmila Bergmann', 'Felicia Mendel']);
  t.same(await textsOf('.album .song-title'), [...MOVEMENTS, ...MOVEMENTS]);
  await page.locator('.work-heading button').last().click();
  await page.getByRole('menuitem', { name: 'Play', exact: true }).click();
  await shows(page, `${CONCERTO}: ${MOVEMENTS[0]}`);
  t.same(await textsOf('.player .title-work'), [`${CONCERTO}: `], 'the player gives the work a line of its own');

  await page.locator('.album .by a').first().click();
  t.same(await textsOf('section:has(> .years) h2'), ['Albums', 'Live albums']);

  await go(page, '/search?q=bergmann');
  await page.getByRole('link', { name: 'Ludmila Bergmann' }).click();
  t.same(await textsOf('.works h2'), [FIFTH]);
  t.equal(await page.locator('.works li').count(), 2);
  await page.locator('.works button').last().click();
  await shows(page, `${FIFTH}: ${MOVEMENTS[0]}`);

  await go(page, '/albums?q=masters');
  await page.getByRole('button', { name: 'Play Albums' }).click();
  await page.locator('.library-row').getByRole('button', { name: 'Pause' }).click();
  await page.locator('.player a[href="/playing"]').first().click();
  t.equal((await textsOf('.queue .song-title')).filter((title) => title.startsWith(CONCERTO)).length, 2);
});
