// Albums, artists and genres as clients get them from a whole peer, from files on its disk.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { flac, mp3, wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('a house shows its albums, in order, under ids that outlive a corrected tag', async (t) => {
  const { music, data } = await home(t);
  const album = { album: 'Blue Huor', artist: 'Nora Feld' };
  const file = (name: string): string => join(music, name);
  await writeFile(file('2.wav'), wav({ seconds: 1, frequency: 220, tags: { ...tags('Second'), ...album, track: 2 } }));
  await writeFile(
    file('1.flac'),
    flac({ seconds: 1, frequency: 330, tags: { ...tags('First'), ...album, track: 1, year: 2011 } }),
  );
  await writeFile(
    file('1.mp3'),
    await mp3({ seconds: 1, frequency: 330, tags: { ...tags('First'), ...album, track: 1 } }),
  );
  const peer = await settledPeer(t, { music, data });
  const get = async (path: string): Promise<any> => (await fetch(`${peer.httpUrl}${path}`)).json();
  const {
    value: {
      albums: [shown],
    },
  } = await until(
    'the album is there',
    () => get('/api/albums'),
    ({ albums }) => albums[0]?.songs === 2,
  );
  t.match(shown, { name: 'Blue Huor', artist: 'Nora Feld', songs: 2, addedBy: peer.core.id, cover: null });

  const page = await get(`/api/albums/${shown.id}`);
  t.same(
    page.tracks.map(({ title, codec, versions }: any) => [title, codec, versions.length]),
    [
      ['First', 'flac', 1],
      ['Second', 'wav', 0],
    ],
    'one recording in two encodings is one row',
  );
  const {
    artists: [artist],
  } = await get('/api/artists?q=nora');
  const artistPage = await get(`/api/artists/${artist.id}`);
  t.match(artistPage, { artist: { name: 'Nora Feld', albums: 1 }, albums: [{ id: shown.id }] });
  t.strictSame(artistPage.appearsOn, []);
  const found = await get('/api/search?q=huor&groups=true');
  t.match(found, { albums: [{ id: shown.id }] });
  t.strictSame(found.artists, []);
  t.notOk('albums' in (await get('/api/search?q=huor')));
  t.same((await get('/api/genres')).genres, []);
  t.match(await get(`/api/albums/al-${'0'.repeat(32)}`), { error: { code: 'NOT_FOUND' } });
  t.match(await get('/api/albums?order=best'), { error: { code: 'BAD_USAGE' } });

  const right = { album: 'Blue Hour', artist: 'Nora Feld' };
  await writeFile(file('2.wav'), wav({ seconds: 1, frequency: 220, tags: { ...tags('Second'), ...right, track: 2 } }));
  await writeFile(file('1.flac'), flac({ seconds: 1, frequency: 330, tags: { ...tags('First'), ...right, track: 1 } }));
  await writeFile(
    file('1.mp3'),
    await mp3({ seconds: 1, frequency: 330, tags: { ...tags('First'), ...right, track: 1 } }),
  );
  const { value } = await until(
    'the old id leads to the corrected album',
    () => get(`/api/albums/${shown.id}`),
    ({ album }) => album?.name === 'Blue Hour' && album.songs === 2,
  );
  t.not(value.album.id, shown.id);
});
