// Looking after an open house from a phone, which gets its login from a code on the desktop.
import { mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { hostName } from '../../../discovery/instance.ts';
import { DELUXE, writeAlbum } from '../../fixtures/music/album-files.ts';
import { computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { modulesOf, modulesOn } from './qr-codes.ts';
import { PHONE, REFUSED } from './visitor.ts';

const { backupDisks, logins, recovery } = labels;

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

appTest('in an open house, a phone scans a code, puts back an album and adds a backup disk', async (t, watch) => {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, DELUXE);
  await writeAlbum(folders.music, { ...DELUXE, album: 'Lessons', titles: ['Scales'] });
  const disk = join(dirname((await home(t)).music), 'RED');
  await mkdir(disk);
  const study = await computer(t, 'study', folders, { listDrives: async () => [disk] });
  const { httpUrl, httpPort, core } = study.peer;
  await computer(t, 'hall');
  await protectedSongs(study, 6);
  const original = await hashesIn(folders.music);
  await rm(album, { recursive: true });

  const desktop = await watch.open();
  const phone = await watch.visit(`${httpUrl}/recovery`, { name: 'Anna', device: PHONE });
  await phone.getByRole('link', { name: recovery.allowDevice }).tap();
  await phone.getByText(logins.whereToScan('study')).waitFor();
  t.equal(await button(phone, logins.allowPhone).count(), 0);

  // A computer that only listens on loopback lists no address.
  await desktop.route('**/api/addresses', (route) => route.fulfill({ json: [{ url: httpUrl }] }));
  await watch.visit(`${httpUrl}/house/this-computer`, {
    name: 'Anna',
    loginLink: study.peer.loginLink(),
    page: desktop,
  });
  await button(desktop, logins.allowPhone).click();
  const dialog = desktop.getByRole('dialog');
  const scan = async (): Promise<string> => {
    const link = await dialog.locator('code').innerText();
    t.strictSame(await modulesOn(desktop), modulesOf(link));
    return link;
  };
  t.equal(new URL(await scan()).host, `${hostName(core.id)}:${httpPort}`);
  t.strictSame(await faultsOf(desktop), []);
  await button(dialog, logins.otherCode).click();
  await dialog.getByText(logins.numeric('study')).waitFor();
  await phone.goto(await scan());

  await phone.getByRole('link', { name: 'Trash', exact: true }).tap();
  await button(phone, recovery.putBackNamed(DELUXE.album)).tap();
  await phone.getByText(recovery.wasPutBack(5, 0)).waitFor();
  t.strictSame(await hashesIn(folders.music), original);

  await phone.goto(`${httpUrl}/house/this-computer#copies`);
  await button(phone, backupDisks.add).tap();
  await phone.getByRole('radio', { name: /^RED / }).check();
  await button(phone, backupDisks.start).tap();
  await phone.getByText('6 of 6 songs · Last full backup').waitFor();
  const saved = Object.values(await hashesIn(disk));
  t.ok(Object.values(original).every((hash) => saved.includes(hash)));

  watch.expect(REFUSED);
  await desktop.keyboard.press('Escape');
  await button(desktop, logins.logOutOthers).click();
  await button(dialog, logins.logOutOthers).click();
  await desktop.getByText(logins.othersLoggedOut).waitFor();
  await phone.getByText(logins.whereToScan('study')).waitFor();
  await desktop.reload();
  await button(desktop, logins.allowPhone).waitFor();
});
