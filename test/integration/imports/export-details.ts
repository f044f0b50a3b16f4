// Dates, albums, spellings and versions in exports: imported on one computer and seen on another, and after an upgrade.
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t, { type Test } from 'tap';
import type { ImportJson } from '../../../lib/api/imports.ts';
import type { SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { flac, type FixtureTags } from '../../fixtures/audio.ts';
import { quickly } from '../../fixtures/command.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { runImport } from '../../fixtures/clients/imports.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { TENTH, type Release, releasedMissing, releasedProgram, startProgram, THIRD } from '../../fixtures/released.ts';
import { GROUP, type Home, home, networkOf } from '../../fixtures/whole-peer.ts';

type Files = Readonly<Record<string, string>>;

const TITLES = ['Oak', 'Elm', 'Yew', 'Wood', 'Intro', 'Skit #2'];
const OTHERS: readonly FixtureTags[] = [
  {
    title: '光の道',
    artist: '森川ひかる',
    album: '初雪',
    comments: [
      ['ARTISTSORT', 'Morikawa, Hikaru'],
      ['TITLESORT', 'Hikari no Michi'],
    ],
  },
  { title: 'Вальс', artist: 'Пётр Зимовский', album: 'Сюиты', comments: [['ARTISTSORT', 'Zimovsky, Pyotr']] },
  { title: 'Glow', artist: 'Lamps', album: 'Lit', track: 1, comments: [['ARTISTSORT', 'Wick, Ada']] },
  { title: 'Glow (Radio Edit)', artist: 'Lamps', album: 'Lit', track: 1, comments: [['ARTISTSORT', 'Wick, Ada']] },
];

const exportify = (...rows: string[]): string =>
  ['Track URI,Track Name,Album Name,Artist Name(s),Added At', ...rows.map((row) => `spotify:track:1,${row}`)].join(
    '\n',
  );
const LIKED = {
  'Liked_Songs.csv': exportify('Oak,Wood,Tess,2025-06-01', 'Yew,Wood,Tess,2022-06-01', 'Elm,Wood,Tess,2024-06-01'),
};
const tuneMyMusic = (ending: string, ...rows: string[]): string =>
  [`Track name,Artist name,Album,Playlist name,Type,ISRC${ending}`, ...rows].join('\n');

const hour = (hours: number): number => Date.UTC(2023, 11, 28, hours);
const LOGGED = Date.UTC(2024, 0, 3, 8, 0, 10);
const STARTS = [
  ['Oak', hour(10)],
  ['Oak', hour(11) / 1_000],
  ['Oak', hour(12)],
  ['Elm', hour(13)],
  ['Yew', 1],
  ['Wood', hour(999)],
];
const FLIGHT = {
  'endsong_0.json': JSON.stringify(
    STARTS.map(([title, start]) => ({
      ts: '2024-01-03T08:00:50Z',
      ms_played: 40_000,
      master_metadata_track_name: title,
      master_metadata_album_artist_name: 'Tess',
      offline_timestamp: start,
    })),
  ),
};
const SHORT_HISTORY = {
  'history.json': JSON.stringify(
    STARTS.map(([trackName]) => ({ endTime: '2024-01-03 08:00', artistName: 'Tess', trackName, msPlayed: 40_000 })),
  ),
};
const SCROBBLE = { 'scrobbles.csv': 'Tess,Wood,Elm,28 Dec 2023 13:01' };

function itunes(year: number, ...flags: string[]): Files {
  const tracks = TITLES.map((Name, id) => {
    const values = {
      'Track ID': id + 1,
      Name,
      Artist: 'Tess',
      Album: 'Wood',
      'Album Rating': 80,
      'Date Added': `${year}-03-01T00:00:00Z`,
    };
    const keys = [
      ...Object.entries(values).map(([key, value]) => `<key>${key}</key><string>${value}</string>`),
      ...[...flags, ...(Name === 'Yew' ? ['Disliked'] : [])].map((key) => `<key>${key}</key><true/>`),
    ];
    return `<key>${id + 1}</key><dict>${keys.join('')}</dict>`;
  });
  return { 'Library.xml': `<plist><dict><key>Tracks</key><dict>${tracks.join('')}</dict></dict></plist>` };
}

async function withMusic(t: Test): Promise<Home> {
  const folders = await home(t);
  await writeAlbum(folders.music, { artist: 'Tess', album: 'Wood', year: 2003, titles: TITLES, format: 'flac' });
  for (const [i, tags] of OTHERS.entries()) {
    const folder = join(folders.music, tags.album!);
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, `${tags.title}.flac`), flac({ tags, seconds: 1 + 7 * i, frequency: 100 + i }));
  }
  return folders;
}

/** Writes the files beside a computer's folders, and returns the command that imports them. */
async function importCommand({ data }: Home, profile: string, files: Files): Promise<string[]> {
  const pathOf = (name: string): string => join(data, '..', name);
  for (const [name, text] of Object.entries(files)) await writeFile(pathOf(name), `${text}\n`);
  return ['import', ...Object.keys(files).map(pathOf), '--profile', profile, '--data', data];
}

async function importText(at: Home, profile: string, files: Files, ...options: string[]): Promise<string> {
  const ended = await quickly(...(await importCommand(at, profile, files)), ...options);
  if (ended.code !== 0) throw new Error(ended.stderr + ended.stdout);
  return ended.stdout;
}
const add = async (at: Home, profile: string, files: Files): Promise<ImportJson> =>
  JSON.parse(await importText(at, profile, files, '--json'));
const undo = ({ api }: Computer, { id }: { readonly id: string }) => api.post(`imports/${id}/undo`, {});

/** Everything that a person has, by title, without the kinds that are empty. */
async function dataOf({ peer }: Computer, person: string): Promise<object> {
  const { profile } = profileNamed(person);
  const library = await (await peer.core.session()).catalog.library();
  const titleOf = (song: SongId): string => library.song(song)?.title ?? 'missing';
  const all = await peer.core.people(({ playlists, stars, ratings, hidden, plays }) => ({
    lists: Object.fromEntries(
      playlists.all(profile).map(({ id, name }) => [name, playlists.storedItems(id).map(({ song }) => titleOf(song))]),
    ),
    likes: stars.of(profile).map(({ song }) => titleOf(song)),
    names: [...stars.albumsOf(profile), ...stars.artistsOf(profile)].map(({ name }) => name),
    albumRatings: library.albums('newest').flatMap(({ id }) => ratings.ratingOf(profile, id) ?? []),
    hidden: hidden.songsOf(profile).map(titleOf),
    plays: Object.fromEntries([...plays.timesByRecording(profile)].map(([song, times]) => [titleOf(song), [...times]])),
  }));
  return Object.fromEntries(Object.entries(all).filter(([, value]) => Object.keys(value).length > 0));
}

const addedAt = async ({ api }: Computer): Promise<number> =>
  (await api.get('albums')).albums.find(({ name }: { name: string }) => name === 'Wood')?.addedAtMs;

t.test('imports give the same result on two computers', async (t) => {
  const attic = await computer(t, 'attic', await withMusic(t));
  const hall = await computer(t, 'hall');
  await Promise.all([
    hall.api.album('Wood', 6),
    hall.api.album('Lit', 2),
    hall.api.album('初雪', 1),
    hall.api.album('Сюиты', 1),
  ]);
  const bothShow = async (t: Test, read: (one: Computer) => Promise<unknown>, expected: unknown): Promise<void> => {
    for (const one of [hall, attic]) t.strictSame(...(await eventually(() => read(one), expected)));
  };
  const has = (t: Test, person: string, expected: object) => bothShow(t, (one) => dataOf(one, person), expected);

  await t.test('likes are listed by their dates', async (t) => {
    await attic.api.act('stars', { songs: [(await attic.api.album('Wood', 6))[3]!.id], starred: true });
    await add(hall, 'Anna', LIKED);
    await has(t, 'Anna', { likes: ['Wood', 'Oak', 'Elm', 'Yew'] });
  });

  await t.test('a library in one CSV file becomes playlists and likes', async (t) => {
    const rows = [
      'Oak,Tess,Wood,Favorite Songs,Favorite',
      'Elm,Tess,Wood,Favorite Songs,Favorite',
      'Wood,Tess,Wood,Favorite Albums,Album',
      'Tess,,,Favorite Artists,Artist',
      'Elm,Tess,Wood,Morning,Playlist',
      'Yew,Tess,Wood,Evening,Playlist',
    ];
    for (const ending of [',Spotify - id', '']) {
      const done = await add(hall, 'Ben', { 'Library.csv': tuneMyMusic(ending, ...rows) });
      await has(t, 'Ben', {
        lists: { Morning: ['Elm'], Evening: ['Yew'] },
        likes: ['Oak', 'Elm'],
        names: ['Wood', 'Tess'],
      });
      await undo(hall, done);
      await has(t, 'Ben', {});
    }
    const lookalike = { 'chart.csv': 'track_id,track_name,artist_name\n1,Oak,Tess' };
    t.match(await importText(hall, 'Ben', lookalike, '--dry-run'), /chart.csv .* resembles \(Exportify\)/);
    t.notMatch(await importText(hall, 'Ben', LIKED, '--dry-run'), /resembles/);
  });

  await t.test('offline plays count once, on the day that they began, in any order of imports', async (t) => {
    const orders = { Cleo: [FLIGHT, SCROBBLE, SHORT_HISTORY, FLIGHT], Dan: [SHORT_HISTORY, SCROBBLE, FLIGHT] };
    for (const [person, order] of Object.entries(orders)) {
      const all = [];
      for (const files of order) all.push(await add(hall, person, files));
      await has(t, person, { plays: { Oak: [10, 11, 12].map(hour), Elm: [hour(13)], Yew: [LOGGED], Wood: [LOGGED] } });
      for (const done of all) await undo(hall, done);
      await has(t, person, {});
    }
  });

  await t.test('an intro only matches on its own album', async (t) => {
    const rows = ['Second,Intro', 'Third,Skit #2', 'Best of Tess,Oak', 'Wood (Deluxe Edition),Intro', ',Skit #2'];
    await add(attic, 'Eva', {
      'scrobbles.csv': rows.map((row, i) => `Tess,${row},28 Dec 2023 1${i}:00`).join('\n'),
      'Paths.m3u': '/old/Tess/Second/Intro.flac\n/old/Tess/Wood/Intro.flac',
    });
    await has(t, 'Eva', {
      lists: { Paths: ['missing', 'Intro'] },
      plays: { Oak: [hour(12)], Intro: [hour(13)], 'Skit #2': [hour(14)] },
    });
  });

  await t.test('Latin spellings match through sort names', async (t) => {
    const found = ['光の道,初雪,Hikaru Morikawa', 'Вальс,,Pyotr Zimovsky;Tess', 'Hikari no Michi,,Morikawa Hikaru'];
    await add(hall, 'Finn', {
      'Winter.csv': exportify(...found, '光の道,,Hikaru', 'Вальс,Сюиты,Ivan Zimovsky', 'Glow,,Ada Wick'),
      'Library.csv': tuneMyMusic('', 'Pyotr Zimovsky,,,Favorite Artists,Artist'),
    });
    await has(t, 'Finn', {
      lists: { Winter: ['光の道', 'Вальс', '光の道', 'missing', 'missing', 'missing'] },
      names: ['Пётр Зимовский'],
    });
  });

  await t.test('what is stored on another version of a song is not added again', async (t) => {
    const about = (title: string, ...hours: number[]) => {
      const song = { artist: 'Lamps', title };
      return [
        { type: 'like', song, at: title.length } as const,
        ...hours.map((at) => ({ type: 'play', song, at: hour(at) }) as const),
      ];
    };
    const edit = 'Glow (Radio Edit)';
    const first = await runImport(hall.peer, 'Gus', { export: about(edit, 1) });
    await runImport(hall.peer, 'Gus', { export: about('Glow', 1, 2) });
    const plays = { [edit]: [hour(1)], Glow: [hour(2)] };
    await has(t, 'Gus', { likes: [edit], plays });
    await undo(hall, first);
    await has(t, 'Gus', { likes: [edit], plays });
    await runImport(hall.peer, 'Gus', { export: [...about('Glow'), ...about(edit)] });
    await has(t, 'Gus', { likes: [edit, 'Glow'], plays });
  });

  await t.test("iTunes' album marks, dislikes and dates arrive, are backed up and can be undone", async (t) => {
    const before = await addedAt(hall);
    const first = await add(hall, 'Hana', itunes(2009, 'Album Loved'));
    await has(t, 'Hana', { names: ['Wood'], albumRatings: [4], hidden: ['Yew'] });
    const second = await add(hall, 'Ivo', itunes(2012, 'Album Rating Computed'));
    await has(t, 'Ivo', { hidden: ['Yew'] });
    await bothShow(t, addedAt, Date.UTC(2009, 2));
    t.strictSame([first.summary?.dates.added, second.summary?.dates.added], [6, 0]);
    t.equal((await hall.api.get('corrections')).total, 0);
    t.notMatch((await hall.run('log', '--json')).stdout, /correction/);
    const file = join(hall.data, '../backup.gz');
    await hall.run('backup', file);
    for (const isRestored of [false, true]) {
      if (isRestored) await hall.peer.core.backups.merge(file);
      await bothShow(t, addedAt, Date.UTC(2009, 2));
      t.has((await undo(hall, first)).removed, { likes: 1, ratings: 1, hidden: 1, dates: 6 });
      await has(t, 'Hana', {});
      await bothShow(t, addedAt, Date.UTC(2012, 2));
      await undo(hall, second);
      await bothShow(t, addedAt, before);
    }
  });
});

t.test(
  'files that release 0.3 imported add no duplicates, and 0.10 reads the new backup',
  { skip: releasedMissing() },
  async (t) => {
    const folders = await withMusic(t);
    const start = (release: Release, { music, data }: Home) =>
      startProgram(t, releasedProgram(release), [
        music,
        '--data',
        data,
        '--network',
        networkOf(t),
        '--group',
        `${GROUP.host}:${GROUP.port}`,
      ]);
    const old = await start(THIRD, folders);
    await new Listener(old.http, folders).album('Wood', 6);
    const rows = ['Elm', 'Ash', 'Fir'].map((title) => `${title},Tess,Wood,Morning,Playlist`);
    const files = { ...LIKED, ...FLIGHT, ...itunes(2009), 'Morning.csv': tuneMyMusic(',Spotify - id', ...rows) };
    await promisify(execFile)(process.execPath, [
      releasedProgram(THIRD),
      ...(await importCommand(folders, 'Anna', files)),
    ]);
    await old.stop();

    const attic = await computer(t, 'attic', folders);
    const plays = { Oak: [LOGGED], Elm: [LOGGED], Yew: [LOGGED], Wood: [LOGGED] };
    const before = { lists: { Morning: ['Elm', 'missing', 'missing'] }, likes: ['Oak', 'Elm', 'Yew'], plays };
    t.strictSame(await dataOf(attic, 'Anna'), before);
    const all = [await add(attic, 'Anna', files), await add(attic, 'Anna', { ...files, ...SCROBBLE })];
    t.strictSame(await dataOf(attic, 'Anna'), {
      ...before,
      albumRatings: [4],
      hidden: ['Yew'],
      plays: { ...plays, Oak: [hour(11), hour(12), LOGGED] },
    });
    const file = join(attic.data, '../backup.gz');
    await attic.run('backup', file);
    for (const done of all.reverse()) await undo(attic, done);
    t.strictSame(await dataOf(attic, 'Anna'), before);
    await attic.peer.stop();

    const other = await home(t);
    const restored = await new Listener((await start(TENTH, other)).http, other).post('backup/restore', {
      file: await readFile(file, 'base64'),
    });
    t.has(restored, { added: { likes: 3, plays: 6 } });
  },
);
