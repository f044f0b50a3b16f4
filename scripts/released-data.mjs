// Regenerates test/fixtures/released-data/RELEASE: data folders written by that release, and the music they refer to.
// test/integration/project/released-data.ts opens them and describes their contents.
//
//   npm run build && node scripts/released-data.mjs RELEASE
//
// The released program runs in namespaces of its own (Linux). There it meets nobody, and stores no path of this machine.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { placeholder } from '../peer/library/placeholder.ts';
import { opus } from '../test/fixtures/audio.ts';
import { Browser } from '../test/fixtures/clients/browser.ts';
import { release as edition } from '../test/fixtures/lookup/releases.ts';
import { lookupServices } from '../test/fixtures/lookup/services.ts';
import {
  EIGHTH,
  FIFTH,
  FIRST,
  FOURTH,
  RELEASES,
  releasedProgram,
  SECOND,
  SEVENTH,
  SIXTH,
  startProgram,
  THIRD,
} from '../test/fixtures/released.ts';
import { scrobbleServer, SECRETS } from '../test/fixtures/internet/scrobble-server.ts';

const [release, inside] = process.argv.slice(2);
if (!RELEASES.includes(release)) {
  console.error(`Usage: node scripts/released-data.mjs ${RELEASES.join(' | ')}`);
  process.exit(2);
}

const FIXTURE = fileURLToPath(new URL(`../test/fixtures/released-data/${release}`, import.meta.url));
/** A private tmpfs is mounted here. */
const DISK = '/mnt';
const HOME = join(DISK, 'released-data');
const EXTERNAL_DISK = join(HOME, 'disk');
const SONGS = { attic: ['Lantern Street', 'Blue Hour', 'Low Tide', 'Night Bus'], hall: ['Paper Boats'] };
const CHAPTERS = Object.entries({
  CHAPTER001: '00:00:00.000',
  CHAPTER001NAME: 'Ebb',
  CHAPTER002: '00:00:01.000',
  CHAPTER002NAME: 'Flow',
});

// Importing the fixtures turns measuring off.
delete process.env.SPOTIFY_PEER_NO_LOUDNESS;

const program = releasedProgram(release);
const hasFormat2 = release !== FIRST;
const hasFormat3 = hasFormat2 && release !== SECOND;
const hasFormat4 = hasFormat3 && release !== THIRD;
const hasFormat5 = hasFormat4 && release !== FOURTH;
const hasFormat6 = hasFormat5 && release !== FIFTH;
const hasFormat7 = hasFormat6 && release !== SIXTH;
const hasFormat8 = hasFormat7 && release !== SEVENTH;
const hasFormat9 = hasFormat8 && release !== EIGHTH;
if (inside === undefined) {
  const enter = `ip link set lo up && mount -t tmpfs tmpfs ${DISK} && exec "$@"`;
  const namespaces = [
    '--user',
    '--map-root-user',
    '--net',
    '--mount',
    '--pid',
    '--fork',
    '--kill-child',
    '--mount-proc',
  ];
  const again = [process.execPath, fileURLToPath(import.meta.url), release, 'inside'];
  const { status } = spawnSync('unshare', [...namespaces, 'sh', '-c', enter, 'sh', ...again], { stdio: 'inherit' });
  process.exit(status ?? 1);
}

const services = await lookupServices();
Object.assign(process.env, services.env);

const musicOf = (name) => join(HOME, 'music', name);
const dataOf = (name) => join(HOME, name);
const run = (...args) => execFileSync(process.execPath, [program, ...args, '--data', dataOf('attic')]);

/** Starts a machine. `ask(path)` sends a GET request as its owner, and `ask(path, body)` sends a POST. */
async function start(name, data = dataOf(name)) {
  const args = [musicOf(name), '--data', data, '--name', name, '--network', 'house', '--cache', '1MB'];
  const { http, stop } = await startProgram({ teardown: () => undefined }, program, args);
  const authorization = `Bearer ${readFileSync(join(data, 'token'), 'utf8').trim()}`;
  const ask = async (path, body) => {
    const change = body && {
      method: 'POST',
      headers: { authorization, 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const answer = await fetch(`${http}/api/${path}`, change ?? { headers: { authorization } });
    if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`);
    return answer.json();
  };
  const kill = () => process.kill(JSON.parse(readFileSync(join(data, 'running.json'), 'utf8')).pid, 'SIGKILL');
  return { http, authorization, ask, stop, kill };
}

/** Polls until the response satisfies `isWanted`. */
async function until(ask, isWanted) {
  for (;;) {
    const answer = await ask();
    if (isWanted(answer)) return answer;
    await sleep(50);
  }
}

let frequency = 700;
for (const [name, titles] of Object.entries(SONGS)) {
  mkdirSync(musicOf(name), { recursive: true });
  for (const title of titles) {
    const tags = { title, artist: 'Nora Feld', album: 'Blue Hour', genre: 'Folk' };
    // Loudness is measured in blocks of 0.4 s.
    writeFileSync(join(musicOf(name), `${title}.opus`), opus({ seconds: 0.5, frequency: (frequency += 1), tags }));
  }
}

// --- the open network: Nora listens in the attic, Theo in the hall

const attic = await start('attic');
const hall = await start('hall');
const all = Object.values(SONGS).flat();
const ids = new Map();
for (const { ask } of [attic, hall]) {
  const { songs } = await until(
    () => ask('search'),
    ({ total }) => total === all.length,
  );
  for (const { id, title } of songs) ids.set(title, id);
}
const songs = (...titles) => titles.map((title) => ids.get(title));
const star = ({ ask }, profile, title, starred = true) => ask('stars', { profile, songs: songs(title), starred });
const rate = ({ ask }, profile, title, rating) => ask('ratings', { profile, song: ids.get(title), rating });
const play = ({ ask }, profile, title, day) =>
  ask('plays', { profile, song: ids.get(title), listenedMs: 30_000, at: Date.parse(day) });

const four = songs('Lantern Street', 'Blue Hour', 'Paper Boats', 'Low Tide');
const { id, items } = await attic.ask('playlists', { profile: 'Nora', name: 'Evenings', songs: four });
await attic.ask(`playlists/${id}/remove`, { items: [items[1]] });
await attic.ask(`playlists/${id}/move`, { item: items[3], to: 0 });
await attic.ask(`playlists/${id}/add`, { songs: songs('Night Bus'), at: 1 });
await attic.ask(`playlists/${id}/rename`, { name: 'Evening' });
const mistake = await attic.ask('playlists', { profile: 'Nora', name: 'Mistake', songs: songs('Blue Hour') });
await attic.ask(`playlists/${mistake.id}/delete`, {});
await hall.ask('playlists', {
  profile: 'Theo',
  name: 'Breakfast',
  songs: songs('Paper Boats', 'Night Bus', 'Paper Boats'),
});

for (const title of ['Lantern Street', 'Night Bus', 'Blue Hour']) await star(attic, 'Nora', title);
await star(attic, 'Nora', 'Night Bus', false);

await rate(attic, 'Nora', 'Paper Boats', 2);
await rate(attic, 'Nora', 'Lantern Street', 5);
await rate(attic, 'Nora', 'Blue Hour', 4);
await rate(attic, 'Nora', 'Blue Hour', null);
await rate(hall, 'Theo', 'Lantern Street', 1);

for (const day of ['2026-11-27', '2026-11-28', '2026-11-29']) await play(attic, 'Nora', 'Lantern Street', day);
await play(attic, 'Nora', 'Low Tide', '2026-11-28');
for (const day of ['2026-11-27', '2026-11-28']) await play(hall, 'Theo', 'Night Bus', day);

const queue = songs('Paper Boats', 'Lantern Street', 'Low Tide');
await attic.ask('playback-sessions', {
  profile: 'Nora',
  device: '5'.repeat(32),
  queue,
  index: 1,
  positionMs: 61_000,
  playing: false,
});
await attic.ask('network/set', { copies: 3 });
await attic.ask('pins', { song: ids.get('Paper Boats'), pinned: true });
await until(
  () => attic.ask('pins'),
  ([pin]) => pin.state === 'here',
);
const digests = () => Promise.all([attic, hall].map(async ({ ask }) => (await ask('status')).replication.digest));
await until(digests, ([one, other]) => one === other);
await hall.stop();
await attic.stop();

/** Tests must not connect to the ports that the other computers had. */
async function clearAddresses() {
  const { openDatabase, section } = await import(pathToFileURL(join(program, '../../storage/database.js')).href);
  const database = await openDatabase(dataOf('attic'));
  for (const name of ['addresses', 'pages']) await section(database, name).clear();
  await database.close();
}
await clearAddresses();

// --- the closed network: the attic alone

let closed = await start('attic');
const { code } = await closed.ask('network/close', {});
if (hasFormat3) {
  await trashSong(closed, code);
  await closed.stop();
  await clearAddresses();
  closed = await start('attic');
}
await closed.ask('playlists', { profile: 'Theo', name: 'Behind the door', songs: songs('Night Bus', 'Low Tide') });
await star(closed, 'Theo', 'Blue Hour');
if (hasFormat2) await addFormat2Data(closed);
if (hasFormat3) await addFormat3Data(closed);
if (hasFormat4) await addFormat4Data(closed);
if (hasFormat5) await addFormat5Data(closed);
if (hasFormat6) await addFormat6Data(closed);
if (hasFormat7) await addFormat7Data(closed);
if (hasFormat8) await addFormat8Data(closed);
if (hasFormat4) await addFullCopy(closed);
if (hasFormat3) await saveBackup(closed);
await closed.stop();
await services.close();

/** A third computer joins with one song, and deletes it once the attic has a copy. The original stays in music/deleted. */
async function trashSong({ ask }, code) {
  const bytes = opus({
    seconds: 0.1,
    frequency: 800,
    tags: { title: 'Old Tram', artist: 'Nora Feld', album: 'Depot' },
  });
  for (const name of ['porch', 'deleted']) {
    mkdirSync(musicOf(name));
    writeFileSync(join(musicOf(name), 'Old Tram.opus'), bytes);
  }
  const porch = await start('porch');
  await porch.ask('network/join', { code });
  await until(
    () => ask('search?q=Old+Tram'),
    ({ songs }) => songs[0]?.machines === 2,
  );
  rmSync(join(musicOf('porch'), 'Old Tram.opus'));
  await until(
    () => ask('trash'),
    ({ withCopy }) => withCopy === 1,
  );
  await porch.stop();
  rmSync(musicOf('porch'), { recursive: true });
}

/** Adds a private playlist, private listening and a queue too long for older releases. */
async function addFormat3Data({ ask }) {
  const presents = songs('Low Tide', 'Lantern Street');
  await ask('playlists', { profile: 'Nora', name: 'Presents', songs: presents, visibility: 'private' });
  await ask('privacy', { profile: 'Nora', privateListening: true });

  const device = '8'.repeat(32);
  const long = Array.from({ length: 125 }, () => songs(...SONGS.attic)).flat();
  await ask(`queues/Ida/${device}`, { songs: long, index: 450, positionMs: 50, playing: false, devices: [device] });
}

/** Adds a station and an inbox with one upload. Jo sets an alarm, scrobbles, and becomes Johanna. */
async function addFormat4Data({ http, ask }) {
  const profile = 'Jo';
  const password = 'seven red boats';
  const owner = new Browser(http);
  await owner.logIn('Nora', password);
  await owner.ask('/api/users/add', { name: profile, rank: 'member', password });

  const station = await ask('stations', { name: 'Harbour FM', url: 'http://127.0.0.1:8000/harbour' });
  const schedule = { time: '07:30', timeZone: 'Europe/Madrid', days: [1, 3, 5] };
  await ask('alarms', { profile, ...schedule, device: '9'.repeat(32), music: `station:${station.id}`, volume: 35 });

  // No play is left waiting, because a test would send it to whatever has the stand-in's port by then.
  let stopServer;
  const { url } = await scrobbleServer({ teardown: (stop) => (stopServer = stop) });
  await ask('scrobbling/connect', { profile, service: 'listenbrainz', url, token: SECRETS.token });
  await play({ ask }, profile, 'Blue Hour', new Date().toISOString());
  await until(
    () => ask(`scrobbling?profile=${profile}`),
    ([{ sent }]) => sent === 1,
  );
  stopServer();
  await ask('profiles/rename', { from: profile, to: 'Johanna' });

  const upload = join(HOME, 'Postcard.opus');
  const tags = { title: 'Postcard', artist: 'Nora Feld', album: 'Abroad', comments: CHAPTERS };
  writeFileSync(upload, opus({ seconds: 2, frequency: 900, tags }));
  run('folders', 'inbox', musicOf('inbox'), '--quota', '5MB');
  run('upload', upload, '--no-wait', '--profile', 'Theo');
  await until(
    () => ask('search?q=Postcard'),
    ({ total }) => total === 1,
  );
}

/** Invites Lena, and waits for a song's loudness. Johanna hides a genre, and has a private playlist that follows a file. */
async function addFormat5Data({ http, ask }) {
  const profile = 'Johanna';
  const path = join(musicOf('attic'), 'Walks.m3u');
  writeFileSync(path, 'Night Bus.opus\nLow Tide.opus\n');
  const { id } = await ask('playlists/import', { profile, path, follow: true });
  run('playlist', 'visibility', id, 'private', '--profile', profile);
  run('hide', '--genre', 'Folk', '--profile', profile);

  const owner = new Browser(http);
  await owner.logIn('Nora', 'seven red boats');
  const { json } = await owner.ask('/api/invitations', { name: 'Lena' });
  const { trackLoudness } = await until(
    () => ask(`songs/${ids.get('Low Tide')}`),
    (song) => song.trackLoudness,
  );
  const answers = { invitation: json.path.split('#')[1], trackLoudness };
  writeFileSync(join(HOME, 'answers.json'), `${JSON.stringify(answers, null, 2)}\n`);
}

/** Theo imports plays of two missing albums, and dismisses one. The upload's cover and lyrics are looked up. */
async function addFormat6Data({ ask }) {
  const profile = 'Theo';
  const scrobbles = join(HOME, 'scrobbles.csv');
  const rows = ['Ida Wren,Tides,Pier', 'Ida Wren,Tides,Pier', 'Ivo,Thaw,Icicle'];
  writeFileSync(scrobbles, rows.map((row, i) => `${row},01 Mar 2024 1${i}:00\n`).join(''));
  run('import', scrobbles, '--profile', profile);
  const [, thaw] = (await ask(`wishlist?profile=${profile}`)).albums;
  await ask('wishlist/dismiss', { profile, id: thaw.id, dismissed: true });

  const artist = 'Nora Feld';
  const title = 'Postcard';
  const album = 'Abroad';
  services.releases.push(edition({ title: album, artist, titles: [title], trackCount: 1, cover: placeholder() }));
  services.tracks.push({ trackName: title, artistName: artist, albumName: album, duration: 2, plainLyrics: 'Dear Jo' });
  await ask('network/set', { lookup: true });
  const found = await until(
    () => ask(`search?q=${title}`),
    ({ songs }) => songs[0].cover,
  );
  await ask(`songs/${found.songs[0].id}/lyrics/lookup`, {});
  // Tests that open this data must not contact the real services.
  await ask('network/set', { lookup: false });
}

/** Theo hides the attic, and Nora hides a playlist and dismisses an artist. Johanna's playlist follows a folder. */
async function addFormat7Data({ ask }) {
  run('hide', '--computer', 'attic', '--profile', 'Theo');
  run('hide', '--playlist', 'Breakfast', '--profile', 'Nora');

  const scrobbles = join(HOME, 'scrobbles.csv');
  const rows = ['Tiny Tots,Bedtime,Moon', 'Tiny Tots,Bath Time,Duck', 'Ivo,Thaw,Icicle'];
  writeFileSync(scrobbles, rows.map((row, i) => `${row},02 Mar 2024 1${i}:00\n`).join(''));
  run('import', scrobbles, '--profile', 'Nora');
  run('wishlist', 'dismiss', '--artist', 'Tiny Tots', '--profile', 'Nora');

  const profile = 'Johanna';
  const { id } = await ask('folders/playlist', { profile, path: musicOf('attic'), follow: true });
  run('playlist', 'visibility', id, 'private', '--profile', profile);
}

/** Johanna moves the last song of a private playlist to the top. */
async function addFormat8Data({ ask }) {
  const playlist = { profile: 'Johanna', name: 'Commute', visibility: 'private' };
  const { id, items } = await ask('playlists', { ...playlist, songs: songs('Blue Hour', 'Low Tide', 'Night Bus') });
  await ask(`playlists/${id}/move`, { item: items[2], to: 0 });
}

async function addFullCopy({ ask }) {
  mkdirSync(EXTERNAL_DISK);
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', EXTERNAL_DISK]);
  run('storage', '--full-copy', '--folder', EXTERNAL_DISK);
  await until(
    () => ask('storage'),
    ({ songsHere, songsElsewhere }) => songsHere === all.length + 1 && songsElsewhere === 0,
  );
}

async function saveBackup({ http, authorization }, name = 'backup.jsonl.gz') {
  const backup = await fetch(`${http}/api/backup`, { headers: { authorization } });
  if (!backup.ok) throw new Error(`backup: ${await backup.text()}`);
  writeFileSync(join(HOME, name), Buffer.from(await backup.arrayBuffer()));
}

/** Adds accounts, tag corrections and a shared queue. The app passwords that it issued go into app-passwords.json. */
async function addFormat2Data({ http, ask }) {
  const password = 'seven red boats';
  await ask('users/add', { name: 'Nora', rank: 'owner', password });
  const browser = new Browser(http);
  await browser.logIn('Nora', password);
  const asNora = async (path, body) => {
    const { status, json } = await browser.ask(`/api/${path}`, body);
    if (status !== 200) throw new Error(`${path}: ${JSON.stringify(json)}`);
    return json;
  };
  await asNora('users/add', { name: 'Theo', rank: 'member', password });
  await asNora('users/password', { user: 'Theo', password: 'nine green kites' });
  await asNora('users/add', { name: 'Ida', rank: 'guest', password });
  await asNora('users/add', { name: 'Max', rank: 'member', password });
  await asNora('users/remove', { user: 'Max' });
  const phone = await asNora('users/app-password', { user: 'Theo', label: 'Phone' });
  const tablet = await asNora('users/app-password', { user: 'Theo', label: 'Tablet' });
  await asNora('users/app-remove', { user: 'Theo', app: 'Tablet' });
  writeFileSync(
    join(HOME, 'app-passwords.json'),
    `${JSON.stringify({ phone: phone.password, tablet: tablet.password }, null, 2)}\n`,
  );

  await asNora('corrections', { profile: 'Nora', songs: songs('Night Bus'), album: 'Last Stop', year: 2019 });
  await asNora('corrections', { profile: 'Nora', songs: songs('Low Tide'), title: 'High Tide' });
  await asNora('corrections/undo', { profile: 'Nora', songs: songs('Low Tide') });

  const device = '7'.repeat(32);
  const shared = { songs: songs('Night Bus', 'Blue Hour'), index: 1, positionMs: 42_000, playing: false };
  await asNora(`queues/Theo/${device}`, { ...shared, devices: [device], repeat: 'all' });
}

// --- a copy of it, killed while it writes

cpSync(dataOf('attic'), dataOf('killed'), { recursive: true });
const killed = await start('attic', dataOf('killed'));
const { id: long } = await killed.ask('playlists', { profile: 'Nora', name: 'Long' });
const add = (title) => killed.ask(`playlists/${long}/add`, { songs: songs(title) });
for (let i = 0; i < 5; i++) for (const title of SONGS.attic) await add(title);
const underWay = Array.from({ length: 20 }, () => add('Low Tide'));
await Promise.any(underWay);
killed.kill();
await Promise.allSettled(underWay);

// --- a house of its own, with a book

if (hasFormat9) await addFormat9Data();

/** Only the file names give the order of the parts. Nora has finished the first, and is hearing the second faster. */
async function addFormat9Data() {
  const folder = join(musicOf('study'), 'Fenland');
  mkdirSync(folder, { recursive: true });
  const tags = { title: 'Fenland', artist: 'Ida Wren', album: 'Fenland', genre: 'Audiobook' };
  for (const part of [1, 2, 10])
    writeFileSync(
      join(folder, `Part ${part}.opus`),
      opus({ seconds: part === 2 ? 13 : 2, frequency: 1_000 + part, tags }),
    );

  const study = await start('study');
  const { ask } = study;
  const found = await until(
    () => ask('search'),
    ({ total }) => total === 3,
  );
  const parts = (await ask(`albums/${found.songs[0].albumId}`)).tracks.map(({ id }) => id);

  const profile = 'Nora';
  const device = '6'.repeat(32);
  const queue = { songs: parts, index: 1, positionMs: 11_000, playing: false, devices: [device] };
  await ask(`queues/${profile}/${device}`, queue);
  await ask(`queues/${profile}/${device}`, { renewedBy: device, speed: 1.5 });
  const places = [
    { song: parts[0], positionMs: 0, isFinished: true },
    { song: parts[1], positionMs: 11_000 },
  ];
  await ask('bookmarks', { profile, places });

  await saveBackup(study, 'study-backup.jsonl.gz');
  await study.stop();
}

// LevelDB recreates its log and lock files.
const isNeeded = (path) => !/\/(LOG|LOG\.old|LOCK)$/.test(path);
rmSync(FIXTURE, { recursive: true, force: true });
const extras = [
  'answers.json',
  'app-passwords.json',
  'backup.jsonl.gz',
  'disk',
  'study',
  'study-backup.jsonl.gz',
].filter((name) => existsSync(join(HOME, name)));
for (const name of ['music', 'attic', 'killed', ...extras]) {
  cpSync(join(HOME, name), join(FIXTURE, name), { recursive: true, filter: isNeeded });
}
