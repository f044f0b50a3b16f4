// Whom a command acts as, if it isn't told.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { systemProfile } from '../../../bin/options/profile.ts';
import type { Peer } from '../../../peer/peer.ts';
import { inTerminal, terminalMissing } from '../../fixtures/clients/terminal.ts';
import { carryOut } from '../../fixtures/command.ts';
import { commandHouse } from '../../fixtures/houses/command-house.ts';
import { addPeople } from '../../fixtures/private-house.ts';

/** How many songs each person likes. */
const likesIn = (peer: Peer): Promise<Record<string, number>> =>
  peer.core.people(({ profiles, stars }) =>
    Object.fromEntries(profiles.all().map(({ name, profile }) => [name, stars.count(profile)])),
  );

t.test('the only person apart from Guest is taken, named once, and followed through a rename', async (t) => {
  const { peer, run, attempt } = await commandHouse(t);
  for (const name of ['Guest', 'Ana']) await run('like', 'alpha', '--profile', name);
  t.match(await run('profile'), /^Commands act as Ana, the only person/);

  const { stdout, stderr } = await attempt('like', 'beta', '--json');
  t.match(stderr, /^Acting as Ana, the only person in this house\. .* profile NAME\n$/);
  t.equal(JSON.parse(stdout).songs.length, 1);

  await run('like', 'alpha', '--profile', 'Ben');
  await run('profile', '--rename', 'Ana', 'Anna');
  t.match(await attempt('like', 'gamma'), { code: 0, stderr: /^$/ });
  t.strictSame(await likesIn(peer), { Anna: 3, Ben: 1, Guest: 1 });
});

t.test("the user's name makes the first person, who then counts before others", async (t) => {
  const { peer, run, attempt } = await commandHouse(t);
  await run('like', 'alpha');
  await run('like', 'alpha', '--profile', 'Someone else');
  t.match(await attempt('like', 'beta'), { code: 0, stderr: /^$/ });
  t.strictSame(await likesIn(peer), { [systemProfile()]: 2, 'Someone else': 1 });
});

t.test('among several people a terminal is asked once, and a script is refused if the person matters', async (t) => {
  const { peer, data, run, attempt } = await commandHouse(t);
  for (const name of ['Anna', 'Ben']) await run('playlist', 'create', `${name}s`, '--profile', name);
  for (const args of [['like', 'beta'], ['likes'], ['playlist', 'create', 'Mix'], ['play', 'beta', '--on', 'kitchen']])
    t.match(await attempt(...args), { code: 2, stderr: /several people \(Anna, Ben\); add --profile NAME/ });
  t.strictSame(JSON.parse(await run('profile', '--json')), { name: null, remembered: false });
  await run('playlist', 'list', '--all');
  await run('playlist', 'add', 'Bens', 'beta');

  const like = (input: string) => carryOut({ args: ['like', 'beta', '--data', data], input, isTerminal: true });
  t.match(await like('\n'), { stderr: /nothing was changed/ });
  t.match(await like('ben\n'), { code: 0, stderr: /Who are you\?/ });
  await run('like', 'gamma');
  t.strictSame(await likesIn(peer), { Anna: 0, Ben: 2 });
});

t.test('imports and scrobbling ask before they take the only person', { skip: terminalMissing }, async (t) => {
  const { peer, data, run, attempt } = await commandHouse(t);
  await run('like', 'alpha', '--profile', 'Anna');
  const file = join(data, '../Walk.m3u');
  await writeFile(file, '#EXTM3U\n#EXTINF:40,Nora Feld - Beta\nBeta.flac\n');
  const refusal = { code: 2, stderr: /can't ask whether this is for Anna; add --profile/ };
  t.match(await attempt('import', file), refusal);

  t.match(await attempt('likes'), { stderr: /^Acting as Anna/ });
  for (const args of [
    ['import', file],
    ['playlist', 'import', file],
    ['scrobble', 'connect', 'listenbrainz'],
  ])
    t.match(await attempt(...args), refusal, 'also after another command has taken her');

  t.match(await inTerminal(t, data, `import '${file}'`, 'n', 'Ben'), /Is that you\?[^]*Import for Ben/);
  t.match(await peer.core.people(({ playlists }) => playlists.all()), [{ owner: 'Ben' }]);
  t.strictSame(JSON.parse(await run('profile', '--json')), { name: 'Ben', remembered: true });
});

t.test('a person who was taken unasked is dropped when they are removed, and a chosen one is not', async (t) => {
  const { peer, run, attempt } = await commandHouse(t);
  await peer.core.network.close({ newKey: false });
  await addPeople(peer, { Ben: 'member' });
  await run('like', 'alpha');
  await addPeople(peer, { Anna: 'owner' });
  await peer.core.people(({ accounts }) => accounts.remove(accounts.named('Ben')!.id));
  t.match(await attempt('like', 'beta'), { code: 0, stderr: /^Acting as Anna/ });

  await run('profile', 'Ben');
  await run('like', 'gamma');
  t.strictSame(await likesIn(peer), { Anna: 1, Ben: 2 });
});
