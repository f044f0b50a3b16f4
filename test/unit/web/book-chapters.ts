// The rows of a book's page.
import t from 'tap';
import { webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage('state/library/book-chapters.ts', 'pages/library/chapters.ts');

const file = (id: string, genre = 'Audiobook', title = `File ${id}`) => ({
  id,
  title,
  genre: [genre],
  durationMs: 30_000,
});
const inside = (id: string, ...titles: string[]) => ({
  id,
  chapters: titles.map((title, i) => ({ startMs: i * 10_000, title })),
});

t.test('the chapters of a book', async (t) => {
  const web = await openPage(t, () => new Response(null, { status: 503 }));
  const titlesOf = (tracks: object[], ...marks: object[]): string[] =>
    web
      .bookChaptersOf(tracks, marks)
      .files.flat()
      .map(({ title }: { title: string }) => title);
  const tracks = [file('a'), file('b'), file('c')];

  await t.test('are those of all its files, and name their part if titles repeat', async (t) => {
    t.same(titlesOf(tracks, inside('a', 'Thaw', 'Flood'), inside('c', 'Frost', 'Frost')), [
      'Thaw',
      'Flood',
      'File b',
      'Frost',
      'Frost',
    ]);
    t.same(titlesOf(tracks, inside('a', '', 'Flood'), inside('c', '1', 'Snow')), [
      'Part 1 · Chapter 1',
      'Part 1 · Flood',
      'File b',
      'Part 3 · Chapter 1',
      'Part 3 · Snow',
    ]);
    t.same(titlesOf([file('a', 'Podcast', 'News'), file('b', 'Podcast', 'News')]), ['News', 'News']);
  });

  await t.test('are finished with their file, or if they come before its place', async (t) => {
    const { files } = web.bookChaptersOf(
      tracks,
      tracks.map(({ id }) => inside(id, 'x', 'y', 'z')),
    );
    const parts = [
      { heardMs: 0, isFinished: true },
      { heardMs: 14_000, isFinished: false },
      { heardMs: 0, isFinished: false },
    ];
    const rows: { number: number; isFinished: boolean; isCurrent: boolean }[] = web.withProgress(files, {
      at: 1,
      parts,
    });
    t.same(
      rows.filter(({ isFinished }) => isFinished).map(({ number }) => number),
      [1, 2, 3, 4],
    );
    t.match(
      rows.filter(({ isCurrent }) => isCurrent),
      { length: 1, 0: { number: 5, heardMs: 4_000, durationMs: 10_000 } },
    );
  });
});
