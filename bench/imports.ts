// Large imports into a library of 21,000 songs: time, extra memory, and how long other requests wait meanwhile.
//   node build/bench/imports.js
import { appendFileSync, mkdtempSync, openAsBlob, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ImportJson } from '../lib/api/imports.ts';
import { type NetworkId, randomId } from '../lib/ids.ts';
import { CATALOG, readCatalog, type Row } from './catalog-rows.ts';
import { summary } from './figures.ts';
import { foreignLogs, writeForeignLogs } from './foreign-songs.ts';
import { memoryOf, startProgram } from './program.ts';

const rows = readCatalog(CATALOG);
const library = rows.slice(0, 21_000);
/** Half of these are in the library. */
const listed = rows.slice(0, 42_000);
const escaped = (text: string): string => text.replaceAll('&', '&#38;').replaceAll('<', '&#60;');

function writeLibraryXml(path: string): void {
  appendFileSync(path, '<?xml version="1.0" encoding="UTF-8"?>\n<plist version="1.0"><dict><key>Tracks</key><dict>\n');
  for (const [i, [title, artist, album]] of listed.entries()) {
    const texts = {
      Name: title,
      Artist: artist,
      Album: album,
      Comments: 'x'.repeat(2_000),
      Location: `file:///Music/${i}.mp3`,
    };
    const fields = Object.entries(texts).map(([key, text]) => `<key>${key}</key><string>${escaped(text)}</string>`);
    const count = `<key>Play Count</key><integer>${i % 10}</integer>`;
    appendFileSync(
      path,
      `<key>${i}</key><dict><key>Track ID</key><integer>${i}</integer>${fields.join('')}${count}</dict>\n`,
    );
  }
  appendFileSync(path, '</dict><key>Playlists</key><array></array></dict></plist>\n');
}

function writeHistory(path: string, plays: number): void {
  for (let i = 0; i < plays; i++) {
    // Nine plays in ten are of songs that the library has.
    const [title, artist, album] = (i % 10 === 0 ? listed : library)[
      (i * 7_919) % (i % 10 === 0 ? 42_000 : 21_000)
    ] as Row;
    const play = {
      ts: new Date(Date.UTC(2015, 0) + i * 1_200_000).toISOString(),
      ms_played: 200_000,
      master_metadata_track_name: title,
      master_metadata_album_artist_name: artist,
      master_metadata_album_album_name: album,
    };
    appendFileSync(path, (i === 0 ? '[' : ',') + JSON.stringify(play));
  }
  appendFileSync(path, ']');
}

async function measure(name: string, write: (path: string) => void): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'bench-imports-'));
  const [data, path, network] = [join(folder, 'data'), join(folder, name), `imports-${process.pid}`];
  write(path);
  await writeForeignLogs(data, { network, id: randomId<NetworkId>(), logs: foreignLogs(library, 1) });
  const peer = await startProgram(['--data', data, '--network', network]);
  const ask = async (route: string, body?: Blob | string): Promise<ImportJson> => {
    const headers = { 'content-type': typeof body === 'string' ? 'application/json' : 'application/octet-stream' };
    const response = await fetch(
      `${peer.http}/api/${route}`,
      body === undefined ? {} : { method: 'POST', headers, body },
    );
    if (!response.ok) throw new Error(await response.text());
    return response.json() as Promise<ImportJson>;
  };
  let [isRunning, peak] = [true, 0];
  const waits: number[] = [];
  const watch = async (): Promise<void> => {
    for (; isRunning; await sleep(50)) {
      const since = performance.now();
      await (await fetch(`${peer.http}/healthz`)).text();
      waits.push(performance.now() - since);
      peak = Math.max(peak, memoryOf(peer.child).now);
    }
  };
  try {
    await ask('search?q=love');
    await sleep(3_000);
    const [before, since, watching] = [memoryOf(peer.child).now, performance.now(), watch()];
    const { id } = await ask('imports', JSON.stringify({ profile: 'Anna' }));
    await ask(`imports/${id}/files?name=${name}`, await openAsBlob(path));
    let state = await ask(`imports/${id}/apply`, '{}');
    for (; state.summary === null && state.error === null; await sleep(200)) state = await ask(`imports/${id}`);
    isRunning = false;
    await watching;
    const seconds = ((performance.now() - since) / 1_000).toFixed(0);
    console.log(
      `${name}, ${(statSync(path).size / 1e6).toFixed(0)} MB: ${state.error ?? `${state.summary?.plays.added} plays`} in ${seconds} s`,
    );
    const undoSince = performance.now();
    await ask(`imports/${id}/undo`, '{}');
    console.log(`  undone in ${((performance.now() - undoSince) / 1_000).toFixed(0)} s`);
    console.log(`  extra memory ${(peak - before).toFixed(0)} MiB; other requests wait, ms: ${summary(waits)}`);
  } finally {
    isRunning = false;
    await peer.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

await measure('Library.xml', writeLibraryXml);
for (const plays of [50_000, 200_000]) await measure('history.json', (path) => writeHistory(path, plays));
