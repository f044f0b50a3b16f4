// A house that is updated machine by machine: what was stored with a released version opens whole, and old and new machines are one
// network all the time.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import t from 'tap';
import type { QueueJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import type { UserJson } from '../../../lib/api/users.ts';
import type { SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { flac, inMidStream, opus } from '../../fixtures/audio.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import {
  RELEASES,
  releasedMissing,
  releasedProgram,
  runReleased,
  SECOND,
  type Started,
  startProgram,
} from '../../fixtures/released.ts';
import { GROUP, home, type Home, networkOf, SOON_MS } from '../../fixtures/whole-peer.ts';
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
    const released = releasedProgram();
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
      SOON_MS,
      () => totalOf(old.http),
      (total) => total === SONGS,
    );
    const said = (...args: string[]): Promise<string> =>
      runReleased(...args, '--data', attic.data, '--profile', 'Nora');
    await said('star', 'Song', '7');
    await said('playlist', 'create', 'Evening');
    const [song] = await songsOf(before.http, 'Lantern Street');
    t.equal(song?.artist, '', 'the first version knows no artist without a tag');
    await before.stop();

    const updated = await startProgram(t, PROGRAM, [attic.music, '--data', attic.data, '--name', 'attic', ...options]);
    let watching = true;
    const totals = new Set<number>();
    const watched = (async () => {
      while (watching)
        for (const total of await Promise.all([totalOf(updated.http), totalOf(old.http)])) totals.add(total);
    })();
    // More than waits on the way: it goes on being read while its tags are.
    const playing = await fetch(`${updated.http}/api/songs/${song?.id}/audio?original=1`);
    await until(
      'all known files were read again',
      2 * SOON_MS,
      () => get<StatusJson>(updated.http, '/api/status'),
      ({ catalog }) => !catalog.scanning && catalog.rereading === 0,
    );
    await until(
      'the old machine shows what the new one reads',
      SOON_MS,
      () => songsOf(old.http, 'Lantern Street'),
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

t.test(
  `${SECOND} and the current version share accounts, corrections and queues, before and after an upgrade`,
  { skip: releasedMissing() },
  async (t) => {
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
    const old = await start(releasedProgram(SECOND), attic);
    const current = await start(PROGRAM, hall);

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
    const { code } = await asMachine(old, attic, 'network/close', {});
    await asMachine(old, attic, 'users/add', { name: 'Nora', rank: 'owner', password });
    await asMachine(current, hall, 'network/join', { code });

    const onOld = new Browser(old.http);
    t.equal(await onOld.logIn('Nora', password), 200);
    const onCurrent = onOld.at(current.http);
    const read = async (browser: Browser, path: string): Promise<any> => (await browser.ask(`/api/${path}`)).json;
    const write = async (browser: Browser, path: string, body: object): Promise<void> => {
      const { status, json } = await browser.ask(`/api/${path}`, body);
      t.equal(status, 200, `${path} on ${browser === onOld ? SECOND : 'the current version'}: ${JSON.stringify(json)}`);
    };
    await until(
      'the current version accepts a login from the release',
      SOON_MS,
      () => read(onCurrent, 'session'),
      ({ user }) => user?.name === 'Nora',
    );
    const allSongs = async (browser: Browser): Promise<readonly SongJson[]> => (await read(browser, 'search')).songs;
    const idOn = async (browser: Browser, title: string): Promise<string> => {
      const { value } = await until(
        'both songs are listed',
        SOON_MS,
        () => allSongs(browser),
        ({ length }) => length === 2,
      );
      return value.find((song) => song.title === title)?.id ?? '';
    };
    // Each version corrects and plays the song that the other one shares.
    const hallSong = await idOn(onOld, 'Hall');
    const atticSong = await idOn(onCurrent, 'Attic');
    const device = '7'.repeat(32);
    await write(onOld, 'corrections', { profile: 'Nora', songs: [hallSong], album: 'Old' });
    await write(onCurrent, 'corrections', { profile: 'Nora', songs: [atticSong], album: 'New' });
    await write(onCurrent, 'users/add', { name: 'Theo', password });
    await write(onOld, `queues/Nora/${device}`, {
      songs: [atticSong, hallSong],
      index: 0,
      playing: false,
      devices: [device],
    });
    await until(
      'the queue reaches the current version',
      SOON_MS,
      () => read(onCurrent, 'queues'),
      ({ length }) => length === 1,
    );
    await write(onCurrent, `queues/Nora/${device}`, { index: 1, repeat: 'all' });

    const expected = { users: ['Nora', 'Theo'], songs: ['Attic, New', 'Hall, Old'], queues: ['Hall, repeat all'] };
    const check = async (who: string, { http }: Started): Promise<void> => {
      const browser = onOld.at(http);
      const state = async (): Promise<typeof expected> => ({
        users: (await read(browser, 'users')).map(({ name }: UserJson) => name).sort(),
        songs: (await allSongs(browser)).map(({ title, album }) => `${title}, ${album}`).sort(),
        queues: (await read(browser, 'queues')).map(
          ({ song, repeat }: QueueJson) => `${song?.title}, repeat ${repeat}`,
        ),
      });
      await until(`${who} shows the changes of both versions`, SOON_MS, state, (now) =>
        isDeepStrictEqual(now, expected),
      );
      for (const [id, file] of [
        [atticSong, files.Attic],
        [hallSong, files.Hall],
      ] as const) {
        const audio = await browser.send(`/api/songs/${id}/audio?original=1`);
        t.ok(Buffer.from(await audio.arrayBuffer()).equals(file), `${who} plays a song byte for byte`);
      }
      t.equal(await new Browser(http).logIn('Theo', password), 200, `${who} accepts the new account`);
    };
    await check('the release', old);
    await check('the current version', current);

    // The release keeps a playlist's visibility without enforcing it, and is reported until it is upgraded.
    const { id } = (await onCurrent.ask('/api/playlists', { profile: 'Nora', name: 'Presents', visibility: 'private' }))
      .json;
    await until(
      'the playlist reaches the release',
      SOON_MS,
      () => read(onOld, 'playlists'),
      ({ length }) => length === 1,
    );
    await write(onOld, `playlists/${id}/rename`, { name: 'Gifts' });
    const older = async (): Promise<number> => (await read(onCurrent, 'privacy?profile=Nora')).olderComputers.length;
    t.equal(await older(), 1);
    await old.stop();
    t.equal(await older(), 1, 'also while it is offline');

    const upgraded = await start(PROGRAM, attic);
    await check('the upgraded machine', upgraded);
    t.match(await read(onOld.at(upgraded.http), 'playlists'), [{ name: 'Gifts', visibility: 'private' }]);
    await until('the warning ends', SOON_MS, older, (count) => count === 0);
  },
);

for (const commit of RELEASES)
  t.test(`${commit} keeps working beside bookmarks, and passes them on`, { skip: releasedMissing() }, async (t) => {
    const attic = await home(t);
    const hall = await home(t);
    const porch = await home(t);
    await writeFile(join(attic.music, 'song.opus'), opus({ tags: { title: 'Attic' } }));
    const options = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    const old = await startProgram(t, releasedProgram(commit), [attic.music, '--data', attic.data, ...options]);
    const first = await settledPeer(t, hall);
    const {
      value: [song],
    } = await until(
      'the song is listed',
      SOON_MS,
      () => songsOf(first.httpUrl),
      ({ length }) => length === 1,
    );
    const anna = profileNamed('Anna');
    const id = song?.id as SongId;
    await first.core.people(({ bookmarks }) => bookmarks.save(anna, id, { positionMs: 500 }));
    await first.core.people(({ stars }) => stars.star(anna, [{ what: 'song', id }]));
    const onOld = new Listener(old.http, attic);
    await eventually(async () => JSON.stringify(await onOld.get('stars?profile=Anna')).includes(id), true);
    t.ok(await onOld.get('log'), 'its event log still loads');
    await first.stop();
    const second = await settledPeer(t, porch);
    t.same(
      ...(await eventually(() => second.core.people(({ bookmarks }) => bookmarks.positionOf(anna.profile, id)), 500)),
    );
  });
