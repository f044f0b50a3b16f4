// The only computer of a private house is lost, and its backup disk rebuilds it.
import t from 'tap';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { effort } from '../../fixtures/effort.ts';
import { dataOn, hasSongs, lostHouse } from '../../fixtures/houses/lost-house.ts';
import { until } from '../../lab/until.ts';

const songs = effort({ short: 12, long: 2000 });

t.test('the disk alone brings back the music, the accounts and what each person had', async (t) => {
  const { disk: from, files, data } = await lostHouse(t, { songs, isPrivate: true });
  t.equal(data.filter((line) => line.includes('Song')).length, 6, 'each had a playlist, a like and a play');
  const onDisk = await hashesIn(from);
  const fresh = await computer(t, 'laptop');
  const { api, peer } = fresh;
  const request = { from, to: fresh.music, backup: (await api.post('backup-disk/list', { from })).backups[0].path };
  const passwords = ['Anna', 'Benji'].map((name) => ({ name, password: `new password of ${name}` }));
  await t.rejects(api.post('backup-disk/setup', request), /choose a new password/);
  await t.rejects(
    api.post('backup-disk/setup', { ...request, passwords: [passwords[0], { name: 'Benji', password: 'x' }] }),
    /at least/,
  );
  await t.rejects(api.post('backup-disk/setup', { ...request, passwords, to: from }), /never writes/);
  t.strictSame([peer.core.open, await dataOn(fresh)], [true, []], 'bad input changes nothing');

  await api.post('backup-disk/setup', { ...request, passwords });
  await until(
    'the music is restored',
    () => api.get('restore'),
    ({ state }) => state === 'done',
  );
  await hasSongs(fresh, songs);
  t.strictSame(await hashesIn(fresh.music), files);
  t.strictSame(await dataOn(fresh), data);
  t.strictSame(await hashesIn(from), onDisk, 'the disk was only read');
  const seen: string[] = [];
  for (const login of passwords) {
    const { user, pass } = await api.post('login', login);
    const response = await fetch(`${peer.httpUrl}/api/playlists`, { headers: { authorization: `Bearer ${pass}` } });
    seen.push(`${user.rank}: ${((await response.json()) as { name: string }[]).map(({ name }) => name)}`);
  }
  t.strictSame(seen, ['owner: For Anna', 'member: For Ben']);
  await t.rejects(api.post('login', { name: 'Anna', password: PASSWORD }));
});
