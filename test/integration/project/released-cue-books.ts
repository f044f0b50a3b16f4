// Release 0.9 lists a book with a cue sheet as its tracks. Everything that was done to those holds for the book after the
// update, and the tracks' ids, which phones and music apps still hold, keep working.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { m4a } from '../../fixtures/audio.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { bookSheet } from '../../fixtures/music/cue.ts';
import { NINTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { GROUP, type Home, home, networkOf } from '../../fixtures/whole-peer.ts';

const TITLES = ['Calm', 'Breeze', 'Storm', 'Wreck'];
const QUEUE = `queues/Anna/${'5'.repeat(32)}`;

t.test(`a half-heard book that ${NINTH} cut into tracks becomes one file`, { skip: releasedMissing() }, async (t) => {
  const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const start = async (program: string, name: string, folders: Home) => {
    const started = await startProgram(t, program, [folders.music, '--data', folders.data, '--name', name, ...network]);
    return { ...started, api: new Listener(started.http, folders) };
  };
  const attic = await home(t);
  const cellar = await home(t);
  for (const [i, { music }] of [attic, cellar].entries()) {
    await writeFile(join(music, 'rip.m4a'), m4a({ seconds: 240 + i }));
    await writeFile(join(music, 'rip.cue'), bookSheet('rip.m4a', TITLES).replace('Gale', i === 0 ? 'Gale' : 'Tide'));
  }
  const [oldAttic, oldCellar] = await Promise.all([
    start(releasedProgram(NINTH), 'attic', attic),
    start(releasedProgram(NINTH), 'cellar', cellar),
  ]);

  const before = oldAttic.api;
  const listed = await before.album('Gale', 4, 'wav');
  const [calm, breeze, storm, wreck] = listed.map(({ id }) => id);
  const tracks = [calm, breeze, storm, wreck];
  const heard = (api: Listener, song: unknown, positionMs: number) =>
    api.act('bookmarks', { places: [{ song, positionMs }] });
  for (const song of [calm, breeze]) {
    await heard(before, song, 60_000);
    await before.act('plays', { song, listenedMs: 60_000 });
  }
  await heard(before, storm, 20_000);
  await before.post(QUEUE, { songs: tracks, index: 2, positionMs: 20_000, playing: false });
  await before.act('stars', { songs: [breeze], starred: true });
  await before.act('ratings', { song: storm, rating: 4 });
  await before.post('hidden', { profile: 'Ben', songs: [wreck], hidden: true });
  await before.post('pins', { song: (await before.album('Tide', 4, 'wav'))[1]?.id, pinned: true });
  const playlist = await before.act('playlists', { name: 'Best', songs: [storm, calm] });
  await before.act('corrections', { songs: tracks, album: 'The Gale', year: 1931 });
  await before.act('corrections', { songs: [breeze], title: 'Gust' });
  await oldCellar.api.album('The Gale', 4, 'wav');
  await Promise.all([oldAttic.stop(), oldCellar.stop()]);

  const [{ api }, { api: other }] = await Promise.all([
    start(PROGRAM, 'attic', attic),
    start(PROGRAM, 'cellar', cellar),
  ]);
  const book = (await api.album('The Gale', 1, 'm4a'))[0]?.id;
  const placeOn = async (computer: Listener) => {
    const { bookmarks, finished } = await computer.get('bookmarks?profile=Anna');
    return finished.some(({ songIds }: any) => songIds.includes(book))
      ? 'finished'
      : [bookmarks[0]?.songIds, bookmarks[0]?.resumeMs];
  };
  const hasPlace = async (expected: unknown): Promise<void> =>
    void t.same(...(await eventually(() => placeOn(api), expected)));

  const song = await api.get(`songs/${book}`);
  t.match(song, { year: 1931, artists: listed[0]?.artists });
  t.same(song.chapters[1], { startMs: 60_000, title: 'Gust' });
  t.match(await api.get(`albums/${listed[0]?.albumId}`), { tracks: [{ id: book }] });
  const download = { id: listed[0]?.albumId, songs: tracks };
  t.match(await api.post('albums/find', download), { found: [{ tracks: [{ id: book }] }] }, 'a phone finds the book');
  await hasPlace([[book], 140_000]);
  t.has(await api.get(QUEUE), { songs: [book], index: 0, positionMs: 140_000 });
  t.match(await api.get('stars?profile=Anna'), { total: 1, stars: [{ songId: book }] });
  t.match(await api.get('ratings?profile=Anna'), { total: 1, ratings: [{ songId: book, rating: 4 }] });
  t.match(await api.get('plays?profile=Anna'), { total: 1, plays: [{ songId: book, plays: 2 }] });
  t.ok((await api.get('hidden?profile=Ben')).songs.includes(book));
  t.match(await api.get('pins'), [{ title: 'Tide', tracks: [(await api.album('Tide', 1, 'm4a'))[0]?.id] }]);
  const { items } = await api.get(`playlists/${playlist.id}`);
  t.match(items, [{ song: { id: storm, title: 'Storm', albumId: song.albumId } }, { song: { id: calm } }]);

  await heard(api, book, 150_000);
  await api.act('stars', { albums: [song.albumId], starred: true });
  await eventually(async () => (await other.get('stars?profile=Anna')).albums.length, 1);
  await hasPlace([[book], 150_000]);

  await heard(other, breeze, 30_000);
  await hasPlace([[book], 90_000]);
  await heard(other, storm, 60_000);
  await hasPlace([[book], 180_000]);
  await heard(other, wreck, 60_000);
  await hasPlace('finished');
  await api.act('bookmarks', { places: [{ song: book, positionMs: 0, isFinished: false }] });
  t.not(await placeOn(api), 'finished', "the tracks' marks don't undo Mark as unfinished");

  t.equal((await other.get(`songs/${breeze}`)).title, 'Gust');
  for (const computer of [api, other]) t.same((await computer.get('trash')).songs, []);
});
