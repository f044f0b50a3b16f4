// The tree of shown folders, over registers in memory.
import t, { type Test } from 'tap';
import { inTurns } from '../../../lib/async/in-turns.ts';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { BOOKS, libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { descriptionKey, encodeHolding, type FileDescription } from '../../../lib/music/song.ts';
import {
  LIBRARY_FILES,
  LIBRARY_FILES_KEY,
  SHOWN_FOLDER,
  SHOWN_FOLDER_KEY,
} from '../../../lib/protocol/folder-registers.ts';
import { FORGET_VALUE, forgetKey } from '../../../lib/protocol/forget.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { FolderTree } from '../../../peer/library/folders/folder-tree.ts';
import { musicOutside } from '../../../peer/library/folders/music-outside.ts';
import { findByFileName, findFolders } from '../../../peer/library/folders/name-search.ts';
import type { LibraryScope } from '../../../peer/library/libraries.ts';
import type { Replica, ReplicaListener } from '../../../peer/replication/replica.ts';
import { Catalog } from '../../../storage/library/catalog.ts';
import { artistIdOf, NO_ARTIST } from '../../../storage/library/names.ts';
import { registerRow } from '../../../storage/operation-rows.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import { file } from '../../fixtures/parts/library.ts';

const DESK = contentId<PeerId>('desk');
const LAPTOP = contentId<PeerId>('laptop');

type Files = Readonly<Record<string, FileDescription>>;

function house(t: Test) {
  const rows = new Map<string, Operation>();
  const seen = { reads: 0, changes: 0, whileReading: (): void => undefined };
  const store = {
    held: async (ids: readonly Operation[]) => ids.map((each) => rows.get(registerRow(each))),
    async *registers(prefix: string) {
      const found = [...rows.keys()].filter((row) => row.startsWith(prefix)).sort();
      const operations = found.map((row) => rows.get(row));
      if (prefix === SHOWN_FOLDER_KEY.prefix({}) && ++seen.reads === 1) seen.whileReading();
      yield operations;
    },
  } as unknown as OperationStore;
  const catalog = new Catalog({ store, self: DESK, onError: (error) => t.error(error) });
  catalog.load();
  t.teardown(() => catalog.close());

  let listener: ReplicaListener;
  const replica = { listen: (each: ReplicaListener) => (listener = each) } as unknown as Replica;
  const tree = new FolderTree({ store, replica, catalog, onChange: () => (seen.changes += 1) });

  function write(origin: PeerId, key: string, value: Operation['value']): void {
    const after = { origin, key, value, lamport: rows.size + 1 } as Operation;
    const before = rows.get(registerRow(after));
    rows.set(registerRow(after), after);
    catalog.refresh([after]);
    if (key.startsWith(listener.prefix ?? '')) listener.changed([{ before, after }], [after]);
  }
  const partsOf = (path: string) => ({ directory: contentId(path).slice(0, 16), piece: '0' });
  const hold = (origin: PeerId, ...files: FileDescription[]): void =>
    files.forEach((each) => write(origin, descriptionKey(each), encodeHolding(each)));
  function name(origin: PeerId, path: string, files: Files, library?: number): void {
    const named = Object.entries(files).map(([name, { song, file }]) => ({ name, song, file }));
    const value = SHOWN_FOLDER.encode({ path: path.split('/').filter(Boolean), files: named, library });
    write(origin, SHOWN_FOLDER_KEY.of(partsOf(path)), value);
  }

  return {
    tree,
    seen,
    write,
    hold,
    name,
    show(origin: PeerId, path: string, files: Files, library?: number): void {
      hold(origin, ...Object.values(files));
      name(origin, path, files, library);
    },
    hide: (origin: PeerId, path: string): void => write(origin, SHOWN_FOLDER_KEY.of(partsOf(path)), null),
    mark: (name: string, ...files: FileDescription[]): void =>
      write(DESK, LIBRARY_FILES_KEY.of(partsOf(name)), LIBRARY_FILES.encode({ name, files })),
    /** A line for each listed folder, with its number of songs and its own titles. */
    async lines(scope?: LibraryScope): Promise<string[]> {
      const view = await tree.view(scope);
      const listed = view.top.withAllBelow().filter(({ id }) => view.find(id));
      return listed.map((folder) => {
        const titles = view.tracksAt(view.rowsIn(folder)).map(({ title }) => title);
        return [`/${folder.path.map(({ name }) => name).join('/')}`, view.totalOf(folder), ...titles].join(' ');
      });
    },
  };
}

t.test('folders with one path are one, and names are in their natural order', async (t) => {
  const { show, name, lines, tree } = house(t);
  const shared = file('Shared', { track: 3 });
  show(DESK, 'Café/10', { '10 a.mp3': file('Ten', { track: 1 }), '2 b.mp3': file('Two', { track: 2 }), z: shared });
  show(LAPTOP, 'Cafe\u0301/10', { 'z.mp3': shared, '3.mp3': file('Three', { album: 'Sedge' }) });
  show(LAPTOP, 'Café/9', { 'a.mp3': shared });
  show(DESK, '', { 'top.mp3': file('Top', { album: '' }) });
  name(DESK, 'Unknown', { 'x.mp3': file('Unlisted') });

  t.strictSame(await lines(), ['/ 6 Top', '/Café 5', '/Café/9 1 Shared', '/Café/10 4 Two Three Ten Shared']);
  const view = await tree.view();
  const all = view.tracksAt(view.rowsBelow(view.top)).map(({ title }) => title);
  t.strictSame(all, ['Top', 'Shared', 'Two', 'Three', 'Ten'], 'a song in two folders is played once');

  const paths = await tree.pathsOf([shared.song]);
  t.strictSame(
    paths.map(({ computer, file, path }) => [path.join('/'), computer, file]).sort(),
    [
      ['Café/10/z', DESK, shared.file],
      ['Café/10/z.mp3', LAPTOP, shared.file],
      ['Café/9/a.mp3', LAPTOP, shared.file],
    ].sort(),
  );
});

t.test('a file leads to the track on its own album, and an image to its tracks', async (t) => {
  const { show, hold, lines } = house(t);
  const hit = { title: 'Hit on Best', album: 'Best', year: 2000 };
  show(DESK, 'Album', { a: file('audio', { title: 'Hit', year: 1990 }) });
  show(DESK, 'Best', { a: file('audio', hit) });
  show(DESK, 'Best again', { a: file('audio', { ...hit, comment: 'copy' }) });

  const image = file('image', { album: 'Live', durationMs: 360_000 });
  const tracks = ['Zed', 'Alpha', 'Mid'].map((title, i) => ({
    ...image,
    tags: { ...image.tags, title, track: i + 1 },
    excerpt: { index: i + 1, startFrames: 9_000 * i, endFrames: i < 2 ? 9_000 * (i + 1) : null },
  }));
  hold(DESK, ...tracks);
  show(DESK, 'Live', { 'image.mp3': image });

  t.strictSame(await lines(), [
    '/ 6',
    '/Album 1 Hit',
    '/Best 1 Hit on Best',
    '/Best again 1 Hit on Best',
    '/Live 3 Zed Alpha Mid',
  ]);
});

t.test('the tree is built on demand, and then follows the registers and the library', async (t) => {
  const { show, name, hold, hide, write, lines, seen, tree } = house(t);
  const one = file('One');
  const two = file('Two', { track: 2 });
  show(DESK, 'Gone', { a: one });
  t.match(seen, { reads: 0, changes: 1 });

  seen.whileReading = () => {
    hide(DESK, 'Gone');
    name(DESK, 'Old/Deep', { a: one });
  };
  t.strictSame(await lines(), ['/ 1', '/Old 1', '/Old/Deep 1 One'], 'a change during the first read');

  const { digest } = await tree.view();
  hide(DESK, 'Old/Deep');
  name(DESK, 'Old/Deeper', { a: one });
  name(LAPTOP, 'New', { b: two });
  t.strictSame(await lines(), ['/ 1', '/Old 1', '/Old/Deeper 1 One'], 'a rename');
  t.not((await tree.view()).digest, digest);

  hold(LAPTOP, two);
  t.strictSame((await lines()).slice(0, 2), ['/ 2', '/New 1 Two'], 'a song that arrives after its name');

  const better = file('One as FLAC', { title: 'One', codec: 'flac', bitrate: 900_000 });
  hold(DESK, better);
  t.equal((await lines()).at(-1), '/Old/Deeper 1 One', 'a better encoding takes over the track');
  t.equal(seen.reads, 1);

  write(DESK, forgetKey(LAPTOP), FORGET_VALUE);
  hold(DESK, two);
  write(DESK, SHOWN_FOLDER_KEY.of({ directory: '0'.repeat(16), piece: '1' }), Uint8Array.of(0xff));
  t.strictSame(
    await lines(),
    ['/ 1', '/Old 1', '/Old/Deeper 1 One'],
    'forgotten computers and damage count for nothing',
  );

  hide(DESK, 'Old/Deeper');
  t.strictSame(await lines(), ['/ 0']);
  t.ok(await tree.isEmpty());
});

t.test('a view of some libraries lists only the folders that lead to their songs', async (t) => {
  const { show, hold, mark, lines, tree } = house(t);
  const kids = { ids: [libraryIdOf('Kids')] };
  const duck = file('Duck', { album: 'Pond' });
  show(DESK, 'Mixed', { a: duck }, kids.ids[0]);
  show(LAPTOP, 'Mixed', { b: file('Blues') });
  show(DESK, 'Jazz', { a: file('Swing', { track: 2 }) });
  hold(LAPTOP, file('Far', { artist: 'Kit', album: 'Sea' }), file('Loose', { artist: '', album: '' }));
  t.strictSame(await lines(kids), ['/ 0']);

  mark('Kids', duck);
  t.strictSame(await lines(kids), ['/ 1', '/Mixed 1 Duck']);
  t.strictSame(await lines({ ids: [MUSIC] }), ['/ 2', '/Jazz 1 Swing', '/Mixed 1 Blues']);
  const listed = async (scope?: LibraryScope): Promise<boolean[]> => {
    const outside = musicOutside(await tree.view(scope));
    return [artistIdOf('Kit'), NO_ARTIST, artistIdOf(duck.tags.artist)].map((id) => outside.isListed(id));
  };
  t.strictSame(await listed(), [true, true, false]);
  t.strictSame(await listed(kids), [false, false, false]);
});

t.test("a copy of a library's song doesn't bring its own folder or file name into that library", async (t) => {
  const { show, mark, lines, tree } = house(t);
  const kids = libraryIdOf('Kids');
  const duck = file('Duck', { album: 'Pond' });
  show(DESK, 'Children', { a: duck }, kids);
  show(DESK, 'Party', { secret: duck });
  mark('Kids', duck);

  for (const ids of [[kids], [kids, BOOKS]]) t.strictSame(await lines({ ids }), ['/ 1', '/Children 1 Duck']);
  t.strictSame(await lines({ ids: [kids, MUSIC] }), ['/ 2', '/Children 1 Duck', '/Party 1 Duck']);
  const query = { words: 'secret', limit: 9, isFoundAlready: () => false };
  t.strictSame(await findByFileName(await tree.view({ ids: [kids] }), query), []);
});

t.test('a search finds folders, and songs by the words that only their files have', async (t) => {
  const { show, mark, tree } = house(t);
  const scarlet = file('Scarlet');
  show(DESK, 'Bootlegs/1977', { '01 gd77-05-08 Matrix.mp3': scarlet, '02 Fire.mp3': file('Fire', { track: 2 }) });
  show(DESK, 'A 1977 Über', { 'matrix.mp3': file('Other', { artist: 'Kit', album: 'Sea' }) });

  const folders = async (words: string, scope?: LibraryScope): Promise<string[]> =>
    (await inTurns(findFolders(await tree.view(scope), words))).map(({ name }) => name);
  async function songs(words: string, scope?: LibraryScope, limit = 9): Promise<string[]> {
    const view = await tree.view(scope);
    const rows = await findByFileName(view, { words, limit, isFoundAlready: () => false });
    return view.tracksAt(rows).map(({ title }) => title);
  }

  t.strictSame(await folders('1977'), ['1977', 'A 1977 Über']);
  t.strictSame(await folders('boot'), ['Bootlegs']);
  t.strictSame(await folders('bootlegs 19'), ['1977']);
  t.strictSame(await folders('ueber'), ['A 1977 Über']);
  t.strictSame(await songs('matr'), ['Other', 'Scarlet']);
  t.strictSame(await songs('matr', undefined, 1), ['Other']);
  t.strictSame(await songs('marsh gd77-05'), ['Scarlet'], 'together with tags');
  for (const words of ['fire', 'mp3', '02', 'matrix fire']) t.strictSame(await songs(words), [], words);

  show(DESK, 'Bootlegs/1977', { 'soundboard.mp3': scarlet });
  t.strictSame([await songs('sound'), await songs('gd77')], [['Scarlet'], []], 'after a rename');

  mark('Kids', scarlet);
  t.strictSame([await songs('sound', { ids: [MUSIC] }), await folders('boot', { ids: [MUSIC] })], [[], []]);
});

t.test("a folder that holds a whole album or disc has the album's order, and others that of their names", async (t) => {
  const { show, hold, lines } = house(t);
  const on = (album: string, title: string, track: number, disc = 0) => file(title, { album, track, disc });
  const voyage = ['Overture', 'Dawn', 'Storm', 'Finale'].map(
    (title, i) => [title, on('Voyage', title, i + 1)] as const,
  );
  show(DESK, 'Voyage', Object.fromEntries(voyage.map(([title, song]) => [`Ada Reed - ${title}.flac`, song])));
  show(DESK, 'One Day', {
    '01 Wake.flac': on('One Day', 'Wake', 1, 1),
    '02 Bread.flac': on('One Day', 'Bread', 2, 1),
    '01 Dusk.flac': on('One Day', 'Dusk', 1, 2),
    '02 Sleep.flac': on('One Day', 'Sleep', 2, 2),
  });
  show(DESK, 'CD 1', { 'b.flac': on('Double', 'First', 1, 1), 'a.flac': on('Double', 'Second', 2, 1) });
  hold(DESK, on('Double', 'Third', 1, 2));
  show(DESK, 'Part', { a: voyage[2]![1], b: voyage[0]![1] });
  show(DESK, 'Mixed', { ...Object.fromEntries(voyage), Extra: on('Single', 'Extra', 1) });

  t.strictSame((await lines()).slice(1), [
    '/CD 1 2 First Second',
    '/Mixed 5 Dawn Extra Finale Overture Storm',
    '/One Day 4 Wake Bread Dusk Sleep',
    '/Part 2 Storm Overture',
    '/Voyage 4 Overture Dawn Storm Finale',
  ]);

  hold(LAPTOP, on('Voyage', 'Encore', 5));
  t.equal((await lines()).at(-1), '/Voyage 4 Dawn Finale Overture Storm', 'the album has a song elsewhere now');
});
