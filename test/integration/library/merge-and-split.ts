// Albums and books are merged in order, split by choosing songs, and put back as they were.
import t from 'tap';
import { type FixtureTags, flac } from '../../fixtures/audio.ts';
import { withMusic } from '../../fixtures/backups/backup-disks.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';

let frequency = 200;

/** The files of an album whose tracks are numbered from 1. */
function album(name: string, titles: readonly string[], tags: FixtureTags = {}, folder = name): Record<string, Buffer> {
  return Object.fromEntries(
    titles.map((title, i) => {
      const all = { title, artist: 'Ida', album: name, track: i + 1, ...tags };
      return [`${folder}/${title}.flac`, flac({ seconds: 30, frequency: (frequency += 5), tags: all })];
    }),
  );
}

const pagesOf = async (api: Listener): Promise<any[]> =>
  Promise.all((await api.get('albums')).albums.map(({ id }: any) => api.get(`albums/${id}`)));
const titlesOf = ({ tracks }: any): string => tracks.map(({ title }: any) => title).join();

/** Waits until the albums have these titles. @returns their pages, in the same order */
async function shown(api: Listener, ...albums: string[]): Promise<any[]> {
  await eventually(async () => (await pagesOf(api).catch(() => [])).map(titlesOf).sort(), albums.toSorted());
  const pages = await pagesOf(api);
  return albums.map((titles) => pages.find((page) => titlesOf(page) === titles));
}

const merge = (api: Listener, one: any, other: any) =>
  api.act(`versions/${one.album.id}/merge`, { other: other.album.id });
const undo = (api: Listener, page: any) => api.act(`versions/${page.album.id}/undo`, {});
const isEdited = async (api: Listener, page: any) => (await api.get(`versions/${page.album.id}`)).isEdited;

function split(api: Listener, page: any, titles: string, name = 'Other') {
  const songs = page.tracks.flatMap(({ id, title }: any) => (titles.split(',').includes(title) ? id : []));
  return api.act(`versions/${page.album.id}/split`, { songs, name });
}

t.test('the volumes of an album follow each other, in whichever order they are merged', async (t) => {
  const files = { ...album('Tide 1', ['A', 'B']), ...album('Tide 2', ['C', 'D']), ...album('Tide 3', ['E', 'F']) };
  const { api } = await withMusic(t, 'desk', files);
  const [one, two, three] = await shown(api, 'A,B', 'C,D', 'E,F');
  await api.act('corrections', { songs: three.tracks.map(({ id }: any) => id), disc: 1 });

  await merge(api, three, one);
  const [ends] = await shown(api, 'A,B,E,F', 'C,D');
  await merge(api, ends, two);
  const [all] = await shown(api, 'A,B,C,D,E,F');
  t.strictSame(
    all.tracks.map(({ disc }: any) => disc),
    [1, 1, 2, 2, 3, 3],
  );

  await api.act('corrections', { songs: [all.tracks[0].id], disc: 4 });
  await shown(api, 'B,C,D,E,F,A');
  await api.act('corrections/undo', { songs: [all.tracks[0].id] });
  await undo(api, all);
  const apart = await shown(api, 'A,B', 'C,D', 'E,F');
  t.strictSame(
    apart.map(({ tracks }) => tracks[0].disc),
    [0, 0, 1],
  );
});

t.test("albums whose numbers don't clash stay on one disc", async (t) => {
  const { api } = await withMusic(t, 'desk', { ...album('Tide', ['A', 'B']), ...album('Stray', ['C'], { track: 3 }) });
  const [tide, stray] = await shown(api, 'A,B', 'C');
  await merge(api, stray, tide);
  const [all] = await shown(api, 'A,B,C');
  t.strictSame(
    all.tracks.map(({ disc }: any) => disc),
    [0, 0, 0],
  );
});

t.test('a book is merged in the order of its chapters, and keeps the place in it', async (t) => {
  const book = { genre: 'Audiobook' };
  const halves = ['Chapter 1,Chapter 2', 'Chapter 3,Chapter 4'] as const;
  const files = { ...album('Weir', halves[0].split(','), book), ...album('Lock', halves[1].split(','), book) };
  const { api } = await withMusic(t, 'desk', files);
  const [weir, lock] = await shown(api, ...halves);
  await api.act('bookmarks', { places: [{ song: lock.tracks[0].id, positionMs: 15_000 }] });
  const places = async () =>
    (await api.get('bookmarks?profile=Anna')).bookmarks.map(({ songIds, positionMs }: any) => [...songIds, positionMs]);

  await merge(api, lock, weir);
  const [whole] = await shown(api, halves.join());
  t.strictSame(await places(), [[lock.tracks[0].id, 15_000]]);

  await undo(api, whole);
  await shown(api, ...halves);
  t.strictSame(await places(), [[lock.tracks[0].id, 15_000]]);
});

for (const genre of ['Rock', 'Audiobook'])
  t.test(`two albums with equal tags in one folder are split, and either half undoes it (${genre})`, async (t) => {
    const files = { ...album('Tide', ['A', 'C'], { genre }), ...album('Tide', ['B', 'D'], { genre }) };
    const { api } = await withMusic(t, 'desk', files);

    for (const half of [0, 1]) {
      const [whole] = await shown(api, 'A,B,C,D');
      t.notOk(await isEdited(api, whole));
      t.equal((await api.get(`versions/${whole.album.id}`)).songs.length, 4);
      await t.rejects(split(api, whole, 'A,B,C,D'), /leave at least one/);

      await split(api, whole, 'B,D');
      const halves = await shown(api, 'A,C', 'B,D');
      for (const page of halves) t.ok(await isEdited(api, page));
      await t.rejects(split(api, { ...halves[0], tracks: halves[1].tracks }, 'B'), /only songs of the album/);
      await undo(api, halves[half]);
    }
    await shown(api, 'A,B,C,D');
  });

t.test('songs of both halves of a merged album are split off together, and Undo keeps the merge', async (t) => {
  const { api } = await withMusic(t, 'desk', { ...album('Tide', ['A', 'B']), ...album('Dune', ['C', 'D']) });
  const [tide, dune] = await shown(api, 'A,B', 'C,D');
  await merge(api, tide, dune);

  for (const half of [0, 1]) {
    await split(api, (await shown(api, 'A,B,C,D'))[0], 'B,C');
    await undo(api, (await shown(api, 'A,D', 'B,C'))[half]);
  }
  await undo(api, (await shown(api, 'A,B,C,D'))[0]);
  t.equal((await shown(api, 'A,B', 'C,D'))[1].album.name, 'Dune');
});

t.test('undoing the split of an album leaves that of its namesake', async (t) => {
  const first = album('Ida', ['A', 'B', 'C'], { year: 1990 }, 'first');
  const { api } = await withMusic(t, 'desk', { ...first, ...album('Ida', ['D', 'E', 'F'], { year: 2000 }, 'second') });
  await split(api, (await shown(api, 'A,B,C', 'D,E,F'))[0], 'C', 'Bonus');
  await split(api, (await shown(api, 'A,B', 'C', 'D,E,F'))[2], 'F', 'Live');
  await undo(api, (await shown(api, 'A,B', 'C', 'D,E', 'F'))[0]);
  t.ok(await shown(api, 'A,B,C', 'D,E', 'F'));
});

t.test('release 0.10 shows a new merge as one album, and can undo it', { skip: releasedMissing() }, async (t) => {
  const { api } = await withMusic(t, 'desk', { ...album('Tide', ['A', 'C']), ...album('Dune', ['B', 'D']) });
  const old = await releasedComputer(t, TENTH, {});
  const [tide, dune] = await shown(api, 'A,C', 'B,D');
  await merge(api, tide, dune);
  await shown(api, 'A,C,B,D');

  const [merged] = await shown(old.api, 'A,B,C,D');
  t.match(merged.album, { name: 'Tide', artist: 'Ida' });
  await undo(old.api, merged);
  await shown(api, 'A,C', 'B,D');
});
