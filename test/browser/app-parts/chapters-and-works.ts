// Chapters in Now playing, and works on an album's page.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { albumText } from '../../../bin/output/library.ts';
import { lookOf } from '../../../bin/output/table.ts';
import { flac } from '../../fixtures/audio.ts';
import { MARKS } from '../../fixtures/music/chapters.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { flacFile } from '../../fixtures/music/tagged-files.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { heardTo, shows } from './visitor.ts';

appTest('an album names its works, and a song can be played from each chapter', async (t, watch) => {
  const where = await home(t);
  for (const [i, TITLE] of ['Allegro', 'Adagio', 'Allegro', 'Adagio'].entries()) {
    const work = { WORK: `Sonata in ${i < 2 ? 'D' : 'F'}`, MOVEMENTNAME: TITLE };
    const fields = { TITLE, ARTIST: 'Pia Forte', ALBUM: 'Sonatas', TRACKNUMBER: `${i + 1}`, ...work };
    await writeFile(join(where.music, `${i}.flac`), flacFile(fields, 300 + i));
  }
  const comments = MARKS.flatMap(({ title }, i): [string, string][] => [
    [`CHAPTER00${i}`, `00:0${i}:00.000`],
    [`CHAPTER00${i}NAME`, title],
  ]);
  const tags = { title: 'Talk', artist: 'Pia Forte', album: 'Sonatas', track: 5, comments };
  await writeFile(join(where.music, 'talk.flac'), flac({ seconds: 180, audible: true, tags }));
  const peer = await settledPeer(t, where);
  const anna = new Listener(peer.httpUrl, where);
  const [first, , , , talk] = await anna.album('Sonatas', 5);
  t.strictSame((await anna.get(`songs/${talk?.id}`)).chapters, MARKS);
  t.equal((await anna.get(`songs/${first?.id}`)).chapters, undefined);
  t.match(
    albumText(await anna.get(`albums/${talk?.albumId}`), lookOf({})),
    /\nSonata in D\n.*Allegro.*\n.*Adagio.*\n\nSonata in F\n.*Allegro.*\n.*Adagio.*\n\n.*Talk/,
  );

  const page = await watch.visit(`${peer.httpUrl}/albums/${talk?.albumId}`, { name: 'Anna' });
  await page.locator('.song-title', { hasText: 'Talk' }).dblclick();
  await shows(page, 'Talk');
  t.same(await page.locator('.song-heading').allTextContents(), [
    'Sonata in D',
    'Sonata in F',
    labels.albumPage.otherPieces,
  ]);

  await page.locator('.player a[href="/playing"]').first().click();
  const chapters = page.getByRole('region', { name: labels.player.chapters });
  await chapters.getByRole('button', { name: 'Willow Bay' }).click();
  await heardTo(page, 121);
  await chapters.getByRole('button', { name: 'Yonder Hill' }).click();
  await chapters.locator('[aria-current]', { hasText: 'Yonder Hill' }).waitFor();
});
