// What people type to manage who has an account. Passwords come from stdin, or from a terminal that does not show them.
import { spawn, spawnSync } from 'node:child_process';
import t from 'tap';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut, type Ended, PROGRAM, quickly } from '../../fixtures/command.ts';
import { home } from '../../fixtures/whole-peer.ts';

t.test('scripts make the first owner, who then decides', async (t) => {
  const where = await home(t);
  const peer = await settledPeer(t, where);
  const user = (args: readonly string[], ...passwords: readonly string[]): Promise<Ended> =>
    carryOut({
      args: ['user', ...args, '--data', where.data, ...(passwords.length > 0 ? ['--password-stdin'] : [])],
      input: `${passwords.join('\n')}\n`,
    });
  t.match((await user([])).stdout, /This house is open, .* house close$/m);
  t.match(await user(['add', 'Anna', '--owner'], PASSWORD), { code: 2, stderr: /nobody logs in to an open house/ });
  const closed = await quickly('house', 'close', '--data', where.data);
  t.match(closed, { code: 0, stdout: /user add NAME --owner$/m, stderr: /^$/ });

  t.match(
    await user(['add', 'Anna', '--owner']),
    { code: 2, stderr: /--password-stdin/ },
    'nothing is asked without a terminal',
  );
  t.match(await user(['add', 'Anna', '--owner'], 'short'), { code: 2, stderr: /at least 8 characters/ });
  t.match(await user(['add', 'Anna', '--owner'], PASSWORD), { code: 0, stdout: /^Added Anna as an owner/ });
  t.match(await user(['add', 'Gil', '--guest', '--days', '3'], PASSWORD), {
    code: 1,
    stderr: /only owners.*--as 'Anna'/,
  });
  t.match(await user(['add', 'Gil', '--as', 'Anna'], 'a wrong one', PASSWORD), {
    code: 1,
    stderr: /wrong name or password/,
  });
  const gil = await user(
    ['add', 'Gil', '--guest', '--days', '3', '--as', 'anna', '--json'],
    PASSWORD,
    'six green boats',
  );
  t.match(JSON.parse(gil.stdout), { name: 'Gil', rank: 'guest' });
  t.match(await user(['password', 'Anna', '--as', 'Anna'], PASSWORD, 'eight blue boats'), { code: 0 });
  const made = await user(['app-password', 'anna', 'Phone', '--as', 'Anna', '--json'], 'eight blue boats');
  const { password, ...rest } = JSON.parse(made.stdout);
  t.same(rest, { user: 'Anna', label: 'Phone' });
  t.equal(
    ((await fetch(`${peer.httpUrl}/rest/ping?f=json&apiKey=${password}`).then((answer) => answer.json())) as any)[
      'subsonic-response'
    ].status,
    'ok',
  );

  t.match((await user(['list'])).stdout, /^NAME .*\nAnna +owner +Phone \(.*\)\s*\nGil +guest +20\d\d-\d\d-\d\d/);
  t.match(await user(['app-remove', 'Anna', 'Phone', '--as', 'Anna'], 'eight blue boats'), { code: 0 });
  t.match(await user(['remove', 'Gil', '--as', 'Anna'], 'eight blue boats'), { code: 0 });
  t.same(
    JSON.parse((await user(['list', '--json'])).stdout).map(({ name, apps }: any) => [name, apps]),
    [['Anna', []]],
  );
});

t.test('playlists and listening can be made private once there are accounts', async (t) => {
  const where = await home(t);
  const peer = await settledPeer(t, where);
  const run = (...args: readonly string[]): Promise<Ended> =>
    quickly(...args, '--profile', 'Anna', '--data', where.data);
  t.match(await run('listening', 'private'), { code: 2, stderr: /requires a private house/ });
  await peer.core.network.close({ newKey: false });
  await addPeople(peer, { Anna: 'owner' });
  t.match(await run('listening', 'private'), {
    code: 0,
    stdout: /^Anna's listening is private. Your computers still store/,
  });
  t.match(await run('playlist', 'create', 'Presents', '--private'), { code: 0, stdout: /still store/ });
  t.match((await run('playlist', 'list')).stdout, /^Presents +private/m);
  t.match(await run('playlist', 'visibility', 'Presents', 'visible'), { code: 0, stdout: /^Presents is now visible/ });
  await run('playlist', 'describe', 'Presents', 'For', 'December');
  t.match((await run('playlist', 'show', 'Presents')).stdout, /by Anna \(visible\)\nFor December/);
});

/** util-linux has a `script` that gives a command a terminal; that of other systems has other options. */
const noTerminal = spawnSync('script', ['--version']).stdout?.includes('util-linux')
  ? false
  : 'no `script` of util-linux here';

t.test(
  'in a terminal, whoever closes the network becomes its owner, and no password is shown',
  { skip: noTerminal },
  async (t) => {
    const where = await home(t);
    const peer = await settledPeer(t, where);
    const command = [process.execPath, PROGRAM, 'house', 'close', '--data', where.data]
      .map((word) => `'${word}'`)
      .join(' ');
    const child = spawn('script', ['--quiet', '--return', '--command', command, '/dev/null']);
    const answers: [RegExp, string][] = [
      [/Your name.*: /, 'Anna'],
      [/New password for Anna: /, PASSWORD],
      [/Confirm password: /, 'another one'],
      [/don't match[^]*New password for Anna: /, PASSWORD],
      [/don't match[^]*Confirm password: /, PASSWORD],
    ];
    let shown = '';
    child.stdout.on('data', (part) => {
      shown += part;
      const [next] = answers;
      if (!next || !next[0].test(shown)) return;
      answers.shift();
      child.stdin.write(`${next[1]}\r`);
    });
    t.equal(await new Promise((done) => child.once('close', done)), 0);
    t.match(shown, /Added Anna as an owner/);
    t.notMatch(shown, /boats|another one/);
    t.same(await peer.core.people(({ accounts }) => accounts.all().map(({ name, rank }) => [name, rank])), [
      ['Anna', 'owner'],
    ]);
  },
);

t.test(
  'giving up on the questions of house close says that the house has no owner',
  { skip: noTerminal },
  async (t) => {
    const CTRL_C = '\x03';
    const CTRL_D = '\x04';
    for (const keys of [[CTRL_C], [CTRL_D], ['Anna\r', CTRL_C]]) {
      const where = await home(t);
      const peer = await settledPeer(t, where);
      const command = `'${process.execPath}' '${PROGRAM}' house close --data '${where.data}'`;
      const child = spawn('script', ['--quiet', '--return', '--command', command, '/dev/null']);
      const questions = [/Your name.*: /, /New password for Anna: /].slice(0, keys.length);
      let shown = '';
      child.stdout.on('data', (part) => {
        shown += part;
        if (!questions[0]?.test(shown)) return;
        questions.shift();
        child.stdin.write(keys.shift() ?? '');
      });

      t.equal(await new Promise((done) => child.once('close', done)), 2);
      t.match(shown, /^spotify-peer: the house is private now, but has no owner; .* --data \S+ user add NAME --owner/m);
      t.notMatch(shown, 'no password was provided');
      t.notOk(peer.core.open);
      await peer.stop();
    }
  },
);
