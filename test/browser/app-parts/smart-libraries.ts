// The library rule in the editor of smart playlists.
import { join } from 'node:path';
import { eventually } from '../../fixtures/clients/listener.ts';
import { writeLibraries } from '../../fixtures/music/libraries.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { PHONE } from './visitor.ts';

appTest("the rule editor offers the house's libraries, and knows them in any spelling", async (t, watch) => {
  const where = await home(t);
  await writeLibraries(where.music);
  const peer = await settledPeer(t, where);
  await peer.core.marks.setLibrary(join(where.music, 'Children'), 'Kids');

  const page = await watch.visit(`${peer.httpUrl}/playlists/smart`, { name: 'Anna', device: PHONE });
  const choice = page.locator('.rule').getByRole('combobox', { name: 'Library', exact: true });
  const offered = (...names: string[]) =>
    eventually(() => choice.locator('option:not([value=""])').allTextContents(), names);
  await page.getByRole('button', { name: 'Remove rule' }).first().click();
  t.equal(await choice.count(), 0, 'the editor adds no library by itself');

  await page.locator('.rule select').first().selectOption('Library');
  t.strictSame(...(await offered('Music', 'Books', 'Kids')));
  await choice.selectOption('Kids');
  await page.getByText('Matching songs: 4 of 10').waitFor();
  await page.locator('.editor-foot [type=submit]').click();
  await page.getByText('Ducklings 1').waitFor();
  t.match(await page.locator('.in-words').innerText(), 'Songs in the library Kids.');

  for (const [value, chosen, more] of [
    ['música', 'Music', []],
    ['Gone', 'Gone', ['Gone']],
  ] as const) {
    const rules = { all: [{ field: 'library', op: 'isNot', value }] };
    const { id } = (await asMachine(peer, '/api/playlists', { profile: 'Anna', name: value, rules })).json;
    await page.goto(`${peer.httpUrl}/playlists/${id}?rules`);
    t.strictSame(...(await offered('Music', 'Books', 'Kids', ...more)));
    t.equal(await choice.inputValue(), chosen);
  }
});
