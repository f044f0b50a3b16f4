// A house of 0.1 or 0.2 is stopped and updated as a whole, and what it stored opens on every computer.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import t from 'tap';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import type { UserJson } from '../../../lib/api/users.ts';
import { flac, inMidStream, opus } from '../../fixtures/audio.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import {
  FIRST,
  releasedMissing,
  releasedProgram,
  runReleased,
  SECOND,
  type Started,
  startProgram,
} from '../../fixtures/released.ts';
import { GROUP, home, type Home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const SONGS = Number(process.env['SONGS'] ?? 80);

const get = async <T>(http: string, path: string): Promise<T> => (await (await fetch(`${http}${path}`)).json()) as T;
const songsOf = async (http: string, words = ''): Promise<readonly SongJson[]> =>
  (await get<{ songs: SongJson[] }>(http, `/api/search?q=${encodeURIComponent(words)}&limit=1000`)).songs;
const totalOf = async (http: string): Promise<number> =>
  (await get<{ total: number }>(http, '/api/search?limit=1')).total;

t.test(
  'a data folder of the first version is brought up to date while its songs play, and nothing vanishes for a moment',
  { skip: releasedMissing() },
  async (t) => {
    const released = releasedProgram(FIRST);
    const attic = await home(t);
    const hall = await home(t);
    const album = join(attic.music, 'Nora Feld', 'Blue Hour');
    await mkdir(album, { recursive: true });
    const untagged = flac({ seconds: 100, frequency: 100 });
    await writeFile(join(album, '03 - Lantern Street.flac'), untagged);
    await writeFile(
      join(attic.music, 'radio.opus'),
      inMidStream(opus({ seconds: 10, tags: { title: 'Radio' } }), 5 * 3_600 * 48_000),
    );
    await writeFile(
      join(attic.music, 'piped.flac'),
      flac({ seconds: 10, frequency: 99, piped: true, tags: { title: 'Piped' } }),
    );
    for (let i = 3; i < SONGS; i++)
      await writeFile(
        join(attic.music, `${i}.opus`),
        opus({ seconds: 0.1, frequency: 100 + i, tags: { title: `Song ${i}`, artist: 'Somebody' } }),
      );

    const options = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`, '--cache', '0'];
    const before = await startProgram(t, released, [attic.music, '--data', attic.data, '--name', 'attic', ...options]);
    const old = await startProgram(t, released, [hall.music, '--data', hall.data, '--name', 'hall', ...options]);
    await until(
      'the old machine knows all songs of the other',
      () => totalOf(old.http),
      (total) => total === SONGS,
    );
    const said = (...args: string[]): Promise<string> =>
      runReleased(...args, '--data', attic.data, '--profile', 'Nora');
    await said('star', 'Song', '7');
    await said('playlist', 'create', 'Evening');
    const [song] = await songsOf(before.http, 'Lantern Street');
    t.equal(song?.artist, '', 'the first version knows no artist without a tag');
    await Promise.all([before.stop(), old.stop()]);

    const other = await startProgram(t, PROGRAM, [hall.music, '--data', hall.data, '--name', 'hall', ...options]);
    const updated = await startProgram(t, PROGRAM, [attic.music, '--data', attic.data, '--name', 'attic', ...options]);
    let watching = true;
    const totals = new Set<number>();
    const watched = (async () => {
      while (watching)
        for (const total of await Promise.all([totalOf(updated.http), totalOf(other.http)])) totals.add(total);
    })();
    // More than waits on the way: it goes on being read while its tags are.
    const playing = await fetch(`${updated.http}/api/songs/${song?.id}/audio?original=1`);
    await until(
      'all known files were read again',
      () => get<StatusJson>(updated.http, '/api/status'),
      ({ catalog }) => !catalog.scanning && catalog.rereading === 0,
    );
    await until(
      'the other computer shows what was read',
      () => songsOf(other.http, 'Lantern Street'),
      ([shown]) => shown?.artist === 'Nora Feld' && shown.album === 'Blue Hour',
    );
    watching = false;
    await watched;
    t.ok(Buffer.from(await playing.arrayBuffer()).equals(untagged), 'a song played meanwhile, to the byte');
    t.strictSame([...totals], [SONGS], 'on neither machine a song was missing');
    t.equal((await songsOf(updated.http, 'Nora Feld'))[0]?.id, song?.id, 'songs keep their ids');
    for (const title of ['Radio', 'Piped'])
      t.ok(
        Math.abs(((await songsOf(updated.http, title))[0]?.durationMs ?? 0) - 10_000) < 200,
        `${title} has its right length`,
      );

    const token = (await readFile(join(attic.data, 'token'), 'utf8')).trim();
    const made = async (path: string): Promise<string> =>
      (await fetch(`${updated.http}${path}`, { headers: { authorization: `Bearer ${token}` } })).text();
    t.match(await made('/api/playlists?profile=Nora'), /Evening/);
    t.match(await made('/api/stars?profile=Nora'), /Song 7/);
  },
);

t.test(`a house of ${SECOND} keeps its accounts, corrections and queues`, { skip: releasedMissing() }, async (t) => {
  const attic = await home(t);
  const hall = await home(t);
  const files = {
    Attic: opus({ seconds: 1, frequency: 300, tags: { title: 'Attic' } }),
    Hall: opus({ seconds: 1, frequency: 400, tags: { title: 'Hall' } }),
  };
  await writeFile(join(attic.music, 'song.opus'), files.Attic);
  await writeFile(join(hall.music, 'song.opus'), files.Hall);
  const options = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const start = (program: string, { music, data }: Home): Promise<Started> =>
    startProgram(t, program, [music, '--data', data, ...options]);
  const oldAttic = await start(releasedProgram(SECOND), attic);
  const oldHall = await start(releasedProgram(SECOND), hall);

  const asMachine = async ({ http }: Started, { data }: Home, path: string, body: object): Promise<any> => {
    const headers = {
      authorization: `Bearer ${(await readFile(join(data, 'token'), 'utf8')).trim()}`,
      'content-type': 'application/json',
    };
    const response = await fetch(`${http}/api/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return response.json();
  };
  const password = 'seven red boats';
  const { code } = await asMachine(oldAttic, attic, 'network/close', {});
  await asMachine(oldAttic, attic, 'users/add', { name: 'Nora', rank: 'owner', password });
  await asMachine(oldHall, hall, 'network/join', { code });

  const inAttic = new Browser(oldAttic.http);
  t.equal(await inAttic.logIn('Nora', password), 200);
  const inHall = inAttic.at(oldHall.http);
  const read = async (browser: Browser, path: string): Promise<any> => (await browser.ask(`/api/${path}`)).json;
  const write = async (browser: Browser, path: string, body: object): Promise<void> => {
    const { status, json } = await browser.ask(`/api/${path}`, body);
    t.equal(status, 200, `${path}: ${JSON.stringify(json)}`);
  };
  await until(
    'the login works on both computers',
    () => read(inHall, 'session'),
    ({ user }) => user?.name === 'Nora',
  );
  const allSongs = async (browser: Browser): Promise<readonly SongJson[]> => (await read(browser, 'search')).songs;
  const idOn = async (browser: Browser, title: string): Promise<string> => {
    const { value } = await until(
      'both songs are listed',
      () => allSongs(browser),
      ({ length }) => length === 2,
    );
    return value.find((song) => song.title === title)?.id ?? '';
  };
  // Each computer corrects and plays the song that the other one shares.
  const hallSong = await idOn(inAttic, 'Hall');
  const atticSong = await idOn(inHall, 'Attic');
  const device = '7'.repeat(32);
  await write(inAttic, 'corrections', { profile: 'Nora', songs: [hallSong], album: 'Old' });
  await write(inHall, 'corrections', { profile: 'Nora', songs: [atticSong], album: 'New' });
  await write(inHall, 'users/add', { name: 'Theo', password });
  await write(inAttic, `queues/Nora/${device}`, {
    songs: [atticSong, hallSong],
    index: 0,
    playing: false,
    devices: [device],
  });
  await until(
    'the queue reaches the other computer',
    () => read(inHall, 'queues'),
    ({ length }) => length === 1,
  );
  await write(inHall, `queues/Nora/${device}`, { index: 1, repeat: 'all' });

  const expected = { users: ['Nora', 'Theo'], songs: ['Attic, New', 'Hall, Old'], queues: ['Hall, repeat all'] };
  const check = async (who: string, { http }: Started): Promise<void> => {
    const browser = inAttic.at(http);
    const state = async (): Promise<typeof expected> => ({
      users: (await read(browser, 'users')).map(({ name }: UserJson) => name).sort(),
      songs: (await allSongs(browser)).map(({ title, album }) => `${title}, ${album}`).sort(),
      queues: (await read(browser, 'queues')).map(({ song, repeat }: QueueJson) => `${song?.title}, repeat ${repeat}`),
    });
    await until(`${who} shows the changes of both computers`, state, (now) => isDeepStrictEqual(now, expected));
    for (const [id, file] of [
      [atticSong, files.Attic],
      [hallSong, files.Hall],
    ] as const) {
      const audio = await browser.send(`/api/songs/${id}/audio?original=1`);
      t.ok(Buffer.from(await audio.arrayBuffer()).equals(file), `${who} plays a song byte for byte`);
    }
    t.equal(await new Browser(http).logIn('Theo', password), 200, `${who} accepts the new account`);
  };
  await check('the attic', oldAttic);
  await check('the hall', oldHall);
  await Promise.all([oldAttic.stop(), oldHall.stop()]);

  const updated = await Promise.all([start(PROGRAM, attic), start(PROGRAM, hall)]);
  await check('the updated attic', updated[0]);
  await check('the updated hall', updated[1]);
});
