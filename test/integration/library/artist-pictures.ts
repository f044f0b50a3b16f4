// Artists' pictures between whole peers: copies, restores and music apps.
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { artistPictureId, coverId } from '../../../lib/music/sidecars.ts';
import { flac } from '../../fixtures/audio.ts';
import { privateHouse } from '../../fixtures/private-house.ts';
import { quickly } from '../../fixtures/command.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { type Home, home } from '../../fixtures/whole-peer.ts';

/** A PNG of one pixel, which is never resized. Decoders ignore the label after its end. */
const png = (label: string): Buffer =>
  Buffer.concat([
    Buffer.from(
      'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
      'base64',
    ),
    Buffer.from(label),
  ]);
const ADA = png('Ada');
const BEN = png('Ben');
const COVER = png('cover');
const song = (artist: string, frequency: number, more = {}): Buffer =>
  flac({ seconds: 0.3, frequency, tags: { title: 'Song', artist, album: `${artist} Live`, ...more } });
const FILES = {
  'Åda/ARTIST.png': ADA,
  'Åda/Live/CD1/a.flac': song('Åda', 300),
  'b.flac': song('Ben', 310, { cover: BEN, pictureType: 8 }),
  'c.flac': song('Cleo', 320, { cover: COVER }),
};
const COVERS = [artistPictureId(ADA), artistPictureId(BEN), coverId(COVER)];

async function filled(t: Test): Promise<Home> {
  const folders = await home(t);
  for (const [path, bytes] of Object.entries(FILES)) {
    await mkdir(dirname(join(folders.music, path)), { recursive: true });
    await writeFile(join(folders.music, path), bytes);
  }
  return folders;
}

const coversOn = async (api: Listener): Promise<unknown> =>
  (await api.get('artists')).artists.map(({ cover }: { cover: string | null }) => cover);
const bytesOf = async (response: Promise<Response>): Promise<Buffer> =>
  Buffer.from(await (await response).arrayBuffer());

async function restore({ peer, run }: Computer, ...options: readonly string[]): Promise<void> {
  await run('restore', ...options);
  await eventually(async () => peer.core.restore.latest?.state, 'done');
}

t.test('a computer without the files shows the pictures to music apps', async (t) => {
  await computer(t, 'holder', await filled(t));
  const laptop = await computer(t, 'laptop', undefined, { cacheBytes: 0 });
  t.strictSame(...(await eventually(() => coversOn(laptop.api), COVERS)));

  const app = await MusicApp.of(laptop.peer);
  const [ada, ben, cleo] = (await app.ask('getArtists')).artists.index.flatMap(({ artist }: any) => artist);
  for (const [artist, bytes] of [
    [ada, ADA],
    [ben, BEN],
  ]) {
    await eventually(() => bytesOf(fetch(artist.artistImageUrl)), bytes);
    for (const id of [artist.id, artist.coverArt]) t.strictSame(await bytesOf(app.send('getCoverArt', { id })), bytes);
    t.equal((await app.ask('getArtist', { id: artist.id })).artist.artistImageUrl, artist.artistImageUrl);
  }
  t.equal(cleo.artistImageUrl, undefined);
  const { largeImageUrl } = (await app.ask('getArtistInfo2', { id: ada.id })).artistInfo2;
  t.equal((await fetch(largeImageUrl)).headers.get('cache-control'), 'max-age=31536000, immutable');
  const xml = async (call: string): Promise<string> => (await app.send(call, { id: ada.id, f: 'xml' })).text();
  t.match(await xml('getArtistInfo'), `<largeImageUrl>${largeImageUrl.replaceAll('&', '&amp;')}</largeImageUrl>`);
  t.match(await xml('getIndexes'), ` artistImageUrl="${ada.artistImageUrl.replaceAll('&', '&amp;')}"`);
  const [track] = await laptop.api.album('Åda Live', 1);
  t.strictSame([track?.cover, track?.artistPictures], [null, [{ artist: ada.id, picture: COVERS[0] }]]);
});

t.test("on a private network, a picture's address holds no login and opens nothing else", async (t) => {
  const folders = await filled(t);
  const peer = await privateHouse(t, { Nora: 'owner' }, folders);
  const { password } = await new Listener(peer.httpUrl, folders).post('users/app-password', {
    user: 'Nora',
    label: 'Phone',
  });
  const app = new MusicApp(peer.httpUrl, { u: 'Nora', p: password, v: '1.16.1', c: 'test' });
  await app.songs(3);
  const url: string = (await app.ask('getArtists')).artists.index[0].artist[0].artistImageUrl;
  t.match(url, /\/rest\/getArtistImage\?key=[\da-f]{32}&id=[\da-f]{32}$/);
  t.strictSame(await bytesOf(fetch(url)), ADA);
  t.strictNotSame(await bytesOf(fetch(url.replace(/id=.*/, `id=${coverId(COVER)}`))), COVER);
  for (const other of [url.replace('key=', 'key=0'), url.replace('getArtistImage', 'getArtists')])
    t.match(await (await fetch(other)).text(), 'status="failed"');
});

t.test('a copy shows and restores a picture that was added later, while its computer is off', async (t) => {
  const folders = await filled(t);
  const picture = join(folders.music, 'Åda/ARTIST.png');
  await rm(picture);
  const holder = await computer(t, 'holder', folders);
  const attic = await computer(t, 'attic');
  const disk = join(dirname(attic.music), 'usb');
  await attic.run('storage', '--full-copy', '--folder', disk, '--yes');
  await protectedSongs(holder, 3);
  await writeFile(picture, ADA);
  const files = await hashesIn(holder.music);
  const { music: to } = await home(t);
  const fromDisk = async (): Promise<unknown> => {
    await quickly('restore', '--from', disk, '--to', to);
    const restored = await hashesIn(to);
    await rm(to, { recursive: true });
    await mkdir(to);
    return restored;
  };
  t.strictSame(...(await eventually(fromDisk, files)));

  await holder.peer.stop();
  const app = await MusicApp.of(attic.peer);
  t.strictSame(await coversOn(attic.api), COVERS);
  t.strictSame(await bytesOf(app.send('getCoverArt', { id: `co-${COVERS[0]}` })), ADA);
  t.strictSame(await bytesOf(app.send('getCoverArt', { id: `co-${COVERS[1]}` })), BEN);
  await restore(attic, '--computer', 'holder', '--to', to);
  t.strictSame(await hashesIn(to), files);

  await rm(join(folders.music, 'Åda'), { recursive: true });
  const again = await computer(t, 'holder', folders);
  const inPlace = async (): Promise<unknown> => {
    await again.run('restore', '--in-place', '--deleted');
    return hashesIn(again.music);
  };
  t.strictSame(...(await eventually(inPlace, files)));
});
