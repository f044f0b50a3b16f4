// One person takes their data to another home, with the commands and the API.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { linesOf } from '../../fixtures/backups/backups.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut, quickly, run } from '../../fixtures/command.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { houseWithEveryRole, SECRET } from '../../fixtures/houses/every-role.ts';

const namesIn = (backup: Buffer): string[] =>
  linesOf(backup)
    .flatMap(({ name }) => name ?? [])
    .sort();
const playlistsOn = async (api: Listener): Promise<string[]> =>
  (await api.get('playlists')).map(({ owner, name }: any) => `${owner}: ${name}`).sort();

async function withAccounts(t: Test, name: string): Promise<Computer> {
  const one = await computer(t, name);
  await one.api.post('network/close', {});
  await one.api.post('users/add', { name: 'Anna', password: PASSWORD, rank: 'owner' });
  return one;
}

async function family(t: Test) {
  const attic = await withAccounts(t, 'attic');
  await attic.api.act('playlists', { name: 'Secret', visibility: 'private' });
  await attic.api.post('playlists', { profile: 'Ben', name: 'Kites' });
  const own = join(dirname(attic.music), 'own.gz');
  const whole = join(dirname(attic.music), 'whole.gz');
  const save = async (): Promise<void> => {
    t.match(await attic.run('backup', own, '--profile', 'Anna'), { code: 0, stdout: /^Saved Anna's/ });
    t.match(await attic.run('backup', whole), { code: 0 });
  };
  await save();
  return { attic, own, whole, save };
}

t.test('only --profile makes a backup personal', async (t) => {
  const { attic, own, whole } = await family(t);
  t.match(await attic.run('profile', 'Anna'), { code: 0 });
  t.intercept(process, 'env', { value: { ...process.env, USER: 'Anna', SPOTIFY_PEER_PROFILE: 'Anna' } });
  t.match(await run('backup', whole, '--data', attic.data), { code: 0, stdout: /^Saved everyone's/ });
  t.match(await attic.run('restore', '--backup', whole), { code: 0, stdout: /already has everything/ });
  t.match(await attic.run('backup', whole, '--profile', 'Anna'), { code: 1, stderr: /backup of everyone's data/ });
  t.match(await attic.run('backup', own, '--profile', 'Ana'), { code: 4, stderr: /no person named Ana/ });
  for (const args of [
    ['backup', own, '--profile', ''],
    ['backup', '--profile', 'Anna'],
    ['restore', '--deleted', '--profile', 'Anna'],
  ])
    t.match(await attic.run(...args), { code: 2 }, args.join(' '));
  t.strictSame(namesIn(await readFile(own)), ['Anna', 'Secret']);
  t.strictSame(namesIn(await readFile(whole)), ['Anna', 'Ben', 'Kites', 'Secret']);
  t.match((await attic.run('backup', dirname(own), '--profile', 'Ben')).stdout, /spotify-peer-Ben-\d{4}/);
});

t.test("members can download their own data, and nobody else's", async (t) => {
  const { as } = await houseWithEveryRole(t);
  await as.Anna.ask('POST /api/profiles/rename', { body: { from: 'Anna', to: 'Annie' } });
  for (const profile of ['Anna', 'annie']) {
    for (const [name, caller] of Object.entries(as)) {
      const response = await caller.send('GET /api/backup/profile', { query: { profile } });
      const body = Buffer.from(await response.arrayBuffer());
      if (name === 'Anna' || name === 'machine') t.strictSame(namesIn(body), ['Anna', 'Derived', SECRET.name]);
      else t.equal(response.status, 403, name);
    }
  }
  t.equal((await as.Nora.ask('GET /api/backup/profile', { query: { profile: 'Ben' } })).status, 403);
});

t.test('in another home, a personal backup needs --profile, and a whole one names the accounts', async (t) => {
  const { own, whole } = await family(t);
  const flat = await withAccounts(t, 'flat');
  t.match(await flat.run('restore', '--backup', own, '--yes'), { code: 1, stderr: /belongs to Anna.*--profile NAME/ });
  const args = ['restore', '--backup', whole, '--data', flat.data];
  t.match(await carryOut({ args, input: 'n\n', isTerminal: true }), { stderr: /names: Anna\. Are they the same/ });
  t.strictSame(await playlistsOn(flat.api), []);
  t.match(
    (await flat.run('restore', '--backup', own, '--profile', 'Annie')).stdout,
    "Anna's data is under the name Annie",
  );
  t.strictSame(await playlistsOn(flat.api), ['Annie: Secret']);
  t.match(await quickly(...args), { code: 0, stdout: /got private data because their names match: Anna\n/ });
  t.strictSame(await playlistsOn(flat.api), ['Anna: Secret', 'Annie: Secret', 'Ben: Kites']);
});
