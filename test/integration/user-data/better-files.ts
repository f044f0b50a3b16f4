// User data follows a recording from its MP3 to its FLAC, on real peers.
import { cp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { flac } from '../../fixtures/audio.ts';
import { quickly } from '../../fixtures/command.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const REEDS = { artist: 'Ida Marsh', album: 'Reeds', year: 2003, titles: ['Heron', 'Punt', 'Sluice'] };
const CONCERT = { ...REEDS, album: 'Live at the Lock', year: 2005, format: 'flac', seconds: 9 } as const;

const nameOf = (song: SongJson | null): string => (song ? `${song.title}, ${song.album}, ${song.suffix}` : 'missing');

async function userDataOf(anna: Listener, playlist: string) {
  const of = (path: string): Promise<any> => anna.get(`${path}?profile=Anna`);
  const songs: SongJson[] = (await anna.get('search?q=sluice')).songs;
  return {
    stars: (await of('stars')).stars.map(({ song }: any) => nameOf(song)),
    ratings: (await of('ratings')).ratings.map(({ song, rating }: any) => `${nameOf(song)}: ${rating}`),
    plays: (await of('plays')).plays.map(({ song, plays }: any) => `${nameOf(song)}: ${plays}`),
    hidden: (await of('hidden')).hidden.map(({ song }: any) => nameOf(song)),
    playlist: (await anna.get(`playlists/${playlist}`)).items.map(({ song }: any) => nameOf(song)),
    corrections: (await anna.get('corrections')).corrections.map(({ song }: any) => nameOf(song)),
    years: songs.map((song) => `${nameOf(song)}: ${song.year}`).sort(),
  };
}

const FOLLOWED = {
  stars: ['Heron, Reeds, flac'],
  ratings: ['Heron, Reeds, flac: 4'],
  plays: ['Heron, Reeds, flac: 1'],
  hidden: ['Punt, Reeds, flac'],
  playlist: ['Heron, Reeds, flac'],
  corrections: ['Sluice, Reeds, flac'],
  years: ['Sluice, Live at the Lock, flac: 2005', 'Sluice, Reeds, flac: 1999'],
};

/** Two computers. The first has the MP3s, on which Anna has left every kind of user data. */
async function house(t: Test) {
  const homes = [await home(t), await home(t)] as const;
  const mp3s = await writeAlbum(homes[0].music, { ...REEDS, format: 'mp3' });
  await writeAlbum(homes[0].music, CONCERT);
  const peers = [await settledPeer(t, homes[0]), await settledPeer(t, homes[1])] as const;
  const anna = new Listener(peers[0].httpUrl, homes[0]);
  const other = new Listener(peers[1].httpUrl, homes[1]);
  await other.album('Reeds', 3, 'mp3');
  const [heron, punt, sluice] = (await anna.album('Reeds', 3, 'mp3')).map(({ id }) => id);
  await anna.act('stars', { songs: [heron], starred: true });
  await anna.act('ratings', { song: heron, rating: 4 });
  await anna.act('plays', { song: heron, listenedMs: 2_000 });
  await anna.act('hidden', { songs: [punt], hidden: true });
  await anna.act('corrections', { songs: [sluice], year: 1999 });
  const playlist: string = (await anna.act('playlists', { name: 'Marsh', songs: [heron] })).id;
  return { homes, peers, anna, other, mp3s, heron, playlist };
}

t.test('user data follows better files that arrive before the old ones go', async (t) => {
  const { homes, peers, anna, other, mp3s, heron, playlist } = await house(t);
  await writeAlbum(homes[1].music, { ...REEDS, format: 'flac' });
  for (const each of [anna, other]) t.same(...(await eventually(() => userDataOf(each, playlist), FOLLOWED)));

  const app = await MusicApp.of(peers[1]);
  const found = (await app.ask('search3', { query: 'reeds' })).searchResult3.song;
  t.same(found.map(({ title }: any) => title).sort(), REEDS.titles, 'two formats are one song in a search');
  t.match(
    found.find(({ title }: any) => title === 'Heron'),
    { suffix: 'flac', starred: String, userRating: 4, playCount: 1 },
  );
  const random = (await app.ask('getRandomSongs', { size: 50 })).randomSongs.song;
  t.same(
    random.flatMap(({ title, album }: any) => (album === 'Reeds' ? title : [])).sort(),
    ['Heron', 'Sluice'],
    'random songs have each once, without the hidden one',
  );

  await rm(mp3s, { recursive: true });
  await until(
    'the MP3s are gone',
    () => other.get(`songs/${heron}`),
    ({ suffix }) => suffix === 'flac',
  );
  for (const each of [anna, other]) t.same(...(await eventually(() => userDataOf(each, playlist), FOLLOWED)));

  await Promise.all(peers.map((peer) => peer.stop()));
  const again = new Listener((await settledPeer(t, homes[1])).httpUrl, homes[1]);
  t.same(await userDataOf(again, playlist), FOLLOWED, 'the first answers after a restart are complete');

  const [better, punt, sluice] = (await again.album('Reeds', 3)).map(({ id }) => id);
  await again.act('stars', { songs: [better], starred: false });
  await again.act('hidden', { songs: [punt], hidden: false });
  await again.act('plays', { song: better, listenedMs: 2_000 });
  await again.act('corrections/undo', { songs: [sluice] });
  const years = ['Sluice, Live at the Lock, flac: 2005', 'Sluice, Reeds, flac: 2003'];
  const changed = { ...FOLLOWED, stars: [], hidden: [], plays: ['Heron, Reeds, flac: 2'], corrections: [], years };
  t.same(...(await eventually(() => userDataOf(again, playlist), changed)));
});

t.test('user data waits for better files that arrive after the old ones have gone', async (t) => {
  const { homes, peers, anna, other, mp3s, playlist } = await house(t);
  await rm(mp3s, { recursive: true });
  const entries = async (each: Listener) =>
    (await each.get(`playlists/${playlist}`)).items.map(({ song, missing }: any) => [
      song,
      missing?.artist,
      missing?.title,
    ]);
  for (const each of [anna, other]) t.same(...(await eventually(() => entries(each), [[null, 'Ida Marsh', 'Heron']])));

  const command = async (...args: string[]): Promise<string> =>
    (await quickly(...args, '--data', homes[1].data, '--profile', 'Anna')).stdout;
  t.match(await command('playlist', 'show', 'Marsh'), /\(missing\) Heron +Ida Marsh/);
  t.match(await command('playlist', 'export', 'Marsh'), '#EXTINF:2,Ida Marsh - Heron\n#EXTALB:Reeds');
  t.match(await command('likes'), /\(missing\) Heron/);

  const app = await MusicApp.of(peers[1]);
  const [live] = await other.album(CONCERT.album, 3);
  await app.ask('createPlaylist', { playlistId: `pl-${playlist}`, songId: `so-${live?.id}` });
  t.equal((await entries(other)).length, 2, 'an app that replaces the list keeps the entry that it was not shown');
  await app.ask('updatePlaylist', { playlistId: `pl-${playlist}`, songIndexToRemove: 0 });
  t.same(await entries(other), [[null, 'Ida Marsh', 'Heron']]);

  await peers[0].stop();
  const restarted = await settledPeer(t, homes[0]);
  const again = new Listener(restarted.httpUrl, homes[0]);
  t.same(await entries(again), [[null, 'Ida Marsh', 'Heron']], 'after a restart');
  await writeAlbum(homes[0].music, { ...REEDS, format: 'flac' });
  for (const each of [again, other]) t.same(...(await eventually(() => userDataOf(each, playlist), FOLLOWED)));
});

t.test('user data survives retagging the better files later, and a pin moves to them', async (t) => {
  const { homes, peers, anna, other, mp3s, heron, playlist } = await house(t);
  await other.post('pins', { song: heron, pinned: true });
  const flacs = await writeAlbum(homes[0].music, { ...REEDS, format: 'flac' });
  await rm(mp3s, { recursive: true });
  const [better] = await anna.album('Reeds', 3, 'flac');
  const pinsOf = async () =>
    (await (await peers[1].core.session()).copiesApi.pins()).map(({ songId, state }) => [songId, state]);
  t.same(...(await eventually(pinsOf, [[better?.id, 'here']])));
  const library = await (await peers[0].core.session()).catalog.library();
  await until('the replacement is recorded', () => library.entry(heron as SongId)?.successor, Boolean);

  const renamed = await writeAlbum(homes[0].data, { ...REEDS, album: 'Rushes', format: 'flac' });
  await cp(renamed, flacs, { recursive: true });
  const kept = { stars: ['Heron, Rushes, flac'], playlist: ['Heron, Rushes, flac'] };
  const seen = async (each: Listener) => {
    const { stars, playlist: items } = await userDataOf(each, playlist);
    return { stars, playlist: items };
  };
  for (const each of [anna, other]) t.same(...(await eventually(() => seen(each), kept)));
});

t.test('an edit stays on its album when an earlier album with the same audio arrives', async (t) => {
  const where = await home(t);
  const hits = { ...REEDS, album: 'Greatest Hitz', year: 2015, titles: ['Heron'], format: 'flac' } as const;
  await writeAlbum(where.music, hits);
  const anna = new Listener((await settledPeer(t, where)).httpUrl, where);
  await anna.act('corrections', { songs: [(await anna.album(hits.album, 1))[0]?.id], album: 'Greatest Hits' });
  await writeAlbum(where.music, { ...hits, album: 'Debut', year: 1990 });
  const albums = async () =>
    (await anna.get('albums?order=year')).albums.map(({ name, year }: any) => `${name} ${year}`);
  t.same(...(await eventually(albums, ['Greatest Hits 2015', 'Debut 1990'])));
  await anna.act('corrections', { songs: [(await anna.album('Debut', 1))[0]?.id], album: 'First' });
  t.same(...(await eventually(albums, ['Greatest Hits 2015', 'First 1990'])));
  await anna.act('corrections/undo', { songs: [(await anna.album('Greatest Hits', 1))[0]?.id] });
  t.same(...(await eventually(albums, ['Greatest Hitz 2015', 'First 1990'])));
});

t.test('pages are told when a liked song gets a better file', async (t) => {
  const { homes, peers, anna, playlist } = await house(t);
  await anna.get(`playlists/${playlist}`);
  const liked: Promise<string>[] = [];
  peers[0].core.onEvent(({ kind }) => {
    if (kind === 'userData') liked.push(anna.get('stars?profile=Anna').then(({ stars }) => stars[0].song.suffix));
  });
  await writeAlbum(homes[1].music, { ...REEDS, format: 'flac' });
  t.same(...(await eventually(async () => (await Promise.all(liked)).at(-1), 'flac')));
});

t.test('each track of a cue sheet has its own user data, which survives splitting the image', async (t) => {
  const where = await home(t);
  const titles = ['Quay', 'Buoy', 'Mooring'];
  const image = join(where.music, 'disc.flac');
  const sheet = join(where.music, 'disc.cue');
  await writeFile(image, flac({ seconds: 3 }));
  await writeFile(sheet, cueSheet('disc.flac', titles));
  const anna = new Listener((await settledPeer(t, where)).httpUrl, where);
  const [, buoy] = (await anna.album('Harbour', 3, 'wav')).map(({ id }) => id);
  await anna.act('stars', { songs: [buoy], starred: true });
  const liked = async (): Promise<SongJson[]> => (await anna.get('songs?profile=Anna&only=loved')).songs;
  t.same((await liked()).map(nameOf), ['Buoy, Harbour, wav']);
  const similar = await anna.get(`songs/${buoy}/similar`);
  t.same(similar.map(({ song }: any) => song.title).sort(), ['Mooring', 'Quay']);
  t.same(await anna.post('songs/paths', { songs: [buoy] }), { paths: {} }, 'exports do not name the whole image');

  await Promise.all([rm(image), rm(sheet)]);
  const split = { artist: 'Nora Feld', album: 'Harbour', year: 1998, titles, format: 'mp3', seconds: 1 } as const;
  await writeAlbum(where.music, split);
  t.same(...(await eventually(async () => (await liked()).map(nameOf), ['Buoy, Harbour, mp3'])));
});
