// Playlists are stored and read as they were before their records were declared.
import fc from 'fast-check';
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import { idToBytes } from '../../../lib/ids.ts';
import { FOLLOWED_SOURCES_MAX, SMART_RULES_BYTES_MAX } from '../../../lib/limits.ts';
import * as follow from '../../../peer/user-data/playlists/follow-records.ts';
import { placementBackup, placements } from '../../../peer/user-data/playlists/placements.ts';
import { mergePlaylist, playlistBackup } from '../../../peer/user-data/playlists/playlist-backup.ts';
import { detailChanges } from '../../../peer/user-data/playlists/playlist-details.ts';
import * as records from '../../../peer/user-data/playlists/playlist-records.ts';
import { playlists } from '../../../peer/user-data/playlists/playlist.ts';
import { any, compare, compareLines, compareValues, samplesOf } from '../../fixtures/records/compare.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { variationsOfKey, variationsOfValue } from '../../fixtures/records/variations.ts';

const { ITEM, PLAYLIST } = records;
const earlierModule = (name: string) => earlier(`peer/user-data/playlists/${name}.ts`);

const ID: Untyped = 'ab'.repeat(16);
const OTHER_ID: Untyped = 'cd'.repeat(16);
const ITEM_ID: Untyped = 'ef'.repeat(8);
const RULES = { all: [] };
const CALLED = { artist: 'Ida', title: 'Pier', album: '', durationMs: 7 };
const PLAYLIST_VALUE = ['anna', 'Walk', 3, 4, RULES];
const ITEM_VALUE = [idToBytes(ID), 'a0', 5, Object.values(CALLED), 'anna', idToBytes(OTHER_ID), 'a0', 'a0'];

const position = fc.constantFrom('a0', 'a1V', 'Zz');
const tags = fc.record({ artist: any.text, title: any.text, album: any.text, durationMs: any.count });
const source = fc.record({ reader: any.id, name: any.id, place: fc.option(any.id), content: any.id });

const destination = {
  credit: (by: unknown) => (by === 'anna' ? 'anna-2' : null),
  playlistOwner: () => 'ben',
  arrivingPlaylist: () => OTHER_ID,
};

/** Everything that a kind makes of one operation. */
function reading(kind: Untyped, { key, value }: { key: string; value: Uint8Array }) {
  const register = kind.registers[key.split('/')[0]!];
  const parts = register.parts(key);
  const operation = { key, value, origin: ID, lamport: 1 };
  const data = kind.empty();
  if (parts) register.put(data, parts, [operation]);
  // A privacy choice has another shape in memory now, so its effect is compared.
  const visibility = data.visibility && kind.actions({}, () => data).visibilityOf(ID);
  return { parts, data: { ...data, visibility }, moved: register.move(operation, destination, data) };
}

t.test('every register reads and moves the same keys and values', needsHistory, async (t) => {
  const kindsBefore = { ...(await earlierModule('playlist')), ...(await earlierModule('placements')) };
  const samples: [string, unknown][] = [
    [`playlist/${ID}`, PLAYLIST_VALUE],
    [`item/${ID}/${ITEM_ID}`, ITEM_VALUE],
    [`gone/${ID}`, true],
    [`gone/${ID}/${ITEM_ID}`, false],
    [`gone/${ID}/playlist`, PLAYLIST_VALUE],
    [`gone/${ID}/when`, [5, 'anna']],
    [`visibility/${ID}`, ['visible', 'restored']],
    [`comment/${ID}`, ['For walks']],
    [`cover/${ID}`, [OTHER_ID]],
    [`follow/${ID}`, [true, 2]],
    [`follow/${ID}/${OTHER_ID}`, [ID, OTHER_ID, ID, false]],
    [`follow/${ID}/${OTHER_ID}/status`, [ID, 'missing']],
    [`placement/anna/${ID}`, [ID, true, false, 'Trips']],
    [`placement/anna/${ID}`, ['others', false, true, '']],
  ];
  for (const [key, elements] of samples) {
    const value = Buffer.from(encode(elements));
    const operations = [
      ...Array.from(variationsOfKey(key), (key) => ({ key, value })),
      ...Array.from(variationsOfValue(value), (value) => ({ key, value })),
    ];
    const isPlacement = key.startsWith('placement');
    compare(t, key, operations, {
      before: (operation) => reading(isPlacement ? kindsBefore.placements : kindsBefore.playlists, operation),
      now: (operation) => reading(isPlacement ? placements : playlists, operation),
    });
  }
});

t.test('playlists and items keep their bytes and their later fields', needsHistory, async (t) => {
  const before = { ...(await earlierModule('playlist-records')), ...(await earlierModule('follow-records')) };
  const name = fc.constantFrom('Walk', 'Zoë’s mix');
  compareValues(t, fc.record({ profile: any.profile, name, born: any.count, createdAt: any.count, rest: any.rest }), {
    before: { encode: before.encodePlaylist, decode: before.decodePlaylist },
    now: PLAYLIST,
  });
  compareValues(t, fc.record({ song: any.id, position, addedAt: any.count, rest: any.rest }), {
    before: { encode: before.encodeItem, decode: before.decodeItem },
    now: ITEM,
  });
  compare(t, 'rules', variationsOfValue(encode(PLAYLIST_VALUE)), {
    before: (value) => before.rulesIn(before.decodePlaylist(value)),
    now: (value) => records.rulesIn(PLAYLIST.decode(value)),
  });
  compare(t, 'songs that nobody has', samplesOf(tags), { before: before.calledItem, now: records.calledItem });

  const laterFields = (code: Untyped, item: unknown) => [
    [code.calledSongOf(item), code.adderOf(item), code.hasFileMark(item), code.hasMoveMark(item)],
    [code.withFileMark(item), code.withMoveMark(item, true), code.withMoveMark(item, false)].map(before.encodeItem),
  ];
  const items = [ITEM_VALUE, ITEM_VALUE.with(6, 'a1')].flatMap((item) => [...variationsOfValue(encode(item))]);
  compare(t, 'later fields of items', items, {
    before: (value) => [laterFields(before, before.decodeItem(value)), before.pickedTrackOf(before.decodeItem(value))],
    now: (value) => [laterFields(records, ITEM.decode(value)), ITEM.readLater(ITEM.decode(value), 'pickedTrack')],
  });
});

t.test('commands write the same keys and values', needsHistory, async (t) => {
  const anna = { profile: 'anna', name: 'Anna' };
  const commands = async (kind: Untyped) => {
    const written: Untyped[] = [];
    const data = kind.empty();
    const recordings = { idToStore: () => ID };
    const writer = {
      self: ID,
      recordings,
      settledRecordings: async () => recordings,
      inTurn: (_: string, command: () => unknown) => command(),
      checkSongs: () => {},
      introduce: () => [],
      nameOf: String,
      lamport: () => 1,
      wall: () => 2,
      write: async (changes: Untyped[]) => {
        for (const { key, value } of changes) {
          written.push([key, value && Buffer.from(value).toString('hex')]);
          const register = kind.registers[key.split('/')[0]];
          register.put(data, register.parts(key), [{ key, value, origin: ID, lamport: written.length }]);
        }
      },
    };
    const actions = kind.actions(writer, () => data);
    const details = { visibility: 'private', comment: 'For walks', cover: ID };
    const songs = [ID, OTHER_ID, CALLED];
    const { id, items } = await actions.create(anna, { name: 'Walk', songs, clientId: ID, ...details });
    await actions.add(id, { songs, ids: ['1', '2', '3'].map((digit) => digit.repeat(16)) });
    await actions.move(id, { item: items[1], to: 0 });
    await actions.remove(id, [items[0]]);
    await actions.delete(id, anna);
    const smart = await actions.create(anna, { name: 'Smart', rules: RULES, clientId: OTHER_ID });
    await actions.changeRules(smart.id, { any: [] });
    await actions.delete(smart.id);
    return written;
  };
  t.strictSame(await commands(playlists), await commands((await earlierModule('playlist')).playlists));

  const status = fc.record({ reader: any.id, problem: fc.constantFrom(null, 'missing') });
  const followChanges = (code: Untyped, [source, status, round]: Untyped) => [
    ...code.restoredFollow(ID, { round, sources: [source] }),
    code.sourceChange(ID, source),
    code.sourceRemoval(ID, source.reader),
    code.statusChange(ID, OTHER_ID, status),
  ];
  const followBefore = await earlierModule('follow-records');
  compare(t, 'followed files', samplesOf(fc.tuple(source, status, any.count)), {
    before: (sample) => followChanges(followBefore, sample),
    now: (sample) => followChanges(follow, sample),
  });

  const detailsBefore = await earlierModule('playlist-details');
  const stored = (rest: unknown): Untyped => ({ comment: new Map([[ID, { text: '', rest }]]), cover: new Map() });
  compare(t, 'newer fields of details', samplesOf(fc.tuple(any.text, any.rest)), {
    before: ([comment, rest]) => detailsBefore.detailChanges(stored(rest), { id: ID }, { comment }),
    now: ([comment, rest]) => detailChanges(stored(rest), { id: ID, self: ID }, { comment }),
  });
});

t.test('backup lines accept the same fields, in the same order, and restore the same', needsHistory, async (t) => {
  const before = { ...(await earlierModule('playlist-backup')), ...(await earlierModule('placements')) };
  const asJson = (parse: Untyped) => (line: unknown) => JSON.stringify(parse(line));
  const item = fc.record(
    { id: any.halfId, song: any.id, position, addedAtMs: any.count, addedBy: any.profile, track: any.id, tags },
    { requiredKeys: ['id', 'song', 'position', 'addedAtMs'] },
  );
  const line = fc.record({
    id: any.id,
    profile: any.profile,
    name: fc.constantFrom('Walk', ' Long  walk '),
    createdAtMs: any.count,
    visibility: fc.constantFrom('private', 'visible', 'collaborative'),
    comment: any.text,
    cover: fc.constantFrom('', ID),
    rules: fc.constantFrom(null, RULES),
    items: fc.array(item, { minLength: 1, maxLength: 2 }),
    follows: fc.option(fc.record({ round: any.count, sources: fc.array(source, { maxLength: 1 }) }), { freq: 3 }),
  });
  const parsers = {
    before: asJson(before.playlistBackup.parsers.playlist),
    now: asJson(playlistBackup.parsers.playlist),
  };
  compareLines(t, line, parsers);
  const [sample] = samplesOf(line);
  const oversized = [
    { ...sample, rules: { all: 'x'.repeat(SMART_RULES_BYTES_MAX) } },
    { ...sample, follows: { round: 1, sources: [...samplesOf(source, FOLLOWED_SOURCES_MAX), 'damaged'] } },
  ];
  compare(t, 'oversized fields', oversized, parsers);

  const target = (kind: Untyped): Untyped => {
    const data = kind.empty();
    const people = { playlists: kind.actions({ self: ID, lamport: () => 1 }, () => data) };
    return { people, idOf: (song: string) => song, unknown: new Map() };
  };
  const kindBefore = (await earlierModule('playlist')).playlists;
  compare(t, 'restored playlists', samplesOf(line, 40).map(before.playlistBackup.parsers.playlist), {
    before: (record) => before.mergePlaylist(record, target(kindBefore)),
    now: (record) => mergePlaylist(record, target(playlists), {} as Untyped),
  });

  const placed = fc.constantFrom(ID, 'others');
  const flag = fc.boolean();
  compareLines(
    t,
    fc.record({ profile: any.profile, playlist: placed, isPinned: flag, isHidden: flag, folder: any.text }),
    {
      before: asJson(before.placementBackup.parsers.placement),
      now: asJson(placementBackup.parsers.placement),
    },
  );
});
