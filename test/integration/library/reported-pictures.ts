// Problems with pictures that people reported to other music software, as a music app sees them.
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { pixelsOf } from '../../../lib/pictures/picture-structure.ts';
import { placeholder } from '../../../peer/library/placeholder.ts';
import { type FixtureTags, flac } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { home } from '../../fixtures/whole-peer.ts';

const sharp = await import('sharp' as string).then(
  (module) => module.default,
  () => undefined,
);
const withSharp = { skip: sharp === undefined && 'sharp is not installed' };

let count = 0;
const picture = (side: number, format = 'png', options = {}): Promise<Buffer> =>
  sharp({ create: { width: side, height: side, channels: 3, background: { r: ++count, g: 0, b: 0 } } })
    .toFormat(format, options)
    .toBuffer();
const song = (artist: string, album: string, tags: FixtureTags = {}): Buffer =>
  flac({ seconds: 0.1, frequency: 300 + ++count, tags: { title: `Song ${count}`, artist, album, ...tags } });
const BMP = Buffer.from('Qk0eAAAAAAAAABoAAAAMAAAAAQABAAEAGAAAAP8AAAAAAA==', 'base64');

t.test('the size of a picture is read from its header', withSharp, async (t) => {
  for (const format of ['jpeg', 'png', 'webp', 'gif', 'avif'])
    t.equal(pixelsOf(await picture(70, format)), 4_900, format);
  t.equal(pixelsOf(await picture(70, 'webp', { lossless: true })), 4_900);
});

t.test('artists and albums get the pictures that were meant for them', withSharp, async (t) => {
  const files: Record<string, Buffer | Promise<Buffer> | string> = {
    'Ada Reed/Party/1.flac': song('Ada Reed feat. Bo Lund', 'Party', { albumArtist: 'Ada Reed' }),
    'Ada Reed/artist.png': picture(10),
    'Bo Lund/artist.png': picture(20),
    'Winter/1.flac': song('Cy Moor; Dee Vale', 'Winter'),
    'Winter/cover.png': picture(10),
    'Winter/Cy Moor.png': picture(20),
    'Winter/Dee Vale.png': picture(30),
    'Embedded/1.flac': song('Easel', 'Embedded', { cover: Buffer.from('\0\0\0\x18ftypmp42') }),
    'Embedded/cover.png': picture(20),
    'Fetched/cover.jpg': '<html><body>Not found</body></html>',
    'Fetched/folder.png': picture(20),
    'Avif/cover.avif': picture(64, 'avif'),
    'Bitmap/folder.bmp': BMP,
    'Progressive/cover.jpg': picture(5_000, 'jpeg', { progressive: true, chromaSubsampling: '4:4:4' }),
    'Scan/cover.png': picture(3_500, 'png', { compressionLevel: 0 }),
    'Giant/Tall/1.flac': song('Giant', 'Tall'),
    'Giant/artist.jpg': picture(6_001, 'jpeg', { optimiseCoding: false }),
  };
  for (const album of ['Fetched', 'Avif', 'Bitmap', 'Progressive', 'Scan'])
    files[`${album}/1.flac`] = song('Easel', album);
  for (const [artist, portrait] of Object.entries({ Kodi: 'folder.png', Plex: 'artist-poster.png' })) {
    files[`${artist}/First/1.flac`] = song(artist, 'First');
    files[`${artist}/${portrait}`] = picture(20);
    for (const other of ['First/cover.png', 'backdrop1.png', 'logo.png']) files[`${artist}/${other}`] = picture(10);
  }
  const folders = await home(t);
  for (const [path, bytes] of Object.entries(files)) {
    await mkdir(dirname(join(folders.music, path)), { recursive: true });
    await writeFile(join(folders.music, path), await bytes);
  }
  const { peer, run } = await computer(t, 'holder', folders);
  const app = await MusicApp.of(peer);
  await app.songs(11);
  const { albumList2 } = await app.ask('getAlbumList2', { type: 'newest', size: 50 });
  const { searchResult3 } = await app.ask('search3', { query: '' });
  const shown = async (name: string): Promise<Buffer> => {
    const { id } = [...albumList2.album, ...searchResult3.artist].find((each) => each.name === name);
    return Buffer.from(await (await app.send('getCoverArt', { id, size: 300 })).arrayBuffer());
  };

  const artists = { 'Ada Reed': 10, 'Bo Lund': 20, 'Cy Moor': 20, 'Dee Vale': 30, Kodi: 20, Plex: 20 };
  const albums = { Winter: 10, Embedded: 20, Fetched: 20, Avif: 64, Progressive: 300, Scan: 300 };
  for (const [name, width] of Object.entries({ ...artists, ...albums })) {
    const bytes = await shown(name);
    t.strictSame([(await sharp(bytes).metadata()).width, bytes.equals(placeholder())], [width, false], name);
  }
  t.strictSame(await shown('Bitmap'), BMP);
  t.ok(placeholder().equals(await shown('Giant')), 'a picture with too many pixels gets the placeholder');
  const status = JSON.stringify(await run('status', '--files'));
  t.match(status, /cover\.jpg\W+is not in a supported image format/);
  t.match(status, /artist\.jpg\W+is too large for a thumbnail/);
});
