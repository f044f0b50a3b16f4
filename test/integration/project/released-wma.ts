// WMA files that earlier releases have scanned keep their ids, through the upgrade and through retagging.
import { copyFile, mkdir, readFile, rename } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { computer } from '../../fixtures/computer.ts';
import { writeNoise } from '../../fixtures/music/images.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { taggerMissing, writeTags } from '../../fixtures/music/mutagen.ts';
import {
  FIRST,
  FOURTH,
  type Release,
  releasedMissing,
  releasedProgram,
  startProgram,
} from '../../fixtures/released.ts';
import { GROUP, type Home, home, networkOf } from '../../fixtures/whole-peer.ts';

const skip = releasedMissing() || taggerMissing;

const likesOn = async (api: Listener): Promise<string[]> =>
  (await api.get('stars?profile=Anna')).stars.map(({ song }: any) => `${song?.title} ${song?.id}`).sort();
const albumOf = async (api: Listener, id: string): Promise<string> => (await api.get(`songs/${id}`)).album;

t.test('the WMA files of releases 0.4 and 0.1 keep their ids, likes and spares', { skip }, async (t) => {
  const attic = await home(t);
  const hall = await home(t);
  const start = async (release: Release, folders: Home) => {
    const options = ['--data', folders.data, '--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    const started = await startProgram(t, releasedProgram(release), [folders.music, ...options]);
    return { ...started, api: new Listener(started.http, folders) };
  };
  const heron = { title: 'Heron', path: join(attic.music, 'Heron.wma') };
  const punt = { title: 'Punt', path: join(attic.music, 'Punt.wma') };
  await writeNoise(heron.path, { samples: 40_000 });
  await writeNoise(punt.path, { samples: 50_000 });
  await writeTags([heron, punt].map((file) => ({ ...file, album: 'Reeds' })));
  await copyFile(punt.path, join(hall.music, 'Punt.wma'));

  const [before, old] = await Promise.all([start(FOURTH, attic), start(FIRST, hall)]);
  const tracks = await before.api.album('Reeds', 2, 'wma');
  const idOf = (title: string): string => tracks.find((track) => track.title === title)?.id as string;
  const heronId = idOf('Heron');
  const puntId = idOf('Punt');
  await before.api.act('stars', { songs: [heronId, puntId], starred: true });
  const likes = [`Heron ${heronId}`, `Punt ${puntId}`];
  await eventually(() => likesOn(old.api), likes);
  const waitForSpare = (api: Listener) => eventually(async () => (await api.get(`songs/${heronId}`)).machines, 2);
  await waitForSpare(before.api);
  await Promise.all([before.stop(), old.stop()]);

  const updated = await computer(t, 'attic', attic);
  const other = await computer(t, 'hall', hall);
  for (const { peer } of [updated, other])
    await eventually(async () => (await peer.core.status()).catalog.rereading, 0);
  const checkNothingIsLost = async (when: string): Promise<void> => {
    for (const { api } of [updated, other]) t.strictSame(await likesOn(api), likes, `the likes ${when}`);
    await eventually(async () => (await updated.api.get('trash')).total, 0);
    t.equal((await updated.peer.core.status()).verification?.damaged, 0, `nothing is damaged ${when}`);
    await waitForSpare(updated.api);
  };
  await checkNothingIsLost('after the upgrade');

  // Like beets, this moves the files to the folder of their new album.
  await writeTags([heron, punt].map((file) => ({ ...file, album: 'Rushes', cover: 'picture '.repeat(2_000) })));
  await mkdir(join(attic.music, 'Rushes'));
  for (const { title, path } of [heron, punt]) await rename(path, join(attic.music, 'Rushes', `${title}.wma`));
  await updated.api.album('Rushes', 2, 'wma');
  for (const { api } of [updated, other]) await eventually(() => albumOf(api, heronId).catch(String), 'Rushes');
  await checkNothingIsLost('after retagging');
  const moved = join(attic.music, 'Rushes', 'Heron.wma');
  const retagged = await readFile(moved);
  const play = async (id: string): Promise<Buffer> =>
    Buffer.from(await (await fetch(`${other.peer.httpUrl}/api/songs/${id}/audio?original=1`)).arrayBuffer());
  await eventually(async () => retagged.equals(await play(heronId)), true);
  t.ok((await play(puntId)).byteLength > 10_000, 'the song that a computer has with its old tags plays');

  const newcomer = await computer(t, 'study');
  await newcomer.api.album('Rushes', 2, 'wma');
  await copyFile(moved, join(newcomer.music, 'Heron.wma'));
  await eventually(async () => (await newcomer.peer.core.status()).catalog.ownSongs, 1);
  const { catalog } = await newcomer.peer.core.session();
  t.ok((await catalog.library()).entry(heronId as SongId)?.is('own'), 'the file keeps its id on another computer');
});
