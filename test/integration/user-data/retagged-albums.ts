// Likes, ratings and hidden marks follow an album or artist whose id changes with its tags.
import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('marks are listed under the current id after files are retagged and renamed', async (t) => {
  const folders = await home(t);
  const file = join(folders.music, 'track.wav');
  const tag = (album: string, artist: string) =>
    writeFile(file, wav({ seconds: 1, tags: { title: 'One', album, artist } }));
  await tag('Blue Huor', 'Nroa');
  const peer = await settledPeer(t, folders);
  const caller = new Caller(peer);
  const idsOf = async (album: string) => {
    const { value: song } = await until(
      `${album} is scanned`,
      async () => (await songsOf(peer))[0],
      (one) => one?.album === album,
    );
    return { albums: [song?.albumId ?? ''], artists: [song?.artists?.[0]?.id ?? ''] };
  };
  const query = { profile: 'Anna' };
  const liked = async () => (await caller.ask('GET /api/stars/ids', { query })).json;
  const before = await idsOf('Blue Huor');
  await caller.ask('POST /api/stars', { body: { ...query, ...before, starred: true } });
  await caller.ask('POST /api/hidden', { body: { ...query, artists: before.artists, hidden: true } });
  await (await MusicApp.of(peer)).ask('setRating', { id: before.albums, rating: 4 });

  await tag('Blue Hour', 'Nora Lind');
  await rename(file, join(folders.music, '01 One.wav'));
  await caller.ask('POST /api/folders/rescan', { body: {} });
  const after = await idsOf('Blue Hour');
  t.notSame(after, before);
  t.strictSame(await liked(), { songs: [], ...after });
  t.match((await caller.ask('GET /api/stars', { query })).json.albums, [{ name: 'Blue Hour' }]);
  t.match((await caller.ask('GET /api/hidden', { query })).json.hidden, [{ id: after.artists[0], name: 'Nora Lind' }]);
  t.strictSame(await peer.core.people(({ ratings }) => ratings.albumsOf('anna' as Profile)), [
    { id: after.albums[0], rating: 4 },
  ]);

  await caller.ask('POST /api/stars', { body: { ...query, ...after, starred: true } });
  await caller.ask('POST /api/stars', { body: { ...query, albums: before.albums, starred: false } });
  t.strictSame(await liked(), { songs: [], albums: [], artists: after.artists }, 'the former id still unlikes it');
});
