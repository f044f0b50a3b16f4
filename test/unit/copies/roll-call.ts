// A roll call judges its answers, and comes before every deletion that relies on another computer.
import t from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { type PayloadId, type PeerId, randomEpochId, type SongId } from '../../../lib/ids.ts';
import type { Vector } from '../../../lib/protocol/vector.ts';
import { type CachedSong, Eviction } from '../../../peer/copies/eviction/eviction.ts';
import { type Roll, RollCall } from '../../../peer/copies/holders/roll-call.ts';
import type { Holders } from '../../../storage/library/song-view.ts';
import { houseOf } from '../../fixtures/parts/copy-facts.ts';

const ATTIC = 'attic' as PeerId;
const DESK = 'desk' as PeerId;
const HALL = 'hall' as PeerId;
const SONG = 'song' as SongId;
const PAYLOAD = 'song' as PayloadId;

const NO_DOUBTS: Roll = { silent: new Set(), unsure: new Set() };
const DESK_IS_SILENT: Roll = { ...NO_DOUBTS, silent: new Set([DESK]) };
const DESK_IS_UNSURE: Roll = { ...NO_DOUBTS, unsure: new Set([DESK]) };

/** @param received how much of the desk's log the hall has */
function askDesk(answer: () => Promise<unknown>, received: Vector = new Map()): Promise<Roll> {
  const rollCall = new RollCall({
    self: HALL,
    members: { ask: answer },
    replica: { vector: () => received },
    catalog: { settled: async () => {} },
    checkDisks: async () => ({ areThere: true, withdrawnAt: null }),
  });
  return rollCall.ask([HALL, DESK]);
}

t.test('a computer that does not answer is silent', async (t) => {
  t.strictSame(await askDesk(() => Promise.reject(new PeerError('TIMED_OUT', 'no answer'))), DESK_IS_SILENT);
});

t.test("a computer's copies are unsure until the withdrawal of a pulled disk has arrived", async (t) => {
  const epoch = randomEpochId();
  const answer = async (): Promise<unknown> => [true, [epoch, 7]];
  t.strictSame(await askDesk(answer, new Map([[epoch, 6]])), DESK_IS_UNSURE);
  t.strictSame(await askDesk(answer, new Map([[epoch, 7]])), NO_DOUBTS);
});

/** The hall has a copy of a song with these holders. A song without owners is in the trash. */
function hallWith(holders: Holders, roll: Roll): { eviction: Eviction; deleted: PayloadId[] } {
  const deleted: PayloadId[] = [];
  const song: CachedSong =
    holders.owners.length > 0 ? { id: SONG, state: 'inLibrary', holders } : { id: SONG, state: 'inTrash' };
  const library = {
    holders: { audiosOf: () => [SONG], copiesOf: () => holders.copiers.map((peer) => ({ peer, files: ['file'] })) },
    entriesOf: () => [{ id: SONG, is: () => false }],
    cueTracksOf: () => [],
    recordings: { playable: () => undefined },
  };

  const eviction = new Eviction({
    house: { ...houseOf(HALL, () => true), wanted: () => 1, isExpected: () => true },
    members: { wake: () => {} },
    rollCall: { ask: async (peers) => ([...peers].includes(DESK) ? roll : NO_DOUBTS) },
    catalog: { current: library as never },
    cache: { complete: () => true, filesOf: () => [], delete: async (payload) => void deleted.push(payload) },
    keeping: { lookUp: () => song },
    trash: { ageOf: () => 0, hasWipedTags: () => false },
    favourites: { isLikedOrListed: () => false, weights: new Map() },
    isPinned: () => false,
    machine: { fullCopy: () => false, offsiteRate: () => undefined },
    subnet: { isDistant: () => false },
    mayLackOriginals: () => false,
  });
  return { eviction, deleted };
}

async function isEvicted(holders: Holders, roll: Roll): Promise<boolean> {
  const { eviction } = hallWith(holders, roll);
  return eviction.gate(async ({ judge, allows }) => judge(PAYLOAD) !== 'last' && allows([PAYLOAD]));
}

t.test('the copy of a deleted song only goes once another copier has confirmed its own', async (t) => {
  const holders: Holders = { owners: [], copiers: [DESK, HALL] };
  t.equal(await isEvicted(holders, NO_DOUBTS), true);
  t.equal(await isEvicted(holders, DESK_IS_SILENT), false);
  t.equal(await isEvicted(holders, DESK_IS_UNSURE), false);
});

t.test(
  "eviction relies on a computer's originals while its backup disk is unsure, but not on its copies",
  async (t) => {
    const atticIsOff: Roll = { ...NO_DOUBTS, silent: new Set([ATTIC]) };
    const copied: Holders = { owners: [ATTIC], copiers: [DESK, HALL] };
    t.equal(await isEvicted(copied, atticIsOff), true);
    t.equal(await isEvicted(copied, { ...atticIsOff, unsure: new Set([DESK]) }), false);
    t.equal(await isEvicted({ owners: [DESK], copiers: [HALL] }, DESK_IS_UNSURE), true);
  },
);
