// Which of the image files near a song becomes its cover.
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t from 'tap';
import { coverId } from '../../../../lib/music/sidecars.ts';
import { systemClock } from '../../../../lib/time.ts';
import { FolderCovers } from '../../../../storage/scanner/covers/folder-covers.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { namesIn } from '../../../../storage/scanner/tags/beside-music.ts';
import { flac } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { until } from '../../../lab/until.ts';

const root = t.testdir({});
let cases = 0;

function put(path: string, bytes: Buffer | string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, bytes);
}

const song = (album: string): Buffer => flac({ seconds: 0.1, tags: album === '' ? {} : { album, artist: 'Easel' } });

async function servedFor(path: string): Promise<string[]> {
  const served: string[] = [];
  const covers = new FolderCovers(dirname(path), await namesIn(dirname(path)));
  for await (const picture of covers.picturesOf(path)) served.push(String(picture));
  return served;
}

/** @param songs the album of each path @returns the picture that each song got; each picture contains its own name */
async function chosen(songs: Record<string, string>, pictures: readonly string[]): Promise<(string | null)[]> {
  const folder = join(root, `case ${(cases += 1)}`);
  for (const name of pictures) put(join(folder, name), name);
  for (const [name, album] of Object.entries(songs)) put(join(folder, name), song(album));
  const names: (string | null)[] = [];
  for (const path of Object.keys(songs).map((name) => join(folder, name))) {
    const { cover } = (await scanFile(path)).description.details;
    // Looking among the pictures that would be served also shows that the cover can be found again.
    const served = await servedFor(path);
    names.push(cover && (served.find((name) => coverId(Buffer.from(name)) === cover.id) ?? 'not served'));
  }
  return names;
}

const ofAlbum = async (album: string, pictures: readonly string[]): Promise<string | null | undefined> =>
  (await chosen({ '1.flac': album, '2.flac': album }, pictures))[0];

const GUID = 'AlbumArt_{0A1B2C3D-0000-4000-8000-000000000000}';

t.test("an album's front cover is chosen among its pictures", async (t) => {
  for (const [album, right, ...others] of [
    ['Plain', 'Front.png', 'Back.png'],
    ['Plain', 'cover.jpg', 'folder.jpg', 'Plain.jpg', '1.jpg'],
    ['Long', 'Easel - Long - Front.png', 'Easel - Long - Back.png', 'Easel - Long - CD.png'],
    ['Long', '00-easel-long-2004-front.JPG', '00-easel-long-2004-back.JPG'],
    ['Long', 'Front Cover.jpg', 'Back Cover.jpg', 'CD Cover.jpg', 'Inside Front.jpg'],
    ['Long', 'cover (1).jpg', 'cover back.jpg', 'photo.jpg'],
    ['Named', 'Named.png', 'artist.png', 'photo.png'],
    ['Déjà Vu?', 'Easel - Deja Vu (1999).png', 'photo.png'],
    ['Get Back', 'Get Back.jpg', 'Get Back - Back.jpg'],
    ['Get Back', 'Get Back - Cover.jpg', 'photo.jpg'],
    ['Front by Front', 'Front by Front.jpg', 'Front by Front - Back.jpg'],
    ['Scanned', 'Scans/front.png', 'Scans/back.png'],
    ['Scanned', 'ARTWORK/Cover.png', 'ARTWORK/cd.png', 'photo.png'],
    ['Scanned', 'Covers/Easel - Front.png', 'Covers/Easel - Back.png'],
    ['Windows', `${GUID}_Large.jpg`, `${GUID}_Small.jpg`, 'AlbumArtSmall.jpg'],
    ['Only', 'IMG_0001.jpg'],
    ['Only', 'IMG_0001.jpg', 'back.jpg'],
    ['', 'IMG_0001.jpg'],
  ] as [string, string, ...string[]][])
    t.equal(await ofAlbum(album, [right, ...others]), right, right);
});

t.test('back covers, disc scans and ambiguous pictures are not covers', async (t) => {
  for (const pictures of [
    ['back.jpg'],
    ['Easel - Long - Back.jpg'],
    ['cd1.png'],
    ['Disc 2.png', 'booklet 01.jpg', 'inlay.jpg'],
    ['artist.jpg'],
    ['one.jpg', 'two.jpg'],
    ['Scans/back.jpg'],
    ['Scans/001.jpg', 'Scans/002.jpg'],
    ['Holiday/front.jpg'],
    ['._cover.jpg'],
  ])
    t.equal(await ofAlbum('Long', pictures), null, pictures.join());
  const songs = { 'single.flac': 'Single', 'Covers/1.flac': 'Covers' };
  t.strictSame(await chosen(songs, ['Covers/cover.jpg']), [null, 'Covers/cover.jpg'], 'an album called Covers');
});

t.test("a box set's cover outranks those of its discs", async (t) => {
  const discs = { 'Box/Disc 1/1.flac': 'Box', 'Box/CD2/1.flac': 'Box' };
  const own = ['Box/Disc 1/folder.png', 'Box/CD2/folder.png'];
  t.strictSame(await chosen(discs, [...own, 'Box/cover.png']), ['Box/cover.png', 'Box/cover.png']);
  t.strictSame(await chosen(discs, [...own, 'Box/photo.png']), own);
  t.strictSame(await chosen(discs, ['Box/Scans/front.png']), ['Box/Scans/front.png', 'Box/Scans/front.png']);
  const alone = await chosen({ 'Music/CD 1/1.flac': 'Mix' }, ['Music/folder.jpg', 'Music/CD 1/cover.jpg']);
  t.strictSame(alone, ['Music/CD 1/cover.jpg'], 'a music folder is not a box set');
});

t.test('among unrelated songs, a picture belongs only to the song or album that it names', async (t) => {
  for (const folder of ['Downloads', 'From Anna']) {
    const songs = { [`${folder}/a.flac`]: 'Mine', [`${folder}/b.flac`]: 'Not Mine' };
    for (const name of ['a.png', 'Mine.png', 'Easel - Mine - Front.png'])
      t.strictSame(await chosen(songs, [`${folder}/${name}`]), [`${folder}/${name}`, null], name);
    for (const name of ['IMG_0001.jpg', 'Other - Front.jpg', `${GUID}_Large.jpg`])
      t.strictSame(await chosen(songs, [`${folder}/${name}`]), [null, null], name);
  }
  const loose = { 'Downloads/a.flac': '', 'Downloads/b.flac': '' };
  t.strictSame(await chosen(loose, ['Downloads/cover.jpg']), [null, null]);
  const mix = { 'Road Trip/a.flac': 'One', 'Road Trip/b.flac': 'Two' };
  t.strictSame(await chosen(mix, ['Road Trip/cover.jpg']), ['Road Trip/cover.jpg', 'Road Trip/cover.jpg']);
});

t.test('a cover that an earlier version recorded is still served until the song is scanned again', async (t) => {
  put(join(root, 'Former', '1.flac'), song('Former'));
  put(join(root, 'Former', 'back.jpg'), 'back');
  t.strictSame(await servedFor(join(root, 'Former', '1.flac')), ['back']);
});

t.test('a picture that is added to the scans or to a box set is noticed', async (t) => {
  const folder = join(root, 'watched');
  const path = join(folder, 'Box', 'CD1', '1.flac');
  put(path, song('Box'));
  utimesSync(path, 1, 1);
  mkdirSync(join(folder, 'Box', 'Scans'));
  const files = new MemoryFileStore();
  const listener = { onFound: () => {}, onChanged: () => {}, onLost: () => {} };
  const scanner = new Scanner({ folders: [folder], files, clock: systemClock, ...listener });
  t.teardown(() => scanner.close());
  await scanner.start();
  const cover = async () => (await files.get(path))?.description?.details.cover?.id;
  t.equal(await cover(), undefined);
  for (const name of ['Scans/front.jpg', 'cover.jpg']) {
    put(join(folder, 'Box', name), name);
    await t.resolves(until(name, cover, (id) => id === coverId(Buffer.from(name))));
  }
});
