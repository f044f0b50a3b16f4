// Undoing an import removes what it added, and nothing else.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import type { PastImportJson, UndoneImportJson } from '../../../lib/api/imports.ts';
import type { EventJson } from '../../../lib/api/log.ts';
import type { SongId } from '../../../lib/ids.ts';
import { importCounts, shownTally } from '../../../lib/user-data/import-counts.ts';
import type { ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { effort, oneOf, seeded } from '../../fixtures/effort.ts';
import { type Exports, runImport } from '../../fixtures/clients/imports.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';

const SHORE = {
  artist: 'Ida Wren',
  album: 'Shore',
  year: 2003,
  titles: ['Pier', 'Dunes', 'Gull'],
  format: 'flac',
} as const;
const anna = profileNamed('Anna');

const minute = (minutes: number): number => Date.UTC(2024, 2, 1) + minutes * 60_000;
const song = (title: string) => ({ artist: 'Ida Wren', title });
const play = (minutes: number, title = 'Pier'): ImportRecord => ({
  type: 'play',
  song: song(title),
  at: minute(minutes),
});
const like = (title: string): ImportRecord => ({ type: 'like', song: song(title) });
const rate = (title: string, rating: number): ImportRecord => ({ type: 'rating', song: song(title), rating });
const count = (times: number): ImportRecord => ({ type: 'playCount', song: song('Pier'), count: times });
const list = (name: string, ...titles: string[]): ImportRecord => ({ type: 'playlist', name, songs: titles.map(song) });

const EVERYTHING: ImportRecord[] = [
  list('Seaside', 'Pier', 'Cliff', 'Dunes'),
  like('Pier'),
  like('Cliff'),
  { type: 'likeAlbum', artist: 'Ida Wren', album: 'Shore' },
  { type: 'hide', song: song('Gull') },
  rate('Pier', 4),
  play(0),
  count(3),
];
const NOTHING = { playlists: {}, likes: 0, waiting: 0, ratings: [], hidden: 0, plays: 0 };
const IMPORTED = { playlists: { Seaside: 3 }, likes: 2, waiting: 1, ratings: [4], hidden: 1, plays: 3 };

async function withMusic(t: Test, network = networkOf(t)) {
  const folders = await home(t);
  await writeAlbum(folders.music, SHORE);
  const attic = await computer(t, 'attic', folders, { network });
  const [pier, dunes, gull] = (await attic.api.album('Shore', 3)).map(({ id }) => id) as [SongId, SongId, SongId];
  return { attic, pier, dunes, gull };
}

const add = async ({ peer }: Computer, records: ImportRecord[]): Promise<string> =>
  (await runImport(peer, 'Anna', { 'Last.fm': records })).id;
const undo = ({ api }: Computer, id: string): Promise<UndoneImportJson> => api.post(`imports/${id}/undo`, {});
const dataOf = ({ peer }: Computer, { profile } = anna) =>
  peer.core.people(({ playlists, stars, lateLikes, ratings, hidden, plays }) => ({
    playlists: Object.fromEntries(playlists.all(profile).map(({ shownName, songs }) => [shownName, songs])),
    likes: stars.count(profile),
    waiting: lateLikes.waiting().filter((one) => one.profile === profile).length,
    ratings: ratings.of(profile).map(({ rating }) => rating),
    hidden: hidden.of(profile).length,
    plays: plays.of(profile).reduce((sum, { times }) => sum + times, 0),
  }));

t.test('an import is undone on another computer after a restart, and can be imported again', async (t) => {
  const { attic: before } = await withMusic(t);
  const id = await add(before, EVERYTHING);
  await runImport(before.peer, 'Ben', { 'Last.fm': EVERYTHING });
  await before.peer.stop();
  const attic = await computer(t, 'attic', before);
  const hall = await computer(t, 'hall');
  await eventually(() => hall.api.get('imports'), await attic.api.get('imports'));
  const counts = { playlists: 1, playlistSongs: 2, likes: 2, ratings: 1, hidden: 1, plays: 3, dates: 0 };
  t.match(JSON.parse((await hall.run('import', '--list', '--json')).stdout), [
    { profile: 'Ben' },
    { id, added: counts },
  ]);
  t.match((await hall.run('import', '--list')).stdout, `${id.slice(0, 8)}  Last.fm, for Anna`);
  for (const args of [[], ['--undo', id, '--dry-run'], ['--undo', id, '--list'], ['--list', 'file']])
    t.equal((await hall.run('import', ...args)).code, 2);
  for (const args of [[''], [id, '--profile', 'Ben']]) t.equal((await hall.run('import', '--undo', ...args)).code, 4);

  t.strictSame(JSON.parse((await hall.run('import', '--undo', id.slice(0, 8), '--json')).stdout).removed, counts);
  await eventually(() => attic.api.get('imports?profile=Anna'), []);
  t.strictSame(await dataOf(attic), NOTHING);
  t.strictSame(await dataOf(attic, profileNamed('Ben')), IMPORTED);
  await t.rejects(undo(attic, id), /no such import/);
  const { events } = await attic.api.get('log?last=100&kinds=play');
  const heard = (events as EventJson[]).filter(({ deleted }) => !deleted).map((event) => event['profile']);
  t.strictSame(heard, ['ben', 'ben', 'ben'], 'the log lists only the plays that remain');

  const again = await add(attic, EVERYTHING);
  t.strictSame(...(await eventually(() => dataOf(hall), IMPORTED)));
  t.match((await attic.run('import', '--undo', again)).stdout, /Removed 1 playlist, .* 3 plays/);
  t.strictSame(await dataOf(attic), NOTHING);
});

t.test('what the person did before or since stays', async (t) => {
  const { attic, pier, dunes, gull } = await withMusic(t);
  await attic.api.act('stars', { songs: [dunes], starred: true });
  await attic.peer.core.people(({ plays }) => plays.played(anna, pier, { at: minute(0), listenedMs: 1 }));
  const lists = ['Renamed', 'Sorted'].map((name) => list(name, 'Pier', 'Dunes'));
  const id = await add(attic, [...EVERYTHING, ...lists, like('Dunes'), rate('Dunes', 1), rate('Gull', 1)]);
  await attic.peer.core.people(async ({ playlists, stars, ratings, plays }) => {
    const [renamed, seaside, sorted] = playlists.all().map((playlist) => playlist.id);
    await playlists.rename(renamed!, 'Mine');
    await playlists.add(seaside!, { songs: [gull] });
    await playlists.move(sorted!, { item: playlists.storedItems(sorted!)[1]!.id, to: 0 });
    await stars.star(anna, [{ what: 'song', id: pier }]);
    await ratings.rate(anna, { what: 'song', id: pier }, 4);
    await ratings.rate(anna, { what: 'song', id: dunes }, 5);
    await plays.played(anna, pier, { listenedMs: 1 });
  });
  await undo(attic, await add(attic, [play(60)]));
  t.equal((await dataOf(attic)).plays, 4, 'a later play never becomes part of an imported count');
  t.strictSame((await undo(attic, id)).keptPlaylists.toSorted(), ['Mine', 'Seaside', 'Sorted']);
  const playlists = { Mine: 0, Seaside: 1, Sorted: 1 };
  t.strictSame(await dataOf(attic), { ...NOTHING, playlists, likes: 2, ratings: [5, 4], plays: 2 });
});

t.test('likes of songs that arrived later are undone, unless liked again or in another import', async (t) => {
  const attic = await computer(t, 'attic');
  const first = await add(attic, SHORE.titles.map(like));
  const second = await add(attic, [like('Dunes - 2011 Remaster')]);
  await writeAlbum(attic.music, SHORE);
  await attic.peer.core.folders.rescan();
  await eventually(() => dataOf(attic), { ...NOTHING, likes: 3 });
  await attic.api.act('stars', { songs: [(await attic.api.album('Shore', 3))[0]!.id], starred: true });
  t.equal((await undo(attic, first)).removed.likes, 1);
  await undo(attic, second);
  t.strictSame(await dataOf(attic), { ...NOTHING, likes: 1 });
});

t.test('importing works after clearing the history, and never brings cleared plays back', async (t) => {
  const { attic } = await withMusic(t);
  const wrong = await add(attic, [play(0), play(60), count(9)]);
  await attic.peer.core.people(({ plays }) => plays.clear(anna));
  const right = await add(attic, [play(0), count(2)]);
  t.equal((await dataOf(attic)).plays, 2);
  const file = join(attic.data, '../backup.gz');
  await attic.run('backup', file);
  const { attic: fresh } = await withMusic(t, `${networkOf(t)}-new`);
  await fresh.run('restore', '--backup', file);
  t.equal((await dataOf(fresh)).plays, 2);
  await undo(attic, wrong);
  t.equal((await dataOf(attic)).plays, 2);
  await undo(attic, right);
  t.strictSame(await dataOf(attic), NOTHING);
});

t.test('an import can be undone after a restore, which counts no play twice', async (t) => {
  const { attic, dunes } = await withMusic(t);
  const id = await add(attic, [...EVERYTHING, like('Dunes')]);
  await attic.api.act('stars', { songs: [dunes], starred: true });
  const file = join(attic.data, '../backup.gz');
  await attic.run('backup', file);
  const restore = async (one: Computer) => t.match(await one.run('restore', '--backup', file), { code: 0 });

  const { attic: fresh, pier } = await withMusic(t, `${networkOf(t)}-new`);
  await fresh.peer.core.people(({ ratings }) => ratings.rate(anna, { what: 'song', id: pier }, 4));
  await restore(fresh);
  t.strictSame(await dataOf(fresh), { ...IMPORTED, likes: 3 });
  await undo(fresh, id);
  t.strictSame(await dataOf(fresh), { ...NOTHING, likes: 1, ratings: [4] });

  await add(attic, [play(60)]);
  t.has(await attic.peer.core.backups.merge(file), { added: { plays: 0 }, skipped: { undoneImports: 1 } });
  t.equal((await dataOf(attic)).plays, 3);
  await undo(attic, id);
  await restore(attic);
  t.strictSame(await dataOf(attic), { ...IMPORTED, likes: 3 }, 'an earlier backup brings the import back');
  await undo(attic, id);
  t.strictSame(await dataOf(attic), { ...NOTHING, likes: 1, plays: 1 });
});

t.test('a restore brings back the undone like of a missing song, even if the song has arrived since', async (t) => {
  const attic = await computer(t, 'attic');
  const id = await add(attic, [like('Pier')]);
  const file = join(attic.data, '../backup.gz');
  await attic.run('backup', file);
  const undoAndRestore = async (expected: object): Promise<void> => {
    await undo(attic, id);
    t.strictSame(await dataOf(attic), NOTHING);
    t.has(await attic.peer.core.backups.merge(file), { added: { likes: 1 }, skipped: { changedSince: 0 } });
    await eventually(() => dataOf(attic), { ...NOTHING, ...expected });
    t.has(await attic.peer.core.backups.merge(file), { hadEverything: true });
  };
  await undoAndRestore({ waiting: 1 });
  await writeAlbum(attic.music, SHORE);
  await attic.peer.core.folders.rescan();
  await eventually(() => dataOf(attic), { ...NOTHING, likes: 1 });
  await undoAndRestore({ likes: 1 });
});

t.test("a restore reports the undone plays that it can't bring back", async (t) => {
  const { attic } = await withMusic(t);
  const id = await add(attic, [play(0), count(3)]);
  const file = join(attic.data, '../backup.gz');
  const older = join(attic.data, '../older.jsonl');
  await attic.run('backup', file);
  // Release 0.3 doesn't back up the records of imports.
  const lines = gunzipSync(await readFile(file))
    .toString()
    .trim()
    .split('\n');
  const kept = lines.filter((line) => !['import', 'end'].includes(JSON.parse(line).type));
  await writeFile(older, [...kept, JSON.stringify({ type: 'end', records: kept.length - 1 })].join('\n'));
  await undo(attic, id);
  t.match((await attic.run('restore', '--backup', older)).stdout, /^Nothing was added[^]*undone or replaced: 3/);
  t.has(await attic.peer.core.backups.merge(file), { added: { plays: 3 }, skipped: { undoneImports: 0 } });
});

t.test('after importing a file three times, each entry lists what the result and its undo report', async (t) => {
  const { attic } = await withMusic(t);
  const files = { iTunes: [...EVERYTHING, { type: 'dateAdded', song: song('Pier'), at: minute(0) } as const] };
  const counts = { playlists: 1, playlistSongs: 2, likes: 2, ratings: 1, hidden: 1, plays: 3, dates: 1 };
  const none = importCounts();
  const listed = async () => (await attic.api.get('imports')).map(({ added }: PastImportJson) => added).reverse();

  const first = await runImport(attic.peer, 'Anna', files);
  t.strictSame(
    importCounts((name) => shownTally(first.summary, name).added),
    counts,
  );
  const second = await runImport(attic.peer, 'Anna', files);
  const third = await runImport(attic.peer, 'Anna', files);
  t.strictSame(await listed(), [counts, none, none]);

  t.has(await undo(attic, first.id), { removed: none, handedOver: counts });
  t.strictSame(await listed(), [counts, none]);
  const { removed, handedOver } = await undo(attic, third.id);
  t.strictSame([removed, handedOver, await dataOf(attic)], [none, undefined, IMPORTED]);
  t.strictSame([(await undo(attic, second.id)).removed, await dataOf(attic)], [counts, NOTHING]);
});

for (const where of ['in two homes', 'on two unsynced computers'])
  for (const first of [0, 1])
    t.test(`what was imported ${where} stays until both are undone, starting with import ${first + 1}`, async (t) => {
      const areHomes = where === 'in two homes';
      let { attic: one } = await withMusic(t);
      let { attic: two } = await withMusic(t, networkOf(t) + (areHomes ? '-two' : ''));
      if (areHomes) await one.peer.core.network.close({ newKey: false });
      else {
        // They have to meet first. Computers that have each started a network and stored data in it stay apart.
        for (const { api } of [one, two])
          await eventually(async () => (await api.get('search')).songs[0].providers.length, 2);
        await two.peer.stop();
      }
      const ids = [await add(one, EVERYTHING)];
      if (!areHomes) await one.peer.stop();
      if (areHomes) await two.peer.core.network.close({ newKey: false });
      else two = await computer(t, 'attic', two);
      // The later export has one more song, which gives the others different positions.
      ids.push(await add(two, EVERYTHING.with(0, list('Seaside', 'Gull', 'Pier', 'Cliff', 'Dunes'))));
      if (areHomes) {
        const { code } = await one.peer.core.network.show();
        t.match(await two.run('house', 'join', code!, '--bring', '--same', 'Anna'), { code: 0 });
      } else one = await computer(t, 'attic', one);
      await eventually(
        async () => (await one.api.get('imports')).map(({ added }: PastImportJson) => added.likes),
        [2, 2],
      );
      await eventually(() => dataOf(one), { ...IMPORTED, playlists: { Seaside: 4 } });

      const left = 4 - first;
      await undo(one, ids[first]!);
      t.strictSame(await dataOf(one), { ...IMPORTED, playlists: { Seaside: left } });
      const { removed, keptPlaylists } = await undo(one, ids[1 - first]!);
      const counts = { playlists: 1, playlistSongs: left - 1, likes: 2, ratings: 1, hidden: 1, plays: 3, dates: 0 };
      t.strictSame(removed, counts);
      t.strictSame([keptPlaylists, await dataOf(one)], [[], NOTHING]);
    });

t.test('a newer export puts its new songs in their places, and undoing it removes only those', async (t) => {
  const { attic } = await withMusic(t);
  const titles = async (): Promise<string[]> => {
    const [{ id }] = await attic.api.get('playlists?profile=Anna');
    const { items } = await attic.api.get(`playlists/${id}`);
    return items.map((item: any) => (item.song ?? item.called).title);
  };
  await add(attic, [list('Seaside', 'Pier', 'Dunes')]);
  const edited = ['Cliff', 'Tide', 'Kelp', 'Pier', 'Gull', 'Dunes', 'Foam'];
  const id = await add(attic, [list('Seaside', ...edited)]);
  t.strictSame(await titles(), edited);
  await undo(attic, id);
  t.strictSame(await titles(), ['Pier', 'Dunes']);
});

t.test("an import follows its person into a namesake's household, without its cleared plays", async (t) => {
  const { attic: theirs } = await withMusic(t);
  await theirs.peer.core.network.close({ newKey: false });
  await add(theirs, EVERYTHING);
  const { attic: ours } = await withMusic(t, `${networkOf(t)}-ours`);
  await ours.peer.core.network.close({ newKey: false });
  await add(ours, [count(9)]);
  await ours.peer.core.people(({ plays }) => plays.clear(anna));
  const id = await add(ours, EVERYTHING);
  await add(ours, [play(0)]);
  const { code } = await theirs.peer.core.network.show();
  t.match(await ours.run('house', 'join', code!, '--bring'), { code: 0, stdout: /Anna-2/ });
  t.strictSame(await dataOf(ours, profileNamed('Anna-2')), IMPORTED);
  await undo(ours, id);
  t.strictSame(await dataOf(ours, profileNamed('Anna-2')), { ...NOTHING, plays: 1 });
  t.strictSame(await dataOf(ours), IMPORTED);
});

t.test('plays are the same in any order, and an undone import might never have happened', async (t) => {
  const { attic } = await withMusic(t);
  const random = seeded(t);
  const below = (limit: number): number => Math.floor(random() * limit);
  const title = (): string => oneOf(random, ['Pier', 'Dunes', 'Cliff']);
  const randomExport = (): Exports => {
    const format = oneOf(random, ['iTunes library', 'Spotify history', 'Last.fm']);
    const listening = Array.from({ length: 12 }, (): ImportRecord =>
      format === 'iTunes library'
        ? {
            type: 'playCount',
            song: song(title()),
            count: 1 + below(12),
            ...(below(3) > 0 && { lastAt: minute(below(40)) }),
          }
        : play(below(40), title()),
    );
    const playlist = list(oneOf(random, ['Mix', 'Walk']), 'Gull', 'Kelp', title());
    return { [format]: [...listening, like(title()), rate(title(), 1 + below(5)), playlist] };
  };
  const importAll = async (name: string, all: readonly Exports[]): Promise<string[]> => {
    const ids = [];
    for (const files of all) ids.push((await runImport(attic.peer, name, files)).id);
    return ids;
  };
  const timesOf = (name: string) =>
    attic.peer.core.people(({ plays }) => Object.fromEntries(plays.timesByRecording(profileNamed(name).profile)));
  const stateOf = async (name: string) => [await dataOf(attic, profileNamed(name)), await timesOf(name)];

  for (let round = 0; round < effort({ short: 8, long: 200 }); round += 1) {
    const all = Array.from({ length: 4 }, randomExport);
    const undone = below(4);
    const ids = await importAll(`all ${round}`, all);
    const left = [...all];
    await importAll(
      `shuffled ${round}`,
      all.flatMap(() => left.splice(below(left.length), 1)),
    );
    t.strictSame(await timesOf(`shuffled ${round}`), await timesOf(`all ${round}`));
    const undoAt = (index: number) => attic.peer.features.imports.imports.undo(ids.splice(index, 1)[0]!, () => true);
    await undoAt(undone);
    await importAll(`never ${round}`, all.toSpliced(undone, 1));
    t.strictSame(await stateOf(`all ${round}`), await stateOf(`never ${round}`));
    while (ids.length > 0) await undoAt(below(ids.length));
    t.strictSame(await stateOf(`all ${round}`), [NOTHING, {}]);
  }
});

t.test('release 0.10 sees an import disappear', { skip: releasedMissing() }, async (t) => {
  const program = releasedProgram(TENTH);
  const { attic } = await withMusic(t);
  const hall = await home(t);
  const options = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`, '--cache', '0'];
  const old = new Listener((await startProgram(t, program, [hall.music, '--data', hall.data, ...options])).http, hall);
  const shown = () =>
    Promise.all(
      ['plays', 'stars', 'playlists'].map(async (path) =>
        /Pier|Seaside/.test(JSON.stringify(await old.get(`${path}?profile=Anna`))),
      ),
    );
  const id = await add(attic, EVERYTHING);
  await eventually(shown, [true, true, true]);
  await undo(attic, id);
  t.strictSame(...(await eventually(shown, [false, false, false])));
});
