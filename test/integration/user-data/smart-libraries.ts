// Smart playlists in a house with a Kids library, to which Ben is limited.
import { join } from 'node:path';
import t from 'tap';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { filesOf } from '../../fixtures/collections/books.ts';
import { album } from '../../fixtures/collections/files.ts';
import { quickly } from '../../fixtures/command.ts';
import { computer } from '../../fixtures/computer.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { ALARM } from '../../fixtures/houses/kept-albums.ts';
import { PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, networkNamed } from '../../fixtures/whole-peer.ts';

const files = await filesOf([
  ...album('Kids/Farmyard', { ARTIST: 'Aunt Flo', ALBUM: 'Farmyard', DATE: 1995 }, ['Duck', 'Frog', 'Hen']),
  ...album('Rex Grim', { ARTIST: 'Rex Grim', ALBUM: 'After Dark', DATE: 2024 }, ['Curses', 'Oaths', 'Threats']),
]);
const where = await home(t);
await fill(where.music, files);
const peer = await privateHouse(t, { Nora: 'owner', Ben: 'member' }, where);
const run = (...words: string[]) => quickly(...words, '--data', where.data);

async function logIn(name: string): Promise<Caller> {
  const { json } = await new Caller(peer).ask('POST /api/login', { body: { name, password: PASSWORD } });
  return new Caller(peer, json.pass);
}
const nora = await logIn('Nora');
const ben = await logIn('Ben');
await run('folders', 'library', join(where.music, 'Kids'), 'Kids');
await settled(peer);
const limitBen = (libraries?: string[]) => nora.ask('POST /api/users/libraries', { body: { user: 'Ben', libraries } });
await limitBen(['Kids']);

const titlesOf = (items: readonly any[]): string => items.map(({ song }) => song?.title).join();
const titlesIn = async (by: Caller, id: string): Promise<string> =>
  titlesOf((await by.ask('GET /api/playlists/:id', { params: { id } })).json.items);

t.test('the newest three of a limited person are three songs from their library, for every viewer', async (t) => {
  const nsp = { name: 'Newest', all: [{ gt: { year: 0 } }], sort: 'year', order: 'desc', limit: 3 };
  const body = { profile: 'Ben', path: 'Newest.nsp', content: Buffer.from(JSON.stringify(nsp)).toString('base64') };
  const { id } = (await ben.ask('POST /api/playlists/import', { body })).json;
  t.equal(await titlesIn(ben, id), 'Duck,Frog,Hen');
  t.equal(await titlesIn(nora, id), 'Duck,Frog,Hen');

  await limitBen();
  t.equal(await titlesIn(ben, id), 'Curses,Oaths,Threats');
  await limitBen(['Kids']);
  t.equal(await titlesIn(ben, id), 'Duck,Frog,Hen');
});

t.test('a preview lists and counts within the limits of both the caller and the owner', async (t) => {
  const rules = {
    any: [
      { field: 'artist', op: 'is', value: 'Rex Grim' },
      { field: 'title', op: 'is', value: 'Hen' },
    ],
  };
  const create = async (by: Caller, profile: string): Promise<string> =>
    (await by.ask('POST /api/playlists', { body: { profile, name: `Draft of ${profile}`, rules } })).json.id;
  const preview = async (by: Caller, profile: string, playlist?: string): Promise<object> => {
    const { json } = await by.ask('POST /api/playlists/preview', { body: { profile, playlist, rules, limit: 9 } });
    return { ...json, songs: json.songs.map((song: any) => song?.title) };
  };
  const limited = { total: 1, durationMs: 1_000, songs: ['Hen'], fitting: 1, left: [0, 1], library: 3 };
  t.strictSame(await preview(ben, 'Ben'), limited);
  t.strictSame(await preview(ben, 'Ben', await create(nora, 'Nora')), limited);
  t.strictSame(await preview(nora, 'Nora', await create(ben, 'Ben')), limited);
  t.has(await preview(nora, 'Nora'), { total: 4, left: [3, 1], library: 6 });
});

t.test("a preview of someone's playlist doesn't reveal their private listening", async (t) => {
  const all = { all: [{ field: 'year', op: 'atLeast', value: 0 }] };
  const { id } = (await ben.ask('POST /api/playlists', { body: { profile: 'Ben', name: 'All', rules: all } })).json;
  const body = { profile: 'Nora', playlist: id, rules: { ...all, order: [{ by: 'plays' }] } };
  t.equal((await nora.ask('POST /api/playlists/preview', { body })).status, 200);
  await ben.ask('POST /api/privacy', { body: { profile: 'Ben', privateListening: true } });
  t.equal((await nora.ask('POST /api/playlists/preview', { body })).status, 403);
});

t.test("a rule of a newer version doesn't break the list of alarms", async (t) => {
  const rules = { all: [{ field: 'weather', op: 'is', value: 'rain' }] };
  const who = await peer.core.person('Nora');
  const { id } = await peer.core.people(({ playlists }) => playlists.create(who, { name: 'Rain', rules }));
  await nora.ask('POST /api/alarms', { body: { ...ALARM, profile: 'Nora', music: `playlist:${id}` } });
  t.match((await nora.ask('GET /api/alarms', { query: { profile: 'Nora' } })).json, [{ musicName: 'Rain' }]);
});

t.test('a typed library rule must name a library, and applies again after a restore', async (t) => {
  const create = (rule: string) => run('playlist', 'create', 'Bedtime', '--rule', rule, '--profile', 'Nora');
  t.match((await create('library is not Kidz')).stderr, /no library named Kidz; choose from: Music, Kids/i);
  t.match(await create('library is kids'), { code: 0 });
  t.match((await run('playlist', 'show', 'Bedtime', '--profile', 'Nora')).stdout, /library is kids[^]*Duck/);

  const backup = join(t.testdir(), 'backup.jsonl.gz');
  await run('backup', backup);
  const folders = await home(t);
  await fill(folders.music, files);
  const rebuilt = await computer(t, 'rebuilt', folders, { network: networkNamed('smart-rebuilt') });
  await rebuilt.run('restore', '--backup', backup, '--yes');
  const { id } = (await rebuilt.api.get('playlists')).find(({ name }: any) => name === 'Bedtime');
  const restored = async (): Promise<string> => titlesOf((await rebuilt.api.get(`playlists/${id}`)).items);
  t.equal(await restored(), '');

  await rebuilt.run('folders', 'library', join(folders.music, 'Kids'), 'Kids');
  await settled(rebuilt.peer);
  t.equal(await restored(), 'Duck,Frog,Hen');
});
