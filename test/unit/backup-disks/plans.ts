// What tidying and converting a backup decide to move and remove.
import t from 'tap';
import * as convert from '../../../peer/backup-disks/convert-plan.ts';
import * as tidy from '../../../peer/backup-disks/tidy-plan.ts';
import type { IndexEntry } from '../../../storage/backup-disk/entry.ts';
import { OLD_TAGS } from '../../../storage/backup-disk/layout.ts';
import { cover, indexOf, keysOf, stored } from '../../fixtures/backups/backup-index.ts';

const DAY_MS = 86_400_000;
const NOW = 100 * DAY_MS;
const deleted = (days: number, state = 'deleted') => ({ state, sinceMs: NOW - days * DAY_MS });
const TAGS_ONLY = { state: 'retagged', path: `${OLD_TAGS}/a` };
const DAMAGED = { fault: 'damaged' };

t.test('a full disk gives up only as many expired songs as it must', async (t) => {
  const old = stored('a1', deleted(30));
  const cases: [string, IndexEntry[], Partial<tidy.Shortage>, string][] = [
    ['deleted 30 days ago', [old], {}, 'a1'],
    ['deleted 29 days ago', [stored('a1', deleted(29))], {}, ''],
    ['held', [stored('a1', deleted(90, 'held'))], {}, ''],
    ['still in the trash', [old], { isInTrash: () => true }, ''],
    ['the only version of a song in the library', [old], { isInLibrary: () => true }, ''],
    ['an earlier version', [old, stored('a2')], { isInLibrary: () => true }, 'a1'],
    ['the oldest is enough', [old, stored('b1', deleted(40))], {}, 'b1'],
    ['one byte more', [old, stored('b1', deleted(40))], { neededBytes: 11 }, 'b1 a1'],
  ];
  const usual = { neededBytes: 10, nowMs: NOW, isInLibrary: () => false, isInTrash: () => false };
  for (const [title, entries, facts, removed] of cases)
    t.equal(keysOf(tidy.expiredSongs(indexOf(...entries), { ...usual, ...facts })), removed, title);
});

t.test('audio goes only if a current file has it', async (t) => {
  const retagged = stored('a1', { state: 'retagged' });
  const cases: [string, IndexEntry[], string][] = [
    ['retagged', [retagged, stored('a2')], 'tags'],
    ['tagged for the first time', [{ ...retagged, bytes: 8 }, stored('a2')], 'nothing'],
    ['a duplicate', [retagged, stored('a1', { key: 'twin' })], 'nothing'],
    ['overwritten', [stored('a1', deleted(1)), stored('a2', { name: 'a1' })], 'tags'],
    ['deleted, and on another album', [stored('a1', deleted(1)), stored('a2')], 'all'],
    ['its successor has another payload', [retagged, stored('a2', { payload: 'b' })], 'all'],
    ['its successor was deleted', [retagged, stored('a2', deleted(1))], 'all'],
    ['only tags are left', [stored('a1', TAGS_ONLY), stored('a2')], 'all'],
  ];
  for (const [title, entries, kept] of cases) {
    const index = indexOf(...entries);
    const [succession] = tidy.successions(index);
    t.equal(succession ? tidy.partToKeep(index, succession) : 'all', kept, title);
  }
  const planned = { entry: retagged, successor: stored('a2') };
  t.equal(tidy.partToKeep(indexOf(retagged), planned), 'all', 'its successor has gone');
  t.equal(tidy.partToKeep(indexOf(stored('a2', DAMAGED), stored('a3')), planned), 'all', 'a3 was not read back');
});

t.test('sidecars and earlier tags stay while a song needs them', async (t) => {
  const index = indexOf(
    stored('a1', { sidecars: ['used'], ...DAMAGED }),
    cover('used', deleted(40)),
    cover('old', deleted(40)),
    cover('twin', { ...deleted(1), content: 'front' }),
    stored('b1', { sidecars: ['front'], ...deleted(1) }),
    cover('front'),
    stored('b2', TAGS_ONLY),
    stored('c1', TAGS_ONLY),
  );
  t.equal(keysOf(tidy.expiredSidecars(index, NOW)), 'old');
  t.equal(keysOf(tidy.duplicateSidecars(index)), 'twin');
  t.equal(keysOf(tidy.sidecarsLeftBy(index, [stored('d1', { sidecars: ['used', 'old'] })])), 'old');
  t.equal(keysOf(tidy.tagsWithoutAudio(index)), 'c1');
  t.strictSame(
    tidy.sidecarStates(index, NOW).map(({ key, state }) => `${key} ${state}`),
    ['used current', 'front deleted'],
  );
});

t.test('a file moves to where its state and name say', async (t) => {
  const cases: [object, string[]][] = [
    [{}, []],
    [deleted(1), ['Deleted/1970-04-11/a1']],
    [{ ...deleted(1), fault: 'edited' }, []],
    [{ state: 'held', path: 'Deleted/1970-01-01/a1' }, ['Music/a1']],
    [TAGS_ONLY, []],
    [{ wantedPath: 'Music/free' }, ['Music/free']],
    [{ wantedPath: 'Music/b1' }, []],
  ];
  for (const [fields, paths] of cases) {
    const index = indexOf(stored('a1', fields), stored('b1'));
    const moves = [...tidy.misplaced(index, NOW), ...tidy.unnumbered(index)];
    t.strictSame(
      moves.map(({ path }) => path),
      paths,
    );
  }
  t.equal(keysOf(tidy.replacedDamage(indexOf(stored('a1', DAMAGED), stored('a2'), stored('b1', DAMAGED)), NOW)), 'a1');
});

t.test('old audio goes once all of its files, or a later version, were read back', async (t) => {
  const cases: [files: string[], hasSuccessor: boolean, isRemoved: boolean][] = [
    [['read'], false, true],
    [['read', 'unread'], false, false],
    [['unread'], true, false],
    [[], false, false],
    [[], true, true],
  ];
  for (const [files, hasSuccessor, isRemoved] of cases)
    t.equal(convert.isConverted({ files, readBack: new Set(['read']), hasSuccessor } as never), isRemoved);
});

t.test('a conversion writes the missing paths, and reads back tags, audio and sidecars', async (t) => {
  const file = stored('a1', { sidecars: ['front'] });
  const cases: [IndexEntry[], unwritten: string, toRead: string | undefined][] = [
    [[], 'a1 again', undefined],
    [[stored('a2')], 'a1 again', undefined],
    [[file, cover('front')], 'again', 'a1 front'],
    [[file, cover('front', DAMAGED)], 'again', undefined],
    [[stored('a1', { name: 'moved' })], '', 'a1'],
    [[stored('a1', TAGS_ONLY)], 'again', undefined],
    [[stored('a1', TAGS_ONLY), stored('a2')], 'again', 'a1 a2'],
  ];
  for (const [entries, unwritten, toRead] of cases) {
    t.equal(keysOf(convert.unplaced(indexOf(...entries), file.file, [file, stored('again')])), unwritten);
    const replacements = convert.replacementsOf(indexOf(...entries), file);
    t.equal(replacements && keysOf(replacements), toRead);
  }
});

t.test("a conversion leaves other people's files, and the covers that are still needed", async (t) => {
  const song = 'a'.repeat(32);
  const front = 'f'.repeat(32);
  const names = [`${song}.label`, `${song}.${front}.uses`, `${front}.companion`, `${song}.new`, 'notes.new'];
  t.strictSame(convert.temporaryFiles(names), [`${song}.new`]);
  t.strictSame(convert.songFiles(names), [`${song}.${front}.uses`, `${song}.label`]);
  const lacking = stored('b1', { sidecars: [''] });
  const cases: [IndexEntry[], unconverted: string[], spare: number][] = [
    [[], [], 1],
    [[cover(front)], [song], 0],
    [[lacking], [], 0],
    [[lacking, cover(front)], [], 1],
  ];
  for (const [entries, unconverted, spare] of cases)
    t.equal(convert.spareCompanions(indexOf(...entries), names, new Set(unconverted as never[])).length, spare);
});
