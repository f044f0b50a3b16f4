// Too little space is reported and goes to favourites first; pins and a full copy keep songs on one computer.
import { readdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { shortfallOf } from '../../../peer/copies/planning/shortfall.ts';
import { musicOn } from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, original, songsOf } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';
import { until } from '../../lab/until.ts';

const SONG_BYTES = 100_000;
/** Room for three songs. */
const SMALL = { cacheBytes: 370_000 };

const addSong = (music: string, title: string, album = 'Static'): Promise<void> =>
  writeFile(join(music, `${title}.wav`), wav({ title, artist: 'Noise', album }, title, SONG_BYTES));

/** A computer with the songs A to H; A and B are on an album of their own. */
async function nasOf(t: Test): Promise<Computer & { readonly id: (title: string) => string }> {
  const folders = await home(t);
  for (const title of 'ABCDEFGH') await addSong(folders.music, title, title < 'C' ? 'Pair' : 'Static');
  const nas = await computer(t, 'nas', folders, { cacheBytes: 0 });
  const songs = await songsOf(nas.peer);
  return { ...nas, id: (title) => songs.find((song) => song.title === title)?.id ?? '' };
}

/** The songs that a computer has copied whole. It becomes a provider earlier, before the tags have arrived. */
async function heldBy({ peer }: Computer): Promise<string> {
  const { catalog } = await peer.core.session();
  const titles: string[] = [];
  for (const { id, title } of await songsOf(peer)) {
    if ((await catalog.song(id as SongId))?.copiers.includes(peer.core.id)) titles.push(title);
  }
  return titles.sort().join('');
}

t.test('the shortfall counts only space on computers that lack the songs', async (t) => {
  const a = 'a' as PeerId;
  const b = 'b' as PeerId;
  const c = 'c' as PeerId;
  const group = (holder: PeerId, copies = 1) => ({ holders: new Set([holder]), songs: 10, bytes: 100, copies });
  const spare = (...bytes: number[]) => new Map(bytes.map((each, i) => [[a, b, c][i] as PeerId, each]));
  t.equal(shortfallOf([group(a)], spare(0, 60, 40)), undefined);
  t.strictSame(shortfallOf([group(a)], spare(1_000, 30)), {
    songs: 7,
    bytes: 70,
    computers: new Map([[b, { songs: 7, bytes: 70 }]]),
  });
  t.match(shortfallOf([group(a)], spare(0, 9, 9)), { songs: 10, bytes: 100 }, 'gaps smaller than a song hold nothing');
  t.same(
    [...(shortfallOf([group(a, 2)], spare(0, 1_000, 0))?.computers.keys() ?? [])],
    [c],
    'one computer holds one copy',
  );
  t.match(shortfallOf([group(a), group(b)], spare(0, 0, 150)), { songs: 5, bytes: 50 }, 'space is used only once');
});

t.test('a shortfall is named everywhere, favourites get the space, and the suggested limit ends it', async (t) => {
  const nas = await nasOf(t);
  await nas.api.act('stars', { songs: [nas.id('G')], starred: true });
  await nas.api.act('playlists', { name: 'List', songs: [nas.id('H')] });
  const laptop = await computer(t, 'laptop', undefined, SMALL);
  await protectedSongs(nas, 3);
  t.match(await heldBy(laptop), /^.GH$/);
  for (const each of [nas, laptop]) {
    await eventually(async () => (await each.peer.core.status()).copies?.shortfall?.songs, 5);
    for (const command of ['status', 'safe']) {
      const { stdout } = await each.run(command);
      t.match(stdout, /5 songs can't be copied: 500 kB more space is needed\s+To make room for 500 kB, run/);
      t.match(
        stdout,
        each === laptop
          ? /500 kB, run: \S+ --data \S+ storage --cache 980kB/
          : /500 kB, run this on laptop: \S+ storage --cache 980kB/,
      );
      t.match(stdout, /3 (of 8 )?songs safe/);
      t.notMatch(stdout, /to copy/);
    }
  }
  await until(
    'the log warns',
    async () => nas.events,
    (events) => events.some(({ event }) => event === 'shortfall'),
  );

  const liked = (await heldBy(laptop)).startsWith('A') ? 'B' : 'A';
  await nas.api.act('stars', { songs: [nas.id(liked)], starred: true });
  t.same(...(await eventually(() => heldBy(laptop), `${liked}GH`)));

  t.match((await laptop.run('storage', '--cache', '980kB')).stdout, /of 980 kB/);
  await protectedSongs(nas, 8);
  t.equal((await nas.peer.core.status()).copies?.shortfall, null);
  await laptop.peer.stop();
  t.equal(
    (await (await computer(t, 'laptop', laptop)).peer.core.status()).cache.bytesMax,
    980_000,
    'the limit is remembered',
  );
});

t.test('pinned albums, playlists and likes stay current, and play while the other computer is off', async (t) => {
  const nas = await nasOf(t);
  await nas.api.post('network/set', { copies: 1 });
  const { id: playlist, items } = await nas.api.act('playlists', { name: 'Train', songs: [nas.id('C')] });
  let laptop = await computer(t, 'laptop', undefined, { cacheBytes: 600_000 });
  await eventually(
    async () => [(await songsOf(laptop.peer)).length, (await laptop.api.get('playlists')).length],
    [8, 1],
  );
  t.match(await laptop.run('pin', '--album', 'static'), { code: 1, stderr: /need 601 kB, but only 600 kB/ });
  t.match((await laptop.run('pin', '--album', 'pair')).stdout, /^Keeping a copy of Pair: \d of 2 songs copied/);
  await laptop.run('pin', '--playlist', 'train', '--profile', 'Anna');
  await laptop.run('pin', '--liked', '--profile', 'Anna');
  t.same(...(await eventually(() => heldBy(laptop), 'ABC')));
  await nas.api.post(`playlists/${playlist}/add`, { songs: [nas.id('D')] });
  await nas.api.act('stars', { songs: [nas.id('E')], starred: true });
  t.same(...(await eventually(() => heldBy(laptop), 'ABCDE')));

  await laptop.peer.stop();
  laptop = await computer(t, 'laptop', laptop);
  await nas.api.post(`playlists/${playlist}/add`, { songs: [nas.id('F')] });
  await eventually(
    async () => /Train +playlist +2 of 3 songs copied, not enough space/.test((await laptop.run('pin')).stdout),
    true,
  );
  await original(laptop.peer, nas.id('G'));
  t.equal(await heldBy(laptop), 'ABCDE', 'playing another song evicts none of them');
  await nas.api.post(`playlists/${playlist}/remove`, { items });
  t.same(...(await eventually(() => heldBy(laptop), 'ABDEF')));

  await nas.peer.stop();
  t.ok((await original(laptop.peer, nas.id('F'))).byteLength > SONG_BYTES);
  t.match((await laptop.run('unpin', '--album', 'pair')).stdout, /^No longer keeping Pair/);
  t.same((await laptop.api.get('pins/collections')).map(({ name }: any) => name).sort(), ['Anna', 'Train']);
});

t.test('a full copy on a chosen disk follows the library, and survives that disk being disconnected', async (t) => {
  const nas = await nasOf(t);
  let laptop = await computer(t, 'laptop', undefined, SMALL);
  await protectedSongs(nas, 3);
  const cached = await heldBy(laptop);
  await nas.api.post('network/set', { copies: 1 });
  const disk = join(dirname(laptop.music), 'usb');
  t.match(await laptop.run('storage', '--full-copy', '--folder', disk, '--yes'), {
    code: 0,
    stdout: /usb.spotify-peer backup/,
  });
  await addSong(nas.music, 'I');
  t.same(...(await eventually(() => heldBy(laptop), 'ABCDEFGHI')));
  // A copy only counts once its tags have followed the audio.
  await eventually(async () => /full copy +complete, 9 songs/.test((await laptop.run('storage')).stdout), true);

  await laptop.peer.stop();
  await rename(disk, `${disk}-unplugged`);
  laptop = await computer(t, 'laptop', laptop);
  t.match((await laptop.run('storage')).stdout, /missing.*paused until its disk is connected.*up to 370 kB/s);
  t.same(...(await eventually(() => heldBy(laptop), cached)), 'the cache has stayed in the data folder');
  t.match((await laptop.run('status')).stdout, /The backup disk is unplugged/);
  t.match(await laptop.run('storage', '--folder', disk), { code: 2, stderr: /connect its disk/ });
  await t.rejects(readdir(disk), { code: 'ENOENT' }, 'nothing is written where the disk was');
  await nas.peer.stop();
  await rename(`${disk}-unplugged`, disk);
  t.same(...(await eventually(() => heldBy(laptop), 'ABCDEFGHI')));

  await laptop.run('storage', '--no-full-copy', '--no-folder');
  t.strictSame(await musicOn(disk), await hashesIn(nas.music), 'nothing is moved off the disk');
  t.same(...(await eventually(() => heldBy(laptop), 'ABCDEFGHI')), 'and its songs still play');
});

t.test(
  "a full copy on another disk includes the computer's own songs, and computers can share that disk",
  async (t) => {
    const nas = await nasOf(t);
    const before = await hashesIn(nas.music);
    const disk = join(dirname(nas.music), 'usb');
    t.match(await nas.run('storage', '--cache', '50'), { code: 2, stderr: /add a unit to the size, as in 50GB/ });
    await nas.run('storage', '--full-copy', '--folder', disk, '--yes');
    await eventually(async () => /complete, 8 songs/.test((await nas.run('storage')).stdout), true);
    const laptop = await computer(t, 'laptop', undefined, { cacheBytes: 0 });
    await laptop.run('storage', '--folder', disk);
    await laptop.run('storage', '--no-folder');
    await laptop.peer.stop();

    t.match((await nas.run('restore', '--computer', 'nas', '--to', nas.music)).stdout, /8 were already there/);
    t.strictSame(await hashesIn(nas.music), before, 'files that the computer still has are not duplicated');
    await rm(nas.music, { recursive: true });
    const to = join(dirname(nas.music), 'new');
    t.match(await nas.run('restore', '--computer', 'nas', '--to', to), { code: 0 });
    t.strictSame(Object.values(await hashesIn(to)).sort(), Object.values(before).sort());
  },
);
