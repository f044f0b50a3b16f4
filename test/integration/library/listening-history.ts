// A person's recent and most played music, and finding music by genre, year or featured artist.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { id3v2, mp3 } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';

const SALT = { album: 'Salt Hours', albumArtist: 'Marta Quill', genre: 'Ambient', year: 2020 };
const TAGS = [
  { ...SALT, title: 'Low Tide', artist: 'Marta Quill', track: 1 },
  { ...SALT, title: 'Driftwood', artist: 'Marta Quill feat. Ida Wren', track: 2 },
  {
    album: 'Doorbells',
    albumArtist: 'Ida Wren',
    genre: 'Folk',
    year: 1990,
    title: 'Ding',
    artist: 'Ida Wren',
    track: 1,
  },
];
const where = await home(t);
for (const [i, tags] of TAGS.entries())
  await writeFile(join(where.music, `${i}.mp3`), Buffer.concat([id3v2(tags), await mp3({ frequency: 300 + 100 * i })]));
const peer = await settledPeer(t, where);

const ask = async (path: string, body?: object): Promise<any> => (await asMachine(peer, path, body)).json;
const namesOf = (things: readonly { readonly name: string }[]): string[] => things.map(({ name }) => name);
const { songs } = await ask('/api/search?q=');
const MARCH = Date.UTC(2024, 2);
const APRIL = Date.UTC(2024, 3);
const MAY = Date.UTC(2024, 4);
for (const [profile, title, at] of [
  ['Anna', 'Low Tide', MARCH],
  ['Anna', 'Low Tide', MARCH + 1],
  ['Anna', 'Driftwood', MARCH + 2],
  ['Anna', 'Low Tide', APRIL],
  ['Anna', 'Ding', APRIL + 1],
  ['Ben', 'Driftwood', MAY],
] as const)
  await ask('/api/plays', { profile, song: songs.find((song: any) => song.title === title).id, listenedMs: 1_000, at });

t.test("recently played lists a person's own songs and albums once each, latest first", async (t) => {
  const recent = await ask('/api/history/recent?profile=Anna');
  t.same(
    recent.songs.map(({ song, playedAtMs }: any) => [song.title, playedAtMs]),
    [
      ['Ding', APRIL + 1],
      ['Low Tide', APRIL],
      ['Driftwood', MARCH + 2],
    ],
  );
  t.same(namesOf(recent.albums), ['Doorbells', 'Salt Hours']);
  t.equal(recent.firstPlayedAtMs, MARCH);
  const one = await ask('/api/history/recent?profile=Anna&limit=1');
  t.same([one.songs.length, one.albums.length], [1, 1]);
});

t.test('the history can list every play with its time', async (t) => {
  const { songs: plays } = await ask('/api/history/recent?profile=Anna&everyPlay=true&limit=4');
  t.same(
    plays.map(({ song, playedAtMs }: any) => [song.title, playedAtMs]),
    [
      ['Ding', APRIL + 1],
      ['Low Tide', APRIL],
      ['Driftwood', MARCH + 2],
      ['Low Tide', MARCH + 1],
    ],
  );
});

t.test('the top lists count the plays from the start of a period up to its end', async (t) => {
  const top = await ask(`/api/history/top?profile=Anna&from=${MARCH}&to=${APRIL}`);
  t.equal(top.plays, 3);
  t.same(
    top.songs.map(({ song, times }: any) => `${song.title} ${times}`),
    ['Low Tide 2', 'Driftwood 1'],
  );
  t.same(
    top.artists.map(({ artist, times }: any) => `${artist.name} ${times}`),
    ['Marta Quill 3', 'Ida Wren 1'],
  );
  t.same(
    top.albums.map(({ album, times }: any) => `${album.name} ${times}`),
    ['Salt Hours 3'],
  );
  t.equal((await ask('/api/history/top?profile=Anna')).plays, 5);
  for (const query of ['from=2&to=1', 'from=March', 'limit=0', 'limit=201'])
    t.equal((await asMachine(peer, `/api/history/top?profile=Anna&${query}`)).status, 400, query);
});

t.test('opting out of recommendations keeps the history, and clearing it empties it', async (t) => {
  await ask('/api/history', { profile: 'Anna', counts: false });
  t.equal((await ask('/api/history/top?profile=Anna')).plays, 5);
  await ask('/api/history/forget', { profile: 'Anna' });
  t.same(await ask('/api/history/recent?profile=Anna'), { firstPlayedAtMs: null, songs: [], albums: [], sources: [] });
  t.same(await ask('/api/history/top?profile=Anna'), { plays: 0, durationMs: 0, songs: [], artists: [], albums: [] });
  t.equal((await ask('/api/history/top?profile=Ben')).plays, 1);
});

t.test('search finds a genre with its songs, and the songs and albums of a year', async (t) => {
  const folk = await ask('/api/search?q=folk&groups=true');
  t.same([namesOf(folk.genres), folk.songs.map(({ title }: any) => title)], [['Folk'], ['Ding']]);
  const year = await ask('/api/search?q=2020&groups=true');
  t.same([namesOf(year.albums), year.total], [['Salt Hours'], 2]);
});

t.test("a song is in its featured artist's song list and count", async (t) => {
  const [ida] = (await ask('/api/artists?q=Ida')).artists;
  t.match(ida, { name: 'Ida Wren', songs: 2 });
  t.same(
    (await ask(`/api/artists/${ida.id}/songs`)).songs.map(({ title }: any) => title),
    ['Ding', 'Driftwood'],
  );
});
