// A library that release 0.8 really scanned is corrected after the upgrade, while an 0.8 computer stays in the house.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { equalParts, filesOf, songIdsIn, twoConductors, unorderedParts } from '../../fixtures/collections/books.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually, type Listener } from '../../fixtures/listener.ts';
import { MusicApp } from '../../fixtures/music-app.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { EIGHTH_COMMIT, releasedMissing } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';

const BOOKS = { ...equalParts(), ...unorderedParts() };
const OTHERS = Object.values(twoConductors());

const idsOf = (items: readonly any[]): string[] => items.map(({ id }) => id);

async function appOn(api: Listener, url: string) {
  const { appPassword } = (await api.get('status')).network;
  return new MusicApp(url, { u: 'Anna', p: appPassword, v: '1.16.1', c: 'test' });
}

/** The songs that each album and artist id leads to. */
async function contentsOf(api: Listener, albums: string[], artists: string[]) {
  const contents = new Map<string, string[]>();
  for (const id of albums) contents.set(id, idsOf((await api.get(`albums/${id}`)).tracks));
  for (const id of artists) contents.set(id, idsOf((await api.get(`artists/${id}/songs?limit=100`)).songs));
  return contents;
}

async function userDataOf(api: Listener, playlist: string) {
  const stars = await api.get('stars?profile=Anna');
  return {
    liked: idsOf(stars.songs.map(({ song }: any) => song)),
    ratings: await api.get('ratings?profile=Anna'),
    plays: (await api.get('plays?profile=Anna')).total,
    playlist: (await api.get(`playlists/${playlist}`)).items.map(({ songId }: any) => songId),
    bookmarks: (await api.get('bookmarks?profile=Anna')).bookmarks.map(({ song, positionMs }: any) => [
      song.id,
      positionMs,
    ]),
    pins: (await api.get('pins')).total,
    trash: (await api.get('trash')).songs,
  };
}

t.test('an upgrade from 0.8 lists every part, and loses nothing', { skip: releasedMissing() }, async (t) => {
  const old = await releasedComputer(t, EIGHTH_COMMIT, await filesOf(...Object.values(BOOKS), ...OTHERS));
  const staying = await releasedComputer(t, EIGHTH_COMMIT, await filesOf(BOOKS['Tale']!, BOOKS['Dome']!));
  await settled(old.api, staying.api);

  const tide = await songIdsIn(old.music, BOOKS['The Long Tide']!);
  const listed = idsOf(await old.api.album('The Long Tide', 2));
  const merged = listed.find((id) => id !== tide[5]) as string;
  await old.api.act('stars', { songs: [merged], starred: true });
  await old.api.act('ratings', { song: merged, rating: 4 });
  await old.api.act('plays', { song: merged, listenedMs: 4_000 });
  await old.api.post('pins', { song: merged, pinned: true });
  await old.api.act('corrections', { songs: listed, year: 1999 });
  await (await appOn(old.api, old.http)).ask('createBookmark', { id: `so-${merged}`, position: 2_000 });
  const playlist = await old.api.act('playlists', { name: 'Evening', songs: listed });
  await settled(old.api, staying.api);

  const albums = idsOf((await old.api.get('albums')).albums);
  const artists = idsOf((await old.api.get('artists')).artists);
  const contents = await contentsOf(old.api, albums, artists);
  const userData = await userDataOf(old.api, playlist.id);
  t.match(userData, { liked: [merged], plays: 1, playlist: listed, bookmarks: [[merged, 2_000]], pins: 1 });
  await old.stop();

  const desk = await computer(t, 'desk', old);
  const { api, events } = desk;
  for (const [name, files] of Object.entries(BOOKS)) {
    const read = async () => idsOf(await api.album(name, files.length));
    t.same(...(await eventually(read, await songIdsIn(desk.music, files))), `${name} is whole and in order`);
  }
  await settled(desk, staying.api);

  t.strictSame(
    events.filter(({ event, bytesTotal }) => event === 'scan' && bytesTotal !== 0),
    [],
    'no audio is hashed again',
  );
  t.strictSame(await userDataOf(api, playlist.id), userData);
  t.strictSame(await userDataOf(staying.api, playlist.id), { ...userData, pins: 0 }, 'nor on the 0.8 computer');

  for (const [id, songs] of await contentsOf(api, albums, artists))
    t.ok(
      songs.some((song) => contents.get(id)?.includes(song)),
      `${id} leads to its music`,
    );
  for (const id of new Set([...contents.values()].flat())) t.equal((await api.get(`songs/${id}`)).id, id);

  const years = async () => (await api.album('The Long Tide', 6)).map(({ year }) => year);
  const edited = tide.map((id) => (id === merged ? 2001 : 1999));
  t.strictSame(await years(), Array(6).fill(1999), 'an earlier edit stays on all parts');
  await api.act('corrections', { songs: [merged], year: 2001 });
  t.same(...(await eventually(years, edited)), 'also when the part that stored it is edited');
  await api.act('corrections/undo', { songs: [merged] });
  t.same(...(await eventually(years, Array(6).fill(1999))), 'and when that edit is undone');

  // The 0.8 computer records the neighbouring part as the replacement.
  await rm(join(desk.music, BOOKS['The Long Tide']![1]![0]));
  await api.album('The Long Tide', 5);
  await settled(desk, staying.api);
  t.match((await api.get('trash')).songs, [{ id: tide[1], replaced: false }]);
});
