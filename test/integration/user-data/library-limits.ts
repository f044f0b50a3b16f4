// Who may limit a person to some libraries, and where the limit and the libraries' names go afterwards.
import { join } from 'node:path';
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { carryOut, quickly } from '../../fixtures/command.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { writeLibraries } from '../../fixtures/music/libraries.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, networkNamed } from '../../fixtures/whole-peer.ts';

const where = await home(t);
await writeLibraries(where.music);
const peer = await privateHouse(t, { Nora: 'owner', Ben: 'member' }, where);
const machine = (of: Peer): Caller => new Caller(of, of.core.token);
const limitOn = async (on: Peer, profile: string): Promise<unknown> =>
  (await machine(on).ask('GET /api/library-limit', { query: { profile } })).json;

async function logIn(name: string): Promise<Caller> {
  const { json } = await new Caller(peer).ask('POST /api/login', { body: { name, password: PASSWORD } });
  return new Caller(peer, json.pass);
}
const nora = await logIn('Nora');
const ben = await logIn('Ben');
const limit = async (by: Caller, user: string, libraries?: string[]): Promise<number> =>
  (await by.ask('POST /api/users/libraries', { body: { user, libraries } })).status;

t.test('only an owner sets and lifts a limit, and only to libraries that exist', async (t) => {
  await quickly('folders', 'library', join(where.music, 'Children'), 'Kids', '--data', where.data);
  t.equal(await limit(nora, 'Ben', ['Kidz']), 404);
  t.equal(await limit(nora, 'Ben', []), 400);
  t.equal(await limit(nora, 'Nora', ['Kids']), 400);
  t.equal(await limit(ben, 'Ben', ['Kids']), 403);
  t.strictSame(await limitOn(peer, 'Ben'), { libraries: null, locked: false });

  const asNora = (...words: string[]) => {
    const args = ['user', 'libraries', 'Ben', ...words, '--as', 'Nora', '--password-stdin', '--data', where.data];
    return carryOut({ args, input: `${PASSWORD}\n` });
  };
  t.match(await asNora('KIDS', 'kids', 'libros'), { code: 0, stdout: 'Ben is limited to' });
  t.not((await asNora()).code, 0);
  for (const by of [ben, machine(peer)]) t.equal(await limit(by, 'Ben'), 403);
  t.strictSame(await limitOn(peer, 'Ben'), { libraries: ['Kids', 'Books'], locked: true });
  t.match(await asNora('--all'), { code: 0 });
  t.match(await limitOn(peer, 'Ben'), { libraries: null });
});

t.test('ending a library asks first if someone is limited to it, and no other folder has it', async (t) => {
  const answer = (input: string, folder: string, ...words: string[]) => {
    const args = ['folders', 'library', join(where.music, folder), ...words, '--data', where.data];
    return carryOut({ args, input: `${input}\n`, isTerminal: true });
  };
  const libraries = () => peer.core.people(({ libraryNames }) => libraryNames.all());
  const QUESTION = /limited to Kids will lose its songs: Ben\./;
  await limit(nora, 'Ben', ['Kids', 'Books']);

  t.match((await answer('n', 'Children', '--off')).stderr, QUESTION);
  t.match((await answer('n', 'Children', 'Toddlers')).stderr, QUESTION, 'another name ends it too');
  t.strictSame(await libraries(), ['Kids']);

  for (const words of [
    ['Rock', 'Demos'],
    ['Rock', 'KIDS'],
    ['Rock', '--off'],
    ['Children', 'Kids'],
  ] as const)
    t.match(await answer('n', words[0], words[1]), { code: 0 }, words.join(' '));

  for (const [input, ...words] of [
    ['y', '--off'],
    ['n', '--off', '--yes'],
  ] as const) {
    await answer(input, 'Children', ...words);
    t.strictSame(await libraries(), []);
    await answer('n', 'Children', 'Kids');
  }
});

t.test('after a restore elsewhere, status names the library until it is set', async (t) => {
  await limit(nora, 'Ben', ['Kids']);
  await quickly('folders', 'library', join(where.music, 'Rock'), 'Demos', '--data', where.data);
  await quickly('folders', 'library', join(where.music, 'Rock'), '--off', '--data', where.data);
  const file = join(t.testdir(), 'backup.jsonl.gz');
  t.match(await quickly('backup', file, '--data', where.data), { code: 0 });

  const rebuilt = await home(t);
  const fresh = await settledPeer(t, rebuilt, { network: networkNamed('rebuilt') });
  t.match(await quickly('restore', '--backup', file, '--yes', '--data', rebuilt.data), { code: 0 });
  t.match((await quickly('status', '--data', rebuilt.data)).stdout, /1 library to set again: Kids\n/);
  t.strictSame(await limitOn(fresh, 'Ben'), { libraries: ['Kids'], locked: false });
  await quickly('folders', 'library', rebuilt.music, 'kids', '--data', rebuilt.data);
  t.notMatch((await quickly('status', '--data', rebuilt.data)).stdout, /set again/);
});

t.test('a limit survives a rename and moves, and its person can lift it in an open house', async (t) => {
  await ben.ask('POST /api/profiles/rename', { body: { from: 'Ben', to: 'Benny' } });
  const other = await privateHouse(t, { Zoe: 'owner' }, undefined, { network: networkNamed('other-household') });
  await peer.core.network.join((await other.core.network.show()).code as string, { bring: true });
  t.strictSame(...(await eventually(() => limitOn(other, 'Benny'), { libraries: ['Kids'], locked: false })));
  t.strictSame(...(await eventually(() => other.core.people(({ libraryNames }) => libraryNames.all()), ['Kids'])));

  await other.core.network.open({ self: 'Benny' });
  t.match(await limitOn(other, 'Benny'), { libraries: ['Kids'] });
  t.equal(await limit(new Caller(other), 'Benny'), 200);
  t.match(await limitOn(other, 'Benny'), { libraries: null });
});

t.test("undoing a library doesn't ask while another computer has a folder in it", async (t) => {
  const desk = await computer(t, 'desk', undefined, { network: networkNamed('two-folders') });
  const laptop = await computer(t, 'laptop', undefined, { network: networkNamed('two-folders') });
  const set = ({ api, music }: Computer, name: string | null) =>
    api.post('folders/library', { path: music, name, ask: true });
  for (const one of [desk, laptop]) await set(one, 'Kids');
  await desk.peer.core.people(({ privacy, profiles }) => privacy.limitToLibraries(profiles.named('Mia'), ['Kids']));
  await settled(desk, laptop);

  await set(laptop, null);
  await settled(desk, laptop);
  await t.rejects(set(desk, null), /lose its songs: Mia/);
});
