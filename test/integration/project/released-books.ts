// Books, shows and rips that 0.9 has scanned are corrected after the update, and keep everything that people stored.
// So does another computer, which only had their descriptions. The rules are tested in test/unit/storage/library/spoken/.
import t from 'tap';
import { flac } from '../../fixtures/audio.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { NINTH, releasedMissing } from '../../fixtures/released.ts';

const CHAPTERS = { CHAPTER001: '0:00:00.000', CHAPTER002: '0:00:00.500' };
const files: Record<string, Buffer> = {};

function put(path: string, tags: Record<string, string | number>): void {
  const count = Object.keys(files).length;
  const comments = Object.entries({ ARTIST: 'Ona Quill', ...tags }).map(([name, value]) => [name, `${value}`]);
  files[`${path}.flac`] = flac({ frequency: 300 + count, seconds: 3, tags: { comments: comments as any } });
}

for (const TITLE of ['We Sail', 'We Land']) put(`Audiobooks/Fleet/${TITLE}/a`, { TITLE, ALBUM: 'Fleet', ...CHAPTERS });
for (const n of [1, 2]) {
  put(`Audiobooks/The Weir/${n}`, { TITLE: `Weir ${n}`, ALBUM: `The Weir (Part ${n} of 2)`, SUBTITLE: 'A Novel' });
  put(`Audiobooks/Bo Lund/Marsh/${n}/0${n} Reed ${n}`, { ARTIST: '' });
  put(`Mixes/Early/${n}`, { TITLE: `Mix ${n}`, ARTIST: `Singer ${n}`, ALBUM: 'Early Mix', ALBUM_ARTIST: 'Dee Jay' });
  put(`Saved/Laugh Hour/${n}`, { TITLE: `Joke ${n}`, ALBUM: 'Laugh Hour', GENRE: 'Comedy', PODCAST: 1 });

  for (const TRACKNUMBER of [1, 2]) {
    const TITLE = `${n}.${TRACKNUMBER}`;
    const name = `S${n}E${TRACKNUMBER}`;
    put(`Audiobooks/The Ford/${n}/0${TRACKNUMBER}`, { TITLE: `Ford ${TITLE}`, ALBUM: 'The Ford', TRACKNUMBER });
    const DATE = `202${n}-0${TRACKNUMBER}-05`;
    put(`Podcasts/Seasons/${name}`, { TITLE: `Talk ${TITLE}`, ALBUM: 'Two Seasons', TRACKNUMBER, DATE });
  }
}
for (const n of [1, 2, 3]) {
  const tags =
    n === 2 ? { ALBUM: 'The Night Desk Podcast', ARTIST: 'Guest' } : { ALBUM: 'Night Desk', ARTIST: 'Ona Quill' };
  put(`Podcasts/Night Desk/${n}`, { TITLE: `Night ${n}`, ...tags });
}

const CORRECTED = [
  'Early Mix: Mix 1,Mix 2',
  'Laugh Hour: Joke 1,Joke 2',
  'Marsh: Reed 1,Reed 2',
  'Night Desk: Night 1,Night 2,Night 3',
  'The Ford: Ford 1.1,Ford 1.2,Ford 2.1,Ford 2.2',
  'The Weir: Upstream,Weir 2',
  'Two Seasons: Talk 1.1,Talk 1.2,Talk 2.1,Talk 2.2',
  'We Land: We Land',
  'We Sail: We Sail',
];

const albumsOn = async (api: Listener): Promise<any[]> =>
  Promise.all(
    (await api.get('albums?limit=100')).albums.map(async (one: any) => ({
      ...one,
      ...(await api.get(`albums/${one.id}`)),
    })),
  );
const shelfOn = async (api: Listener): Promise<string[]> =>
  (await albumsOn(api).catch(() => []))
    .map(({ name, tracks }) => `${name}: ${tracks.map((one: any) => one.title)}`)
    .sort();

async function storedOn(api: Listener, playlist: string) {
  const { bookmarks, finished } = await api.get('bookmarks?profile=Anna');
  const { songs } = await api.get('search?q=&limit=100');
  const edited = songs.filter(({ title, genre }: any) => title === 'Upstream' || genre.includes('Satire'));
  return {
    songs: songs.map(({ id }: any) => id).sort(),
    edited: edited.map(({ id }: any) => id).sort(),
    liked: (await api.get('stars/ids?profile=Anna')).songs.sort(),
    played: (await api.get('plays?profile=Anna')).plays.map(({ song }: any) => song?.id).sort(),
    listed: (await api.get(`playlists/${playlist}`)).items.map(({ song }: any) => song?.id),
    places: bookmarks.map(({ songIds, positionMs }: any) => `${songIds} ${positionMs}`).sort(),
    finished: finished.flatMap(({ songIds }: any) => songIds).sort(),
    deleted: (await api.get('trash')).total,
  };
}

t.test(`a library of ${NINTH} is corrected, and loses nothing`, { skip: releasedMissing() }, async (t) => {
  const [old, other] = await Promise.all([releasedComputer(t, NINTH, files), releasedComputer(t, NINTH, {})]);
  const count = Object.keys(files).length;
  await eventually(async () => (await old.api.get('search?q=&limit=100')).songs.length, count);

  const albums = await albumsOn(old.api);
  const artists = (await old.api.get('artists')).artists.map(({ id }: any) => id);
  const songs = albums.flatMap(({ tracks }) => tracks);
  const ids = songs.map(({ id }) => id);
  const idOf = (start: string): string => songs.find(({ title }) => title.startsWith(start)).id;
  t.equal(albums.length, 14, 'it has merged or split all but one of them');

  await old.api.act('corrections', { songs: [idOf('Weir 1 (A Novel)')], title: 'Upstream' });
  await old.api.act('corrections', { songs: [idOf('Joke 1')], genre: 'Satire; Podcast' });
  await old.api.act('stars', { songs: ids, albums: albums.map(({ id }) => id), starred: true });
  for (const song of [idOf('We Sail'), idOf('Mix 2')]) await old.api.act('plays', { song, listenedMs: 1_000 });
  const { id: playlist } = await old.api.act('playlists', { name: 'All', songs: ids });
  const places = [
    ...['We Land', 'Ford 1.1', 'Talk 1.2'].map((title) => ({ song: idOf(title), positionMs: 3_000 })),
    ...['We Sail', 'Ford 2.1', 'Night 2'].map((title) => ({ song: idOf(title), positionMs: 500 })),
  ];
  for (const place of places) await old.api.act('bookmarks', { places: [place] });
  const before = await storedOn(old.api, playlist);
  t.match(before, { edited: { length: 2 }, liked: { length: count }, played: { length: 2 }, finished: { length: 3 } });
  t.equal(before.places.length, 3);
  await eventually(() => storedOn(other.api, playlist).catch(String), before);
  await Promise.all([old.kill(), other.stop()]);

  const api = new Listener((await settledPeer(t, old)).httpUrl, old);
  t.strictSame(...(await eventually(() => shelfOn(api), CORRECTED)));
  t.strictSame(await storedOn(api, playlist), before);
  const current = (await albumsOn(api)).map(({ id }) => id);
  t.strictSame((await api.get('stars/ids?profile=Anna')).albums.sort(), current.sort(), 'every album is still liked');

  const otherApi = new Listener((await settledPeer(t, other)).httpUrl, other);
  t.strictSame(...(await eventually(() => shelfOn(otherApi), CORRECTED)));
  t.strictSame(await storedOn(otherApi, playlist), before, 'the other computer has lost nothing');

  for (const computer of [api, otherApi]) {
    for (const { id, name, tracks } of albums) {
      const now = (await computer.get(`albums/${id}`)).tracks.map((track: any) => track.id);
      const isFound = tracks.some((track: any) => now.includes(track.id));
      t.ok(isFound, `the id of ${name} leads to its music`);
    }
    for (const id of artists) await t.resolves(computer.get(`artists/${id}`), 'and so does that of each artist');
  }
});
