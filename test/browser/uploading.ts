// Adding music from a phone and a laptop.
import { once } from 'node:events';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { makeZip } from 'client-zip';
import type { Locator, Page } from 'playwright-core';
import type { Test } from 'tap';
import { Client } from '../../bin/client.ts';
import type { SongId } from '../../lib/ids.ts';
import { fill, laptopWithDisk, song } from '../fixtures/backups/backup-disks.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { privateHouse, PASSWORD } from '../fixtures/private-house.ts';
import { home } from '../fixtures/whole-peer.ts';
import { sha256, wav } from '../lab/music.ts';
import { until } from '../lab/until.ts';
import { appTest } from './app-parts/app-test.ts';
import { addAlbums, MARKUP, WINDOW } from './app-parts/house.ts';
import { heardTo, hold, PHONE, UNREACHABLE } from './app-parts/visitor.ts';
import { KilledPeer } from './engine-parts/peers.ts';

const REFUSED_UPLOAD = /status of 4\d\d.*\/api\/uploads/;

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const sees = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();

async function pick(page: Page, label: string, paths: string | string[]): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, label).click()]);
  await chooser.setFiles(paths);
}

/** Drags real files onto the page, as a file manager does. */
async function drop(page: Page, ...files: string[]): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  const drag = (type: 'dragEnter' | 'dragOver' | 'drop'): Promise<unknown> =>
    devTools.send('Input.dispatchDragEvent', {
      type,
      x: 300,
      y: 300,
      data: { items: [], files, dragOperationsMask: 1 },
    });
  await drag('dragEnter');
  const isAccepted = (): Promise<boolean> => drag('dragOver').then(() => page.locator('.upload-overlay').isVisible());
  await until('the page accepts the drop', isAccepted, Boolean);
  await drag('drop');
}

const filesIn = async (folder: string): Promise<string[]> => (await readdir(folder)).map((name) => join(folder, name));
const hashesOf = async (paths: readonly string[]): Promise<string[]> =>
  (await Promise.all(paths.map((path) => readFile(path)))).map(sha256).sort();

/** A link to a computer that stalls once, in the middle of the first large request. */
async function weakLink(t: Test, to: string): Promise<{ url: string; stalled: Promise<Socket> }> {
  let stall: ((socket: Socket) => void) | undefined;
  const stalled = new Promise<Socket>((resolve) => (stall = resolve));
  const server = createServer((near) => {
    const far = connect(Number(new URL(to).port), '127.0.0.1');
    near.pipe(far).pipe(near);
    near.on('close', () => far.destroy()).on('error', () => far.destroy());
    far.on('error', () => near.destroy());
    near.on('data', () => {
      if (!stall || near.bytesRead < 200_000) return;
      stall(near.unpipe(far));
      stall = undefined;
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => void server.close());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, stalled };
}

appTest('an album from a phone survives a cut link, and plays after the inbox computer is killed', async (t, watch) => {
  const device = await home(t);
  const atticHome = await home(t);
  const hallHome = await home(t);
  await addAlbums(device, [WINDOW]);
  const files = await filesIn(join(device.music, 'album 0'));
  const [attic, hall] = await Promise.all([
    new KilledPeer(t, dirname(atticHome.data), { PEER_OPTIONS: '{"name":"attic"}' }).start(),
    new KilledPeer(t, dirname(hallHome.data), { PEER_OPTIONS: '{"name":"hall","cacheBytes":1e8}' }).start(),
  ]);
  await hall.hasFoundTheOther();
  const link = await weakLink(t, hall.url);
  const phone = await watch.visit(`${link.url}/albums`, { name: 'Anna', device: PHONE });
  await phone.getByRole('link', { name: 'Upload music' }).first().tap();
  await sees(phone, 'No computer is accepting uploads');
  await (await Client.local(atticHome.data)).api('POST /api/inbox', { body: { path: atticHome.music } });

  await pick(phone, 'Choose files', files);
  const connection = await link.stalled;
  await phone.goBack();
  await phone.locator('.progress-banner', { hasText: 'Uploading' }).waitFor();
  watch.expect(UNREACHABLE);
  await phone.context().setOffline(true);
  connection.destroy();
  await sees(phone, 'The upload will continue');
  // The computers only accept pages from each other's addresses, which the link's is not.
  watch.expect(/CORS policy/);
  await phone.context().setOffline(false);
  await sees(phone, 'Upload finished');
  await phone.getByRole('link', { name: 'Show details' }).tap();
  await sees(phone, 'Added: 3 songs and 2 other files');
  await sees(phone, 'You can delete your copy');
  for (const name of ['attic', 'hall']) await sees(phone, `${name} has 3 of 3 songs, 3 verified`);
  await sees(phone, 'Anna added 3 songs');
  const stored = await filesIn(join(atticHome.music, WINDOW.artist, WINDOW.name));
  t.strictSame(await hashesOf(stored), await hashesOf(files), 'the inbox has every file, byte for byte');

  const album = await phone.locator('.upload-card').getByRole('link').getAttribute('href');
  watch.expect(REFUSED_UPLOAD);
  await attic.kill();
  await sees(phone, 'Can’t check this upload');
  t.equal(await phone.getByText('You can delete').count(), 0, 'the advice to delete is withdrawn');
  await sees(phone, 'offline (attic)');
  await phone.goto(hall.url + album);
  await phone.locator('main .lamp').tap();
  await heardTo(phone, 1);
  const client = await Client.local(hallHome.data);
  const copies = (await client.search('', 10)).songs.map(({ id }) =>
    client
      .download('GET /api/songs/:id/audio', { params: { id: id as SongId }, query: { original: true } })
      .then(buffer),
  );
  const songs = files.filter((path) => path.endsWith('.mp3'));
  t.strictSame((await Promise.all(copies)).map(sha256).sort(), await hashesOf(songs), 'the copies are exact too');
});

appTest('dropped folders and ZIPs can be refused, cancelled, and continued after a reload', async (t, watch) => {
  const device = await home(t);
  const where = await home(t);
  const song = (title: string): Buffer => wav({ title, artist: 'Ada', album: 'Tides' }, title, 100_000);
  const folder = join(device.music, 'Tides');
  const zip = join(device.music, 'shop.zip');
  await mkdir(join(folder, 'Disc 1'), { recursive: true });
  for (const title of ['Ebb', 'Flow']) await writeFile(join(folder, 'Disc 1', `${title}.wav`), song(title));
  const entries = { 'a.wav': song('Ebb'), 'b.wav': song('Neap'), [`${MARKUP}.html`]: Buffer.from('Thank you') };
  await writeFile(zip, makeZip(Object.entries(entries).map(([name, input]) => ({ name, input }))));

  const peer = await settledPeer(t, where, { name: 'hall' });
  const client = await Client.local(where.data);
  const inboxHas = (field: 'usedBytes' | 'quotaBytes', bytes: number): Promise<unknown> =>
    until(
      `${field} is ${bytes}`,
      () => client.api('GET /api/inbox'),
      (inbox) => inbox[field] === bytes,
    );
  const page = await watch.open();
  page.on('dialog', (dialog) => void dialog.accept());
  watch.expect(REFUSED_UPLOAD);
  await watch.visit(`${peer.httpUrl}/house/this-computer#folders`, { name: 'Ben', loginLink: peer.loginLink(), page });
  await button(page, 'Change folder').click();
  await page.getByRole('list', { name: 'Folders' }).waitFor();
  await page.getByRole('textbox', { name: 'Folder path' }).fill(where.music);
  await button(page, 'Use for uploads').click();
  await page.getByLabel('Limit in GB').fill('0.0001');
  await page.keyboard.press('Enter');
  await inboxHas('quotaBytes', 100_000);
  await drop(page, folder);
  await sees(page, 'for uploads doesn’t have enough room');

  await client.api('POST /api/inbox', { body: { path: where.music, quotaBytes: 1e9 } });
  const secondFile = '**/files/1?*';
  const release = await hold(page, secondFile);
  await Promise.all([page.waitForRequest(secondFile), button(page, 'Try again').click()]);
  await button(page, 'Cancel').click();
  await inboxHas('usedBytes', 0);

  await Promise.all([page.waitForRequest(secondFile), drop(page, folder)]);
  await page.reload();
  await sees(page, 'Choose the same files again');
  release();
  const [piece] = await Promise.all([page.waitForRequest('**/files/*'), pick(page, 'Choose folder', folder)]);
  t.match(piece.url(), '/files/1?', 'the first file is not sent again');
  await sees(page, 'Added: 2 songs');
  await sees(page, 'Keep your copy.');
  t.equal(await page.locator('.upload-card').count(), 1);

  await drop(page, zip);
  await sees(page, 'Added: 1 song');
  await sees(page, 'Already in your library: 1 song');
  await page.getByText('Not added: 1 file').click();
  await sees(page, MARKUP);
  t.equal(await page.getByText('You can delete').count(), 0, 'one computer is not enough');
  await settledPeer(t, await home(t), { name: 'attic' });
  await sees(page, 'You can delete your copy, except');
  await page.locator('details', { hasText: 'Keep: 1 file' }).getByText(MARKUP).waitFor();
  await page.getByRole('link', { name: 'Tides · Ada' }).first().click();
  await page.locator('.facts', { hasText: /Uploaded by\s*Ben/ }).waitFor();

  await page.goto(`${peer.httpUrl}/house/this-computer#folders`);
  await button(page, 'Stop accepting uploads').click();
  await button(page, 'Accept uploads').waitFor();
  t.strictSame((await client.api('GET /api/uploads')).inboxes, []);
});

appTest('a guest is told that guests cannot upload', async (t, watch) => {
  const peer = await privateHouse(t, { Nora: 'owner', Gil: 'guest' });
  const page = await watch.visit(`${peer.httpUrl}/upload`, { name: 'Gil', password: PASSWORD });
  await sees(page, 'Guests can’t upload');
  await drop(page, (await home(t)).music);
  await page.locator('.toast', { hasText: 'Guests can’t upload' }).waitFor();
  t.equal(await page.locator('.upload-card, input[type=file]').count(), 0);
});

appTest('the report lists the backup disk on which an upload was verified', async (t, watch) => {
  const { laptop } = await laptopWithDisk(t);
  await laptop.api.post('inbox', { path: laptop.music });
  const device = await home(t);
  await fill(device.music, { 'new.flac': song(5) });
  const page = await watch.visit(`${laptop.peer.httpUrl}/upload`, { name: 'Anna' });
  await pick(page, 'Choose files', join(device.music, 'new.flac'));
  await sees(page, 'Every file was verified in two places.');
  const places = page.getByRole('list', { name: 'Places that have these songs' }).getByRole('listitem');
  t.match(await places.allTextContents(), [
    /^laptop .* 1 verified/,
    /^(The backup disk RED|A second disk) .* 1 verified/,
  ]);
});
