// Choosing a library, an owner's limit, and the libraries to set again.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { flac } from '../../fixtures/audio.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { ALL_SONGS, writeLibraries } from '../../fixtures/music/libraries.ts';
import { backupOf, computer } from '../../fixtures/backups/backups.ts';
import { quickly } from '../../fixtures/command.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine, PASSWORD } from '../../fixtures/private-house.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { makePrivate } from './login.ts';
import { PHONE } from './visitor.ts';

const NAMES = ['Basalt', 'Bedtime Tales', 'Ducklings', 'Granite', 'Pebbles', 'Slate', 'The Long Walk'];
const ROCK = ['Basalt', 'Granite'];
const KIDS = ['Ducklings'];

const choiceOn = (page: Page) => page.getByRole('combobox', { name: 'Library to show' });

/** Waits until the page names exactly these albums. Similar artists, who are named after theirs, may come later. */
const albumsOn = (page: Page, wanted: readonly string[]) =>
  eventually(async () => {
    const [similar = ''] = await page.locator('.similar-artists').allInnerTexts();
    const text = (await page.locator('main').innerText()).replace(similar, '');
    return NAMES.filter((name) => text.includes(name));
  }, wanted);

appTest('a library is one choice away, and the choice follows removals and limits', async (t, watch) => {
  const where = await home(t);
  await writeLibraries(where.music);
  const peer = await settledPeer(t, where);
  await makePrivate(peer);
  await eventually(async () => (await songsOf(peer)).length, ALL_SONGS);
  const setKids = (name: string | null) => peer.core.marks.setLibrary(join(where.music, 'Children'), name);

  const page = await watch.visit(`${peer.httpUrl}/settings`, { name: 'Nora', password: PASSWORD });
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  await page.goto(`${peer.httpUrl}/albums`);
  t.strictSame(...(await albumsOn(page, ['Basalt', 'Ducklings', 'Granite'])));
  t.strictSame([await choiceOn(page).count(), urls.filter((url) => url.includes('library='))], [0, []]);

  await setKids('Kids');
  t.strictSame(...(await albumsOn(page, ROCK)));
  await choiceOn(page).selectOption('Kids');
  t.strictSame(...(await albumsOn(page, KIDS)));
  for (const path of ['/', '/artists', '/songs']) {
    await page.goto(peer.httpUrl + path);
    t.strictSame(...(await albumsOn(page, path === '/songs' ? ['Bedtime Tales', ...KIDS] : KIDS)), path);
  }
  const shuffled = page.waitForRequest((request) => request.postData()?.includes('"isLibrary":true') ?? false);
  await page
    .locator('main')
    .getByRole('button', { name: /Shuffle/ })
    .click();
  t.match((await shuffled).postData(), `"library":${await choiceOn(page).inputValue()}`);
  await page.goto(`${peer.httpUrl}/books`);
  t.strictSame(...(await albumsOn(page, ['Bedtime Tales'])));
  await choiceOn(page).selectOption('Music');
  t.strictSame(...(await albumsOn(page, ['The Long Walk'])));
  await choiceOn(page).selectOption('Kids');

  await page.goto(`${peer.httpUrl}/search?q=granite`);
  await page.locator('.found-songs .song').first().waitFor();
  const minHeight = await page.evaluate("getComputedStyle(document.querySelector('.found-songs')).minHeight");
  t.match(minHeight, /^(auto|0px)$/, 'a few songs leave no gap above the other results');

  // What a search finds in another library opens whole.
  for (const [words, link, albums] of [
    ['rock', '.found-genres a', ROCK],
    ['70s', '.best a[href^="/decades"]', ['Granite']],
  ] as const) {
    await page.goto(`${peer.httpUrl}/search?q=${words}`);
    await page.locator(link).click();
    await page.locator('h1.huge').waitFor();
    t.strictSame(...(await albumsOn(page, albums)), words);
    t.equal(await choiceOn(page).count(), 0);
  }

  // A page whose music is in another library says so.
  watch.expect(/status of 404/);
  const { genres } = await (await page.request.get(`${peer.httpUrl}/api/search?groups=true&q=rock`)).json();
  for (const path of [`/genres/${genres[0].id}`, `/composers/co-${'0'.repeat(32)}`, '/decades/1970']) {
    await page.goto(peer.httpUrl + path);
    await page.getByText('Choose another library to look there.').waitFor();
  }

  const guest = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Gast', password: PASSWORD });
  t.strictSame(...(await albumsOn(guest, ROCK)));
  await page.locator('.side-house').click();
  await page.getByRole('button', { name: /^More.*: Gast/ }).click();
  await page.getByRole('menuitem', { name: 'Limit to libraries' }).click();
  await page.getByText('They can only see and play').waitFor();
  await page.getByRole('switch', { name: 'Show all libraries' }).click();
  await page.getByRole('switch', { name: 'Kids' }).click();
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByText('Limited to Kids').waitFor();
  t.strictSame(...(await albumsOn(guest, KIDS)));
  await guest.locator('.shelves').getByRole('link', { name: 'Books' }).click();
  t.strictSame(...(await albumsOn(guest, ['Bedtime Tales'])));

  await page.goto(`${peer.httpUrl}/albums`);
  await choiceOn(page).waitFor();
  await setKids(null);
  t.strictSame(...(await albumsOn(page, ['Basalt', 'Ducklings', 'Granite'])));
  t.equal(await choiceOn(page).count(), 0);
  await page.goto(`${peer.httpUrl}/decades/1930`);
  await page.getByRole('heading', { name: 'No albums from this decade' }).waitFor();
  await page.goto(`${peer.httpUrl}/artists`);
  await page.locator('main .tile').first().waitFor();
  t.notMatch(await page.locator('main').innerText(), /\d album/, 'a tile calls no single or EP an album');

  await page.goto(`${peer.httpUrl}/songs?q=granite`);
  t.strictSame(...(await albumsOn(page, ['Granite'])));
  await page.locator('.shelves').getByRole('link', { name: 'Albums' }).click();
  await page.locator('.shelves').getByRole('link', { name: 'Songs' }).click();
  await page.locator('main .song', { hasText: 'Basalt' }).first().waitFor();
});

appTest('an artist, More by and the history follow the chosen library, while links open in any', async (t, watch) => {
  const where = await home(t);
  await writeLibraries(where.music);
  for (const [i, folder] of ['Rock/Slate', 'Children/Pebbles'].entries()) {
    const ALBUM = folder.split('/')[1] as string;
    const tags = { comments: Object.entries({ TITLE: `${ALBUM} 1`, ALBUM, ARTIST: 'Granite Band' }) };
    await mkdir(join(where.music, folder));
    await writeFile(
      join(where.music, folder, '1.flac'),
      flac({ seconds: 10, audible: true, frequency: 900 + i, tags }),
    );
  }
  const peer = await settledPeer(t, where);
  await makePrivate(peer);
  await eventually(async () => (await songsOf(peer)).length, ALL_SONGS + 2);
  await peer.core.marks.setLibrary(join(where.music, 'Children'), 'Kids');

  const songs = await songsOf(peer);
  const songOn = (name: string) => songs.find(({ album }) => album === name)!;
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Nora', password: PASSWORD, device: PHONE });
  for (const album of ['Granite', 'Pebbles']) {
    const data = { profile: 'Nora', song: songOn(album).id, listenedMs: 10_000, at: Date.now() - 1_000 };
    await asMachine(peer, '/api/plays', data);
  }

  // The artist's name contains "Granite", so that word is on all of these pages.
  const artist = `/artists/${songOn('Slate').artists![0]!.id}`;
  for (const [path, inMusic] of [
    ['/history', ['Granite']],
    ['/history/top', ['Granite']],
    [artist, ['Granite', 'Slate']],
  ] as const) {
    await page.goto(peer.httpUrl + path);
    await choiceOn(page).selectOption('Kids');
    t.strictSame(...(await albumsOn(page, ['Granite', 'Pebbles'])), path);
    await choiceOn(page).selectOption('Music');
    t.strictSame(...(await albumsOn(page, inMusic)), path);
  }

  await page
    .getByText(/\b3 songs$/)
    .first()
    .waitFor();
  const shuffled = page.waitForRequest((request) => request.postData()?.includes(songOn('Slate').id) ?? false);
  await page
    .locator('.artist-head')
    .getByRole('button', { name: /Shuffle/ })
    .click();
  t.notMatch((await shuffled).postData(), songOn('Pebbles').id, "Shuffle plays only Music's songs");

  for (const [path, albums] of [
    [`/albums/${songOn('Granite').albumId}`, ['Granite', 'Slate']],
    [`/albums/${songOn('Pebbles').albumId}`, ['Granite', 'Pebbles', 'Slate']],
    [`/artists/${songOn('Ducklings').artists![0]!.id}`, KIDS],
  ] as const) {
    await page.goto(peer.httpUrl + path);
    t.strictSame(...(await albumsOn(page, albums)), path);
  }
});

appTest('House names a restored library until the notice is dismissed', async (t, watch) => {
  const old = computer(t);
  await old.people.libraryNames.setOwn(['Christmas']);
  const file = join(t.testdir(), 'backup.jsonl.gz');
  await writeFile(file, await backupOf(old));

  const where = await home(t);
  await writeLibraries(where.music);
  const peer = await settledPeer(t, where);
  const page = await watch.visit(`${peer.httpUrl}/house`, { name: 'Nora' });
  t.match(await quickly('restore', '--backup', file, '--yes', '--data', where.data), { code: 0 });
  const notice = page.locator('.attention li', { hasText: 'the library Christmas' });
  await notice.getByRole('button', { name: 'Dismiss' }).click();
  await notice.waitFor({ state: 'detached' });
});
