// Pictures in collections as people keep them: other programs' layouts, guests, mixed folders and broken files.
import { rm, truncate } from 'node:fs/promises';
import { basename } from 'node:path';
import t, { type Test } from 'tap';
import { PICTURE_BYTES_MAX } from '../../../../lib/limits.ts';
import { isCompanion } from '../../../../lib/music/sidecars.ts';
import { systemClock } from '../../../../lib/time.ts';
import { placeholder } from '../../../../peer/library/placeholder.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { decodeFile, encodeFile } from '../../../../storage/stores/file-rows.ts';
import { type FixtureTags, flac } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { libraryWith } from '../../../fixtures/parts/library.ts';
import { eventually } from '../../../fixtures/clients/listener.ts';
import { musicFolder } from '../../../fixtures/parts/looked-at-folder.ts';

let count = 0;
const song = (artist: string, album: string, tags: FixtureTags = {}): Buffer =>
  flac({ seconds: 0.1, frequency: 300 + ++count, tags: { title: `Song ${count}`, artist, album, ...tags } });
/** A PNG that differs from all others. */
const png = (): Buffer => Buffer.concat([placeholder(), Buffer.from(`${++count}`)]);

async function scanned(t: Test, contents: Record<string, Buffer>) {
  const { root, at, put } = await musicFolder(t, []);
  for (const [name, bytes] of Object.entries(contents)) await put(name, bytes);
  const files = new MemoryFileStore();
  const records = () => [...files.files].map(([path, file]) => decodeFile(path, encodeFile(file)).file);
  const start = async (): Promise<Scanner> => {
    for (const file of records()) files.files.set(file.path, file);
    const listener = { onFound() {}, onChanged() {}, onLost() {} };
    const scanner = new Scanner({ folders: [root], files, clock: systemClock, ...listener });
    t.teardown(() => scanner.close());
    await scanner.start();
    return scanner;
  };
  const songs = () => records().flatMap(({ description }) => description ?? []);
  const nameOf = (id: string) => Object.entries(contents).find(([, bytes]) => isCompanion(id, bytes))?.[0];
  return {
    at,
    files,
    start,
    scanner: await start(),
    add: (name: string) => put(name, (contents[name] = png())),
    artists: async () =>
      Object.fromEntries(
        libraryWith(songs()).artists.flatMap(({ name, picture }) => (picture ? [[name, nameOf(picture)]] : [])),
      ),
    covers: () =>
      Object.fromEntries(
        songs().flatMap(({ tags, details: { cover } }) => (cover ? [[tags.album, nameOf(cover.id)]] : [])),
      ),
  };
}

t.test("a folder's picture shows the artist only if the folder is theirs and is not an album", async (t) => {
  const { artists, covers } = await scanned(t, {
    'Ada/poster.png': png(),
    'Ada/artist.png': png().subarray(0, 99),
    'Ada/First/1.flac': song('Ada', 'First'),
    'Ben/folder.png': png(),
    'Ben/1.flac': song('Ben', 'Ben'),
    'Cy/folder.png': png(),
    'Cy/CD1/1.flac': song('Cy', 'Cy'),
    'Rock/folder.png': png(),
    'Rock/Loud/discart.png': png(),
    'Rock/Loud/1.flac': song('Dee', 'Loud'),
    'Debut/Eve.png': png(),
    'Debut/1.flac': song('Eve', 'Eve'),
  });
  t.strictSame(await artists(), { Ada: 'Ada/poster.png' });
  t.strictSame(covers(), { Ben: 'Ben/folder.png', Cy: 'Cy/folder.png', Eve: 'Debut/Eve.png' });
});

t.test("a guest's picture is noticed when it comes and goes, and songs without guests are left alone", async (t) => {
  const { add, artists, at, files } = await scanned(t, {
    'Ada/Party/guest.flac': song('Ada feat. Bo', 'Party'),
    'Ada/Party/solo.flac': song('Ada', 'Party'),
    'Hits/guest.flac': song('Cy', 'Hits', { albumArtist: 'Various Artists' }),
    'Cy/artist.png': png(),
    'Cy/.nomedia': Buffer.alloc(0),
  });
  files.puts.length = 0;
  await add('Bo/artist.png');
  await eventually(artists, { Bo: 'Bo/artist.png' });
  await rm(at('Bo'), { recursive: true });
  await rm(at('Cy/.nomedia'));
  await eventually(artists, { Cy: 'Cy/artist.png' });
  t.strictSame(new Set(files.puts.map((path) => basename(path))), new Set(['guest.flac']));
});

t.test('a picture that a player left among unrelated albums covers none of them', async (t) => {
  const contents: Record<string, Buffer> = {
    'Anna/AlbumArtSmall.png': png(),
    'VA/folder.png': png(),
    'VA/1.flac': song('Ada', 'Hits'),
    'VA/2.flac': song('Bo', 'Hits'),
  };
  for (const folder of ['Various', 'Singles', 'Unsorted', 'Anna']) {
    contents[`${folder}/Folder.png`] = png();
    for (const album of ['Dusk', 'Ice', 'Peat']) contents[`${folder}/${album}.flac`] = song(album, album);
  }
  t.strictSame((await scanned(t, contents)).covers(), { Hits: 'VA/folder.png' });
});

t.test('refused pictures give way to the next, and are named until they are gone, also after a restart', async (t) => {
  const { at, covers, scanner, start } = await scanned(t, {
    'A/1.flac': song('Ada', 'A'),
    'A/2.flac': song('Ada', 'A'),
    'A/cover.gif': Buffer.alloc(0),
    'A/cover.jpg': Buffer.from('<html>'),
    'A/cover.png': png().subarray(0, 99),
    'A/folder.png': png().fill(1, 16, 24),
    'A/front.png': png(),
    'B/1.flac': song('Ada', 'B', { cover: Buffer.from('a video') }),
    'B/cover.png': png(),
  });
  t.strictSame(covers(), { A: 'A/front.png', B: 'B/cover.png' });
  await scanner.close();
  const again = await start();
  const problems = async () =>
    again
      .problems()
      .map(({ path, reason }) => `${path} ${reason}`)
      .sort();
  const inTags = `${at('B/1.flac')} is shared, but a picture in its tags is not in a supported image format`;
  t.strictSame(await problems(), [
    `${at('A/cover.gif')} is empty`,
    `${at('A/cover.jpg')} is not in a supported image format`,
    `${at('A/cover.png')} is a damaged or incomplete image`,
    `${at('A/folder.png')} is too large for a thumbnail; resize it to 6,000 pixels or less`,
    inTags,
  ]);
  await rm(at('A'), { recursive: true });
  await truncate(at('B/cover.png'), PICTURE_BYTES_MAX + 1);
  await eventually(problems, [inTags, `${at('B/cover.png')} is too large for a picture (over 64 MiB)`]);
});
