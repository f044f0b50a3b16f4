// The kept answers about music and books follow the library.
import t from 'tap';
import { musicTestOf } from '../../../../storage/library/music-test.ts';
import { audioNamed, deleted, file, libraryWith, putFiles } from '../../../fixtures/parts/library.ts';

const TALE = audioNamed('Tale');
const tale = (genre: string) => file('Tale', { album: 'Tale', genre: [genre] });

t.test('a song changes between music and a book with its genre, and a deleted book stays one', async (t) => {
  const library = libraryWith([]);
  t.ok(musicTestOf(library)(TALE), 'an unknown song');

  for (const genre of ['Speech', 'Folk', 'Podcast']) {
    putFiles(library, TALE, [tale(genre)]);
    t.equal(musicTestOf(library)(TALE), genre === 'Folk', genre);
  }

  putFiles(library, TALE, [deleted(tale('Podcast'))]);
  t.notOk(musicTestOf(library)(TALE));
});

t.test('the answers are kept when only music is added', async (t) => {
  const library = libraryWith([tale('Audiobook')]);
  const isMusic = musicTestOf(library);
  t.notOk(isMusic(TALE));

  putFiles(library, audioNamed('Rush'), [file('Rush')]);
  t.equal(musicTestOf(library), isMusic);
});
