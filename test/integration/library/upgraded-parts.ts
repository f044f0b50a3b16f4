// A library that release 0.8 really scanned is corrected after the upgrade of both computers.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { equalParts, filesOf, songIdsIn, twoConductors, unorderedParts } from '../../fixtures/collections/books.ts';
import { album, song } from '../../fixtures/collections/files.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { EIGHTH, releasedMissing } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';

const BOOKS = { ...equalParts(), ...unorderedParts() };

const SOUNDTRACK = ['Ola Birch', 'Pim Gale', 'Quin Hart'].map((ARTIST, i) =>
  song(`${ARTIST}/Nights/0${i + 1}.flac`, {
    TITLE: ARTIST,
    ARTIST,
    ALBUM: 'Nights',
    DATE: 2004,
    TRACKNUMBER: `${i + 1}/3`,
  }),
);
const DUETS = ['Kit Moss', 'Kit Moss & Una Vale', 'Kit Moss, Bo Lind', 'Kit Moss x Pia Roe'].map((ARTIST, i) =>
  song(`Company/0${i + 1}.flac`, { TITLE: `Duet ${i}`, ARTIST, ALBUM: 'Company', TRACKNUMBER: i + 1 }),
);
const COMPILATION = album('Mix', { ARTIST: 'Jo Park', ALBUM: 'Mix', ALBUMARTIST: 'Various Artists' }, ['Kite']);
const UNKNOWN_CDS = ['5-12-33 PM', '5-40-01 PM'].map((time) =>
  [1, 2].map((n) => {
    const ALBUM = `Unknown album (3-4-2009 ${time})`;
    const tags = { TITLE: `Track ${n}`, ARTIST: 'Unknown artist', ALBUM, TRACKNUMBER: n };
    return song(`Unknown artist/${ALBUM}/0${n} Track ${n}.flac`, tags, { sound: time + n });
  }),
);
const OTHERS = [...Object.values(twoConductors()), SOUNDTRACK, DUETS, COMPILATION, ...UNKNOWN_CDS];

const idsOf = (items: readonly any[]): string[] => items.map(({ id }) => id);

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
    liked: stars.stars.map(({ songId }: any) => songId),
    ratings: (await api.get('ratings?profile=Anna')).ratings.map(({ songId, rating }: any) => [songId, rating]),
    plays: (await api.get('plays?profile=Anna')).total,
    playlist: (await api.get(`playlists/${playlist}`)).items.map(({ songId }: any) => songId),
    bookmarks: (await api.get('bookmarks?profile=Anna')).bookmarks.map(({ songIds, positionMs }: any) => [
      songIds[0],
      positionMs,
    ]),
    pins: (await api.get('pins/collections')).map(({ name }: any) => name),
    trash: (await api.get('trash')).songs,
  };
}

t.test('an upgrade from 0.8 lists every part, and loses nothing', { skip: releasedMissing() }, async (t) => {
  const old = await releasedComputer(t, EIGHTH, await filesOf(...Object.values(BOOKS), ...OTHERS));
  const oldHall = await releasedComputer(t, EIGHTH, await filesOf(BOOKS['Tale']!, BOOKS['Dome']!));
  await settled(old.api, oldHall.api);

  const tide = await songIdsIn(old.music, BOOKS['The Long Tide']!);
  const listed = idsOf(await old.api.album('The Long Tide', 2));
  const merged = listed.find((id) => id !== tide[5]) as string;
  await old.api.act('stars', { songs: [merged], starred: true });
  await old.api.act('ratings', { song: merged, rating: 4 });
  await old.api.act('plays', { song: merged, listenedMs: 4_000 });
  const { albumId } = await old.api.get(`songs/${merged}`);
  await old.api.post('pins/collections', { kind: 'album', id: albumId, pinned: true });
  await old.api.act('corrections', { songs: listed, year: 1999 });
  await (await MusicApp.at(old.http, old.api)).ask('createBookmark', { id: `so-${merged}`, position: 2_000 });
  await old.api.act('corrections', { songs: await songIdsIn(old.music, UNKNOWN_CDS[0]!), album: 'Wedding' });
  const playlist = await old.api.act('playlists', { name: 'Evening', songs: listed });
  await settled(old.api, oldHall.api);

  const albums = idsOf((await old.api.get('albums')).albums);
  const artists = idsOf((await old.api.get('artists')).artists);
  const contents = await contentsOf(old.api, albums, artists);
  await old.api.act('stars', { albums, starred: true });
  await settled(old.api, oldHall.api);
  const userData = await userDataOf(old.api, playlist.id);
  t.match(userData, {
    liked: [merged],
    plays: 1,
    playlist: listed,
    bookmarks: [[merged, 2_000]],
    ratings: [[merged, 4]],
    pins: ['The Long Tide'],
  });
  await Promise.all([old.stop(), oldHall.stop()]);

  const desk = await computer(t, 'desk', old);
  const hall = await computer(t, 'hall', oldHall);
  const { api, events } = desk;
  for (const [name, files] of Object.entries(BOOKS)) {
    const read = async () => idsOf(await api.album(name, files.length));
    t.same(...(await eventually(read, await songIdsIn(desk.music, files))), `${name} is whole and in order`);
  }
  await settled(desk, hall);

  t.strictSame(
    events.filter(({ event, bytesTotal }) => event === 'scan' && bytesTotal !== 0),
    [],
    'no audio is hashed again',
  );
  t.strictSame(await userDataOf(api, playlist.id), userData);
  t.strictSame(await userDataOf(hall.api, playlist.id), { ...userData, pins: [] }, 'nor on the other computer');

  for (const [id, songs] of await contentsOf(api, albums, artists))
    t.ok(
      songs.some((song) => contents.get(id)?.includes(song)),
      `${id} leads to its music`,
    );
  for (const id of new Set([...contents.values()].flat())) t.equal((await api.get(`songs/${id}`)).id, id);

  const likedAlbums = (await api.get('stars/ids?profile=Anna')).albums;
  for (const id of albums) t.ok(likedAlbums.includes((await api.get(`albums/${id}`)).album.id), `${id} is still liked`);

  t.equal((await api.album('Nights', 3))[0]?.albumArtists?.[0]?.name, 'Various Artists');
  t.equal((await api.album('Company', 4))[0]?.albumArtists?.[0]?.name, 'Kit Moss');
  t.strictSame(idsOf(await api.album('Wedding', 2)), await songIdsIn(desk.music, UNKNOWN_CDS[0]!));
  await api.album('Unknown album (3-4-2009 5-40-01 PM)', 2);

  const years = async () => (await api.album('The Long Tide', 6)).map(({ year }) => year);
  const edited = tide.map((id) => (id === merged ? 2001 : 1999));
  t.strictSame(await years(), Array(6).fill(1999), 'an earlier edit stays on all parts');
  await api.act('corrections', { songs: [merged], year: 2001 });
  t.same(...(await eventually(years, edited)), 'also when the part that stored it is edited');
  await api.act('corrections/undo', { songs: [merged] });
  t.same(...(await eventually(years, Array(6).fill(1999))), 'and when that edit is undone');

  await rm(join(desk.music, BOOKS['The Long Tide']![1]![0]));
  await api.album('The Long Tide', 5);
  await settled(desk, hall);
  t.match((await api.get('trash')).songs, [{ id: tide[1], replaced: false }]);
});
