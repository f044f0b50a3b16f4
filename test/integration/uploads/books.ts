// Uploaded books and shows stay what they are, with their own folders and names.
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { eventually } from '../../fixtures/clients/listener.ts';
import { type Files, uploadTo } from '../../fixtures/clients/uploading.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { type Fields, flacFile } from '../../fixtures/music/tagged-files.ts';

const nas = await computer(t, 'nas');
const inbox = join(dirname(nas.music), 'inbox');
await nas.run('folders', 'inbox', inbox, '--quota', '100MB');

let frequency = 300;
const filesAt = (paths: readonly string[], fields: Fields = {}): Record<string, Buffer> =>
  Object.fromEntries(paths.map((path) => [path, flacFile(fields, frequency++)]));
const storedPaths = async (files: Files): Promise<unknown[]> =>
  (await uploadTo(nas.peer.httpUrl, files)).results.map(({ storedAs }) => storedAs);

t.test('a book or show keeps its folder, subfolders and names, and is stored only once', async (t) => {
  const book = ['Ona Quill/Fenland/1/Reeds 1.flac', 'Ona Quill/Fenland/2/Reeds 1.flac'];
  const show = ['Desk/Season 1/2025-01-10.flac', 'Desk/Season 2/2026-01-10.flac'];
  const files = {
    ...filesAt(
      book.map((path) => `Family/Hörbücher/${path}`),
      { TITLE: 'Reeds', ARTIST: 'Kit', TRACKNUMBER: '1' },
    ),
    ...filesAt(show.map((path) => `gPodder/${path}`)),
  };
  const expected = [...book.map((path) => `Audiobooks/${path}`), ...show.map((path) => `Podcasts/${path}`)];
  t.strictSame(await storedPaths(files), expected);
  await storedPaths(files);
  t.strictSame(Object.keys(await hashesIn(inbox)).sort(), expected);

  const genres = async (): Promise<string[]> =>
    (await nas.api.get('genres')).genres.map(({ name }: { name: string }) => name).sort();
  t.strictSame(...(await eventually(genres, ['Audiobook', 'Podcast'])));
});

t.test('later parts join their book, and other readings get their own folders', async (t) => {
  const foldersOf = async (...names: string[]): Promise<unknown[]> => {
    const paths = await storedPaths(filesAt(names.map((name) => `Audiobooks/Tide/${name}.flac`)));
    return [...new Set(paths.map((path) => String(path).split('/')[1]))];
  };
  t.strictSame(await foldersOf('01 Ebb', '02 Flow'), ['Tide']);
  t.strictSame(await foldersOf('03 Slack'), ['Tide']);
  t.strictSame(await foldersOf('tide_64kb_01', 'tide_64kb_02'), ['Tide (2)']);
  t.strictSame(await foldersOf('CD1/01', 'CD2/01'), ['Tide (3)']);
  t.strictSame(await foldersOf('CD3/01'), ['Tide (3)']);
  t.strictSame(await foldersOf('Tide'), ['Tide (4)']);
});

t.test('a loose file gets a folder from its tags', async (t) => {
  const files = filesAt(['7.flac'], { AUDIBLE_ASIN: 'B0', ARTIST: 'Kit', ALBUM: 'Moor' });
  t.strictSame(await storedPaths(files), ['Audiobooks/Kit/Moor/7.flac']);
});

t.test("the command sees that one book's folder lies in Audiobooks", async (t) => {
  const folder = join(t.testdir({}), 'Audiobooks/Ona Quill/Marsh');
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, 'Mist.flac'), flacFile({}, frequency++));
  await nas.run('upload', folder, '--no-wait');
  t.ok('Audiobooks/Ona Quill/Marsh/Mist.flac' in (await hashesIn(inbox)));
});
