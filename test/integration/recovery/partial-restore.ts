// Previewing a backup, and restoring one person or playlist from it.
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { flac } from '../../fixtures/audio.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { dataOn } from '../../fixtures/houses/lost-house.ts';
import { home } from '../../fixtures/whole-peer.ts';

const alarmsOf = async ({ api }: Computer, profile: string): Promise<boolean[]> =>
  (await api.get(`alarms?profile=${profile}`)).map(({ isOn }: { isOn: boolean }) => isOn);

/** After a backup, Anna and Ben each remove a like and a playlist, and Ben removes his alarm. */
async function family(t: Test) {
  const folders = await home(t);
  await writeFile(join(folders.music, 'a.flac'), flac({ tags: { title: 'Heron', album: 'Marsh' } }));
  const attic = await computer(t, 'attic', folders);
  const { api } = attic;
  const songs = (await api.album('Marsh', 1)).map(({ id }) => id);
  for (const profile of ['Anna', 'Ben']) {
    await api.post('playlists', { profile, name: 'Road trip', songs });
    await api.post('stars', { profile, starred: true, songs });
    await api.post('alarms', { profile, time: '05:30', timeZone: 'UTC', days: [1], device: 'a'.repeat(32) });
  }
  const file = join(dirname(attic.music), 'backup.gz');
  await attic.run('backup', file);
  for (const { id, owner: profile } of await api.get('playlists')) {
    await api.post(`playlists/${id}/delete`, { profile });
    await api.post('stars', { profile, starred: false, songs });
  }
  await api.post('alarms/remove', { profile: 'Ben', id: (await api.get('alarms?profile=Ben'))[0].id });
  return { attic, file, restore: (...args: string[]) => attic.run('restore', '--backup', file, ...args) };
}

t.test('one playlist or person is restored, and what others removed stays removed', async (t) => {
  const { attic, restore } = await family(t);
  const kept = async (): Promise<string[]> =>
    (await dataOn(attic)).filter((line) => line.endsWith('Heron')).map((line) => line.replace(/(, \w+)?: Heron/, ''));
  t.match((await restore('--list')).stdout, 'Ben: 1 playlist, 1 like, 0 plays, 1 alarm\n  Road trip (1 song)');
  t.match(await restore('--only', 'Nora'), { code: 4, stderr: /nobody named Nora/ });
  t.match(await restore('--playlist', 'Road'), { code: 4 });
  t.match(await restore('--playlist', ''), { code: 2 });
  t.match(await restore('--playlist', 'Road trip'), { code: 2, stderr: /several playlists/ });
  t.strictSame(await kept(), []);

  await restore('--playlist', 'road trip', '--only', 'anna');
  t.strictSame(await kept(), ['Anna: Road trip']);
  await restore('--only', 'Anna');
  t.strictSame([await kept(), await alarmsOf(attic, 'Ben')], [['Anna: Road trip', 'Anna: stars'], []]);
  await restore('--only', 'Ben', '--playlist', 'Road trip', '--profile', 'Nora');
  t.strictSame(await kept(), ['Anna: Road trip', 'Anna: stars', 'Nora: Road trip']);
});

t.test('a deleted alarm returns switched off, and a lost one switched on', async (t) => {
  const { attic, file, restore } = await family(t);
  await attic.api.post('network/close', {});
  await restore();
  t.strictSame([await alarmsOf(attic, 'Anna'), await alarmsOf(attic, 'Ben')], [[true], [false]]);
  await attic.peer.stop();
  const fresh = await computer(t, 'fresh');
  await fresh.run('restore', '--backup', file);
  t.strictSame(await alarmsOf(fresh, 'Ben'), [true]);
});
