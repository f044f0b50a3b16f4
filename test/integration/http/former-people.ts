// A removed person's name, and with it their data, only goes to the same person.
import t from 'tap';
import { inTerminal, terminalMissing } from '../../fixtures/clients/terminal.ts';
import { carryOut } from '../../fixtures/command.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, asMachine, browserOf, PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';

const REFUSED = { status: 409, json: { error: { reason: 'formerPerson' } } };

t.test('every route that gives out a name asks for samePerson, also after a removal in an open house', async (t) => {
  const peer = await settledPeer(t, await home(t));
  await peer.core.people(async ({ profiles }) => profiles.introduce(profiles.named('Olga')));
  t.equal((await asMachine(peer, '/api/profiles/remove', { name: 'Olga' })).status, 200);
  await peer.core.network.close({ newKey: false });
  await addPeople(peer, { Anna: 'member', Sam: 'member', Tom: 'member' });
  for (const user of ['Anna', 'Sam', 'Tom']) await asMachine(peer, '/api/users/remove', { user });

  const owner = { name: 'Anna', password: PASSWORD };
  t.match(await asMachine(peer, '/api/network/close', { owner }), REFUSED);
  t.equal((await asMachine(peer, '/api/network/close', { owner: { ...owner, samePerson: true } })).status, 200);

  const anna = await browserOf(peer, 'Anna');
  await anna.ask('/api/profiles/rename', { from: 'Tom', to: 'Thomas' });
  for (const name of [' sam', 'Thomas', 'Olga'])
    for (const [path, body] of [
      ['/api/invitations', { name }],
      ['/api/users/add', { name, password: PASSWORD }],
    ] as const) {
      t.match(await anna.ask(path, body), REFUSED, `${path} ${name}`);
      t.equal((await anna.ask(path, { ...body, samePerson: true })).status, 200);
    }
  t.equal((await anna.ask('/api/invitations', { name: 'Tom', samePerson: true })).status, 409, 'a former name');
});

t.test(
  'commands ask for the same person or another name, and scripts need --yes',
  { skip: terminalMissing },
  async (t) => {
    const where = await home(t);
    const peer = await privateHouse(t, { Anna: 'owner', Sam: 'member' }, where);
    await peer.core.people(({ accounts }) => accounts.remove(accounts.named('Sam')!.id));
    const script = (...args: string[]) =>
      carryOut({
        args: ['user', ...args, '--as', 'Anna', '--password-stdin', '--data', where.data],
        input: `${PASSWORD}\n${PASSWORD}\n`,
      });
    const typed = (words: string, ...answers: string[]) =>
      inTerminal(t, where.data, `user ${words} --as Anna`, PASSWORD, ...answers);

    for (const command of ['invite', 'add'])
      t.match(await script(command, 'sam'), { code: 1, stderr: /Sam was in this house before; .*--yes/ });
    t.match(await typed('add Sam', 'n', 'Samuel', PASSWORD, PASSWORD), /same person\?[^]*Added Samuel as a member/);
    t.match(await typed('invite Sam', 'y'), /same person\?[^]*Send this link to Sam\./);
    t.match(await script('add', 'Sam', '--yes'), { code: 0, stdout: /^Added Sam / });
  },
);
