// Folders that the computer can't read.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { wav } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { refusedFolders } from '../../fixtures/faults/refused-folders.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';

appTest(
  'an unreadable folder is reported on the first page and in the folder list, until it can be read',
  async (t, watch) => {
    const page = await watch.open();
    const folders = await home(t);
    const locked = join(folders.music, 'Locked');
    await mkdir(locked);
    const refused = refusedFolders(t).set(locked, { code: 'EACCES' });
    const { peer } = await computer(t, 'hall', folders);
    const report = page.getByRole('status').filter({ hasText: /hall can’t read 1 folder.*Locked.*permission denied/ });
    await watch.visit(peer.loginLink(), { page });
    await report.waitFor();
    t.equal(await page.getByText('No songs have been found').count(), 0);

    await writeFile(join(folders.music, 'Morning.wav'), wav({ seconds: 1 }));
    await page.getByRole('button', { name: 'Go to my library' }).click();
    await report.getByRole('button', { name: 'Dismiss' }).click();
    await report.waitFor({ state: 'detached' });

    await page.goto(`${peer.httpUrl}/house/this-computer#folders`);
    await report.waitFor();
    refused.clear();
    await page.getByRole('button', { name: 'Rescan' }).click();
    await report.waitFor({ state: 'detached' });
  },
);
