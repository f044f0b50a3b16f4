// The paths of uploaded files, and moving the files there.
import { symlinkSync } from 'node:fs';
import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import t from 'tap';
import type { Examined } from '../../../peer/features/uploads/examine.ts';
import { layOut } from '../../../peer/features/uploads/layout.ts';
import { stagedPaths } from '../../../peer/features/uploads/names.ts';
import type { Result } from '../../../peer/features/uploads/records.ts';
import { carryOut } from '../../../peer/features/uploads/store.ts';
import { describeFile } from '../../fixtures/description.ts';
import '../../fixtures/effort.ts';

const AWKWARD = ['..', '.', '/', '\\', 'C:', 'CON', 'nul', 'com1', ' ', '\0', '*', 'a', 'A', 'é', 'e\u0301', '.mp3'];
const part = fc.oneof(fc.constantFrom(...AWKWARD, 'x'.repeat(49), '🎵'.repeat(99)), fc.string({ unit: 'binary' }));
const text = fc.array(part, { maxLength: 4 }).map((parts) => parts.join(''));

const song = (path: string, tags: Parameters<typeof describeFile>[0]): Examined => ({
  path,
  staged: path,
  kind: 'song',
  audio: { description: describeFile({ albumArtist: '', track: 1, disc: 0, title: 'T', ...tags }), tracks: [] },
});

const pathsOf = async (root: string, files: readonly Examined[]): Promise<string[]> =>
  [...(await layOut(root, files, new Set())).values()].map(({ path }) => path);

function assertValid(paths: readonly string[], depth: number): void {
  assert.equal(new Set(paths.map((path) => path.normalize().toLowerCase())).size, paths.length);
  for (const path of paths) {
    assert(path.split('/').length === depth && path.length < 200, path);
    for (const name of path.split('/'))
      assert.doesNotMatch(name, /^$|^\.|[. ]$|[<>:"\\|?*\p{Cc}\p{Cs}]|^(con|prn|aux|nul|com\d|lpt\d) *(\.|$)/iu);
  }
}

t.test('any tags and entry names give distinct paths that stay in the inbox and are valid on Windows', async (t) => {
  const root = t.testdir();
  const file = fc.record({ path: text, artist: text, album: text, title: text, track: fc.nat(1) });
  const property = fc.property(fc.array(file, { maxLength: 4 }), async (some) => {
    const files = [...some, ...some.map((one) => ({ ...one, title: one.title.toUpperCase() }))];
    const staged = stagedPaths(files.map(({ path }) => path));
    assertValid(staged, 2);
    const songs = files.map(({ path, ...tags }, i) => ({ ...song(path, tags), staged: join(root, staged[i] ?? '') }));
    const paths = await pathsOf(root, songs);
    assert.equal(paths.length, files.length);
    assertValid(paths, 3);
  });
  await t.resolves(fc.assert(property));
});

t.test('paths avoid existing files, links and ignored folders, and tell discs and compilations apart', async (t) => {
  const root = t.testdir({ abba: { gold: { '01 t.MP3': 'old' } } });
  symlinkSync(join(root, 'abba'), join(root, 'Linked'), 'junction');
  const paths = await pathsOf(root, [
    song('a.mp3', { artist: 'ABBA', album: 'Gold' }),
    song('b.mp3', { artist: 'ABBA', album: 'Gold', disc: 2 }),
    song('c.mp3', { artist: 'Linked', album: 'trashbox' }),
    song('d.mp3', { artist: 'One', album: 'Hits' }),
    song('e.mp3', { artist: 'Two', album: 'Hits', track: 2 }),
  ]);
  t.strictSame(paths, [
    'abba/gold/01 T (2).mp3',
    'abba/gold/2-01 T.mp3',
    'Linked (2)/trashbox (2)/01 T.mp3',
    'Various Artists/Hits/01 T.mp3',
    'Various Artists/Hits/02 T.mp3',
  ]);
});

t.test('moves are undone if one would overwrite a file, and can be repeated after a kill', async (t) => {
  const folder = t.testdir({ one: '1', two: '2', inbox: { Old: { taken: 'mine' } } });
  const root = join(folder, 'inbox');
  const move = (name: string, storedAs: string) =>
    ({ staged: join(folder, name), json: { outcome: 'added', storedAs } }) as Result;
  await t.rejects(carryOut(root, [move('one', 'New/one'), move('two', 'Old/taken')]), { code: 'EXISTS' });
  t.strictSame([await readdir(root), await readFile(join(root, 'Old/taken'), 'utf8')], [['Old'], 'mine']);
  await carryOut(root, [move('one', 'New/one')]);
  await carryOut(root, [move('one', 'New/one'), move('two', 'New/two')]);
  t.strictSame(await readdir(join(root, 'New')), ['one', 'two']);
});
