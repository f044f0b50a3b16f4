// Exporting a playlist as M3U.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { machineWith, WINDOW } from './house.ts';
import { PHONE } from './visitor.ts';

async function exportedLines(page: Page): Promise<string[]> {
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'More options for Kitchen', exact: true }).first().click();
  await page.getByRole('menuitem', { name: 'Export as M3U' }).click();
  return (await readFile(await (await download).path(), 'utf8')).trim().split('\n');
}

const pathsIn = (lines: readonly string[]): string[] => lines.filter((line) => !line.startsWith('#'));

appTest('an exported playlist has only real paths, and the page counts the songs without one', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const songs = (await songsOf(peer)).map(({ id }) => id);
  const page = await watch.open(PHONE);
  const created = await page.request.post(`${peer.httpUrl}/api/playlists`, {
    data: { profile: 'Anna', name: 'Kitchen', songs },
  });
  const path = `/playlists/${(await created.json()).id}`;

  await watch.visit(peer.httpUrl + path, { name: 'Anna', page });
  const lines = await exportedLines(page);
  t.strictSame(pathsIn(lines), []);
  t.equal(lines.filter((line) => line.startsWith('#EXTINF')).length, 3);
  await page.getByText('Other players will skip 3 songs').waitFor();

  await page.goto(peer.loginLink());
  await page.goto(peer.httpUrl + path);
  t.strictSame(
    pathsIn(await exportedLines(page)).map((line) => existsSync(line)),
    [true, true, true],
  );
});
