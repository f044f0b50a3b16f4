// Commands find music that a scan hasn't reached yet, and say that the library is incomplete.
import { join } from 'node:path';
import t from 'tap';
import { quickly } from '../../fixtures/command.ts';
import { busyComputer } from '../../fixtures/computer.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { busyPeer } from '../../fixtures/peer.ts';
import { settled } from '../../fixtures/settled.ts';
import { fillForSlowScan, holdScan, WAITING_ALBUMS } from '../../fixtures/houses/slow-scan.ts';
import { home } from '../../fixtures/whole-peer.ts';

const INCOMPLETE = /library is incomplete: attic is still scanning \(\d+ of 206 files/;

const titlesOf = (songs: readonly { readonly title: string }[]): string[] => songs.map(({ title }) => title);

t.test('while another computer is scanning', async (t) => {
  const folders = await home(t);
  await fillForSlowScan(folders.music);
  const background = holdScan();
  const attic = await busyPeer(t, folders, { name: 'attic', background });

  const own = await home(t);
  const hall = await busyComputer(t, 'hall', own);
  await eventually(async () => (await hall.api.get('status')).catalog.songs > 0, true);
  const run = (line: string) => quickly(...line.split(' '), '--data', own.data);

  await t.test('a waiting song or album is found at the first try', async (t) => {
    t.match(await run('search sugarcane'), { code: 0, stdout: /Sugarcane/, stderr: INCOMPLETE });
    t.match(await run(`play harbour lights --output ${join(own.data, 'song.flac')}`), { code: 0 });

    const [album] = JSON.parse((await run('albums cafe nights --json')).stdout);
    t.strictSame(titlesOf(album.tracks), WAITING_ALBUMS['Café Nights']);
  });

  await t.test('every list and every "not found" names that computer', async (t) => {
    for (const line of ['search', 'albums', 'artists'])
      t.match(await run(line), { code: 0, stdout: /Bo Lind/, stderr: INCOMPLETE }, line);
    for (const line of ['play zebra', 'play --album zebra', 'play --artist zebra', 'albums zebra', 'artists zebra'])
      t.match(await run(line), { code: 4, stderr: INCOMPLETE }, line);

    t.match(await run('search zebra'), { code: 0, stdout: INCOMPLETE, stderr: /^$/ });
    t.match(await run('search zebra --json'), { stdout: /^\[\]\n$/, stderr: INCOMPLETE });
  });

  background.release();
  await settled(attic, hall.peer);
  t.same(...(await eventually(async () => (await run('albums')).stderr, '')), 'the note ends with the scan');
});

t.test('--album waits for all songs of a waiting album', async (t) => {
  const folders = await home(t);
  await fillForSlowScan(folders.music);
  const peer = await busyPeer(t, folders, { background: holdScan() });
  const api = new Listener(peer.httpUrl, folders);
  await eventually(async () => (await api.get('status')).catalog.songs > 0, true);

  const { stderr } = await quickly('play', '--album', 'salt roads', '--output', '-', '--data', folders.data);
  t.match(stderr, /only one song, but 3 were selected/);
});
