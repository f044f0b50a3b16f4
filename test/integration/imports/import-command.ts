// The `import` command with files, folders and a mock Subsonic server.
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import t from 'tap';
import type { ImportSummaryJson } from '../../../lib/api/imports.ts';
import { RECORDS_FILE_HEADER } from '../../../peer/features/imports/readers/records-file.ts';
import { flac } from '../../fixtures/audio.ts';
import { commandHouse } from '../../fixtures/houses/command-house.ts';
import { carryOut, type Ended } from '../../fixtures/command.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const song = (title: string): object => ({ title, artist: 'Nora Feld' });
const recordsFile = (...records: unknown[]): string =>
  [RECORDS_FILE_HEADER, ...records.map((record) => JSON.stringify(record))].join('\n');

t.test('import', async (t) => {
  const { peer, data, run, attempt } = await commandHouse(t);
  const summaryOf = async (...args: string[]): Promise<ImportSummaryJson> =>
    JSON.parse(await run('import', ...args, '--json')).summary;

  await t.test(
    'previews, refuses bad files without changing anything, and skips other files in a folder',
    async (t) => {
      const folder = join(data, '../export');
      await mkdir(join(folder, 'inner'), { recursive: true });
      const good = join(folder, 'inner/a.json');
      const other = join(folder, 'Payments.json');
      const bad = join(data, '../bad');
      const playlist = { type: 'playlist', name: 'Evening', songs: [song('Beta'), song('Nowhere')] };
      await writeFile(good, recordsFile(playlist, { type: 'like', song: song('Alpha') }));
      await writeFile(other, '{"card":"1234"}');
      t.match(
        await run('import', good, '--dry-run'),
        /Songs in playlists +1 +0 +1\n[^]*1 song is not in your library:\n {2}Nora Feld - Nowhere\n[^]*Nothing was changed/,
      );
      t.match(await attempt('import', good, other), { code: 1, stderr: /Payments\.json/ });
      t.match(await attempt('import', good, bad), { code: 4, stderr: /doesn't exist/ });
      for (const record of [
        null,
        { type: 'rating', song: song('Alpha'), rating: 6 },
        { type: 'rateAlbum', artist: 'Nora Feld', album: 'Blue Hour', rating: 6 },
        { type: 'dateAdded', song: song('Alpha') },
        { type: 'playCount', song: song('Alpha'), count: -1 },
        { type: 'like', song: { title: 7 } },
      ]) {
        await writeFile(bad, recordsFile(playlist, record));
        t.match(await attempt('import', good, bad), { code: 1, stderr: /bad is damaged: line 3/ });
      }
      t.same(JSON.parse(await run('playlist', 'list', '--json')), []);
      t.match(await run('import', folder), /Likes +1 +0 +0\n[^]*Skipped 1 file/);
      t.match(await summaryOf(folder), { playlists: { added: 0, known: 1 }, likes: { added: 0, known: 1 } });
    },
  );

  const folderWith = async (name: string, files: Record<string, string>): Promise<string> => {
    const folder = join(data, '..', name);
    await mkdir(folder);
    for (const [file, contents] of Object.entries(files)) await writeFile(join(folder, file), contents);
    return folder;
  };
  const table = 'Title,Artist,Added\nAlpha,Nora Feld,01/02/2024\n';
  const unclear = 'Played at,Title,Artist\n01/02/2024 18:05,Alpha,Nora Feld\n';

  await t.test("a folder skips and names tables beside a service's export, unless they are given too", async (t) => {
    const history = '[{"endTime":"2024-03-01 18:06","artistName":"Nora Feld","trackName":"Beta","msPlayed":60000}]';
    const folder = await folderWith('spotify', { 'a.csv': table, 'b.json': history });
    const path = join(folder, 'a.csv');
    t.match(await run('import', folder, '--dry-run'), /Skipped these tables.*\n {2}.*a\.csv\n/);
    const preview = async (...paths: string[]) => JSON.parse(await run('import', ...paths, '--dry-run', '--json'));
    t.has(await preview(folder), { skippedTables: [path], summary: { playlists: { added: 0 }, plays: { added: 1 } } });
    const both = await preview(folder, path);
    t.strictSame([both.skipped, both.summary.playlists.added, both.summary.droppedDates], [[], 1, 1]);
  });

  await t.test('a refused table is named with its reason, and the rest of its folder is imported', async (t) => {
    const folder = await folderWith('tables', { 'a.csv': unclear, 'b.csv': table, 'c.m3u': '02 Beta.flac\n' });
    const output = await run('import', folder, '--dry-run');
    t.match(output, /Playlists +2 /, 'a playlist file is no reason to skip a table');
    t.match(output, /Refused 1 table:\n.*a\.csv.*whether days or months come first/);
    t.match(output, 'Unclear dates left out: 1.');
    const cutOff = await folderWith('cut', { 'a.csv': 'uts,artist,track\n1709316300,No' });
    t.match(await attempt('import', cutOff), { code: 1, stderr: /a\.csv is damaged or incomplete/ });
    t.has(JSON.parse(await run('import', cutOff, join(folder, 'b.csv'), '--dry-run', '--json')), {
      refusedTables: [{ path: join(cutOff, 'a.csv') }],
      summary: { playlists: { added: 1 } },
    });
    t.match(await attempt('import', folder, join(folder, 'a.csv')), { code: 1, stderr: /is unclear/ });
  });

  await t.test('takes the playlists and rating tags from a music folder', async (t) => {
    const music = join(data, '../music');
    await mkdir(join(music, 'Lists'));
    await writeFile(join(music, 'Lists/Walk.m3u'), '..\\03 Gamma.flac\n../01 Alpha.flac\n');
    await writeFile(join(music, 'Lists/Empty.m3u'), '');
    await writeFile(join(music, 'Lists/Smart.nsp'), '{"all":[]}');
    await writeFile(join(music, 'rated.flac'), flac({ tags: { title: 'Rated', comments: [['FMPS_RATING', '0.6']] } }));
    await run('folders', 'rescan');
    const isScanned = ({ length }: readonly unknown[]): boolean => length === 6;
    await until('the rated song is scanned', () => songsOf(peer), isScanned);
    t.match(await summaryOf(music), { playlists: { added: 1 }, ratings: { added: 1 }, missingSongs: 0 });
    t.match(await run('playlist', 'show', 'Walk'), /Gamma[^]*Alpha/);
    t.match(await run('rate'), /Rated/);
  });

  await t.test('reads a server with a token, album by album if need be, and follows no redirect', async (t) => {
    const delta = { id: 1, ...song('Delta'), userRating: 5, playCount: 3, played: '2020-01-02T03:04:05Z' };
    const responses: Record<string, object> = {
      search3: { status: 'failed', error: { code: 10 } },
      getAlbumList2: { albumList2: { album: [{ id: 'a', artist: 'Nora Feld', name: 'Blue Hour', userRating: 4 }] } },
      getPlaylists: {
        playlists: {
          playlist: [
            { id: 1, name: 'Diary', public: false },
            { id: 2, name: 'Party', public: true },
          ],
        },
      },
      getAlbum: { album: { song: delta } },
    };
    const requests: string[] = [];
    const server = createServer(async (request, response) => {
      const form = new URLSearchParams(await text(request));
      requests.push(`${request.url} ${[...form.keys()].join(' ')} `);
      if (request.url?.startsWith('/moved')) return response.writeHead(307, { location: '/new/rest/ping.view' }).end();
      const method = /^\/rest\/(\w+)/.exec(request.url ?? '')?.[1];
      if (method === undefined) return response.end('<html>');
      const token = createHash('md5').update(`secret${form.get('s')}`);
      const refusal = form.get('t') !== token.digest('hex') && { status: 'failed', error: { code: 40 } };
      return response.end(JSON.stringify({ 'subsonic-response': refusal || { status: 'ok', ...responses[method] } }));
    }).listen(0, '127.0.0.1');
    t.teardown(() => server.close().closeAllConnections());
    await once(server, 'listening');
    const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const from = (address: string, input = 'secret\n'): Promise<Ended> =>
      carryOut({ args: ['import', address, '--user', 'anna', '--password-stdin', '--data', data], input });

    t.match(await from(`http://${host}/app/#/album`), { code: 0, stdout: /Ratings +2 .*\nPlays +3 / });
    const visibilityOf = (name: string) => peer.core.people(({ playlists }) => playlists.named(name)[0]?.visibility);
    t.strictSame([await visibilityOf('Diary'), await visibilityOf('Party')], ['private', 'collaborative']);
    t.match(await from(`http://${host}`, 'wrong\n'), { code: 1, stderr: /rejected the login/ });
    t.match(await from(`http://${host}/blog`), { code: 1, stderr: /did not respond like a Subsonic server/ });
    t.match(await from(`http://${host}/moved`), { code: 2, stderr: `redirects to http://${host}/new;` });
    t.notMatch(requests.join('\n'), /^\/new| p /m, 'the password was never sent');
    const withLogin = await from(`http://anna:secret@${host}`);
    t.equal(withLogin.code, 2);
    t.notMatch(withLogin.stderr, 'secret');
    t.match(await attempt('import', `http://${host}`), { code: 2, stderr: /add --user/ });
  });
});
