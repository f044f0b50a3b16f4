// Works as headings in an album.
import t from 'tap';
import { movementTitle } from '../../../lib/music/movements.ts';
import { splitTitle, worksOf } from '../../../lib/music/works.ts';

const track = (title: string, ...works: string[]) => ({ title, works });

t.test('neighbours are grouped by the work that they share, and a lone movement names its work', async (t) => {
  const suite = [track('Air', 'Suite: Air', 'Suite'), track('Gigue', 'Suite: Gigue', 'Suite')];
  const largo = { ...track('Largo', 'Concerto'), movements: [{ name: 'Largo' }] };
  t.strictSame(worksOf([...suite, track('Applause'), largo]), ['Suite', 'Suite', '', 'Concerto']);
});

t.test('pop songs and their remixes get no headings', async (t) => {
  t.strictSame(worksOf([track('Stay', 'Stay'), track('Stay (Dub)', 'Stay'), track('Go!', 'Go')]), ['', '', '']);
});

t.test('a title that was made from the PART tag names its work', async (t) => {
  const part = (name: string) => ({ title: `Symphony No. 4: ${name}`, movements: [{ name }] });
  t.strictSame(worksOf([part('3. Menuetto'), part('4. Finale')]), ['Symphony No. 4', 'Symphony No. 4']);
});

t.test('a row leaves out what its heading says, and nothing else', async (t) => {
  const rows = (work: string, ...titles: string[]): string[] => {
    const tracks = titles.map((title) => ({ title, movements: [{ name: 'Largo' }] }));
    return tracks.map((one) => movementTitle(one, { work, tracks }));
  };
  const FIFTH = 'Symphony No. 5 in C minor, Op. 67';
  t.strictSame(rows(FIFTH, `${FIFTH}: I. Allegro - Presto`, `Marsh: ${FIFTH.toUpperCase()} - II. Andante`), [
    'I. Allegro - Presto',
    'II. Andante',
  ]);
  t.strictSame(rows(FIFTH, 'Symphony 5: I. Allegro', 'Symphony 5: II. Andante'), ['I. Allegro', 'II. Andante']);
  t.strictSame(rows('Suite', 'Suite, Air', 'Suite 2. Gigue', 'Suite'), ['Air', '2. Gigue', 'Largo']);
  t.strictSame(rows('Requiem', 'Requiem aeternam - Kyrie', 'Sanctus'), ['Requiem aeternam - Kyrie', 'Sanctus']);
  t.strictSame(rows('Ida', 'Act 1: Dawn', 'Act 1: Dusk'), ['Act 1: Dawn', 'Act 1: Dusk']);
  t.strictSame(rows('', 'Intro: One'), ['Intro: One']);
});

t.test('without a heading, a title is divided into its work and its movement', async (t) => {
  t.strictSame(splitTitle(track('Ida: Act 1: Dawn', 'Ida')), ['Ida: ', 'Act 1: Dawn']);
  t.strictSame(splitTitle({ title: 'Suite: Air', movements: [{ name: 'Air' }] }), ['Suite: ', 'Air']);
  t.strictSame(splitTitle(track('Marsh: Octet: IV. Finale: Presto')), ['Marsh: Octet: ', 'IV. Finale: Presto']);
  t.strictSame(splitTitle(track('Octet - II. Andante')), ['Octet - ', 'II. Andante']);

  for (const title of ['Stay', 'Stay - Remastered', 'Intro: I Stay', 'II. Andante'])
    t.strictSame(splitTitle(track(title, 'Stay')), ['', title]);
});
