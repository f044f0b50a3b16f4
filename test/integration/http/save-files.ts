// Albums and playlists as ZIP files, through the API and the command.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { computer } from '../../fixtures/computer.ts';
import { asMachine, browserOf, privateHouse } from '../../fixtures/private-house.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

/** A ZIP has each name twice: before its file, and in the directory at the end. */
const namesIn = (zip: Buffer): string[] => [...new Set(zip.toString('latin1').match(/\d\d - AC_DC - .*?\.wav/g))];

t.test('the API, the command and music apps get the same files, under safe names', async (t) => {
  const folders = await home(t);
  const files = ['../Up', 'What?'].map((title, i) =>
    wav({ seconds: 1, frequency: 300 + 100 * i, tags: { title, artist: 'AC/DC', album: 'Live', track: i + 1 } }),
  );
  for (const [i, bytes] of files.entries()) await writeFile(join(folders.music, `${i}.wav`), bytes);
  const { peer, api, run, data } = await computer(t, 'desk', folders);
  const songs = (await songsOf(peer)).toSorted((a, b) => (a.title < b.title ? 1 : -1));
  const { id } = await api.post('playlists', {
    profile: 'Anna',
    name: 'Road "trip"',
    songs: songs.map(({ id }) => id),
  });
  const bytesOf = async (response: Response): Promise<Buffer> => Buffer.from(await response.arrayBuffer());

  const album = await fetch(`${peer.httpUrl}/api/albums/${songs[0]?.albumId}/zip`);
  t.match(album.headers.get('content-disposition'), 'attachment; filename="AC_DC - Live.zip"');
  t.same(namesIn(await bytesOf(album)), ['01 - AC_DC - .._Up.wav', '02 - AC_DC - What_.wav']);

  const output = join(data, 'road.ZIP');
  t.match(await run('playlist', 'export', 'Road "trip"', '--output', output), { stdout: /^Exported 2 songs/ });
  const zip = await readFile(output);
  t.same(namesIn(zip), ['01 - AC_DC - What_.wav', '02 - AC_DC - .._Up.wav']);
  t.ok(files.every((bytes) => zip.includes(Buffer.from(bytes))));

  const app = await MusicApp.of(peer);
  t.same(namesIn(await bytesOf(await app.send('download', { id: `pl-${id}` }))), namesIn(zip));
});

t.test('only its owner can save a private playlist', async (t) => {
  const peer = await privateHouse(t, { Anna: 'member', Ben: 'owner' });
  const { json } = await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Mine', visibility: 'private' });

  for (const [name, status] of Object.entries({ Anna: 200, Ben: 404 })) {
    const browser = await browserOf(peer, name);
    t.equal((await browser.send(`/api/playlists/${json.id}/zip`)).status, status, name);
  }
});
