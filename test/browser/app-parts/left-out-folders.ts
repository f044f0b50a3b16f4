// Folders that are left out of a music folder.
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { wav } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';

appTest('a folder that is left out is announced, and can be shared in the settings', async (t, watch) => {
  const folders = await home(t);
  const lessons = join(folders.music, 'Lessons');
  await mkdir(lessons);
  await writeFile(join(folders.music, 'Morning.wav'), wav({ seconds: 1 }));
  await writeFile(join(lessons, 'Scales.wav'), wav({ seconds: 2 }));
  const { peer, api } = await computer(t, 'hall', folders);
  await api.act('playlists', { name: 'Mornings' });
  const page = await watch.visit(`${peer.httpUrl}/house/this-computer#folders`, { loginLink: peer.loginLink() });
  await page.getByText('hall shares 2 songs').waitFor();

  await writeFile(join(lessons, '.nomedia'), '');
  await page.getByText('Stopped sharing 1 song').first().waitFor();
  await page.getByText('1 folder is left out').click();
  await page.getByRole('button', { name: /^Share .*Lessons$/ }).click();
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.getByText('hall shares 2 songs').waitFor();
  t.strictSame(peer.core.folders.paths, [folders.music, lessons]);
});

appTest('House names an ignore file that withdrew songs at a start', async (t, watch) => {
  const folders = await home(t);
  await writeFile(join(folders.music, 'Morning.wav'), wav({ seconds: 1 }));
  await writeFile(join(folders.music, 'Scales.wav'), wav({ seconds: 2 }));
  await (await computer(t, 'hall', folders)).peer.stop();
  await writeFile(join(folders.music, '.ndignore'), 'Scales*');
  const { peer, api } = await computer(t, 'hall', folders);
  await api.act('playlists', { name: 'Mornings' });
  const page = await watch.visit(`${peer.httpUrl}/house`, { loginLink: peer.loginLink() });
  const notice = page.getByText('hall stopped sharing 1 song because of an ignore file');
  await notice.getByText(join(folders.music, '.ndignore')).waitFor();

  await rm(join(folders.music, '.ndignore'));
  await notice.waitFor({ state: 'detached' });
  t.pass('the notice goes with the ignore file');
});

appTest('the songs of a removed music folder are called no longer shared', async (t, watch) => {
  const folders = await home(t);
  await writeFile(join(folders.music, 'Morning.wav'), wav({ seconds: 1 }));
  const hall = await computer(t, 'hall', folders);
  await hall.api.act('playlists', { name: 'Mornings' });
  await hall.run('backup-disk', 'add', join(dirname((await home(t)).music), 'RED'), '--yes');
  await settled(hall);
  await hall.peer.core.folders.remove(folders.music);

  const page = await watch.visit(`${hall.peer.httpUrl}/house`, { loginLink: hall.peer.loginLink() });
  await page.getByText('RED still keeps 1 song that you no longer share').first().waitFor();
  await page.getByText('1 song no longer shared').waitFor();
  await page.getByRole('link', { name: 'Open Trash' }).first().click();
  await page.getByText('No longer shared since').waitFor();
  t.equal(await page.getByRole('button', { name: /^Put back/ }).count(), 0);
});
