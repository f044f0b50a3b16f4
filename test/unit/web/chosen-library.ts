// The web app names the chosen library in every request that lists music.
import t from 'tap';
import { routes } from '../../../lib/api/index.ts';
import type { RouteName } from '../../../lib/api/request.ts';
import { BOOKS } from '../../../lib/music/libraries.ts';
import { webModule } from '../../fixtures/parts/web-module.ts';

const { chosenLibrary, EVERY_LIBRARY, inLibrary, prepareInLibrary } = await webModule('api/chosen-library.ts');

const KIDS = { id: 77, name: 'Kids', kind: 'named', songs: 4 } as const;

t.test('every route that can follow a library gets the chosen one, except for folders', async (t) => {
  chosenLibrary.value = KIDS;
  const names = Object.keys(routes) as RouteName[];
  t.strictSame(
    names.filter((name) => prepareInLibrary(name).path.endsWith('?library=77')),
    names.filter((name) => routes[name].scope === 'chosen' && !name.startsWith('GET /api/tree')),
  );
  t.equal(prepareInLibrary('GET /api/albums', { query: EVERY_LIBRARY }).path, '/api/albums');
});

t.test('books come from the chosen library if it has any, and otherwise from Books', async (t) => {
  chosenLibrary.value = KIDS;
  t.equal(inLibrary({ books: 'only' }).library, BOOKS);
  chosenLibrary.value = { ...KIDS, hasBooks: true };
  t.equal(inLibrary({ books: 'only' }).library, KIDS.id);
});
