// How each register's values are rewritten for another household.
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import { contentId, type PlaylistId } from '../../../lib/ids.ts';
import { mixKey } from '../../../lib/music/mix-keys.ts';
import { kindOf } from '../../../lib/protocol/kinds.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Destination } from '../../../peer/user-data/base/move.ts';
import { elementsOf } from '../../../peer/user-data/base/move.ts';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { REGISTERS } from '../../../peer/user-data/kinds.ts';

const [OLD, NEW, PRIVATE, ID] = ['1', '2', '3', '4'].map((digit) => digit.repeat(32)) as [
  string,
  string,
  string,
  string,
];
const newId = (id: PlaylistId) => (id === OLD ? (NEW as PlaylistId) : undefined);

/** Anna has a namesake there, Ben stays behind, and one playlist gets another id. */
const to: Destination = {
  isAnotherHousehold: true,
  credit: (by) => (by === 'anna' ? 'anna-2' : by && null),
  newPlaylistId: newId,
  arrivingPlaylist: newId,
  playlistOwner: () => 'anna-2' as Profile,
  clearingsOf: () => ({ from: 0, to: 0 }),
};

function move(key: string, elements: readonly unknown[] | null): Operation | undefined {
  const operation = { key, value: elements && encode(elements) } as Operation;
  return REGISTERS.get(kindOf(key))?.register.move(operation, to, new Map());
}

t.test('people and playlists are rewritten, and fields of newer versions are kept', async (t) => {
  const rows: readonly (readonly [key: string, before: readonly unknown[], after: readonly unknown[]])[] = [
    [`playlist/${OLD}`, ['anna', 'anna', 1, 2], ['anna-2', 'anna', 1, 2]],
    [`gone/${OLD}/playlist`, ['anna', 'Walk', 1, 2], ['anna-2', 'Walk', 1, 2]],
    [`gone/${OLD}/when`, [5, 'ben'], [5, null]],
    [`item/${OLD}/${'5'.repeat(16)}`, [0, 'a0', 1, null, 'anna'], [0, 'a0', 1, null, 'anna-2']],
    [`comment/${OLD}`, ['anna'], ['anna']],
    [`correction/${ID}/title`, ['anna', 'anna', 1], ['anna', 'anna-2', 1]],
    [`alarm/anna/${ID}`, [`playlist:${OLD}`], [`playlist:${NEW}`]],
    [`alarm/anna/${ID}`, [`station:${OLD}`], [`station:${OLD}`]],
    [`session/anna/${ID}/source`, [`/playlists/${OLD}`, [`pl-${OLD}`]], [`/playlists/${NEW}`, [`pl-${NEW}`]]],
    [`placement/anna/${ID}`, [OLD, true, false, 'Trips'], [NEW, true, false, 'Trips']],
  ];
  for (const [key, before, after] of rows) {
    const value = move(key, [...before, 'later'])?.value;
    t.strictSame(value && elementsOf(value), [...after, 'later'], key);
  }
});

t.test("a placement follows its playlist's new id, or stays behind with it", async (t) => {
  const key = `placement/anna/${ID}`;
  t.equal(move(key, [OLD, true, false, ''])?.key, `placement/anna/${contentId('placement', NEW)}`);
  t.equal(move(key, [PRIVATE, true, false, '']), undefined);
  t.equal(move(key, [mixKey({ kind: 'new', name: '' }), true, false, ''])?.key, key, 'a mix is the same in any house');
});

t.test('deletions are passed on, unless they would remove something that the other household has', async (t) => {
  const dropped = [...REGISTERS.keys()].filter((name) => move(`${name}/anna/${ID}`, null)?.value !== null);
  t.strictSame(dropped.sort(), ['placement', 'station']);
});
