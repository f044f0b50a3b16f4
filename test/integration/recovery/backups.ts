// Backups of user data: a new house gets everything back, and a damaged file changes nothing.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync, gzipSync } from 'node:zlib';
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { AutomaticBackups } from '../../../peer/recovery/backup/automatic.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';
import { home } from '../../fixtures/whole-peer.ts';

const REEDS = { artist: 'Ida Marsh', album: 'Reeds', year: 2003, titles: ['Heron', 'Punt', 'Sluice'] };
const RULES = { all: [{ field: 'starred', op: 'is', value: true }] };

async function shownBy({ api }: Computer) {
  const of = (path: string): Promise<any> => api.get(`${path}?profile=Anna`);
  const playlists = await Promise.all((await api.get('playlists')).map(({ id }: any) => api.get(`playlists/${id}`)));
  const stars = await of('stars');
  return {
    playlists: playlists.map(({ name, owner, comment, createdAtMs, rules, items }) => ({
      ...{ name, owner, comment, createdAtMs, rules },
      songs: items.map(({ song, called, addedBy }: any) => [song?.title ?? `(${called.title})`, addedBy]),
    })),
    likes: stars.stars.map(({ song, atMs, starredAtMs }: any) => [song?.title, atMs ?? starredAtMs]),
    albums: stars.albums.length,
    ratings: (await of('ratings')).ratings.map(({ song, rating }: any) => [song?.title, rating]),
    plays: (await of('plays')).plays.map(({ song, plays, lastAtMs }: any) => [song?.title, plays, lastAtMs]),
    hidden: (await of('hidden')).hidden.map(({ song }: any) => song?.title),
    bookmarks: (await of('bookmarks')).bookmarks.map((one: any) => [one.positionMs, one.comment, one.changedAtMs]),
    years: (await api.get('search?q=sluice')).songs.map(({ year }: any) => year),
  };
}

const digestOf = async ({ peer }: Computer): Promise<number> => {
  const { store } = await peer.core.session();
  let sum = 0;
  for (const kind of [
    'playlist',
    'item',
    'star',
    'rating',
    'hidden',
    'play',
    'skip',
    'bookmark',
    'correction',
    'profile',
    'history',
    'privacy',
  ])
    for await (const operations of store.registers(`${kind}/`)) for (const { lamport } of operations) sum += lamport;
  return sum;
};

/** A computer on which Anna has left every kind of user data, and its backup. */
async function lived(t: Test) {
  const folders = await home(t);
  await writeAlbum(folders.music, { ...REEDS, format: 'flac' });
  const attic = await computer(t, 'attic', folders);
  const { api } = attic;
  const tracks = await api.album('Reeds', 3);
  const [heron, punt, sluice] = tracks.map(({ id }) => id);
  await api.act('stars', { songs: [punt], starred: true });
  await api.act('stars', { songs: [heron], albums: [tracks[0]?.albumId], starred: true });
  await api.act('ratings', { song: heron, rating: 4 });
  for (const song of [heron, heron, sluice]) await api.act('plays', { song, listenedMs: 2_000 });
  await api.act('hidden', { songs: [punt], hidden: true });
  const place = { positionMs: 700, comment: 'Ford' };
  await attic.peer.core.people(({ bookmarks }) => bookmarks.save(profileNamed('Anna'), sluice as SongId, place));
  await api.act('corrections', { songs: [sluice], year: 1999 });
  const { id: playlist, items } = await api.act('playlists', {
    name: 'Marsh',
    songs: [sluice, heron, heron],
    comment: 'Wet',
  });
  await api.post(`playlists/${playlist}/add`, {
    profile: 'Ben',
    called: [{ artist: 'Nobody', title: 'Later', album: '', durationMs: 0 }],
  });
  await api.act('playlists', { name: 'Loved', rules: RULES });
  await eventually(async () => (await shownBy(attic)).years, [1999]);
  const file = join(dirname(folders.music), 'backup.jsonl.gz');
  t.match(await attic.run('backup', file), { code: 0, stdout: /^Saved/ });
  return { attic, file, playlist, items, heron, shown: await shownBy(attic) };
}

t.test('a new house with the same music gets everything back, and a second restore changes nothing', async (t) => {
  const { attic, file, shown } = await lived(t);
  await attic.peer.stop();
  await rm(attic.data, { recursive: true });
  const fresh = await computer(t, 'fresh', attic);
  const whole = await readFile(file);
  const text = gunzipSync(whole).toString();
  const broken = join(dirname(file), 'broken');
  const damaged = {
    'half of it': whole.subarray(0, whole.byteLength / 2),
    'all but its last byte': whole.subarray(0, -1),
    'unpacked, without its last line': text.slice(0, text.lastIndexOf('{')),
    'a line missing': gzipSync(text.replace(/^.*"rating".*\n/m, '')),
    'an invalid rating': gzipSync(text.replace(/("type":"rating".*"value":)4/, '$19')),
    'a later version': gzipSync(text.replace('"version":1', '"version":2')),
    'no backup at all': 'playlist,song\n',
    empty: '',
  };
  for (const [what, bytes] of Object.entries(damaged)) {
    await writeFile(broken, bytes);
    t.match(await fresh.run('restore', '--backup', broken), { code: 1, stderr: /so nothing was restored\n$/ }, what);
  }
  t.equal(await digestOf(fresh), 0, 'no damaged file has changed anything');

  t.match(
    (await fresh.run('restore', '--backup', file)).stdout,
    /2 playlists, 4 playlist entries, 3 likes, 1 rating, 1 hidden .*, 3 plays, 1 bookmark, 1 edit/,
  );
  t.same(...(await eventually(() => shownBy(fresh), shown)));
  const digest = await digestOf(fresh);
  await writeFile(broken, `\ufeff${text.replaceAll('\n', '\r\n')}`);
  for (const again of [file, broken])
    t.match((await fresh.run('restore', '--backup', again)).stdout, /already has everything/);
  t.equal(await digestOf(fresh), digest);
});

t.test('songs in another encoding are matched by their tags, and songs that come later by their IDs', async (t) => {
  const { attic, file, shown } = await lived(t);
  await attic.peer.stop();
  const folders = await home(t);
  await writeAlbum(folders.music, { ...REEDS, format: 'mp3' });
  const mp3s = await computer(t, 'mp3s', folders);
  t.match(JSON.parse((await mp3s.run('restore', '--backup', file, '--json')).stdout), { unknownSongs: 0 });
  t.same(...(await eventually(() => shownBy(mp3s), shown)));
  await mp3s.peer.stop();

  const empty = await computer(t, 'empty');
  t.match((await empty.run('restore', '--backup', file)).stdout, /3 songs in the backup are not in your library/);
  t.same((await shownBy(empty)).playlists[1]?.songs[0], ['(Sluice)', 'Anna']);
  await writeAlbum(empty.music, { ...REEDS, format: 'flac' });
  t.same(...(await eventually(() => shownBy(empty), shown)));
});

t.test('in the same house, a backup brings back what was removed and keeps what has changed', async (t) => {
  const { attic, file, playlist, items, heron, shown } = await lived(t);
  const { api } = attic;
  await api.post(`playlists/${playlist}/remove`, { items: items.slice(0, 2) });
  await api.post(`playlists/${playlist}/add`, { profile: 'Anna', songs: [heron] });
  await api.act('stars', { songs: [heron], starred: false });
  await api.act('ratings', { song: heron, rating: 2 });
  await api.act('history/forget', {});
  const loved = (await api.get('playlists')).find(({ name }: any) => name === 'Loved');
  await api.post(`playlists/${loved.id}/delete`, {});

  t.match((await attic.run('restore', '--backup', file)).stdout, /: 1 playlist, 1 playlist entry, 1 like\n/);
  const now = await shownBy(attic);
  t.same(
    now.playlists.map(({ name }) => name),
    ['Loved', 'Marsh'],
  );
  t.same(
    now.playlists[1]?.songs.map(([title]: string[]) => title),
    ['Sluice', 'Heron', '(Later)', 'Heron'],
  );
  t.same([now.likes, now.ratings, now.plays], [shown.likes, [['Heron', 2]], []], 'a cleared history stays cleared');
  t.same(await api.get('playlists/deleted'), []);
  t.match(
    (await attic.run('restore', '--backup', file)).stdout,
    /^Nothing was added.*\nSkipped:\n.*history was cleared: 3\n.*different now: 1\n$/,
  );
  t.match(JSON.parse((await attic.run('restore', '--backup', file, '--json')).stdout), {
    skipped: { clearedPlays: 3, changedSince: 1 },
    hadEverything: false,
  });
});

t.test(
  "a backup needs the computer's own login, holds no secrets, and warns when private data becomes visible",
  async (t) => {
    const { attic, file } = await lived(t);
    const { api, peer } = attic;
    const { code } = await api.post('network/close', {});
    const password = 'a long enough password';
    await api.post('users/add', { name: 'Anna', password, rank: 'owner' });
    const app = await api.post('users/app-password', { user: 'Anna', label: 'Phone' });
    await api.act('playlists', { name: 'Secret', visibility: 'private' });
    const { pass } = await api.post('login', { name: 'Anna', password });
    for (const [method, path] of [
      ['GET', 'backup'],
      ['GET', 'backups'],
      ['POST', 'backup/restore'],
      ['POST', 'restore'],
      ['POST', 'storage/folder'],
    ]) {
      const response = await fetch(`${peer.httpUrl}/api/${path}`, {
        method,
        headers: { authorization: `Bearer ${pass}` },
      });
      t.equal(response.status, 403, `an owner's account is not enough for ${path}`);
    }

    t.match(await attic.run('backup', file), { code: 0 }, 'a backup replaces an earlier one');
    const text = gunzipSync(await readFile(file)).toString();
    const types = new Set(
      text
        .trim()
        .split('\n')
        .slice(1)
        .map((line) => JSON.parse(line).type),
    );
    t.same([...types].sort(), [
      'bookmark',
      'edit',
      'end',
      'formerId',
      'hidden',
      'like',
      'play',
      'playlist',
      'profile',
      'rating',
      'song',
    ]);
    for (const secret of [code, password, pass, peer.core.token, app.password]) t.ok(secret && !text.includes(secret));
    const token = join(attic.data, 'token');
    t.match(await attic.run('backup', token), { code: 1, stderr: /is not a backup/ });
    t.equal(await readFile(token, 'utf8'), peer.core.token);

    await peer.stop();
    const fresh = await computer(t, 'fresh');
    t.match(
      (await fresh.run('restore', '--backup', file)).stdout,
      /visible to everyone until you make the house private/,
    );
  },
);

t.test('automatic backups can be restored, and are thinned out to a few', async (t) => {
  const { attic, playlist } = await lived(t);
  await attic.peer.core.backups.automatic.saveToday();
  await attic.api.post(`playlists/${playlist}/delete`, {});
  const [{ name, path }] = await attic.api.get('backups');
  t.match((await attic.run('backup')).stdout, path);
  t.match(await attic.api.post('backup/restore', { automatic: name }), { added: { playlists: 1, playlistSongs: 4 } });
  await t.rejects(attic.api.post('backup/restore', { automatic: '../token' }), /no such automatic backup/);

  let day = 0;
  const clock = { ...systemClock, wall: () => Date.UTC(2026, 0, 1 + day) };
  const backups = new AutomaticBackups({
    folder: t.testdir(),
    clock,
    tasks: testTasks(),
    create: async () => Readable.from(['x']),
    onError: t.error,
  });
  for (; day < 60; day++) await backups.saveToday();
  const dates = (await backups.list()).map((backup) => backup.name.slice(18, 23));
  t.same(dates, ['03-01', '02-28', '02-27', '02-26', '02-19', '02-12', '02-05']);
});
