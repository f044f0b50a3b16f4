// Tracks and recordings in a house where one computer still runs release 0.2.
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { flac, mp3 } from '../../fixtures/audio.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { releasedMissing, releasedProgram, SECOND, startProgram } from '../../fixtures/released.ts';
import { GROUP, home, networkOf, SOON_MS } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const get = async (http: string, path: string): Promise<any> => (await fetch(`${http}/api/${path}`)).json();
const songsOf = async (http: string, words = ''): Promise<any[]> => (await get(http, `search?q=${words}`)).songs;
const likesOf = async (http: string): Promise<string[]> =>
  (await get(http, 'stars?profile=Nora')).stars.map(({ song }: any) => `${song?.title} ${song?.codec}`).sort();

async function like(http: string, song: string): Promise<void> {
  const body = JSON.stringify({ profile: 'Nora', songs: [song], starred: true });
  const response = await fetch(`${http}/api/stars`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body,
  });
  if (!response.ok) throw new Error(await response.text());
}

t.test(
  'an old computer plays along, and its upgraded files keep their likes',
  { skip: releasedMissing() },
  async (t) => {
    const attic = await home(t);
    const hall = await home(t);
    const heron = { title: 'Heron', artist: 'Ida Marsh', album: 'Reeds', track: 1 };
    await writeFile(join(attic.music, 'heron.mp3'), await mp3({ seconds: 2, tags: heron }));
    for (const [album, year] of [
      ['Updraft', 2001],
      ['Best', 2009],
    ] as const) {
      await mkdir(join(hall.music, album));
      const tags = { title: 'Gust', artist: 'Windlass', album, year, track: 1 };
      await writeFile(join(hall.music, album, 'gust.flac'), flac({ frequency: 300, tags }));
    }
    await writeFile(join(hall.music, 'image.flac'), flac({ seconds: 3, frequency: 200 }));
    await writeFile(join(hall.music, 'image.cue'), cueSheet('image.flac', ['Quay', 'Buoy']));

    const options = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    const { http: old } = await startProgram(t, releasedProgram(SECOND), [
      attic.music,
      '--data',
      attic.data,
      ...options,
    ]);
    const { http: current } = await startProgram(t, PROGRAM, [hall.music, '--data', hall.data, ...options]);
    const { value: before } = await until(
      'the old one lists each audio',
      SOON_MS,
      () => songsOf(old),
      ({ length }) => length === 3,
    );
    await until(
      'the new one lists each track',
      SOON_MS,
      () => songsOf(current),
      ({ length }) => length === 5,
    );

    for (const { id, title, albumId, artists } of before) {
      t.equal((await get(current, `songs/${id}`)).title, title, 'a song id from the old computer resolves');
      if (albumId) t.ok((await get(current, `albums/${albumId}`)).album, 'as does its album id');
      for (const artist of artists) t.ok((await get(current, `artists/${artist.id}`)).artist, 'and its artist id');
    }
    const image = before.find(({ title }) => title === 'image');
    for (const http of [old, current]) {
      const bytes = Buffer.from(await (await fetch(`${http}/api/songs/${image.id}/audio?original=1`)).arrayBuffer());
      t.ok(bytes.equals(await readFile(join(hall.music, 'image.flac'))), 'the cue image plays whole');
    }

    await like(current, (await songsOf(current, 'gust best'))[0].id);
    await like(old, before.find(({ title }) => title === 'Heron').id);
    const shows = (http: string, likes: string): Promise<unknown> =>
      until(
        `the likes are ${likes}`,
        SOON_MS,
        () => likesOf(http),
        (seen) => seen.join() === likes,
      );
    for (const http of [old, current]) await shows(http, 'Gust flac,Heron mp3');

    await rm(join(attic.music, 'heron.mp3'));
    await until(
      'the MP3 is gone',
      SOON_MS,
      () => songsOf(current, 'heron'),
      ({ length }) => length === 0,
    );
    await writeFile(join(attic.music, 'heron.flac'), flac({ seconds: 2, tags: heron }));
    await shows(current, 'Gust flac,Heron flac');
  },
);
