// What two computers make of projects, ignore files, conflict copies, iCloud stubs and tidied copies in a music folder.
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { flac, opus } from '../../fixtures/audio.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { FOURTH, releasedMissing, releasedProgram, startProgram, THIRD } from '../../fixtures/released.ts';
import { GROUP, type Home, home, networkOf, songsOf } from '../../fixtures/whole-peer.ts';

async function put({ music }: Home, name: string, content: Buffer | string = ''): Promise<void> {
  await mkdir(dirname(join(music, name)), { recursive: true });
  await writeFile(join(music, name), content);
}

const lengths = new Map<string, number>();

/** Songs with the same title have the same audio. */
function song(title: string, tags = {}, encode = flac): Buffer {
  const seconds = lengths.getOrInsertComputed(title, () => 1 + lengths.size / 2);
  return encode({ seconds, tags: { title, artist: 'Ada Reed', ...tags } });
}

const titlesOf = async ({ peer }: Computer): Promise<string[]> =>
  (await songsOf(peer)).map(({ title }) => title).sort();
const albumsOf = async ({ api }: Computer): Promise<any[]> => (await api.get('albums')).albums;

t.test('both computers agree on what is in a folder', async (t) => {
  const folders = await home(t);
  const excluded = [
    'My Song.band',
    'Demo.logicx',
    'iTunes Media/Voice Memos',
    'iTunes Media/Tones',
    'Rings',
    'Lessons',
  ];
  for (const folder of excluded) await put(folders, `${folder}/old/take.flac`, song(folder));
  for (const marker of ['.nomedia', 'Rings/.nomedia', 'Lessons/.ndignore']) await put(folders, marker);
  await put(folders, 'GarageBand/Finished.flac', song('Finished'));
  const conflict = 'Tides/Ebb.sync-conflict-20260101-101010-ABCDEFG.flac';
  await put(folders, conflict, song('Ebb', { album: 'Tides', artist: 'Mon Pul' }));
  await put(folders, 'Tides/Ebb.flac', song('Ebb', { album: 'Tides', artist: 'Moon Pull' }));
  await put(folders, 'Vapour/Mist.flac', song('Mist'));
  let attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');
  const restart = async (): Promise<void> => {
    await attic.peer.stop();
    attic = await computer(t, 'attic', folders);
  };
  const bothShow = async (read: (one: Computer) => Promise<unknown>, expected: unknown): Promise<void> => {
    for (const one of [attic, hall]) await eventually(() => read(one), expected);
  };
  const titles = ['Ebb', 'Finished', 'Mist'];

  await t.test('projects, recordings and ignored folders are only shared by name', async (t) => {
    await bothShow(titlesOf, titles);
    const { stdout } = await attic.run('status', '--files');
    for (const name of [...excluded, conflict]) t.match(stdout, `${join(attic.music, name)}: is left out because`);
    t.match(stdout, 'folders add DIR');
    const named = join(attic.music, 'Lessons/old');
    t.match(await attic.run('folders', 'add', named), { code: 0 });
    await bothShow(titlesOf, [...titles, 'Lessons'].sort());
    t.match(await attic.run('folders', 'remove', named), { code: 0 });
    await bothShow(titlesOf, titles);
  });

  await t.test('a conflict copy only counts when the file beside it is missing', async () => {
    const artists = async (one: Computer) =>
      (await albumsOf(one)).flatMap(({ name, artist }) => (name === 'Tides' ? artist : []));
    await bothShow(artists, ['Moon Pull']);
    await rm(join(attic.music, 'Tides/Ebb.flac'));
    await bothShow(artists, ['Mon Pul']);
  });

  await t.test('a song with a stub stays in the library, and its file does not count', async (t) => {
    const unreadable = async ({ api }: Computer) => (await api.get('safe')).unreadable.map(({ songs }: any) => songs);
    const file = join(attic.music, 'Vapour/Mist.flac');
    const bytes = await readFile(file);
    for (const name of ['Mist', 'Never']) await put(attic, `Vapour/.${name}.flac.icloud`, 'bplist00');
    await rm(file);
    await bothShow(unreadable, [1]);
    await restart();
    await bothShow(titlesOf, titles);
    t.match((await attic.run('status', '--files')).stdout, 'Never.flac: is stored only in the cloud');
    await bothShow(unreadable, [1]);
    await writeFile(file, bytes);
    await bothShow(unreadable, []);
  });

  await t.test('a tidied copy gets the likes, the rating and the date of the old album', async () => {
    for (const encode of [flac, opus]) {
      const suffix = encode.name;
      const write = async (album: string, artist: string) => {
        for (const [i, title] of ['Wren', 'Finch'].entries())
          await put(
            attic,
            `${album}/${title}.${suffix}`,
            song(`${title} ${suffix}`, { album, artist, track: i + 1 }, encode),
          );
        const [first] = await hall.api.album(album, 2, suffix);
        return { songs: [first?.id], albums: [first?.albumId ?? ''], artists: [first?.artists?.[0]?.id] };
      };
      const addedAt = async (one: Computer, { albums }: { albums: string[] }) =>
        (await albumsOf(one)).find(({ id }) => id === albums[0])?.addedAtMs;
      const before = await write(`Small Brids ${suffix}`, `Hedge Row ${suffix}`);
      const addedAtMs = await addedAt(hall, before);
      await hall.api.post('stars', { profile: suffix, ...before, starred: true });
      await (await MusicApp.of(hall.peer)).ask('setRating', { id: before.albums, rating: 4 });
      // Dates are kept in seconds.
      await eventually(async () => Date.now() > addedAtMs + 1_100, true);
      const after = await write(`Small Birds ${suffix}`, `Hedgerow Trio ${suffix}`);
      await rm(join(attic.music, `Small Brids ${suffix}`), { recursive: true });
      const marks = async (one: Computer) => {
        const { albums, artists } = await one.api.get(`stars/ids?profile=${suffix}`);
        const songs = (await one.api.get(`stars?profile=${suffix}`)).stars.map((star: any) => star.song?.title);
        const rated = await one.peer.core.people(({ ratings }) => ratings.albumsOf('anna' as Profile));
        const rating = rated.find(({ id }) => id === after.albums[0])?.rating;
        return { songs, albums, artists, rating, addedAtMs: await addedAt(one, after) };
      };
      await bothShow(marks, { ...after, songs: [`Wren ${suffix}`], rating: 4, addedAtMs });
    }
  });
});

t.test(
  'an upgrade names a newly excluded folder once, and sharing it brings everything back',
  { skip: releasedMissing() },
  async (t) => {
    const folders = await home(t);
    const titles = ['A', 'B', 'C', 'D', 'E', 'F'];
    for (const title of titles) await put(folders, `Lessons/${title}.flac`, song(title, { album: 'Lessons' }));
    await put(folders, 'Lessons/.nomedia');
    const lessons = join(folders.music, 'Lessons');
    const startOld = async ({ music, data }: Home) => {
      const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
      const started = await startProgram(t, releasedProgram(THIRD), [music, '--data', data, ...network]);
      return { ...started, api: new Listener(started.http, { music, data }) };
    };
    const old = await startOld(folders);
    const songs = (await old.api.album('Lessons', 6)).filter(({ title }) => title === 'A').map(({ id }) => id);
    await old.api.act('stars', { songs, starred: true });
    const playlist = await old.api.act('playlists', { name: 'Practice', songs });
    const hallFolders = await home(t);
    const oldHall = await startOld(hallFolders);
    await oldHall.api.album('Lessons', 6);
    await Promise.all([old.stop(), oldHall.stop()]);
    const hall = await computer(t, 'hall', hallFolders);

    const named = ({ events }: Computer) => events.flatMap(({ event, path }) => (event === 'left-out' ? path : []));
    const warnings = async ({ peer }: Computer) => {
      const { trash } = await peer.core.session();
      return { leftOut: trash.leftOutCount || undefined, deleted: trash.massDeletion?.songs };
    };
    let attic = await computer(t, 'attic', folders);
    t.strictSame(named(attic), [lessons]);
    await attic.peer.stop();
    attic = await computer(t, 'attic', folders);
    t.strictSame(named(attic), []);
    for (const one of [attic, hall]) {
      await eventually(async () => (await warnings(one)).leftOut, 6);
      t.strictSame(await titlesOf(one), []);
      t.equal((await warnings(one)).deleted, undefined);
      t.notOk(one.events.some(({ event }) => event === 'mass-deletion'));
    }

    const [{ leftOut }] = await attic.api.get('folders');
    await attic.api.post('folders/add', { path: leftOut[0].path });
    for (const { api } of [attic, hall]) {
      await api.album('Lessons', 6);
      const entries = [
        ...(await api.get('stars?profile=Anna')).stars,
        ...(await api.get(`playlists/${playlist.id}`)).items,
      ];
      t.strictSame(
        entries.map((entry) => entry.song?.title),
        ['A', 'A'],
      );
    }

    for (const title of titles) await rm(join(lessons, `${title}.flac`));
    t.strictSame(
      ...(await eventually(() => warnings(hall), { leftOut: undefined, deleted: 6 })),
      'a deletion still warns',
    );
  },
);

t.test('after an upgrade, patterns withdraw shared songs at once', { skip: releasedMissing() }, async (t) => {
  const folders = await home(t);
  for (const name of ['sorted/Kept', 'unsorted/Rough', 'Lessons/Scales', '.45 Express/Live/Caboose'])
    await put(folders, `${name}.flac`, song(name.split('/').at(-1)!, { album: 'Old' }));
  await put(folders, '.mpdignore', 'unsorted\n');
  await put(folders, 'Lessons/.ndignore', Buffer.from('\ufeff\r\n', 'utf16le'));
  const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const old = await startProgram(t, releasedProgram(FOURTH), [folders.music, '--data', folders.data, ...network]);
  await new Listener(old.http, folders).album('Old', 3);
  await old.stop();

  const attic = await computer(t, 'attic', folders);
  t.strictSame(await titlesOf(attic), ['Kept']);
  const { stdout } = await attic.run('status', '--files');
  t.match(stdout, `unsorted: is left out because it matches ${join(attic.music, '.mpdignore')}`);
  t.match(stdout, '.45 Express: is left out because its name begins with a dot');
  t.match(stdout, 'folders add DIR');

  await attic.run('folders', 'add', join(attic.music, '.45 Express'));
  await eventually(() => titlesOf(attic), ['Caboose', 'Kept']);
  await eventually(async () => (await attic.peer.core.status()).trash?.leftOut?.songs, 2);
  t.match(await attic.run('folders', 'add', join(attic.music, 'unsorted')), { code: 0 });
  await eventually(() => titlesOf(attic), ['Caboose', 'Kept', 'Rough']);
});
