// Edit info says whether an album is a book or music.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { m4a } from '../../fixtures/audio.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';

appTest('Edit info turns a book into music and back, and Undo reverts that', async (t, watch) => {
  const where = await home(t);
  // Their genres differ, and neither is one of music, so the field is empty both before and after the edit.
  for (const [i, genre] of ['Speech', 'Hörbuch'].entries()) {
    const tags = { title: `Part ${i + 1}`, track: i + 1, artist: 'Ida Wren', album: 'Tide', genre };
    await writeFile(join(where.music, `${i}.m4b`), m4a({ frequency: 300 + i, tags }));
  }
  const peer = await settledPeer(t, where);
  const genres = async (): Promise<string[]> => (await songsOf(peer)).map(({ genre }) => genre.join()).sort();
  await eventually(genres, ['Hörbuch', 'Speech,Audiobook']);
  const page = await watch.visit(`${peer.httpUrl}/albums/${(await songsOf(peer))[0]?.albumId}`, { name: 'Anna' });

  const saveAs = async (isBook: boolean): Promise<void> => {
    await page.locator('.actions').getByRole('button', { name: /^More/ }).click();
    await page.getByRole('menuitem', { name: 'Edit info' }).click();
    await page.getByRole('checkbox', { name: 'This is an audiobook or podcast', checked: !isBook }).click();
    await page.getByRole('button', { name: 'Save 2 songs' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  };

  await saveAs(false);
  t.same(...(await eventually(genres, ['', ''])));
  await saveAs(true);
  t.same(...(await eventually(genres, ['Audiobook', 'Audiobook'])));
  await page.getByRole('button', { name: 'Undo' }).last().click();
  t.same(...(await eventually(genres, ['', ''])));

  await page.locator('.actions').getByRole('button', { name: /^More/ }).click();
  await page.getByRole('menuitem', { name: 'Edit info' }).click();
  await page.getByRole('textbox', { name: 'Genre' }).fill('Pop, Latin; Drum & Bass');
  await page.getByRole('button', { name: 'Save 2 songs' }).click();
  const names = async (): Promise<unknown> => (await songsOf(peer))[0]?.genre;
  t.same(...(await eventually(names, ['Pop', 'Latin', 'Drum & Bass'])), 'a list names several genres');
});
