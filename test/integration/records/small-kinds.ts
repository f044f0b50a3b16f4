// Late likes, lookups, the wishlist and chosen covers are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t, { type Test } from 'tap';
import { encode } from '../../../lib/codec.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import { piecesOf, readChosenCover } from '../../../peer/user-data/base/chosen-cover.ts';
import { BACKUPS, KINDS } from '../../../peer/user-data/kinds.ts';
import { encodeLateLike } from '../../../peer/user-data/late-likes.ts';
import { any, compare, compareLines, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { variationsOfKey, variationsOfValue } from '../../fixtures/records/variations.ts';

type Name = 'lateLikes' | 'lookup' | 'wishlist';

const ID = 'c'.repeat(32);
const ALBUM = `al-${ID}`;
const COVER = { entity: 'release-group', mbid: 'a-b_c', cover: ID };
const tags = fc.record({ artist: any.text, title: any.text, album: any.text, durationMs: any.count });

/** Compares the data that a kind shows for one register, and for the variations of its key and value. */
async function compareRegister(t: Test, name: Name, key: string, elements: unknown[]): Promise<void> {
  const value = encode(elements);
  const operations = [
    ...Array.from(variationsOfKey(key), (other) => ({ key: other, value })),
    ...Array.from(variationsOfValue(value), (other) => ({ key, value: other })),
  ];
  const shownBy = (kind: Untyped) => (operation: Untyped) => {
    const [first = ''] = key.split('/');
    const parts = kind.registers[first].parts(operation.key);
    const data = kind.empty();
    // An older value shows whether an unreadable one is skipped.
    const winners = [
      { ...operation, origin: ID, lamport: 2 },
      { ...operation, value, origin: 'd'.repeat(32), lamport: 1 },
    ];
    if (parts) kind.registers[first].put(data, parts, winners);
    return { parts, data };
  };
  const before = (await earlier('peer/user-data/kinds.ts')).KINDS[name];
  compare(t, `shows the same for ${key}`, operations, { before: shownBy(before), now: shownBy(KINDS[name]) });
}

/** Compares the changes that one command of a kind writes, apart from the random ids in their keys. */
async function compareCommand(t: Test, name: Name, command: (actions: Untyped) => unknown): Promise<void> {
  const writtenBy = async (kind: Untyped): Promise<unknown[]> => {
    const written: Untyped[] = [];
    const writer = {
      write: (changes: unknown[]) => written.push(...changes),
      inTurn: (_: string, run: () => unknown) => run(),
      introduce: () => [],
      settled: () => undefined,
    };
    const result = await command(kind.actions(writer, kind.empty));
    return [result, written.map(({ key, value }) => [key.replace(/\/[0-9a-f]{16}$/, '/random'), value])];
  };
  const before = (await earlier('peer/user-data/kinds.ts')).KINDS[name];
  t.strictSame(await writtenBy(KINDS[name]), await writtenBy(before), 'writes the same changes');
}

async function compareLinesOf(t: Test, name: Name, type: string, lines: fc.Arbitrary<object>): Promise<void> {
  const before = (await earlier('peer/user-data/kinds.ts')).BACKUPS[name].parsers[type];
  compareLines(t, lines, { before, now: (BACKUPS[name].parsers as Untyped)[type] });
}

t.test('a late like keeps its key, its value and its backup line', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/late-likes.ts');
  const odd = { song: { artist: 'x'.repeat(5_000), title: '\ud800', album: '', durationMs: 1.5 }, at: -1 };
  const likes = [...samplesOf(fc.record({ song: tags, at: any.count })), odd];
  compare(t, 'writes the same bytes', likes, { before: before.encodeLateLike, now: encodeLateLike });
  await compareCommand(t, 'lateLikes', (actions) => likes.map(({ song }) => actions.slotOf('a/b', song)));
  await compareRegister(t, 'lateLikes', `late-like/anna/${ID}`, [1_000, 'Ida Marsh', 'Slack Water', 'Reeds', 200]);
  await compareLinesOf(t, 'lateLikes', 'lateLike', fc.record({ profile: any.profile, tags, atMs: any.count }));
});

t.test('lookups keep their keys, their values and their backup lines', needsHistory, async (t) => {
  await compareRegister(t, 'lookup', 'lookup/on', [true]);
  await compareRegister(t, 'lookup', `found-cover/${ALBUM}`, Object.values(COVER));
  await compareRegister(t, 'lookup', `wrong-cover/${ID.slice(16)}`, [ALBUM]);
  await compareRegister(t, 'lookup', `wrong-lyrics/${ID.slice(16)}`, [ID]);
  await compareCommand(t, 'lookup', async (actions) => {
    for (const isOn of [true, false]) await actions.setOn(isOn);
    for (const found of [COVER, null]) await actions.setFoundCover(ALBUM, found);
    await actions.rejectCover(ALBUM);
    await actions.rejectLyrics(ID);
  });
  const entity = fc.constantFrom('release', 'release-group');
  await compareLinesOf(t, 'lookup', 'foundCover', fc.record({ album: any.id, entity, mbid: any.id, cover: any.id }));
  await compareLinesOf(t, 'lookup', 'wrongCover', fc.record({ album: any.id }));
  await compareLinesOf(t, 'lookup', 'wrongLyrics', fc.record({ song: any.id }));
});

t.test('a dismissed row keeps its key, its value and its backup line', needsHistory, async (t) => {
  await compareRegister(t, 'wishlist', `dismissed/anna/${ID.slice(16)}`, [ID]);
  await compareCommand(t, 'wishlist', (actions) => actions.setDismissed({ profile: 'a/b' }, new Set([ID]), true));
  await compareLinesOf(t, 'wishlist', 'dismissed', fc.record({ profile: any.profile, id: any.id }));
});

t.test('a chosen cover keeps its pieces', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/base/chosen-cover.ts');
  const pictures = [1, VALUE_BYTES_MAX - 8, VALUE_BYTES_MAX, 11 * VALUE_BYTES_MAX].map((bytes) =>
    Buffer.alloc(bytes, 7),
  );
  compare(t, 'writes the same pieces', pictures, { before: before.piecesOf, now: piecesOf });

  const { cover, changes } = piecesOf(Buffer.from('picture'));
  const readAllBy = (read: typeof readChosenCover): Promise<unknown[]> =>
    Promise.all(
      Array.from(variationsOfValue(changes[0]?.value as Uint8Array), (value) => {
        const writer: Untyped = {
          registers: (prefix: string) => [prefix === `picture/${cover}/` ? [{ ...changes[0], value }] : []],
        };
        return read(writer, cover).catch((error: { code?: string }) => error.code);
      }),
    );
  t.strictSame(await readAllBy(readChosenCover), await readAllBy(before.readChosenCover), 'reads the same pictures');
});
