// Stores on the attic what each of the data formats 2 to 8 added. Release 0.N wrote format N.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { placeholder } from '../../peer/library/placeholder.ts';
import { eventually } from '../../test/fixtures/clients/listener.ts';
import { scrobbleServer, SECRETS } from '../../test/fixtures/internet/scrobble-server.ts';
import { release as edition } from '../../test/fixtures/lookup/releases.ts';
import type { LookupServices } from '../../test/fixtures/lookup/services.ts';
import { type Computer, HOME, type House, logInNora, musicOf, PASSWORD, SONGS, writeJson, writeSong } from './house.ts';

const CHAPTERS = Object.entries({
  CHAPTER001: '00:00:00.000',
  CHAPTER001NAME: 'Ebb',
  CHAPTER002: '00:00:01.000',
  CHAPTER002NAME: 'Flow',
});

/** Adds accounts, tag corrections and a shared queue. The app passwords that it issued go into app-passwords.json. */
export async function addFormat2(house: House, attic: Computer): Promise<void> {
  const password = PASSWORD;
  await attic.api.post('users/add', { name: 'Nora', rank: 'owner', password });
  const asNora = await logInNora(attic);
  await asNora('users/add', { name: 'Theo', rank: 'member', password });
  await asNora('users/password', { user: 'Theo', password: 'nine green kites' });
  await asNora('users/add', { name: 'Ida', rank: 'guest', password });
  await asNora('users/add', { name: 'Max', rank: 'member', password });
  await asNora('users/remove', { user: 'Max' });

  const phone = await asNora('users/app-password', { user: 'Theo', label: 'Phone' });
  const tablet = await asNora('users/app-password', { user: 'Theo', label: 'Tablet' });
  await asNora('users/app-remove', { user: 'Theo', app: 'Tablet' });
  writeJson('app-passwords.json', { phone: phone.password, tablet: tablet.password });

  await asNora('corrections', { profile: 'Nora', songs: house.songs('Night Bus'), album: 'Last Stop', year: 2019 });
  await asNora('corrections', { profile: 'Nora', songs: house.songs('Low Tide'), title: 'High Tide' });
  await asNora('corrections/undo', { profile: 'Nora', songs: house.songs('Low Tide') });

  const device = '7'.repeat(32);
  const shared = { songs: house.songs('Night Bus', 'Blue Hour'), index: 1, positionMs: 42_000, playing: false };
  await asNora(`queues/Theo/${device}`, { ...shared, devices: [device], repeat: 'all' });
}

/** Adds a private playlist, private listening and a long queue. */
export async function addFormat3(house: House, { api }: Computer): Promise<void> {
  const presents = house.songs('Low Tide', 'Lantern Street');
  await api.post('playlists', { profile: 'Nora', name: 'Presents', songs: presents, visibility: 'private' });
  await api.post('privacy', { profile: 'Nora', privateListening: true });

  const device = '8'.repeat(32);
  const songs = Array.from({ length: 125 }, () => house.songs(...SONGS.attic)).flat();
  await api.post(`queues/Ida/${device}`, { songs, index: 450, positionMs: 50, playing: false, devices: [device] });
}

/** Adds a station and an inbox with one upload. Jo sets an alarm, scrobbles, and becomes Johanna. */
export async function addFormat4(house: House, attic: Computer): Promise<void> {
  const { api } = attic;
  const profile = 'Jo';
  const asNora = await logInNora(attic);
  await asNora('users/add', { name: profile, rank: 'member', password: PASSWORD });

  const station = await api.post('stations', { name: 'Harbour FM', url: 'http://127.0.0.1:8000/harbour' });
  const alarm = { time: '07:30', timeZone: 'Europe/Madrid', days: [1, 3, 5], device: '9'.repeat(32), volume: 35 };
  await api.post('alarms', { profile, ...alarm, music: `station:${station.id}` });

  await scrobbleOnce(house, attic, profile);
  await api.post('profiles/rename', { from: profile, to: 'Johanna' });

  const upload = join(HOME, 'Postcard.opus');
  const tags = { title: 'Postcard', artist: 'Nora Feld', album: 'Abroad', comments: CHAPTERS };
  writeSong(upload, { seconds: 2, frequency: 900, tags });
  house.run('folders', 'inbox', musicOf('inbox'), '--quota', '5MB');
  house.run('upload', upload, '--no-wait', '--profile', 'Theo');
  await eventually(async () => (await api.get('search?q=Postcard')).total, 1);
}

/** No play is left waiting, because a test would send it to whatever has the stand-in's port by then. */
async function scrobbleOnce(house: House, { api }: Computer, profile: string): Promise<void> {
  using server = new DisposableStack();
  const { url } = await scrobbleServer({ teardown: (stop) => server.defer(stop) });
  await api.post('scrobbling/connect', { profile, service: 'listenbrainz', url, token: SECRETS.token });
  await api.post('plays', { profile, song: house.song('Blue Hour'), listenedMs: 30_000, at: Date.now() });
  await eventually(async () => (await api.get(`scrobbling?profile=${profile}`))[0].sent, 1);
}

/** Invites Lena, and waits for a song's loudness. Johanna hides a genre, and has a private playlist that follows a file. */
export async function addFormat5(house: House, attic: Computer): Promise<void> {
  const profile = 'Johanna';
  const path = join(musicOf('attic'), 'Walks.m3u');
  writeFileSync(path, 'Night Bus.opus\nLow Tide.opus\n');
  const { id } = await attic.api.post('playlists/import', { profile, path, follow: true });
  house.run('playlist', 'visibility', id, 'private', '--profile', profile);
  house.run('hide', '--genre', 'Folk', '--profile', profile);

  const asNora = await logInNora(attic);
  const invitation = (await asNora('invitations', { name: 'Lena' })).path.split('#')[1];
  const loudness = async (): Promise<unknown> => (await attic.api.get(`songs/${house.song('Low Tide')}`)).trackLoudness;
  await eventually(async () => Boolean(await loudness()), true);
  writeJson('answers.json', { invitation, trackLoudness: await loudness() });
}

/** @param rows each with an artist, an album and a title; they are played an hour apart */
function importPlays(house: House, profile: string, day: string, rows: readonly string[]): void {
  const path = join(HOME, 'scrobbles.csv');
  writeFileSync(path, rows.map((row, i) => `${row},${day} 1${i}:00\n`).join(''));
  house.run('import', path, '--profile', profile);
}

/** Theo imports plays of two missing albums, and dismisses one. The upload's cover and lyrics are looked up. */
export async function addFormat6(house: House, { api }: Computer, services: LookupServices): Promise<void> {
  const profile = 'Theo';
  importPlays(house, profile, '01 Mar 2024', ['Ida Wren,Tides,Pier', 'Ida Wren,Tides,Pier', 'Ivo,Thaw,Icicle']);
  const [, thaw] = (await api.get(`wishlist?profile=${profile}`)).albums;
  await api.post('wishlist/dismiss', { profile, id: thaw.id, dismissed: true });

  const artist = 'Nora Feld';
  const title = 'Postcard';
  const album = 'Abroad';
  services.releases.push(edition({ title: album, artist, titles: [title], trackCount: 1, cover: placeholder() }));
  services.tracks.push({ trackName: title, artistName: artist, albumName: album, duration: 2, plainLyrics: 'Dear Jo' });
  await api.post('network/set', { lookup: true });

  const { id } = (await api.get(`search?q=${title}`)).songs[0];
  await eventually(async () => Boolean((await api.get(`search?q=${title}`)).songs[0].cover), true);
  await api.post(`songs/${id}/lyrics/lookup`, {});
  // Tests that open this data must not contact the real services.
  await api.post('network/set', { lookup: false });
}

/** Theo hides the attic, and Nora hides a playlist and dismisses an artist. Johanna's playlist follows a folder. */
export async function addFormat7(house: House, { api }: Computer): Promise<void> {
  house.run('hide', '--computer', 'attic', '--profile', 'Theo');
  house.run('hide', '--playlist', 'Breakfast', '--profile', 'Nora');

  importPlays(house, 'Nora', '02 Mar 2024', ['Tiny Tots,Bedtime,Moon', 'Tiny Tots,Bath Time,Duck', 'Ivo,Thaw,Icicle']);
  house.run('wishlist', 'dismiss', '--artist', 'Tiny Tots', '--profile', 'Nora');

  const profile = 'Johanna';
  const { id } = await api.post('folders/playlist', { profile, path: musicOf('attic'), follow: true });
  house.run('playlist', 'visibility', id, 'private', '--profile', profile);
}

/** Johanna moves the last song of a private playlist to the top. */
export async function addFormat8(house: House, { api }: Computer): Promise<void> {
  const songs = house.songs('Blue Hour', 'Low Tide', 'Night Bus');
  const { id, items } = await api.post('playlists', {
    profile: 'Johanna',
    name: 'Commute',
    visibility: 'private',
    songs,
  });
  await api.post(`playlists/${id}/move`, { item: items[2], to: 0 });
}
