// Edit info corrects an album's artist without splitting the album.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { m4a } from '../../fixtures/audio.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';

appTest('a corrected album artist reaches its songs, keeps a guest, and can be undone', async (t, watch) => {
  const where = await home(t);
  for (const [i, artist] of ['Ida Wern', 'Ida Wern feat. Kit Arden', 'Bo Tamm'].entries()) {
    const tags = { title: `Song ${i + 1}`, track: i + 1, artist, albumArtist: 'Ida Wern', album: 'Tide' };
    await writeFile(join(where.music, `${i}.m4a`), m4a({ frequency: 300 + i, tags }));
  }
  const peer = await settledPeer(t, where);
  const artists = async (): Promise<string[]> => (await songsOf(peer)).map(({ artist }) => artist).sort();
  const albumIds = async (): Promise<unknown[]> => [...new Set((await songsOf(peer)).map(({ albumId }) => albumId))];
  const misspelt = ['Bo Tamm', 'Ida Wern', 'Ida Wern feat. Kit Arden'];
  await eventually(artists, misspelt);
  const [first] = await albumIds();
  const page = await watch.visit(`${peer.httpUrl}/albums/${first}`, { name: 'Anna' });

  const correctTo = async (name: string): Promise<void> => {
    await page.locator('.actions').getByRole('button', { name: /^More/ }).click();
    await page.getByRole('menuitem', { name: 'Edit info' }).click();
    await page.getByRole('textbox', { name: 'Album artist' }).fill(name);
    await page.getByRole('button', { name: 'Save 3 songs' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    t.same(...(await eventually(artists, ['Bo Tamm', name, `${name} feat. Kit Arden`])));
    t.equal((await albumIds()).length, 1);
    await page.getByRole('link', { name, exact: true }).first().waitFor();
  };

  await correctTo('Ida Wrem');
  await correctTo('Ida Wren');
  await page.getByRole('button', { name: 'Undo' }).last().click();
  t.same(...(await eventually(artists, ['Bo Tamm', 'Ida Wrem', 'Ida Wrem feat. Kit Arden'])));
});

appTest('a podcast that is unticked, saved and ticked again is a podcast', async (t, watch) => {
  const where = await home(t);
  for (const track of [1, 2]) {
    const tags = { title: `Episode ${track}`, track, artist: 'Host', album: 'Tide Talk', genre: 'Podcast' };
    await writeFile(join(where.music, `${track}.m4a`), m4a({ frequency: 300 + track, tags }));
  }
  const peer = await settledPeer(t, where);
  const genres = async (): Promise<string[]> => (await songsOf(peer)).map(({ genre }) => genre.join());
  await eventually(genres, ['Podcast', 'Podcast']);
  const [first] = await songsOf(peer);
  const page = await watch.visit(`${peer.httpUrl}/albums/${first?.albumId}`, { name: 'Anna' });

  for (const genre of ['', 'Podcast']) {
    await page.reload();
    await page.getByRole('button', { name: 'More options for Tide Talk', exact: true }).first().click();
    await page.getByRole('menuitem', { name: 'Edit info' }).click();
    await page.getByRole('checkbox', { name: 'This is an audiobook or podcast' }).setChecked(genre !== '');
    await page.getByRole('button', { name: 'Save 2 songs' }).click();
    t.same(...(await eventually(genres, [genre, genre])));
  }
});
