// Retiring the computer on which the accounts were created.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import t, { type Test } from 'tap';
import { addPeople, browserOf, PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut, PROGRAM } from '../../fixtures/command.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { LOOPBACK_NAME } from '../../fixtures/loopback.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';

const NEW_PASSWORD = 'eight blue boats';

const typing = ({ data }: Computer, password: string, ...args: string[]) =>
  carryOut({ args: [...args, '--password-stdin', '--data', data], input: `${password}\n` });
const reset = (on: Computer, name: string) => typing(on, NEW_PASSWORD, 'user', 'password', name);
const resetters = ({ peer: { core } }: Computer) =>
  core.people(({ accounts }) => accounts.all().map(({ resetsOn }) => core.nameOf(resetsOn.computer)));

/** Anna's account was created on the attic computer, and Ben's on his laptop. */
async function house(t: Test) {
  const attic = await computer(t, 'attic');
  await attic.peer.core.network.close({ newKey: false });
  await addPeople(attic.peer, { Anna: 'owner' });
  const networkKey = (await attic.peer.core.network.show()).code as string;
  const desk = await computer(t, 'desk', undefined, { networkKey });
  const laptop = await computer(t, 'laptop', undefined, { networkKey });
  await eventually(() => resetters(laptop), ['attic']);
  await addPeople(laptop.peer, { Ben: 'member' });
  for (const one of [attic, desk]) await eventually(() => resetters(one), ['attic', 'laptop']);
  const retire = async (): Promise<void> => {
    await attic.peer.stop();
    for (const { peer } of [desk, laptop])
      await eventually(async () => (await peer.core.computers()).filter(({ online }) => online).length, 2);
  };
  return { attic, desk, laptop, retire };
}

t.test('retire passes password resets to the computer that is named, and to no other', async (t) => {
  const { attic, desk, laptop, retire } = await house(t);
  t.match(await attic.run('retire', '--successor', 'attic'), { code: 2, stderr: /that is staying/ });
  t.match(await attic.run('retire', '--successor', 'nowhere'), { code: 4 });
  t.notOk((await attic.peer.core.status()).peer.leaving);
  t.match(await attic.run('retire'), { code: 0, stderr: /password for Anna\. .*--successor NAME/ });
  t.match(await attic.run('retire', '--successor', 'laptop'), { code: 0 });
  t.strictSame(await resetters(attic), ['laptop', 'laptop']);
  await attic.run('retire', '--cancel');
  t.strictSame(await resetters(attic), ['attic', 'laptop']);

  const answered = await carryOut({ args: ['retire', '--data', attic.data], input: 'desk\n', isTerminal: true });
  t.match(answered, { code: 0, stdout: /desk can reset the password for Anna/ });
  for (const one of [desk, laptop]) await eventually(() => resetters(one), ['desk', 'laptop']);
  await retire();
  t.has(await laptop.run('forget', 'attic'), { code: 0, stderr: '' });
  t.match(await reset(laptop, 'Anna'), { code: 1, stderr: /run this on desk/ });
  t.match(await reset(desk, 'Ben'), { code: 1, stderr: /run this on laptop, or .*--as 'Anna'/ });
  t.match(await reset(desk, 'Anna'), { code: 0, stdout: /music apps needs a new password.*user app-password/ });
  await t.resolves(browserOf(desk.peer, 'Anna', NEW_PASSWORD));
  await t.resolves(browserOf(desk.peer, 'Ben'));
});

t.test('forget passes password resets on only for an owner', async (t) => {
  const { desk, laptop, retire } = await house(t);
  await retire();
  t.match(await laptop.run('forget', 'attic', '--successor', 'laptop'), { code: 1, stderr: /owner's login/ });
  t.match(await typing(laptop, PASSWORD, 'forget', 'attic', '--as', 'Ben'), { code: 1 });
  t.match(await desk.run('forget', 'attic'), { code: 0, stderr: /password for Anna\. .*--as OWNER/ });
  t.match(await reset(desk, 'Anna'), { code: 1, stderr: /house join --bring/ });

  t.match(await typing(desk, PASSWORD, 'forget', 'attic', '--as', 'Anna'), { code: 0, stdout: /desk can reset/ });
  t.strictSame(await resetters(desk), ['desk', 'laptop']);
  t.match([await reset(desk, 'Anna'), await reset(laptop, 'Anna')], [{ code: 0 }, { code: 1 }]);
});

t.test('a new network keeps private data, and needs no forgotten password', async (t) => {
  const { desk, retire } = await house(t);
  const { core } = desk.peer;
  await core.people(({ playlists, profiles }) =>
    playlists.create(profiles.named('Anna'), { name: 'Diary', visibility: 'private' }),
  );
  await retire();
  t.match(await desk.run('house', 'join', '--bring', `a new passphrase for ${networkOf(t)}`), { code: 0 });
  t.match(await typing(desk, NEW_PASSWORD, 'user', 'add', 'Anna', '--owner'), { code: 0 });
  const kept = await core.people(({ playlists }) =>
    playlists.all().map(({ owner, name, visibility }) => [owner, name, visibility]),
  );
  t.strictSame(kept, [['Anna', 'Diary', 'private']]);
});

t.test('start says that the computer is still leaving', async (t) => {
  const { api, peer, music, data } = await computer(t, 'attic');
  await api.post('leave', { leaving: true });
  await peer.stop();
  const local = ['--network', networkOf(t), '--interface', LOOPBACK_NAME, '--port', '0', '--http', '127.0.0.1:0'];
  const child = spawn(process.execPath, [PROGRAM, 'start', music, '--data', data, ...local]);
  const ended = once(child, 'exit');
  let printed = '';
  child.stdout.on('data', (text) => (printed += text));
  try {
    t.same(...(await eventually(async () => /is leaving.*retire --cancel/.test(printed), true)));
  } finally {
    child.kill('SIGKILL');
    await ended;
  }
});
