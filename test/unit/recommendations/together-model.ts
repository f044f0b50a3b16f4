// The played-together model, built from an archive and recent plays, against a plain count of the whole history.
import t from 'tap';
import { contentId, type SongId } from '../../../lib/ids.ts';
import { integerBetween, seededRandom } from '../../../lib/random.ts';
import { RoleClient, recommendationsService, type RoleDuties } from '../../../peer/recommendations/role.ts';
import { type Archive, archiveOf, decodeArchive, encodeArchive } from '../../../peer/recommendations/sittings.ts';
import { CooccurrenceModel } from '../../../peer/recommendations/cooccurrence-model.ts';
import type { TimesOfSongs } from '../../../peer/user-data/play.ts';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { UNRELATED } from '../../../peer/user-data/base/song-relations.ts';

const ANNA = 'anna' as Profile;
const MINUTE_MS = 60_000;
const SONGS = Array.from({ length: 60 }, (_, i) => contentId<SongId>(`${i}`));
const FIRST = SONGS[0] as SongId;

type Plays = (readonly [SongId, number])[];

function listen(plays: Plays, count: number): void {
  const random = seededRandom(plays.length + 1);
  for (let i = 0, at = plays.at(-1)?.[1] ?? 1e12; i < count; i++) {
    at += (random() < 0.07 ? 600 : 4) * MINUTE_MS;
    plays.push([SONGS[integerBetween(random, 0, SONGS.length - 1)] as SongId, at]);
  }
}

const inOrder = (plays: Plays): Plays => plays.toSorted((a, b) => a[1] - b[1]);

function timesOf(plays: Plays): TimesOfSongs {
  const times = new Map<SongId, number[]>(SONGS.map((song) => [song, []]));
  for (const [song, at] of inOrder(plays)) times.get(song)?.push(at);
  return times;
}

/** How often each song was within eight places of the first one in a sitting. */
function counted(plays: Plays): Record<string, number> {
  const sittings: SongId[][] = [];
  inOrder(plays).forEach(([song, at], i, all) => {
    if (at - (all[i - 1]?.[1] ?? 0) > 45 * MINUTE_MS) sittings.push([]);
    if (!sittings.at(-1)?.includes(song)) sittings.at(-1)?.push(song);
  });
  const counts: Record<string, number> = {};
  for (const songs of sittings.filter((some) => some.includes(FIRST)))
    for (const [i, song] of songs.entries())
      if (song !== FIRST && Math.abs(i - songs.indexOf(FIRST)) <= 8) counts[song] = (counts[song] ?? 0) + 1;
  return counts;
}

function modelOf(plays: Plays, fetch: () => Promise<Archive | undefined> = async () => undefined) {
  const state = { builds: 0, isPrivate: false, onBuild: () => {} };
  const people: any = {
    settled: async () => undefined,
    recordings: () => UNRELATED,
    plays: { catchUp: async () => undefined, shared: () => new Map(state.isPrivate ? [] : [[ANNA, timesOf(plays)]]) },
    profiles: { all: () => [] },
    playlists: { all: () => [], contentsSoFar: async () => ({ lateVersion: 0 }) },
  };
  const build = async (times: TimesOfSongs): Promise<Archive> => {
    state.builds += 1;
    state.onBuild();
    return archiveOf(times);
  };
  const model = new CooccurrenceModel({ people, fetch, build });
  const counts = async () =>
    Object.fromEntries(Array.from((await model.current()).with(FIRST), ([song, { groups }]) => [song, groups.length]));
  return { state, model, counts };
}

t.test('the model equals a full count, and new plays rarely need a new archive', async (t) => {
  const plays: Plays = [];
  const { state, counts } = modelOf(plays);
  for (const [more, builds] of [
    [500, 0],
    [3_000, 1],
    [1, 1],
    [1, 1],
    [40, 1],
    [1_500, 1],
    [1_000, 2],
  ] as const) {
    listen(plays, more);
    t.strictSame([await counts(), state.builds], [counted(plays), builds], `${plays.length} plays`);
  }
  plays.unshift([FIRST, (plays[100]?.[1] ?? 0) + 1]);
  t.strictSame([await counts(), state.builds], [counted(plays), 3], 'a play that is reported late');
  plays.splice(0, plays.length - 100);
  t.strictSame([await counts(), state.builds], [counted(plays), 3], 'a cleared history');
});

t.test('plays that begin together are ordered by song, and a sitting has each song once', async (t) => {
  const [a, b, c] = SONGS.toSorted() as [SongId, SongId, SongId];
  const times = new Map([
    [c, [1, 2, 1e9]],
    [b, [2, 3]],
    [a, [2, 1e9 + 1]],
  ]);
  const { before, later, lists } = archiveOf(times);
  const listed = Array.from(lists.members, (row) => lists.songs[row]);
  t.strictSame([before, later, listed], [1e9, 2, [c, a, b, undefined]]);
});

t.test('listening that becomes private during a build is left out', async (t) => {
  const plays: Plays = [];
  listen(plays, 3_000);
  const { state, model, counts } = modelOf(plays);
  state.onBuild = () => void (state.isPrivate = true);
  t.strictSame(await counts(), {});
  t.equal(await model.archiveOf(ANNA), undefined);
});

t.test("the holder's archive arrives in parts, and is only used if it matches the history here", async (t) => {
  const plays: Plays = [];
  listen(plays, 40_000);
  const archive = archiveOf(timesOf(plays));
  const service = recommendationsService({
    archive: async () => archive,
    mixes: async () => undefined,
    builder: { pid: undefined, watch: () => () => {} },
  });
  let calls = 0;
  const call: RoleDuties['call'] = (_, method, params) => {
    calls += 1;
    return service.handle(method, params);
  };
  const holder = new RoleClient({ call, keeps: () => false, holder: () => ({}) as never }, { pace: 'active' });
  const same = modelOf(plays, () => holder.archive(ANNA));
  t.strictSame([await same.counts(), same.state.builds, calls], [counted(plays), 0, 3]);
  const cleared = plays.slice(30_000);
  const other = modelOf(cleared, () => holder.archive(ANNA));
  t.strictSame([await other.counts(), other.state.builds], [counted(cleared), 1]);

  const broken = { ...archive, lists: { songs: [FIRST], members: Uint32Array.of(0, 1) } };
  t.throws(() => decodeArchive(encodeArchive(broken)), { code: 'BAD_MESSAGE' });
  t.throws(() => decodeArchive(encodeArchive(archive).subarray(0, 99)), { code: 'BAD_MESSAGE' });
});
