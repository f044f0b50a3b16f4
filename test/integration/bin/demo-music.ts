// Music of `spotify-peer demo`, on three whole peers.
import { join } from 'node:path';
import t from 'tap';
import { DEMO_ALBUMS, DEMO_SONGS, MACHINES } from '../../../bin/demo/albums.ts';
import { COVERS, pngOf } from '../../../bin/demo/covers.ts';
import { PEOPLE } from '../../../bin/demo/people.ts';
import { writeMusic } from '../../../bin/demo/write-music.ts';
import { coverId } from '../../../lib/music/sidecars.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('people of the demo play songs and albums that it has', async (t) => {
  const titles = new Set(DEMO_SONGS.map(({ title }) => title));
  t.equal(titles.size, DEMO_SONGS.length, 'no two songs have one title');
  t.same(
    PEOPLE.flatMap(({ songs }) => songs).filter((title) => !titles.has(title)),
    [],
  );
  t.same(
    PEOPLE.filter(({ album }) => !DEMO_ALBUMS.some(({ name }) => name === album)),
    [],
  );
});

t.test('every machine shows all albums of the demo whole and with their covers', async (t) => {
  const wanted = DEMO_ALBUMS.map(({ name, artist, year, songs, cover }) => ({
    ...{ name, artist, year, songs: songs.length },
    cover: coverId(pngOf(cover)),
  })).sort((a, b) => (a.cover < b.cover ? -1 : 1));
  t.equal(new Set(wanted.map(({ cover }) => cover)).size, Object.keys(COVERS).length);
  const peers = await Promise.all(
    MACHINES.map(async (name) => {
      const folders = await home(t);
      const songs = DEMO_SONGS.filter(({ machine }) => machine === name);
      await writeMusic(
        join(folders.music, 'Demo'),
        songs.map((song) => ({ ...song, seconds: 3 })),
      );
      return settledPeer(t, folders, { name });
    }),
  );
  const query = { words: '', order: 'name', seed: 0, limit: 100, offset: 0 } as const;
  for (const peer of peers) {
    const { value } = await until(
      `${peer.core.name} has found all songs`,
      async () => (await (await peer.core.session()).library.albums(query)).albums,
      (albums) => albums.reduce((sum, { songs }) => sum + songs, 0) === DEMO_SONGS.length,
    );
    const albums = value.map(({ name, artist, year, songs, cover }) => ({
      name,
      artist,
      year,
      songs,
      cover: cover ?? '',
    }));
    t.same(
      albums.sort((a, b) => (a.cover < b.cover ? -1 : 1)),
      wanted,
    );
    const { status } = await fetch(`${peer.httpUrl}/api/covers/${wanted[0]?.cover}`);
    t.equal(status, 200, `${peer.core.name} can show a cover`);
  }
});
