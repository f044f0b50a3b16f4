// Daily mixes as playlists in music apps, read by a real client library.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SubsonicAPI } from 'subsonic-api';
import t from 'tap';
import { APP_MIXES } from '../../../lib/music/mix-keys.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const SONGS = 24;
const LIKED = 10;
const DAY_MS = 86_400_000;
/** Mixes of songs that haven't been analysed are only stored this long after a start. */
const SETTLED_MS = 11 * 60_000;
const KEYS = [...APP_MIXES.keys()];
const [FORGOTTEN, NEW] = KEYS.map((key) => `pl-${key}`) as [string, string];

async function readMix({ peer }: Computer, id = FORGOTTEN) {
  const [password = ''] = await peer.core.appPasswords();
  const client = new SubsonicAPI({ url: peer.httpUrl, auth: { username: 'Anna', password } });
  const { playlists } = await client.getPlaylists();
  const { playlist } = await client.getPlaylist({ id });
  return {
    listed: playlists.playlist?.map((one) => one.id),
    changed: String(playlist.changed),
    songs: playlist.entry?.map((song) => song.title) ?? [],
  };
}

async function titlesInWebApp({ api }: Computer): Promise<string[]> {
  const { suggestions } = await api.get(`mixes/${KEYS[0]}?profile=Anna`);
  return suggestions.map(({ song }: any) => song.title);
}

t.test('a chosen mix is one playlist on two days and on two computers', async (t) => {
  const folders = await home(t);
  for (let i = 0; i < SONGS; i++) {
    const tags = { title: `Song ${i}`, artist: `Artist ${i}`, album: `Album ${i}`, genre: 'Folk' };
    await writeFile(join(folders.music, `${i}.wav`), wav({ seconds: 1, frequency: 200 + 10 * i, tags }));
  }
  const clock = new SkippingClock();
  const withoutRole = { clock, roles: ['users', 'music'] } as const;
  let attic = await computer(t, 'attic', folders, { clock });
  let kitchen = await computer(t, 'kitchen', undefined, withoutRole);

  await clock.skip(SETTLED_MS);
  const { people } = await attic.peer.core.session();
  const liked = (await songsOf(attic.peer)).slice(0, LIKED).map(({ id }) => ({ what: 'song', id }) as const);
  await people.stars.star(profileNamed('Anna'), liked, clock.wall() - 90 * DAY_MS);
  const shown = await titlesInWebApp(attic);
  t.equal(shown.length, LIKED);

  const anna = await MusicApp.of(attic.peer);
  t.same((await anna.ask('getPlaylists')).playlists.playlist ?? [], [], 'no mix is listed unasked');
  await attic.api.post('playlists/placements', { profile: 'Anna', playlists: KEYS, isPinned: true });
  await settled(attic, kitchen);

  const expected = { listed: [FORGOTTEN, NEW], songs: shown };
  t.has(await readMix(attic), expected);
  const first = await readMix(kitchen);
  t.has(first, expected);
  t.ok((await readMix(kitchen, NEW)).songs.length > 0);

  await t.test('every call for playlists knows it, but only for its person', async (t) => {
    const id = FORGOTTEN;
    t.match(await anna.ask('getPlaylist', { id }), { playlist: { readonly: true, public: false, songCount: LIKED } });
    for (const call of ['updatePlaylist', 'createPlaylist'])
      t.match(await anna.ask(call, { playlistId: id, name: 'Mine' }), { error: { code: 50 } }, call);
    t.ok((await anna.ask('getSimilarSongs', { id })).similarSongs.song.length > 0);
    t.equal((await anna.send('getCoverArt', { id })).headers.get('content-type'), 'image/png');
    t.match(await (await anna.send('download', { id })).text(), `${LIKED} - Artist`);

    const ben = await MusicApp.of(attic.peer, 'Ben');
    t.same((await ben.ask('getPlaylists', { username: 'Anna' })).playlists.playlist ?? [], []);
    for (const call of ['getPlaylist', 'download']) t.match(await ben.ask(call, { id }), { error: { code: 70 } }, call);
  });

  await attic.peer.stop();
  await kitchen.peer.stop();
  await clock.skipWhileBusy(DAY_MS);
  kitchen = await computer(t, 'kitchen', kitchen, withoutRole);
  t.same(await readMix(kitchen), first, "after a restart, yesterday's mix stays while the music is offline");

  attic = await computer(t, 'attic', attic, { clock });
  await clock.skip(SETTLED_MS);
  const { value: second } = await until(
    "the app gets today's mix",
    () => readMix(kitchen),
    ({ songs }) => songs.join() !== shown.join(),
  );
  await settled(attic, kitchen);
  t.same(second.songs.toSorted(), shown.toSorted());
  t.not(second.changed, first.changed);
  t.has(await readMix(attic), { listed: first.listed, songs: await titlesInWebApp(kitchen) });

  await kitchen.peer.core.people(({ privacy }) => privacy.limitToLibraries(profileNamed('Anna'), ['Books']));
  t.same((await readMix(kitchen)).songs, [], 'a limit holds for a mix that is older than it');

  await (await MusicApp.of(kitchen.peer)).ask('deletePlaylist', { id: NEW });
  t.same((await readMix(kitchen)).listed, [FORGOTTEN], 'deleting one takes it out of the apps');
});
