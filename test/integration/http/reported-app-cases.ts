// Times of plays, paths of songs and smart playlist fields, as both of two computers show them.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { readNsp, toNsp } from '../../../peer/user-data/playlists/smart/nsp.ts';
import { parseCondition } from '../../../peer/user-data/playlists/smart/words.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { flac } from '../../fixtures/audio.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { flacFile } from '../../fixtures/music/tagged-files.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const one = await home(t);
const two = await home(t);
const SWATCH = { artist: 'Swatch', album: 'Swatch', format: 'flac' } as const;
await writeAlbum(one.music, { ...SWATCH, year: 1994, titles: ['Overture', 'Blue', 'Navy'], seconds: 1 });
await writeAlbum(two.music, { ...SWATCH, year: 2001, titles: ['Overture', 'Green', 'Lime'], seconds: 8 });
for (const [title, artist, seconds] of [
  ['Sketch', 'Swatch', 1],
  ['SKETCH', 'Swatch', 9],
  ['Sketch', 'Other', 2],
] as const)
  await writeFile(
    join(one.music, `${artist} take${seconds}.flac`),
    flac({ seconds, frequency: 150, tags: { title, artist } }),
  );
const SPRINT = { TITLE: 'Sprint', ARTIST: 'Pace', ALBUM: 'Fast', BPM: '170', ITUNESADVISORY: '1', GROUPING: 'Gym' };
const STROLL = { TITLE: 'Stroll', ARTIST: 'Pace', ALBUM: 'Slow', BPM: '70', MOOD: 'Calm', COMMENT: 'for the garden' };
await writeFile(join(one.music, 'a.flac'), flacFile(SPRINT, 300));
await writeFile(join(two.music, 'private-name.flac'), flacFile(STROLL, 400));

const first = await settledPeer(t, one);
const second = await settledPeer(t, two);
const listeners = [new Listener(first.httpUrl, one), new Listener(second.httpUrl, two)] as const;
for (const each of listeners) await eventually(async () => (await each.get('search?q=')).songs.length, 11);
const apps = [await MusicApp.of(first), await MusicApp.of(second)] as const;
const songsIn = async (app: MusicApp): Promise<any[]> => (await app.ask('search3', { query: '' })).searchResult3.song;

t.test('only songs that would share a path get an id in it', async (t) => {
  const [paths = [], others] = await Promise.all(
    apps.map(async (app) => (await songsIn(app)).map(({ path }): string => path).sort()),
  );
  t.strictSame(others, paths);
  t.equal(new Set(paths.map((path) => path.toLowerCase())).size, 11);
  t.strictSame(
    paths.flatMap((path) => /^(.*) \[\w+\]\.flac$/.exec(path)?.[1] ?? []),
    [
      'Swatch/Other songs/SKETCH',
      'Swatch/Other songs/Sketch',
      'Swatch/Swatch/01 - Overture',
      'Swatch/Swatch/01 - Overture',
    ],
  );
  for (const path of ['Swatch/Swatch/02 - Blue.flac', 'Other/Other songs/Sketch.flac'])
    t.ok(paths.includes(path), path);
});

t.test('a play keeps its time in seconds or milliseconds, as time or date', async (t) => {
  const atMs = Date.UTC(2025, 2, 1, 10);
  const seconds = atMs / 1_000;
  const songs = await songsIn(apps[0]);
  const forms = [
    { time: seconds },
    { date: seconds },
    { time: atMs },
    { date: atMs },
    { time: atMs, date: seconds - 60 },
  ];
  for (const [i, form] of forms.entries()) {
    const { id } = songs[i];
    await apps[0].ask('scrobble', { id, ...form });
    for (const app of apps)
      t.same(...(await eventually(async () => Date.parse((await app.ask('getSong', { id })).song.played), atMs)));
  }
  const { id } = songs.at(-1);
  await apps[0].ask('scrobble', { id, date: 'today' });
  t.ok(Date.parse((await apps[0].ask('getSong', { id })).song.played) > atMs, 'an unreadable date is ignored');
});

t.test('smart playlists use tempo, comment, mood, advisory and the path from tags', async (t) => {
  const cases: [rule: object, typed: string, titles: string[]][] = [
    [{ gt: { bpm: 150 } }, 'bpm more than 150', ['Sprint']],
    [{ lt: { bpm: 150 } }, 'tempo less than 150', ['Stroll']],
    [{ contains: { comment: 'garden' } }, 'comment contains garden', ['Stroll']],
    [{ is: { mood: 'Calm' } }, 'mood is Calm', ['Stroll']],
    [{ is: { grouping: 'gym' } }, 'grouping is gym', ['Sprint']],
    [{ startsWith: { filepath: 'Slow/' } }, 'tag path starts with Slow/', ['Stroll']],
    [{ startsWith: { filepath: 'Pace/Fast/' } }, 'tag path starts with Pace/Fast/', ['Sprint']],
    [{ contains: { filepath: 'private' } }, 'tag path contains private', []],
    [{ is: { explicitstatus: 'e' } }, 'explicit', ['Sprint']],
    [{ isNot: { explicitstatus: 'e' } }, 'not explicit', ['Stroll']],
    [{ is: { explicitstatus: 'c' } }, 'clean version', []],
  ];
  for (const [i, [rule, typed, titles]] of cases.entries()) {
    const file = Buffer.from(
      JSON.stringify({ all: [rule, { isNot: { artist: 'Swatch' } }, { isNot: { artist: 'Other' } }] }),
    );
    const { rules } = readNsp(file);
    t.strictSame('all' in rules && rules.all[0], parseCondition(typed));
    t.strictSame(readNsp(Buffer.from(toNsp(rules, typed))).rules, rules);
    const { id, usesTagPath = false } = await listeners[0].act('playlists/import', {
      path: `${i}.nsp`,
      content: file.toString('base64'),
    });
    t.equal(usesTagPath, typed.startsWith('tag path'));
    for (const each of listeners) {
      const read = async () =>
        (await each.get(`playlists/${id}`).catch(() => undefined))?.items.map(({ song }: any) => song.title);
      t.strictSame(...(await eventually(read, titles)), typed);
    }
  }
});
