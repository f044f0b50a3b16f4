// Tests playlist permissions, and what becomes of private data when an account or the private network ends.
import t from 'tap';
import type { RouteName } from '../../../lib/api/request.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import type { Values } from '../../fixtures/clients/music-app.ts';
import { Caller, houseWithEveryRole, SECRET } from '../../fixtures/houses/every-role.ts';

const { peer, songs, as, apps } = await houseWithEveryRole(t);
const [song] = songs;

async function create(body: object): Promise<string> {
  const { status, text, json } = await as.Anna.ask('POST /api/playlists', { body: { profile: 'Anna', ...body } });
  if (status !== 200) throw new Error(text);
  return json.id;
}

const statusFor = async (caller: Caller, id: string): Promise<number> =>
  (await caller.ask('GET /api/playlists/:id', { params: { id } })).status;

type Editor = 'Anna' | 'Ben' | 'Gil' | 'Nora';

/** Tries every kind of edit on a new playlist of Anna's. @returns the edits that changed it */
async function editsThatWork(visibility: string, editor: Editor): Promise<string[]> {
  const name = `${visibility} ${editor}`;
  const id = await create({ name, visibility, songs: [...songs, ...songs] });
  const params = { id };
  const read = () => as.Anna.ask('GET /api/playlists/:id', { params });
  const { items } = (await read()).json;
  const api = (route: RouteName, body: object) => () => as[editor].ask(route, { params, body });
  const app = (call: string, values: Values) => () => apps[editor].ask(call, { playlistId: `pl-${id}`, ...values });
  const edits = {
    add: api('POST /api/playlists/:id/add', { songs: [song] }),
    move: api('POST /api/playlists/:id/move', { item: items[2].id, to: 0 }),
    remove: api('POST /api/playlists/:id/remove', { items: [items[1].id] }),
    rename: api('POST /api/playlists/:id/rename', { name: `${name} 2` }),
    comment: api('POST /api/playlists/:id/comment', { comment: 'Edited' }),
    'update in an app': app('updatePlaylist', { songIdToAdd: `so-${song}` }),
    'replace in an app': app('createPlaylist', { songId: `so-${song}` }),
    'delete in an app': app('deletePlaylist', { id: `pl-${id}` }),
  };
  const worked: string[] = [];
  let before = (await read()).text;
  for (const [edit, send] of Object.entries(edits)) {
    await send();
    const after = (await read()).text;
    if (after !== before) worked.push(edit);
    before = after;
  }
  return worked;
}

t.test("another person's client id or playlist id creates a separate playlist", async (t) => {
  const clientId = 'c'.repeat(32);
  const id = await create({ name: 'Diary', visibility: 'private', songs, clientId });
  const read = async () => (await as.Anna.ask('GET /api/playlists/:id', { params: { id } })).json;
  const before = await read();
  for (const borrowed of [clientId, id]) {
    const body = { profile: 'Ben', name: borrowed, clientId: borrowed };
    const params = { id: (await as.Ben.ask('POST /api/playlists', { body })).json.id };
    t.has((await as.Ben.ask('GET /api/playlists/:id', { params })).json, { owner: 'Ben', name: borrowed, songs: 0 });
  }
  const body = { items: [before.items[0].id], once: true };
  t.equal((await as.Ben.ask('POST /api/playlists/:id/remove', { params: { id }, body })).status, 404);
  t.strictSame(await read(), before);
});

t.test('only its owner can edit a private or visible playlist, and guests can edit none', async (t) => {
  const all = await editsThatWork('private', 'Anna');
  t.equal(all.length, 8, 'every edit works for the owner');
  t.strictSame(await editsThatWork('collaborative', 'Ben'), all);
  t.strictSame(await editsThatWork('collaborative', 'Gil'), []);
  for (const visibility of ['private', 'visible'])
    for (const editor of ['Ben', 'Nora'] as const)
      t.strictSame(await editsThatWork(visibility, editor), [], `${editor} and a ${visibility} playlist`);
});

t.test("a smart playlist is hidden from those who can't see the listening in its rules or its order", async (t) => {
  const byTitle = { field: 'title', op: 'contains', value: 'o' };
  const ids: Record<string, string> = {};
  const fields = [
    'plays',
    'albumPlays',
    'artistPlays',
    'skips',
    'heard',
    'albumHeard',
    'artistHeard',
    'rating',
    'starred',
    'starredAt',
  ];
  for (const by of fields) ids[by] = await create({ name: by, rules: { all: [byTitle], order: [{ by }] } });
  const nested = { all: [byTitle, { any: [{ field: 'rating', op: 'atLeast', value: 4 }] }] };
  ids['nested'] = await create({ name: 'nested', rules: nested });
  ids['title'] = await create({ name: 'title', rules: { all: [byTitle] } });
  const seenBy = async (caller: Caller): Promise<string[]> => {
    const seen: string[] = [];
    for (const [name, id] of Object.entries(ids)) if ((await statusFor(caller, id)) === 200) seen.push(name);
    return seen;
  };
  const setPrivate = (privateListening: boolean) =>
    as.Anna.ask('POST /api/privacy', { body: { profile: 'Anna', privateListening } });

  await setPrivate(false);
  t.strictSame(await seenBy(as.Nora), Object.keys(ids));
  t.strictSame(await seenBy(as.Gil), ['title']);
  await setPrivate(true);
  t.strictSame(await seenBy(as.Nora), ['title']);
});

/** Anna's private playlist and private likes, as far as this caller can see them. */
async function annasSecretsFor(caller: Caller): Promise<{ playlist: boolean; likes: boolean }> {
  const query = { profile: 'Anna' };
  const has = async (route: RouteName, text: string): Promise<boolean> =>
    (await caller.ask(route, { query })).text.includes(text);
  return { playlist: await has('GET /api/playlists', SECRET.name), likes: await has('GET /api/stars', song) };
}

t.test("a removed account's data stays private, and goes to the same person's new account", async (t) => {
  await as.Anna.ask('POST /api/stars', { body: { profile: 'Anna', songs: [song], starred: true } });
  t.equal((await as.Nora.ask('POST /api/users/remove', { body: { user: 'Anna' } })).status, 200);
  for (const name of ['Anna', 'Nora', 'Ben'] as const)
    t.strictSame(await annasSecretsFor(as[name]), { playlist: false, likes: false }, name);

  const login = { name: 'Anna', password: PASSWORD };
  await as.Nora.ask('POST /api/users/add', { body: { ...login, samePerson: true } });
  const { pass } = (await as.nobody.ask('POST /api/login', { body: login })).json;
  t.strictSame(await annasSecretsFor(new Caller(peer, pass)), { playlist: true, likes: true });
  t.strictSame(await annasSecretsFor(as.Anna), { playlist: false, likes: false }, 'the old login stays invalid');
});

t.test('opening the network can make private data visible', async (t) => {
  t.strictSame(await annasSecretsFor(as.nobody), { playlist: false, likes: false });
  await peer.core.network.open({ exposeOthers: true });
  t.strictSame(await annasSecretsFor(as.nobody), { playlist: true, likes: true });
});
