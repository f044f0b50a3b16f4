// Release 0.3 and the current version in one private network: privacy settings, the trash and long queues work in
// both directions, and after an upgrade.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { opus } from '../../fixtures/audio.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { releasedMissing, releasedProgram, startProgram, THIRD } from '../../fixtures/released.ts';
import { GROUP, home, type Home, networkOf, SOON_MS } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const PASSWORD = 'seven red boats';
const DEVICE = '7'.repeat(32);
/** More than 0.1 and 0.2 can store. */
const QUEUE_SONGS = 500;

t.test(`${THIRD} and the current version share a private network`, { skip: releasedMissing() }, async (t) => {
  const start = async (program: string, folders: Home) => {
    const options = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    const started = await startProgram(t, program, [folders.music, '--data', folders.data, ...options]);
    return { ...started, api: new Listener(started.http, folders) };
  };
  const attic = await home(t);
  const hall = await home(t);
  const tram = opus({ seconds: 1, frequency: 300, tags: { title: 'Tram', artist: 'Nora Feld', album: 'Depot' } });
  await writeFile(join(attic.music, 'tram.opus'), tram);
  await writeFile(join(hall.music, 'boats.opus'), opus({ seconds: 1, frequency: 400, tags: { title: 'Boats' } }));
  const [old, current] = await Promise.all([start(releasedProgram(THIRD), attic), start(PROGRAM, hall)]);
  const { code } = await old.api.post('network/close', {});
  await old.api.post('users/add', { name: 'Nora', rank: 'owner', password: PASSWORD });
  const owner = new Browser(old.http);
  await owner.logIn('Nora', PASSWORD);
  await owner.ask('/api/users/add', { name: 'Theo', rank: 'member', password: PASSWORD });
  await current.api.post('network/join', { code });

  const songsOn = async ({ api }: typeof old): Promise<readonly SongJson[]> =>
    (
      await until(
        'both songs are listed',
        SOON_MS,
        () => api.get('search'),
        ({ total }) => total === 2,
      )
    ).value.songs;
  const [songs] = await Promise.all([songsOn(current), songsOn(old)]);
  const idOf = (title: string): string | undefined => songs.find((song) => song.title === title)?.id;
  const namesIn = (playlists: readonly { name: string }[]): string[] => playlists.map(({ name }) => name).sort();

  const checkPlaylists = async (who: string, { http, api }: typeof old): Promise<void> => {
    const all = ['New secret', 'Old secret', 'Shared'];
    await eventually(async () => namesIn(await api.get('playlists')), all);
    for (const [name, visible] of Object.entries({ Nora: all, Theo: ['Shared'] })) {
      const browser = new Browser(http);
      t.equal(await browser.logIn(name, PASSWORD), 200);
      t.strictSame(namesIn((await browser.ask('/api/playlists')).json), visible, `${name} on ${who}`);
    }
  };
  const checkQueue = async (who: string, { api }: typeof old, index: number): Promise<void> => {
    const read = async (): Promise<unknown> => {
      const queue = await api.get(`queues/Nora/${DEVICE}`).catch(() => undefined);
      return [queue?.songs.length, queue?.index];
    };
    t.strictSame(...(await eventually(read, [QUEUE_SONGS, index])), `${who} has the whole queue`);
  };

  await old.api.post('playlists', { profile: 'Nora', name: 'Old secret', visibility: 'private' });
  await old.api.post('playlists', { profile: 'Nora', name: 'Shared' });
  await eventually(async () => (await current.api.get('users')).length, 2);
  await current.api.post('playlists', { profile: 'Nora', name: 'New secret', visibility: 'private' });
  await checkPlaylists('the release', old);
  await checkPlaylists('the current version', current);
  const warnedOf = async (): Promise<unknown> => (await current.api.get('privacy?profile=Nora')).olderComputers;
  t.strictSame(...(await eventually(warnedOf, [])), 'nobody is warned about the release');

  const queue = { songs: Array(QUEUE_SONGS).fill(idOf('Boats')), index: 0, playing: false, devices: [DEVICE] };
  await old.api.post(`queues/Nora/${DEVICE}`, queue);
  await checkQueue('the current version', current, 0);
  await current.api.post(`queues/Nora/${DEVICE}`, { index: 450 });
  await checkQueue('the release', old, 450);

  await current.api.post('pins', { song: idOf('Tram'), pinned: true });
  await eventually(async () => (await current.api.get('pins'))[0]?.state, 'here');
  await rm(join(attic.music, 'tram.opus'));
  await eventually(async () => (await current.api.get('trash')).withCopy, 1);
  await current.api.post('restore', { to: hall.music });
  await eventually(async () => (await current.api.get('restore')).state, 'done');
  const restored = await readFile(join(hall.music, 'Nora Feld', 'Depot', 'Tram.opus'));
  t.ok(restored.equals(tram), 'the current version restores a song that was deleted on the release');
  await songsOn(old);
  t.strictSame(...(await eventually(async () => (await old.api.get('trash')).total, 0)), 'which gets it back');

  await Promise.all([old.stop(), current.stop()]);
  const upgraded = await start(PROGRAM, attic);
  await checkPlaylists('the upgraded computer', upgraded);
  await checkQueue('the upgraded computer', upgraded, 450);
});
