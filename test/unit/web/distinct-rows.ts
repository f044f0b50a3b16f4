// Rows of Split or merge that would look the same.
import t from 'tap';
import { webModule } from '../../fixtures/parts/web-module.ts';

const { distinctDetails } = await webModule('widgets/song-details/distinct-rows.ts');

const detailsOf = (...rows: (readonly [detail: string, ...facts: string[]])[]): string[] =>
  distinctDetails(
    rows.map(([detail, ...facts]) => ({ name: 'Allegro', detail, facts })),
    (number: number) => `Version ${number}`,
  );

t.test('a row gets only the facts that tell it from its lookalikes', async (t) => {
  t.strictSame(
    detailsOf(['FLAC', 'Ida', '1990', 'attic'], ['MP3', 'Ida', '1990', 'attic'], ['MP3', 'Ida', '2001', 'hall']),
    ['FLAC', 'MP3 · 1990', 'MP3 · 2001'],
  );
});

t.test('rows that agree in every fact are numbered', async (t) => {
  t.strictSame(detailsOf(['MP3', ''], ['MP3', 'Ida'], ['MP3', '']), [
    'MP3 · Version 1',
    'MP3 · Ida',
    'MP3 · Version 2',
  ]);
});
