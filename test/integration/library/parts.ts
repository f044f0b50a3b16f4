// Books whose files share their tags, or lack track numbers, on whole computers.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { fill, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { equalParts, filesOf, songIdsIn, twoConductors, unorderedParts } from '../../fixtures/collections/books.ts';
import { song } from '../../fixtures/collections/files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settled } from '../../fixtures/settled.ts';

const idsOf = (songs: readonly any[]) => songs.map(({ id }) => id.replace(/^so-/, ''));
const titlesOn = async ({ api }: Computer, album: string, count: number) =>
  (await api.album(album, count)).map(({ title, artist }) => `${artist}: ${title}`);
const songCountOn = async ({ api }: Computer) => (await api.get('status')).catalog.songs;

t.test('every part is listed in order, on another computer, in every list and in music apps', async (t) => {
  const books = { ...equalParts(), ...unorderedParts() };
  const desk = await withMusic(t, 'desk', await filesOf(...Object.values(books)));
  const laptop = await computer(t, 'laptop');

  const { api } = laptop;
  const app = await MusicApp.of(laptop.peer);
  const { albums } = await api.get('albums');
  t.strictSame(albums.map(({ name }: any) => name).sort(), Object.keys(books).sort());

  const all = idsOf((await api.get('songs?order=album&limit=100')).songs);
  const mixed = await api.act('playlists', { name: 'Mixed', songs: all.toSorted() });
  const rules = { all: [{ field: 'artist', op: 'is', value: 'Ona Quill' }], order: [{ by: 'album' }] };
  const smart = await api.act('playlists', { name: 'Smart', rules });
  const itemsOf = async (path: string) => (await api.get(path)).items.map(({ songId }: any) => songId);
  const lists = {
    'all songs': all,
    "the artist's songs": idsOf((await api.get(`artists/${albums[0].artists[0].id}/songs?limit=100`)).songs),
    'a sorted playlist': await itemsOf(`playlists/${mixed.id}?sort=album&limit=100`),
    'a smart playlist': await itemsOf(`playlists/${smart.id}?limit=100`),
  };

  for (const { id, name } of albums) {
    const expected = await songIdsIn(desk.music, books[name]!);
    t.strictSame(idsOf((await api.get(`albums/${id}`)).tracks), expected, name);

    const inApp = (await app.ask('getAlbum', { id })).album.song;
    const resorted = inApp.toReversed().sort((a: any, b: any) => a.discNumber - b.discNumber || a.track - b.track);
    t.strictSame([idsOf(inApp), idsOf(resorted)], [expected, expected], `${name} in an app that sorts by itself`);

    for (const [list, ids] of Object.entries(lists))
      t.strictSame(
        ids.filter((one: string) => expected.includes(one)),
        expected,
        `${name} in ${list}`,
      );
  }
});

t.test("two conductors' symphonies are two albums, and a search finds all movements of each", async (t) => {
  const symphonies = twoConductors();
  const desk = await withMusic(t, 'desk', await filesOf(...Object.values(symphonies)));
  await settled(desk);

  for (const [conductor, files] of Object.entries(symphonies)) {
    const expected = await songIdsIn(desk.music, files);
    const { albumId } = await desk.api.get(`songs/${expected[0]}`);
    t.strictSame(idsOf((await desk.api.get(`albums/${albumId}`)).tracks), expected);
    t.strictSame(idsOf((await desk.api.get(`songs?q=${conductor}`)).songs).sort(), expected.sort());
  }
});

t.test('editing, liking or merging one part leaves the others alone, also in another format', async (t) => {
  const shows = (suffix: string) =>
    [1, 2, 3].map((n) =>
      song(`Show/Show ${n}.${suffix}`, { TITLE: 'Show', ARTIST: 'Ona Quill', ALBUM: 'Show' }, { sound: `${n}` }),
    );
  const desk = await withMusic(t, 'desk', await filesOf(shows('flac'), shows('mp3')));
  const { api } = desk;
  const [first, second, third] = idsOf(await api.album('Show', 3));

  await api.act('corrections', { songs: [second], title: 'Interview' });
  await api.act('stars', { songs: [second], starred: true });
  await settled(desk);
  t.strictSame(await titlesOn(desk, 'Show', 3), ['Ona Quill: Show', 'Ona Quill: Interview', 'Ona Quill: Show']);
  t.equal((await api.get(`songs/${second}`)).versions.length, 1, 'its MP3 is edited with it');
  t.equal((await api.get('stars?profile=Anna')).total, 1);

  await api.act('corrections/undo', { songs: [second] });
  await settled(desk);
  t.strictSame(await titlesOn(desk, 'Show', 3), Array(3).fill('Ona Quill: Show'));

  await api.act(`versions/${first}/merge`, { other: third });
  await settled(desk);
  t.equal(await songCountOn(desk), 2);
  t.equal((await api.get(`songs/${second}`)).versions.length, 1);
});

t.test('a deleted part counts as deleted, even if one part remains and the names have no numbers', async (t) => {
  const tags = { TITLE: 'Show', ARTIST: 'Ona Quill', ALBUM: 'Show' };
  const shows = ['Monday', 'Tuesday'].map((day) => song(`Show/${day}.flac`, tags, { sound: day }));
  const single = (sound: string) => song('Single/Kite.flac', { ...tags, TITLE: 'Kite', ALBUM: 'Kite' }, { sound });
  const desk = await withMusic(t, 'desk', await filesOf(shows, [single('old')]));
  const [monday, , kite] = await songIdsIn(desk.music, [...shows, single('old')]);
  await settled(desk);

  await rm(join(desk.music, 'Show/Monday.flac'));
  await fill(desk.music, await filesOf([single('new')]));
  const trash = async (): Promise<unknown> =>
    Object.fromEntries((await desk.api.get('trash')).songs.map(({ id, replaced }: any) => [id, replaced]));

  t.same(...(await eventually(trash, { [monday!]: false, [kite!]: true })), 'whereas a better file replaces a song');
  await t.rejects(desk.api.get(`songs/${monday}`), /NOT_FOUND/);
});

t.test('adding or deleting an episode among 500 rewrites no register of the others', async (t) => {
  const episode = (n: number) =>
    song(
      `Daily/Daily ${n}.flac`,
      { TITLE: 'Daily', ARTIST: 'Ona Quill', ALBUM: 'Daily' },
      { seconds: 0.1 + n / 5_000 },
    );
  const episodes = Array.from({ length: 500 }, (_, i) => episode(i + 2));
  const desk = await withMusic(t, 'desk', await filesOf(episodes));
  await settled(desk);
  t.equal(await songCountOn(desk), 500);

  const written: string[] = [];
  const { replica } = await desk.peer.core.session();
  replica.listen({ changed: (changes) => void written.push(...changes.map(({ after }) => after.key)) });

  const [deleted] = await songIdsIn(desk.music, [episode(250)]);
  await fill(desk.music, await filesOf([episode(1)]));
  await eventually(() => songCountOn(desk), 501);
  await rm(join(desk.music, 'Daily/Daily 250.flac'));
  await eventually(() => songCountOn(desk), 500);
  await settled(desk);

  const [added] = await songIdsIn(desk.music, [episode(1)]);
  const songs = written.flatMap((key) => /^holding\/([0-9a-f]{32})\//.exec(key)?.[1] ?? []);
  t.strictSame([...new Set(songs)], [added, deleted]);
  t.equal((await desk.api.album('Daily', 500))[0]?.id, added);
});
