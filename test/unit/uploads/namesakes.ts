// Folders for uploaded albums that have the same name.
import { cp, mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { NO_DETAILS } from '../../../lib/music/file-details.ts';
import type { FileDescription, Tags } from '../../../lib/music/song.ts';
import type { Examined } from '../../../peer/features/uploads/examine.ts';
import { layOut } from '../../../peer/features/uploads/layout.ts';
import { describeFile } from '../../fixtures/description.ts';

interface Disc extends Partial<Tags> {
  /** Discs of one edition have the same bytes for the same title. */
  readonly edition: string;
  /** By track number. An empty title leaves that track out. */
  readonly titles: readonly string[];
  readonly from?: string;
  readonly cover?: string;
  readonly suffix?: string;
}

/** @returns a function that stores one upload, and gives the paths below the artist's folder */
function inbox(t: Test): (...discs: readonly Disc[]) => Promise<string[]> {
  const folder = t.testdir({ inbox: {} });
  const root = join(folder, 'inbox');
  let count = 0;
  async function stage(path: string, contents: string): Promise<Pick<Examined, 'path' | 'staged'>> {
    const staged = join(folder, String(count++), path);
    await mkdir(dirname(staged), { recursive: true });
    await writeFile(staged, contents);
    return { path, staged };
  }
  return async (...discs) => {
    const files: Examined[] = [];
    for (const { edition, titles, from = edition, cover, suffix = 'mp3', ...tags } of discs) {
      const details = { ...NO_DETAILS, ...(cover && { cover: { id: cover, isBeside: true } }) };
      for (const [i, title] of titles.entries()) {
        const description = { ...describeFile({ album: 'Same', title, track: i + 1, ...tags }), details };
        const audio = { description: description as FileDescription, tracks: [] };
        if (title) files.push({ ...(await stage(`${from}/${title}.${suffix}`, edition + title)), kind: 'song', audio });
      }
      if (cover) files.push({ ...(await stage(`${from}/front.png`, cover)), kind: 'cover', companion: cover });
    }
    const places = await layOut(root, files, new Set());
    for (const [{ staged }, { path, exists }] of places) if (!exists) await cp(staged, join(root, path));
    return [...places.values()].map(({ path }) => path.replace('artist/', ''));
  };
}

const FIRST: Disc = { edition: 'first', titles: ['Brick', 'Tile'], year: 1994 };
const SECOND: Disc = { edition: 'second', titles: ['Fern', 'Moss'], year: 2001 };
const APART = ['Same/01 Brick.mp3', 'Same/02 Tile.mp3', 'Same (2)/01 Fern.mp3', 'Same (2)/02 Moss.mp3'];

t.test('an album with the name of another gets its own folder and cover, and returns to them', async (t) => {
  const upload = inbox(t);
  await upload({ ...FIRST, cover: 'red' });
  const expected = [...APART.slice(2), 'Same (2)/cover.png'];
  t.strictSame(await upload({ ...SECOND, cover: 'green' }), expected);
  t.strictSame(await upload({ ...SECOND, cover: 'green' }), expected);
  t.strictSame(await upload({ ...SECOND, titles: ['', '', 'Reed'], cover: 'green' }), [
    'Same (2)/03 Reed.mp3',
    'Same (2)/cover.png',
  ]);
});

t.test('namesakes in one upload are told apart by their folders', async (t) => {
  t.strictSame(await inbox(t)(FIRST, { ...SECOND, year: 1994 }), APART);
});

t.test('namesakes in one folder are told apart by their years', async (t) => {
  t.strictSame(await inbox(t)(FIRST, { ...SECOND, from: 'first' }), APART);
});

for (const album of ['', 'Unknown Album'])
  t.test(`each unrecognised CD gets a folder, with "${album}" as its album`, async (t) => {
    const upload = inbox(t);
    const rip = async (edition: string, titles = ['Track 01', 'Track 02']): Promise<string[]> =>
      (await upload({ edition, album, titles })).map(dirname);
    t.strictSame(await rip('a'), Array(2).fill('Unknown Album'));
    t.strictSame(await rip('b', ['Track 01', 'Track 02', 'Track 03']), Array(3).fill('Unknown Album (2)'));
    t.strictSame(await rip('c'), Array(2).fill('Unknown Album (3)'));
    t.strictSame(await rip('b', ['Track 01']), ['Unknown Album (2)'], 'a song that is sent again finds its CD');
  });

t.test('missing songs, discs, formats and single versions join their album', async (t) => {
  const upload = inbox(t);
  await upload(FIRST);
  t.strictSame(await upload({ edition: 'late', titles: ['', '', 'Slate'], year: 1995 }), ['Same/03 Slate.mp3']);
  t.strictSame(await upload({ ...SECOND, disc: 2 }), ['Same/2-01 Fern.mp3', 'Same/2-02 Moss.mp3']);
  t.strictSame(await upload({ ...FIRST, suffix: 'flac' }), ['Same/01 Brick.flac', 'Same/02 Tile.flac']);
  t.strictSame(await upload({ edition: 'fixed', titles: ['brick'] }), ['Same/01 brick (2).mp3']);
});

t.test('discs stay together although their covers differ and their track numbers repeat', async (t) => {
  const paths = await inbox(t)(
    { ...FIRST, from: 'Box/CD1', cover: 'red' },
    { ...SECOND, from: 'Box/CD2', cover: 'green' },
  );
  t.strictSame(paths.map(dirname), Array(6).fill('Same'));
});

t.test('singles without an album share a folder', async (t) => {
  const upload = inbox(t);
  await upload({ edition: 'a', album: '', titles: ['Brick'] });
  t.strictSame(await upload({ edition: 'b', album: '', titles: ['Fern'] }), ['Unknown Album/01 Fern.mp3']);
});
